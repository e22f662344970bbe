"""The life cycle of erasure requests: made, then withdrawn, refused or granted within a month."""

from collections.abc import Collection
from datetime import date

from dateutil.relativedelta import relativedelta
from django.db import transaction
from django.utils import timezone

from association.merging.personal_data import get_merged_person_ids
from association.people.models import Person, User
from association.people.services.departures import get_email_before_departure
from association.people.services.staff import check_not_staff, check_rank_allows_action
from association.privacy.mail_kinds import ERASURE_NOTICE_KIND
from association.privacy.models import ErasureRequest
from association.privacy.services import unread_files
from association.privacy.services.erasure import ErasurePlanLine, erase_person
from association.privacy.services.erasure_choices import ErasureChoices
from association.privacy.services.former_identifiers import add_former_identifiers
from association.privacy.services.identities import NOBODY, Identity
from association.privacy.services.remaining_mentions import (
    find_remaining_mentions,
    get_phone_search_terms,
    has_mentions_to_correct,
    merge_search_results,
)
from association.privacy.services.requesters import Requester
from cms.core import audit
from cms.core.dated import check_not_future, today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record, lock_record_or_none
from cms.mail.services import queue_email
from cms.privacy.erasure_lock import acquire_erasure_lock
from cms.privacy.table_policies import Erasure, get_table_policies
from cms.site.search.tasks import rebuild_later


def get_pending_erasure_request(user: User) -> ErasureRequest | None:
    return ErasureRequest.objects.filter(user=user, state=ErasureRequest.State.WAITING).first()


@transaction.atomic
def request_erasure(*, user: User) -> ErasureRequest:
    """Record a user's request for their own erasure, due one month from today.

    Raises:
        BusinessRuleError: The user already has a pending request, or is on the staff.
    """
    user = lock_record(user)
    check_not_staff(user)
    if get_pending_erasure_request(user):
        raise BusinessRuleError("Votre demande est déjà enregistrée.")
    person = Person.objects.filter(user=user).first()
    return _create_request(person=person, user=user, received_on=today(), by=user)


@transaction.atomic
def receive_request(
    *,
    person: Person | None = None,
    user: User | None = None,
    identity: Identity = NOBODY,
    received_on: date,
    by: User,
) -> ErasureRequest:
    """Record a request received by post or verbally, due one month from its receipt.

    It comes from a person, from an account that has no record, or from somebody who has neither.

    Raises:
        BusinessRuleError: The date is in the future, or the person already has a pending request.
    """
    if person:
        user = person.user
    if user:  # This is the same lock as in request_erasure().
        lock_record_or_none(user)
    if person:
        person = Person.objects.locked(person)
        user = person.user
    elif user is None:
        acquire_erasure_lock()  # There is no row to lock against a second click.
    check_not_future(received_on, "La date de réception")
    if find_pending_request(Requester(person, user, identity)):
        raise BusinessRuleError("Une demande de cette personne est déjà en attente.")
    return _create_request(person=person, user=user, identity=identity, received_on=received_on, by=by)


def find_pending_request(requester: Requester) -> ErasureRequest | None:
    pending = ErasureRequest.objects.filter(state=ErasureRequest.State.WAITING)
    if requester.person:
        return pending.filter(person=requester.person).first()
    if requester.user:
        return pending.filter(user=requester.user).first()
    same_address = pending.filter(person=None, user=None, email=requester.identity.email)
    matches = (row for row in same_address if Identity(row.name, row.email).key == requester.identity.key)
    return next(matches, None)


def get_requester(request: ErasureRequest) -> Requester:
    return Requester(request.person, request.user, Identity(request.name, request.email))


def _create_request(
    *, person: Person | None, user: User | None, identity: Identity = NOBODY, received_on: date, by: User
) -> ErasureRequest:
    request = ErasureRequest.objects.create(
        person=person,
        user=user,
        name=identity.name,
        email=identity.email,
        due_on=received_on + relativedelta(months=1),
    )
    audit.record(request, "privacy.ask_erasure", user=by, data={"due_on": request.due_on.isoformat()})
    _notify_requester(request, "privacy.request_received", "association/privacy/emails/request_received.html")
    return request


@transaction.atomic
def withdraw_request(*, request: ErasureRequest, user: User) -> ErasureRequest:
    """Withdraw the user's request, or raise BusinessRuleError if it is no longer pending."""
    request = _lock_pending_request(request)
    return _close_request(request, ErasureRequest.State.CANCELLED, "privacy.withdraw_request", user)


@transaction.atomic
def refuse_request(*, request: ErasureRequest, reason: str, by: User) -> ErasureRequest:
    """Refuse a request and e-mail the reason to the person (GDPR art. 12.4).

    Raises:
        BusinessRuleError: The reason is blank, or the request is no longer pending.
    """
    if not reason.strip():
        raise BusinessRuleError("Indiquez le motif : il sera communiqué à la personne.")
    request = _lock_pending_request(request)
    request.answer = reason.strip()
    decided = _close_request(request, ErasureRequest.State.REFUSED, "privacy.refuse_request", by)
    _notify_requester(decided, "privacy.request_refused", "association/privacy/emails/request_refused.html")
    return decided


