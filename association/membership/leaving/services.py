"""Services for resignations and for the exclusion procedure."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.membership.joining.services import signing
from association.membership.leaving.models import ExclusionProcedure, Resignation
from association.membership.leaving.rules import (
    OPEN_STATES,
    ExclusionObstacle,
    ProcedureSnapshot,
    ProcedureState,
    check_drop,
    check_exclusion,
    check_hearing,
    check_summons,
    get_earliest_hearing_date,
)
from association.membership.models import Membership, MembershipRules
from association.membership.representatives.models import Representative
from association.membership.rules.lifecycle import ALLOWED_STATUSES_BY_EVENT, EventKind
from association.membership.services import memberships
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.mail.calendar import make_calendar_attachment
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from django.core.files import File

    from association.people.models import User


HEARING_DURATION = timedelta(hours=1)


@transaction.atomic
def record_resignation(
    *,
    membership: Membership,
    received_on: date,
    on: date,
    letter_date: date | None = None,
    signatory: str = "",
    capacity: str = "",
    reason: str = "",
    letter: File | None = None,
    user: User | None = None,
) -> Membership:
    """Record a member's letter of resignation, and end its membership on the date `on`.

    Raises:
        BusinessRuleError: The letter is received in the future or before it was written, the resignation
            takes effect before the letter, or memberships.resign() rejects it.
    """
    today = timezone.localdate()
    if received_on > today:
        raise BusinessRuleError("La date de réception ne peut pas être dans le futur.")
    if letter_date and letter_date > received_on:
        raise BusinessRuleError("La date de réception ne peut pas précéder la date de la lettre.")
    if letter_date and on < letter_date:
        raise BusinessRuleError("La fin de l’adhésion ne peut pas précéder la date de la lettre.")
    membership = memberships.resign(membership=membership, on=on, reason=reason, user=user)
    Resignation.objects.create(
        membership=membership,
        letter_date=letter_date,
        received_on=received_on,
        effective_on=on,
        signatory=signatory,
        capacity=capacity,
        letter=letter or "",
    )
    return membership


@transaction.atomic
def open_procedure(*, membership: Membership, reason: str, on: date, user: User | None) -> ExclusionProcedure:
    """Open an exclusion procedure against a member.

    Raises:
        BusinessRuleError: The membership has an end date or is only a candidate, a procedure is already open,
            or the date is in the future.
    """
    membership = memberships.lock_membership(membership)
    if membership.ended_on or membership.status not in ALLOWED_STATUSES_BY_EVENT[EventKind.EXCLUSION]:
        raise BusinessRuleError(f"L’adhésion de « {membership} » ne peut pas faire l’objet d’une radiation.")
    if on > timezone.localdate():
        raise BusinessRuleError("Cette date ne peut pas être dans le futur.")
    if membership.exclusions.filter(state__in=OPEN_STATES).exists():
        raise BusinessRuleError("Une procédure de radiation est déjà ouverte pour cet adhérent.")
    procedure = ExclusionProcedure.objects.create(
        membership=membership, reason=reason.strip(), opened_on=on, opened_by=user
    )
    _log(procedure, "membership.open_exclusion", user, {"reason": [None, procedure.reason]})
    return procedure


@transaction.atomic
def summon(
    *, procedure: ExclusionProcedure, hearing_at: datetime, place: str, user: User | None
) -> ExclusionProcedure:
    """Schedule or reschedule the hearing, and e-mail the summons with a calendar attachment.

    See get_hearing_recipients() for who receives it. Nothing is sent if no e-mail address is known.

    Args:
        hearing_at: An aware datetime.

    Raises:
        BusinessRuleError: The notice period of MembershipRules is not respected, or the procedure is past the
            summons stage.
    """
    procedure = _lock_procedure(procedure)
    notice, today = MembershipRules.current().hearing_notice_days, timezone.localdate()
    _raise_if_error(
        check_summons(_make_snapshot(procedure), timezone.localtime(hearing_at), today, notice),
        procedure,
        notice,
    )
    previous_hearing_at = procedure.hearing_at
    procedure.state = ProcedureState.SUMMONED
    procedure.hearing_at, procedure.hearing_place = hearing_at, place.strip()
    procedure.summons_count += 1
    procedure.summoned_on = today
    procedure.save()
    _log(
        procedure,
        "membership.summon",
        user,
        {"hearing_at": [previous_hearing_at, hearing_at], "hearing_place": [None, procedure.hearing_place]},
    )
    _send_hearing_emails(procedure, hearing_at)
    return procedure


def get_hearing_recipients(membership: Membership) -> list[signing.SigningRecipient]:
    """Return the member's representatives who have an e-mail address, or else the organisation's own."""
    rows = (
        Representative.objects.active()
        .of(membership.organisation)
        .select_related("person")
        .prefetch_related("person__emails")
    )
    recipients = [
        signing.SigningRecipient(row.person.preferred_email, row.person.formal_name, row.person)
        for row in rows
        if row.person.preferred_email
    ]
    organisation = membership.organisation
    if not recipients and organisation.email:
        recipients = [signing.SigningRecipient(organisation.email, str(organisation))]
    return recipients


@transaction.atomic
def record_hearing(
    *, procedure: ExclusionProcedure, attended: bool, hearing_report: str, user: User | None
) -> ExclusionProcedure:
    """Record that the member was heard, or did not attend.

    Raises:
        BusinessRuleError: The procedure is not awaiting a hearing, or its time has not come yet.
    """
    procedure = _lock_procedure(procedure)
    outcome = ProcedureState.HEARD if attended else ProcedureState.ABSENT
    _raise_if_error(check_hearing(_make_snapshot(procedure), outcome, timezone.now()), procedure)
    procedure.state, procedure.hearing_report = outcome, hearing_report.strip()
    procedure.save(update_fields=["state", "hearing_report"])
    action = "membership.heard" if attended else "membership.absent"
    _log(procedure, action, user, {"hearing_report": [None, procedure.hearing_report]})
    return procedure


@transaction.atomic
def exclude_member(
    *, procedure: ExclusionProcedure, decided_on: date, on: date, decision: str, user: User | None
) -> ExclusionProcedure:
    """Close the procedure by excluding the member from the date `on`.

    Raises:
        BusinessRuleError: The hearing is not recorded as held or missed, the decision is dated before the
            hearing or in the future, the exclusion takes effect before the decision, or memberships.exclude()
            rejects it.
    """
    procedure = _lock_procedure(procedure)
    _raise_if_error(check_exclusion(_make_snapshot(procedure), decided_on, timezone.now()), procedure)
    if decided_on > timezone.localdate():
        raise BusinessRuleError("La date de la décision ne peut pas être dans le futur.")
    if on < decided_on:
        raise BusinessRuleError("La fin de l’adhésion ne peut pas précéder la décision.")
    heard = "Entendu le" if procedure.state == ProcedureState.HEARD else "Absent à l’audition du"
    day = french_date(timezone.localdate(procedure.hearing_at))
    memberships.exclude(
        membership=procedure.membership,
        on=on,
        decision=decision,
        reason=f"{procedure.reason}\n{heard} {day}.",
        user=user,
    )
    procedure.state, procedure.decision, procedure.decided_on = ProcedureState.EXCLUDED, decision, decided_on
    procedure.save(update_fields=["state", "decision", "decided_on"])
    _log(procedure, "membership.strike_off", user, {"decision": [None, decision], "on": [None, on]})
    return procedure


@transaction.atomic
def drop_procedure(*, procedure: ExclusionProcedure, reason: str, user: User | None) -> ExclusionProcedure:
    """Close a procedure without excluding the member. An upcoming hearing is cancelled by e-mail."""
    procedure = _lock_procedure(procedure)
    _raise_if_error(check_drop(_make_snapshot(procedure)), procedure)
    hearing_at = procedure.hearing_at if procedure.state == ProcedureState.SUMMONED else None
    procedure.state, procedure.closing_reason = ProcedureState.DROPPED, reason.strip()
    procedure.decided_on = timezone.localdate()
    procedure.save(update_fields=["state", "closing_reason", "decided_on"])
    _log(procedure, "membership.drop_exclusion", user, {"closing_reason": [None, procedure.closing_reason]})
    if hearing_at and hearing_at > timezone.now():
        _send_hearing_emails(procedure, hearing_at, cancelled=True)
    return procedure


def _send_hearing_emails(
    procedure: ExclusionProcedure, hearing_at: datetime, *, cancelled: bool = False
) -> None:
    membership = procedure.membership
    # The iCalendar SEQUENCE must increase with each e-mail about the event, including its cancellation.
    sequence = procedure.summons_count - (0 if cancelled else 1)
    ics_file = make_calendar_attachment(
        uid=f"audition-{procedure.pk}@maillage",
        summary=f"Audition : {membership}",
        start=hearing_at,
        end=hearing_at + HEARING_DURATION,
        place=procedure.hearing_place,
        sequence=sequence,
        cancelled=cancelled,
    )
    for recipient in get_hearing_recipients(membership):
        queue_email(
            kind="membership.hearing",
            to=recipient.address,
            template="members/hearing",
            context={
                "procedure": procedure,
                "membership": membership,
                "name": recipient.name,
                "cancelled": cancelled,
            },
            recipient=recipient.person,
            attachments=[ics_file],
            key=f"membership.hearing:{procedure.pk}:{sequence}:{recipient.address}",
        )


def _make_snapshot(procedure: ExclusionProcedure) -> ProcedureSnapshot:
    hearing_at = procedure.hearing_at
    return ProcedureSnapshot(procedure.state, timezone.localtime(hearing_at) if hearing_at else None)


def _raise_if_error(error: ExclusionObstacle | None, procedure: ExclusionProcedure, notice: int = 0) -> None:
    """Raise BusinessRuleError with the French message for an error, unless it is None."""
    if error is None:
        return
    if error == ExclusionObstacle.NOTICE:
        earliest_date = get_earliest_hearing_date(timezone.localdate(), notice)
        raise BusinessRuleError(
            f"Le préavis est de {notice} jours : pas d’audition avant le {earliest_date:%d/%m/%Y}."
        )
    if error == ExclusionObstacle.NOT_YET:
        start = timezone.localtime(procedure.hearing_at)
        raise BusinessRuleError(
            f"L’audition est prévue le {start:%d/%m/%Y} à {start:%H h %M} : attendez qu’elle ait eu lieu."
        )
    if error == ExclusionObstacle.BEFORE_HEARING:
        raise BusinessRuleError("La décision ne peut pas précéder l’audition.")
    state = procedure.get_state_display().lower()
    raise BusinessRuleError(f"Action impossible : la procédure est au statut « {state} ».")


def _lock_procedure(procedure: ExclusionProcedure) -> ExclusionProcedure:
    return (
        ExclusionProcedure.objects.select_for_update(of=("self",))
        .select_related("membership__organisation")
        .get(pk=procedure.pk)
    )


def _log(procedure: ExclusionProcedure, action: str, user: User | None, changes: dict[str, list]) -> None:
    audit.record(procedure, action, user=user, data={"membership": procedure.membership_id}, changes=changes)
