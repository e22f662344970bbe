"""Services that record and answer regional needs, and send them to the health authority or to INCa."""

from __future__ import annotations

import hashlib
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, QuerySet

from association.membership.representatives.services import get_organisation_recipient
from association.organisations.models import Organisation
from care.boards.querysets import get_managed_organisation_ids
from care.coverage import documents
from care.models import RegionalNeed, TumorBoard
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record, lock_record_or_none
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from association.people.models import User


NO_OPEN_NEEDS_MESSAGE = "Aucun besoin n’est en cours."


def submit_need(
    *, organisation: Organisation, topic: str, title: str, description: str, user: User | None = None
) -> None:
    """Record a member's need, unless an identical one is still open."""
    values = {"organisation": organisation, "topic": topic, "title": title, "description": description}
    if not RegionalNeed.objects.filter(closed_on=None, **values).exists():
        RegionalNeed.objects.create(requested_by=user, **values)


def get_requester_email(need: RegionalNeed) -> str:
    """Return the e-mail address to notify about a need, or "" if there is none.

    It is the requester's while they may still act for the organisation, and otherwise that of the
    organisation's default recipient.
    """
    requester = need.requested_by
    if (
        requester
        and requester.is_active
        and requester.email
        and need.organisation_id
        and get_requesting_organisations(requester).filter(pk=need.organisation_id).exists()
    ):
        return requester.email
    if need.organisation is None:
        return ""
    default_recipient = get_organisation_recipient(need.organisation)
    return default_recipient.address if default_recipient else ""


def get_requesting_organisations(user: User) -> QuerySet[Organisation]:
    """Return the organisations on whose behalf a user may submit a need."""
    coordinated = TumorBoard.objects.public().filter(coordinator__user=user, coordinator__departed_on=None)
    return Organisation.objects.filter(
        Q(pk__in=[row["pk"] for row in get_managed_organisation_ids(user)])
        | Q(pk__in=coordinated.values("organisation"))
    )


def needs_followed_by(user: User) -> QuerySet[RegionalNeed]:
    """Return the needs that a user may read and withdraw.

    The coordinator of a tumour board only gets their own needs, because anyone who maintains a board can name
    themselves its coordinator.
    """
    own = Q(requested_by=user, organisation__in=get_requesting_organisations(user))
    return RegionalNeed.objects.filter(Q(organisation__in=get_managed_organisation_ids(user)) | own)


def _set_state(need: RegionalNeed, state: str, outcome: str, user: User | None) -> None:
    changes = {"state": [need.state, state], "outcome": [need.outcome, outcome]}
    need.closed_on = None if state in RegionalNeed.OPEN_STATES else need.closed_on or today()
    need.state = state
    need.outcome = outcome
    need.save()
    audit.record(need, "care.answer_need", user=user, changes=changes)


@transaction.atomic
def answer_need(*, need: RegionalNeed, state: str, outcome: str, user: User | None = None) -> None:
    """Set the state and the answer of a need, and notify the requester.

    A closed need can be reopened. Repeating the current answer does nothing.
    """
    need = lock_record(need)
    if (need.state, need.outcome) != (state, outcome):
        _set_state(need, state, outcome, user)
        if email := get_requester_email(need):
            queue_email(
                kind="care.need_answered",
                to=email,
                template="care/coverage/emails/need_answered.html",
                context={"need": need},
            )


@transaction.atomic
def withdraw_need(*, need: RegionalNeed, user: User) -> None:
    if open_need := lock_record_or_none(need, RegionalNeed.objects.filter(closed_on=None)):
        _set_state(open_need, RegionalNeed.State.WITHDRAWN, open_need.outcome, user)


def check_can_forward(need: RegionalNeed) -> None:
    """Raise BusinessRuleError unless the need is for INCa, and is neither forwarded nor closed."""
    if need.topic != RegionalNeed.Topic.NATIONAL or need.sent_on or need.closed_on:
        raise BusinessRuleError("Ce besoin est déjà transmis, clos, ou ne concerne pas l’INCa.")


@transaction.atomic
def forward_need_to_inca(*, need: RegionalNeed, to: str, cover_note: str, user: User | None = None) -> None:
    """E-mail INCa about a missing national recommendation.

    Args:
        cover_note: A note to include in the e-mail. It may be empty.

    Raises:
        BusinessRuleError: The need is already sent or closed, or has another topic.
    """
    check_can_forward(lock_record(need))
    RegionalNeed.objects.filter(pk=need.pk).update(sent_on=today())
    queue_email(
        kind="care.needs",
        to=to,
        template="care/coverage/emails/need_passed_on.html",
        context={"need": need, "cover_note": cover_note},
    )
    audit.record(need, "care.pass_on", user=user)


@transaction.atomic
def send_needs(*, to: str, cover_note: str, user: User | None = None) -> None:
    """E-mail the open needs to the health authority. An identical e-mail is sent at most once a day.

    Args:
        cover_note: A note to include in the e-mail. It may be empty.

    Raises:
        BusinessRuleError: No need is open.
    """
    needs = list(documents.open_needs().select_for_update(of=("self",)))
    if not needs:
        raise BusinessRuleError(NO_OPEN_NEEDS_MESSAGE)
    content = (to.lower(), cover_note, [(need.pk, need.title, need.description) for need in needs])
    queue_email(
        kind="care.needs",
        to=to,
        template="care/coverage/emails/needs.html",
        context={"count": len(needs), "cover_note": cover_note},
        attachments=[documents.build_pdf(needs), documents.build_spreadsheet(needs)],
        key=f"care.needs:{today()}:{hashlib.sha256(repr(content).encode()).hexdigest()[:16]}",
    )
    RegionalNeed.objects.filter(pk__in=[need.pk for need in needs]).update(sent_on=today())
    audit.record_all(needs, "care.send_needs", user=user)
