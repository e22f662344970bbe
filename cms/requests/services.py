"""The life of a request: ask, remind, answer, change the recipient, move the deadline, withdraw and close.

Every service locks the campaign first, and logs on it.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date, datetime, time
from typing import TYPE_CHECKING, Any

from django.core.exceptions import ObjectDoesNotExist
from django.db import transaction
from django.db.models import Max, QuerySet
from django.utils import timezone

from cms.core import audit
from cms.core.cleaners import canonical_email
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.core.locks import lock_record
from cms.requests import rules, sending
from cms.requests.kinds import Action, RequestKind, get_kind
from cms.requests.models import DatedRequest, Request, Status

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

CLOSED_MESSAGE = "Cette demande est close : elle n’accepte plus de réponse."
WITHDRAWN_MESSAGE = "Cette réponse n’est plus attendue."
ANSWERED_MESSAGE = "La réponse est déjà enregistrée."


# Actions on a campaign.


def is_open(kind: RequestKind, campaign: Any) -> bool:
    return kind.get_rows(campaign).filter(kind.get_open_filter()).exists()


def get_deadline(kind: RequestKind, campaign: Any) -> date | None:
    """Return the deadline of a campaign or, if each request has its own, the last one that is awaited."""
    if kind.has_campaign_table:
        return campaign.due_on
    return kind.get_rows(campaign).filter(kind.get_awaited_filter()).aggregate(last=Max("due_on"))["last"]


def build_missing_requests[Row: Request](kind: RequestKind[Row], campaign: Any) -> list[Row]:
    """Return an unsaved request for each member of the audience who has none in this campaign."""
    requests = []
    for name, keys in kind.get_audience(campaign).items():
        missing = set(keys) - set(kind.get_rows(campaign).values_list(name, flat=True))
        requests += [
            kind.model(**{kind.campaign_field: campaign, f"{name}_id": key}) for key in sorted(missing)
        ]
    return requests


@transaction.atomic
def ask[Row: Request](
    *,
    kind: RequestKind[Row],
    campaign: Any,
    requests: Collection[Row] | None = None,
    user: User | None = None,
) -> int:
    """Save new requests, e-mail them, and return how many there are.

    Args:
        requests: Unsaved rows. By default, one for each member of the audience who has not been asked.

    Raises:
        BusinessRuleError: There is nobody to ask, or the campaign is closed.
    """
    campaign = kind.lock_campaign(campaign)
    if requests is None:
        requests = build_missing_requests(kind, campaign)
    if not requests:
        raise BusinessRuleError("Il n’y a aucun destinataire.")
    first_day = today()
    deadline = kind.get_default_deadline(campaign)
    for request in requests:
        request.next_email_on = first_day
        if isinstance(request, DatedRequest) and not request.due_on:
            request.due_on = deadline
    kind.model._default_manager.bulk_create(requests)
    if not is_open(kind, campaign):
        raise BusinessRuleError(CLOSED_MESSAGE)
    audit.record(campaign, "requests.ask", user=user, data={"asked": len(requests)})
    sending.send_soon(kind, campaign)
    return len(requests)


@transaction.atomic
def ask_again[Row: Request](
    *,
    kind: RequestKind[Row],
    campaign: Any,
    requests: Collection[Row],
    due_on: date | None = None,
    user: User | None = None,
) -> None:
    """E-mail saved requests as if they were new: they were withdrawn, never sent, or their matter changed.

    An earlier answer no longer counts as given, but the app's own columns stay.

    Args:
        due_on: The new deadline of a `DatedRequest`.
    """
    campaign = kind.lock_campaign(campaign)
    keys = [request.pk for request in requests]
    rows = kind.get_rows(campaign).filter(pk__in=keys)
    rows.update(sent_at=None, next_email_on=today(), answered_at=None, noted_by=None, withdrawn_on=None)
    if due_on:
        rows.update(due_on=due_on)
    audit.record(campaign, "requests.ask", user=user, data={"asked": len(keys)})
    sending.send_soon(kind, campaign)


def get_requests_to_remind[Row: Request](kind: RequestKind[Row], requests: QuerySet[Row]) -> list[Row]:
    """Return the awaited requests that have a recipient, and got no e-mail today."""
    silent = list(requests.filter(kind.get_awaited_filter()).exclude(sent_at__date=today()))
    recipients = kind.get_recipients(silent)
    return [request for request in silent if recipients.get(request.pk)]


@transaction.atomic
def remind(*, kind: RequestKind, campaign: Any, only: Request | None = None, user: User | None = None) -> int:
    """Have the worker write to those who have not answered, at most once a day, and return their number.

    Raises:
        BusinessRuleError: There is nobody to remind.
    """
    campaign = kind.lock_campaign(campaign)
    requests = kind.get_requests(campaign)
    if only:
        requests = requests.filter(pk=only.pk)
    keys = [request.pk for request in get_requests_to_remind(kind, requests)]
    if not keys:
        raise BusinessRuleError(
            "Personne n’est à relancer : chacun a répondu, a déjà reçu un e-mail aujourd’hui ou n’a pas "
            "d’adresse."
        )
    kind.get_rows().filter(pk__in=keys).update(next_email_on=today())
    audit.record(campaign, "requests.remind", user=user, data={"asked": len(keys)})
    sending.send_due_emails_later.enqueue()
    return len(keys)


def check_campaign_action(kind: RequestKind, campaign: Any, action: Action) -> None:
    """Raise BusinessRuleError unless the deadline of a campaign can move, or it can be closed or reopened."""
    if action not in kind.actions:
        raise BusinessRuleError("Cette action n’existe pas pour ce type de demande.")
    if not kind.has_campaign_table:
        is_awaited = kind.get_rows(campaign).filter(kind.get_awaited_filter()).exists()
        if action != Action.MOVE_DEADLINE or not is_awaited:
            raise BusinessRuleError("Aucune réponse n’est attendue.")
    elif action == Action.REOPEN and not campaign.closed_on:
        raise BusinessRuleError("Cette demande est déjà ouverte.")
    elif action != Action.REOPEN and campaign.closed_on:
        raise BusinessRuleError("Cette demande est déjà close.")
    kind.check_action(action, campaign)


@transaction.atomic
def move_deadline(*, kind: RequestKind, campaign: Any, due_on: date, user: User | None = None) -> None:
    """Set another deadline. The reminders follow it, and those who have not answered are told.

    Raises:
        BusinessRuleError: The day has passed or is already the deadline, or the campaign is closed.
    """
    campaign = kind.lock_campaign(campaign)
    check_campaign_action(kind, campaign, Action.MOVE_DEADLINE)
    former = get_deadline(kind, campaign)
    if due_on < today():
        raise BusinessRuleError("Cette date est déjà passée.")
    if due_on == former:
        raise BusinessRuleError(f"La date limite est déjà le {french_date(due_on)}.")
    if kind.has_campaign_table:
        campaign.due_on = due_on
        campaign.save(update_fields=["due_on"])
    else:
        kind.get_rows(campaign).filter(kind.get_awaited_filter()).update(due_on=due_on)
    _plan_reminders(kind, campaign, due_on)
    entry = audit.record(campaign, "requests.move_deadline", user=user, changes={"due_on": [former, due_on]})
    kind.after_action(Action.MOVE_DEADLINE, campaign, user)
    sending.announce_deadline.enqueue(kind.code, campaign.pk, due_on.isoformat(), str(entry.pk))


def _plan_reminders(kind: RequestKind, campaign: Any, deadline: date) -> None:
    next_day = rules.get_next_reminder(kind.schedule, deadline, today())
    kind.get_rows(campaign).filter(answered_at=None).exclude(sent_at=None).update(next_email_on=next_day)


@transaction.atomic
def close(*, kind: RequestKind, campaign: Any, user: User | None = None) -> None:
    """Stop the answers and the reminders of a campaign. Nobody is e-mailed."""
    campaign = kind.lock_campaign(campaign)
    check_campaign_action(kind, campaign, Action.CLOSE)
    unanswered = kind.get_rows(campaign).filter(answered_at=None, withdrawn_on=None)
    expected = unanswered.filter(kind.get_expected_filter())
    unanswered.exclude(pk__in=expected.values("pk")).update(withdrawn_on=today())
    sending.cancel_campaign_emails(kind, campaign)
    campaign.closed_on = today()
    campaign.save(update_fields=["closed_on"])
    audit.record(campaign, "requests.close", user=user)
    kind.after_action(Action.CLOSE, campaign, user)


@transaction.atomic
def reopen(*, kind: RequestKind, campaign: Any, user: User | None = None) -> None:
    """Let the links of a closed campaign answer again. The reminders that were missed are not sent."""
    campaign = kind.lock_campaign(campaign)
    check_campaign_action(kind, campaign, Action.REOPEN)
    campaign.closed_on = None
    campaign.save(update_fields=["closed_on"])
    _plan_reminders(kind, campaign, campaign.due_on)
    audit.record(campaign, "requests.reopen", user=user)
    kind.after_action(Action.REOPEN, campaign, user)


# Actions on one request.


def lock_request[Row: Request](request: Row) -> Row:
    """Lock a request and its campaign, and return it afresh, with its status.

    Raises:
        BusinessRuleError: It has been deleted.
    """
    kind = get_kind(type(request))
    try:
        kind.lock_campaign(kind.get_campaign(request))
        return lock_record(request, kind.get_requests())
    except ObjectDoesNotExist:
        raise BusinessRuleError(WITHDRAWN_MESSAGE) from None


def check_is_awaited(request: Request) -> None:
    """Raise BusinessRuleError unless a request, loaded with its status, waits for its answer."""
    if request.request_status == Status.ANSWERED:
        raise BusinessRuleError(ANSWERED_MESSAGE)
    if request.request_status == Status.WITHDRAWN:
        raise BusinessRuleError(WITHDRAWN_MESSAGE)
    if request.request_status == Status.MISSED:
        raise BusinessRuleError(CLOSED_MESSAGE)


def check_can_answer(request: Request) -> None:
    """Raise BusinessRuleError unless a request, loaded with its status, takes an answer or a correction."""
    if not (request.answered_at and get_kind(type(request)).can_be_corrected):
        check_is_awaited(request)
    elif not request.request_is_open:
        raise BusinessRuleError(CLOSED_MESSAGE)


def check_request_action(request: Request, action: Action) -> None:
    """Raise BusinessRuleError unless staff can note the answer of a request, pass it on or withdraw it."""
    kind = get_kind(type(request))
    if action not in kind.actions:
        raise BusinessRuleError("Cette action n’existe pas pour ce type de demande.")
    if action == Action.NOTE_ANSWER:
        check_can_answer(request)
    else:
        check_is_awaited(request)
    kind.check_request_action(action, request)


@transaction.atomic
def record_answer[Row: Request](
    *, request: Row, values: Mapping[str, Any], on: date | None = None, noted_by: User | None = None
) -> Row:
    """Record an answer that came through the link or, with `noted_by`, that staff received otherwise.

    Args:
        values: The cleaned data of the form of its kind.
        on: The day of the answer, if it is not today.

    Raises:
        BusinessRuleError: The request takes no answer, the day is in the future, or its kind refuses.
    """
    request = lock_request(request)
    kind = get_kind(type(request))
    if noted_by:
        check_request_action(request, Action.NOTE_ANSWER)
    else:
        check_can_answer(request)
    if on and on > today():
        raise BusinessRuleError("La date de la réponse ne peut pas être dans le futur.")
    set_answered(request, on=on, noted_by=noted_by)
    kind.save_answer(request, values, noted_by)
    request.save()
    audit.record(kind.get_campaign(request), "requests.answer", user=noted_by, data={"request": request.pk})
    return request


def set_answered(request: Request, *, on: date | None = None, noted_by: User | None = None) -> None:
    """Mark a locked request as answered, without saving it. It is for an app's own service of answers."""
    is_earlier = on is not None and on != today()
    request.answered_at = get_noon(on) if on and is_earlier else timezone.now()
    request.noted_by = noted_by
    request.withdrawn_on = None
    request.next_email_on = None
    sending.cancel_emails(request)