@transaction.atomic
def grant_request(
    *, request: ErasureRequest, by: User, ticked: Collection[str] | None = None
) -> ErasureRequest:
    """Erase the requester, and e-mail them what was erased and what was kept.

    The remaining mentions of the person are stored in `request.remaining_mentions` for staff to review.

    Args:
        ticked: The references of the `ErasureChoices.candidates` to erase. By default, those that are
            presumed to be the requester's.

    Raises:
        BusinessRuleError: The request is no longer pending, the person is still on the staff, their account
            is a former superuser's and `by` is not a superuser, or the requesting account is now linked to a
            different person.
    """
    request = _lock_pending_request(request)
    if request.user_id and Person.objects.filter(user=request.user_id).first() != request.person:
        raise BusinessRuleError(
            "Le compte qui a fait cette demande a changé de fiche depuis : elle effacerait quelqu’un "
            "d’autre. Refusez-la, et enregistrez-en une sur la bonne fiche."
        )
    account = request.user
    if account is None and request.person:
        account = request.person.user
    if account and account.is_superuser:
        check_rank_allows_action(by, account)
    # A person recorded as departed is notified too: staff may have been wrong, and no later warning can reach
    # them.
    email = get_requester_email(request)
    if not email and request.person:
        email = get_email_before_departure(request.person)
    acquire_erasure_lock()
    requester = get_requester(request)
    choices = ErasureChoices(requester)
    decisions = choices.decide(ticked)
    erased_subject = choices.get_subject(decisions)
    subject = add_former_identifiers(erased_subject) if requester.has_record else erased_subject
    name = request.person.formal_name if request.person else request.name  # The mailbox may be shared.
    phone_numbers = get_phone_search_terms(request.person)
    # A restore erases them again (carry_over.py).
    person_ids = get_merged_person_ids(request.person_id) if request.person_id else ()
    erased: dict[str, object] = {"person_ids": sorted(person_ids), "user_id": subject.user_id}
    if decisions:
        erased["decisions"] = decisions
    if not requester.has_record:
        erased["identities"] = sorted({occurrence.identity.hash for occurrence in requester.occurrences})
    file_ids = unread_files.find_file_ids(erased_subject)
    outcome = erase_person(subject=erased_subject, by=by)
    transaction.on_commit(rebuild_later.enqueue)
    request = ErasureRequest.objects.get(pk=request.pk)
    request.outcome = outcome
    request.remaining_mentions = merge_search_results(
        unread_files.describe_remaining_files(file_ids), find_remaining_mentions(subject, phone_numbers)
    )
    _close_request(request, ErasureRequest.State.DONE, "privacy.erase", by, data=erased)
    if email:
        queue_email(
            kind=ERASURE_NOTICE_KIND,
            to=email,
            template="association/privacy/emails/erased.html",
            context={"groups": describe_erasure_outcome(outcome), "name": name},
            key=f"privacy.erased:{request.pk}",
        )
    return request


def list_requests_with_mentions() -> list[ErasureRequest]:
    """Return the erasures that left a mention to correct, oldest first."""
    done = ErasureRequest.objects.filter(state=ErasureRequest.State.DONE)
    return [request for request in done.order_by("pk") if has_mentions_to_correct(request.remaining_mentions)]


def check_has_mentions(request: ErasureRequest) -> None:
    if not has_mentions_to_correct(request.remaining_mentions):
        raise BusinessRuleError("Cette demande n’a pas de mention à corriger.")


@transaction.atomic
def dismiss_mentions(*, request: ErasureRequest, user: User) -> None:
    """Record that the mentions still found may stay, as a namesake's. A later search may list them again."""
    request = lock_record(request)
    check_has_mentions(request)
    for entry in (request.remaining_mentions or {}).values():
        entry["is_dismissed"] = entry.get("is_still_found", True)
    request.save(update_fields=["remaining_mentions"])
    audit.record(request, "privacy.dismiss_mentions", user=user)


def describe_erasure_outcome(outcome: dict[str, list]) -> dict[Erasure, list[ErasurePlanLine]]:
    """Group the result of `erase_person` by effect, leaving out the tables that are no longer declared."""
    policies = {policy.model: policy for policy in get_table_policies()}
    groups = {}
    for erasure in Erasure:
        lines = [
            ErasurePlanLine(policies[model], number)
            for model, (effect, number) in outcome.items()
            if effect == erasure and model in policies
        ]
        if lines:
            groups[erasure] = lines
    return groups


def check_pending(request: ErasureRequest) -> None:
    """Raise BusinessRuleError unless the request still awaits a decision."""
    if request.state != ErasureRequest.State.WAITING:
        raise BusinessRuleError(f"Cette demande est maintenant « {request.get_state_display().lower()} ».")


def _lock_pending_request(request: ErasureRequest) -> ErasureRequest:
    request = lock_record(request)
    check_pending(request)
    return request


def _close_request(
    request: ErasureRequest, state: str, action: str, by: User, data: dict | None = None
) -> ErasureRequest:
    request.state = state
    request.decided_by = by
    request.decided_at = timezone.now()
    request.save()
    audit.record(request, action, user=by, data=data)
    return request


def get_requester_email(request: ErasureRequest) -> str | None:
    person = request.person
    user = request.user
    if person and person.departure_reason == Person.DepartureReason.DIED:
        return None
    email = person.preferred_email if person else None
    if email:
        return email
    if user:
        return user.email
    # The other readers of a shared mailbox must not learn of the request.
    return request.email if request.email and not get_requester(request).doubtful_emails else None


def _notify_requester(request: ErasureRequest, kind: str, template: str) -> None:
    if email := get_requester_email(request):
        queue_email(
            kind=kind,
            to=email,
            template=template,
            context={"request": request, "today": today()},
            recipient=request.person or request.user,
            key=f"{kind}:{request.pk}",
        )