def set_awaited(request: Request) -> None:
    """Take back the answer of a locked request, without saving it. The reminders to come are sent."""
    schedule = get_kind(type(request)).schedule
    request.answered_at = None
    request.noted_by = None
    request.next_email_on = rules.get_next_reminder(schedule, request.request_deadline, today())


def get_noon(day: date) -> datetime:
    """Return the moment that stands for an answer of which only the day is known."""
    return datetime.combine(day, time(12), timezone.get_default_timezone())


@transaction.atomic
def change_recipient(*, request: Request, address: str, user: User | None = None) -> None:
    """Send a request, and later its reminders, to another address, or to its usual recipients for "".

    The links already sent end.

    Raises:
        BusinessRuleError: The request is not awaited, or already goes there.
    """
    request = lock_request(request)
    check_request_action(request, Action.CHANGE_RECIPIENT)
    address = canonical_email(address) if address else ""
    if address == request.address:
        raise BusinessRuleError("La demande est déjà adressée à ce destinataire.")
    kind = get_kind(type(request))
    kind.link_class.revoke(request)
    sending.cancel_emails(request)
    request.address = address
    request.sent_at = None
    request.next_email_on = today()
    request.save(update_fields=["address", "sent_at", "next_email_on"])
    campaign = kind.get_campaign(request)
    audit.record(campaign, "requests.change_recipient", user=user, data={"request": request.pk})
    sending.send_soon(kind, campaign)


@transaction.atomic
def withdraw(*, request: Request, user: User | None = None) -> None:
    """Stop expecting an answer, which suspends the link. Nobody is e-mailed.

    Raises:
        BusinessRuleError: It is answered, or already withdrawn.
    """
    request = lock_request(request)
    if request.answered_at:
        raise BusinessRuleError(ANSWERED_MESSAGE)
    if request.withdrawn_on:
        raise BusinessRuleError(WITHDRAWN_MESSAGE)
    kind = get_kind(type(request))
    kind.check_request_action(Action.WITHDRAW, request)
    request.withdrawn_on = today()
    request.save(update_fields=["withdrawn_on"])
    sending.cancel_emails(request)
    audit.record(kind.get_campaign(request), "requests.withdraw", user=user, data={"request": request.pk})
    kind.after_action(Action.WITHDRAW, request, user)


def check_can_restore(request: Request) -> None:
    """Raise BusinessRuleError unless a request, loaded with its status, was withdrawn and is still open."""
    if not request.withdrawn_on:
        raise BusinessRuleError("Cette demande n’a pas été retirée.")
    if not request.request_is_open:
        raise BusinessRuleError(CLOSED_MESSAGE)


@transaction.atomic
def restore(*, request: Request, user: User | None = None) -> None:
    """Ask again for an answer that was withdrawn.

    Raises:
        BusinessRuleError: The campaign is closed, or the subject is no longer concerned.
    """
    request = lock_request(request)
    check_can_restore(request)
    kind = get_kind(type(request))
    if not kind.get_rows().filter(kind.get_expected_filter()).contains(request):
        raise BusinessRuleError("Ce destinataire n’est plus concerné par cette demande.")
    kind.before_restore(request)
    ask_again(kind=kind, campaign=kind.get_campaign(request), requests=[request], user=user)
