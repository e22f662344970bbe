"""Membership lifecycle services: each checks the rules, records the change and recomputes the status."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.membership.models import (
    College,
    CollegePeriod,
    FoundingText,
    Membership,
    MembershipEvent,
    Signature,
)
from association.membership.representatives.services import (
    notify_of_end,
    notify_of_suspension,
    representatives,
)
from association.membership.rules.lifecycle import (
    ALLOWED_STATUSES_BY_EVENT,
    DEPARTURE_EVENTS,
    ENDING_EVENTS,
    EventKind,
)
from association.membership.services.statuses import compute_statuses
from association.organisations.models import Organisation, Partnership
from cms.core import audit
from cms.core.dated import check_not_future, ends_after_q, get_last_day, has_ended, today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.requests.services import set_answered

if TYPE_CHECKING:
    from django.core.files import File

    from association.people.models import User


@transaction.atomic
def apply_for_membership(
    *, organisation: Organisation, college: College, on: date, user: User | None = None
) -> Membership:
    """Create a membership with its application event and its first college period.

    Args:
        on: The date of the application, today at the latest.

    Raises:
        BusinessRuleError: The date is in the future; or the organisation is a site (its legal entity joins
            instead), is closed, has an open membership or one that ends after that date, or is a partner
            (partners are not members).
    """
    organisation = lock_record(organisation)
    check_not_future(on, "Cette date")
    ends = list(organisation.memberships.values_list("ended_on", flat=True))
    check_can_apply(organisation, on, ends, organisation.partnerships.all())
    membership = Membership.objects.create(organisation=organisation)
    CollegePeriod.objects.create(membership=membership, college=college, start_on=on)
    _add_event(membership, EventKind.APPLICATION, on, user=user)
    return refresh_status(membership)


def check_can_apply(
    organisation: Organisation, on: date, ends: Sequence[date | None], partnerships: Iterable[Partnership]
) -> None:
    """Raise BusinessRuleError unless an organisation may apply on a date.

    Args:
        ends: The end date of each of its memberships, or None for an open one.
        partnerships: Its partnerships, ended or not.
    """
    if organisation.parent_id:
        raise BusinessRuleError(
            f"« {organisation} » est un site : c’est son entité juridique, "
            f"« {organisation.parent} », qui adhère."
        )
    if organisation.closed_on and organisation.closed_on <= on:
        raise BusinessRuleError(f"« {organisation} » est fermée depuis le {organisation.closed_on:%d/%m/%Y}.")
    if None in ends:
        raise BusinessRuleError(f"« {organisation} » a déjà une adhésion en cours.")
    last_end = max(filter(None, ends), default=None)
    if last_end and on < last_end:
        raise BusinessRuleError(
            f"La précédente adhésion de « {organisation} » court jusqu’au {get_last_day(last_end):%d/%m/%Y}."
        )
    if any(row.start_on <= on and not has_ended(row, on) for row in partnerships):
        raise BusinessRuleError(
            f"« {organisation} » est un partenaire du réseau : terminez d’abord le partenariat."
        )


@transaction.atomic
def sign_text(
    *,
    membership: Membership,
    text: FoundingText,
    signed_on: date,
    signatory: str = "",
    capacity: str = "",
    scan: File | None = None,
    user: User | None = None,
) -> Membership:
    """Record the signature of one version of a founding text, before or after the admission.

    Args:
        signatory: Empty for a text that an unknown person signed before the site existed.

    Raises:
        BusinessRuleError: The membership has ended, the version is already signed, or the date is in
            the future or before the version was adopted.
    """
    membership = lock_record(membership)
    check_not_future(signed_on, "Cette date")
    check_not_ended(membership)
    if signed_on < text.adopted_on:
        raise BusinessRuleError(f"Ce texte n’a été adopté que le {text.adopted_on:%d/%m/%Y}.")
    if membership.signatures.filter(text=text).exists():
        raise BusinessRuleError(f"« {membership} » a déjà signé : {text}.")
    signature = Signature.objects.create(
        membership=membership,
        text=text,
        signed_on=signed_on,
        signatory=signatory,
        capacity=capacity,
        scan=scan or "",
    )
    for request in membership.signing_links.filter(campaign__text=text):
        set_answered(request, on=signed_on)
        request.save(update_fields=["answered_at", "withdrawn_on", "next_email_on"])
    audit.record(
        membership,
        "membership.sign",
        user=user,
        data={"text": text.pk, "signature": signature.pk},
        changes={
            "signed_on": [None, signed_on],
            "signatory": [None, signatory],
            "capacity": [None, capacity],
        },
    )
    return refresh_status(membership)


def admit(*, membership: Membership, on: date, decision: str = "", user: User | None = None) -> Membership:
    """Record the admission. The membership becomes active once the required texts are signed."""
    return _apply_event(membership, EventKind.ADMISSION, on, decision=decision, user=user)


def refuse(
    *, membership: Membership, on: date, reason: str, decision: str = "", user: User | None = None
) -> Membership:
    """Record that the application is rejected, and why."""
    return _apply_event(membership, EventKind.REFUSAL, on, reason=reason, decision=decision, user=user)


@transaction.atomic
def suspend(
    *, membership: Membership, on: date, reason: str, decision: str = "", user: User | None = None
) -> Membership:
    """Suspend an active membership from a date, and notify the member's main representative by e-mail."""
    membership = _apply_event(
        membership, EventKind.SUSPENSION, on, reason=reason, decision=decision, user=user
    )
    notify_of_suspension(membership.organisation, on)
    return membership


def reinstate(
    *, membership: Membership, on: date, reason: str = "", decision: str = "", user: User | None = None
) -> Membership:
    """Lift the suspension from a date."""
    return _apply_event(membership, EventKind.REINSTATEMENT, on, reason=reason, decision=decision, user=user)


def resign(*, membership: Membership, on: date, reason: str = "", user: User | None = None) -> Membership:
    """End the membership at the member's request. The date may be in the future, such as the year's end."""
    return _apply_event(membership, EventKind.RESIGNATION, on, reason=reason, user=user)


def end(
    *,
    membership: Membership,
    kind: EventKind,
    on: date,
    reason: str = "",
    decision: str = "",
    user: User | None = None,
) -> Membership:
    """End the membership by any kind of departure, such as an exclusion. The date may be in the future."""
    return _apply_event(membership, kind, on, reason=reason, decision=decision, user=user)


@transaction.atomic
def merge(
    *, membership: Membership, into: Organisation, on: date, reason: str = "", user: User | None = None
) -> Membership:
    """End the membership of an organisation that is absorbed by the organisation `into`.

    Raises:
        BusinessRuleError: `into` is the member itself, or the status or the date does not allow a merger.
    """
    if into.pk == membership.organisation_id:
        raise BusinessRuleError("Une organisation ne peut pas fusionner avec elle-même.")
    membership = _apply_event(membership, EventKind.MERGER, on, reason=reason, user=user)
    membership.merged_into = into
    membership.save(update_fields=["merged_into", "updated_at"])
    return membership


@transaction.atomic
def withdraw_end(*, ending: MembershipEvent, user: User | None = None) -> None:
    """Take back the departure of a member, whether its day has come or not. See `check_can_resume()`."""
    membership = lock_record(ending.membership)
    check_can_resume(membership)
    membership.college_periods.filter(end_on=ending.on).update(end_on=None)
    changes = {"on": [ending.on, None]}
    audit.record(membership, "membership.withdraw_end", user=user, changes=changes)
    ending.delete()
    membership.merged_into = None
    membership.save(update_fields=["merged_into"])
    refresh_status(membership)


def check_can_resume(membership: Membership) -> None:
    """Raise BusinessRuleError if an organisation has joined again, or has become a site or a partner."""
    organisation = membership.organisation
    others = organisation.memberships.exclude(pk=membership.pk)
    if others.filter(ends_after_q(membership.ended_on or today(), "ended_on")).exists():
        raise BusinessRuleError(
            f"« {organisation} » a adhéré de nouveau. Si c’était pour réparer cette erreur, cliquez d’abord "
            "sur « Supprimer l’adhésion », sur sa fiche."
        )
    if not has_come_to_end(membership):
        return
    if organisation.parent:
        raise BusinessRuleError(
            f"« {organisation} » est devenue un site de « {organisation.parent} » : videz d’abord son champ "
            "« Entité juridique »."
        )
    if organisation.partnerships.active().exists():
        raise BusinessRuleError(
            f"« {organisation} » est devenue partenaire du réseau : terminez d’abord le partenariat."
        )


@transaction.atomic
def change_college(
    *, membership: Membership, college: College, on: date, decision: str = "", user: User | None = None
) -> CollegePeriod:
    """Move a membership to another college from a date, which may be in the future, and return the period.

    It lasts until the next change that is planned, or until the membership ends.

    Raises:
        BusinessRuleError: `check_can_change_college()` refuses.
    """
    membership = lock_record(membership)
    check_can_change_college(membership, college, on)
    current = get_college_period(membership, on)
    end_on = current.end_on if current else membership.ended_on
    if current:
        current.end_on = on
        current.save(update_fields=["end_on"])
    audit.record(
        membership,
        "membership.change_college",
        user=user,
        changes={"college": [str(current.college) if current else None, str(college)], "on": [None, on]},
    )
    return membership.college_periods.create(college=college, start_on=on, end_on=end_on, decision=decision)


def check_can_change_college(membership: Membership, college: College, on: date) -> None:
    """Raise BusinessRuleError unless a college is new and in use, and the date follows the last change."""
    check_not_ended(membership)
    if membership.ended_on and membership.ended_on <= on:
        raise BusinessRuleError(f"Cette adhésion se termine avant, le {membership.last_day:%d/%m/%Y}.")
    current = get_college_period(membership, max(on, today()))
    if current and current.college_id == college.pk:
        raise BusinessRuleError(f"« {membership} » est déjà dans ce collège : {college}.")
    if current and on <= current.start_on:
        raise BusinessRuleError(
            f"« {membership} » est dans le collège « {current.college} » depuis le "
            f"{current.start_on:%d/%m/%Y} : choisissez une date ultérieure."
        )
    if not College.objects.filter(pk=college.pk, in_use=True).exists():
        raise BusinessRuleError(f"Le collège « {college} » n’est plus en vigueur.")


@transaction.atomic
def withdraw_college_change(*, period: CollegePeriod, user: User | None = None) -> None:
    """Delete a period in a college. The one that it followed goes on in its place."""
    membership = lock_record(period.membership)
    period = CollegePeriod.objects.select_related("college").get(pk=period.pk)
    period.delete()
    membership.college_periods.filter(end_on=period.start_on).update(end_on=period.end_on)
    changes = {"college": [str(period.college), None], "on": [period.start_on, None]}
    audit.record(membership, "membership.withdraw_college_change", user=user, changes=changes)


def get_college_period(membership: Membership, on: date) -> CollegePeriod | None:
    return membership.college_periods.active(on).select_related("college").first()


def get_running_membership(organisation: Organisation, on: date) -> Membership | None:
    """Return the membership or the application of an organisation that has not ended today, nor on a date."""
    return organisation.memberships.filter(ends_after_q(max(on, today()), "ended_on")).first()


def refresh_status(membership: Membership) -> Membership:
    """Recompute and save `status`, `active_from` and `ended_on`, and close the college period at the end.

    The caller must have locked the membership.
    """
    compute_statuses([membership])
    membership.save(update_fields=["status", "active_from", "ended_on", "updated_at"])
    if membership.ended_on:
        later_periods = membership.college_periods.filter(ends_after_q(membership.ended_on))
        # A period lasts at least one day, so one that would start on or after the end date is deleted.
        later_periods.filter(start_on__gte=membership.ended_on).delete()
        later_periods.update(end_on=membership.ended_on)
    return membership


@transaction.atomic
def _apply_event(
    membership: Membership,
    kind: EventKind,
    on: date,
    *,
    reason: str = "",
    decision: str = "",
    user: User | None = None,
) -> Membership:
    """Add an event that `check_can_add_event()` allows.

    A refusal ends the terms of the representatives. A departure only tells them: its life event ends their
    terms on the day, so that nothing is blocked until then.
    """
    membership = lock_record(membership)
    check_can_add_event(membership, kind, on)
    if kind in DEPARTURE_EVENTS:
        notify_of_end(membership.organisation, on)
    elif kind in ENDING_EVENTS:
        representatives.end_with_membership(organisation=membership.organisation, on=on, user=user)
    _add_event(membership, kind, on, reason=reason, decision=decision, user=user)
    return refresh_status(membership)


def check_can_add_event(membership: Membership, kind: EventKind, on: date) -> None:
    """Raise BusinessRuleError unless the status allows an event, and its date follows what has happened.

    Only a departure may be in the future.
    """
    if kind not in DEPARTURE_EVENTS:
        check_not_future(on, "Cette date")
    check_event_allowed(membership, kind)
    last_event = membership.events.exclude(kind__in=DEPARTURE_EVENTS).order_by("-on", "-id").first()
    if last_event and on < last_event.on:
        raise BusinessRuleError(
            f"Le dernier événement de cette adhésion ({last_event.get_kind_display().lower()}) est du "
            f"{last_event.on:%d/%m/%Y} : la date ne peut pas être plus ancienne."
        )
    if kind not in ENDING_EVENTS:
        return
    if membership.active_from and on <= membership.active_from:
        raise BusinessRuleError(
            f"Membre depuis le {membership.active_from:%d/%m/%Y} : la date de fin doit être postérieure."
        )
    current = get_college_period(membership, today())
    if current and on < current.start_on:
        raise BusinessRuleError(
            f"Dans le collège « {current.college} » depuis le {current.start_on:%d/%m/%Y} : la date de fin "
            "doit être postérieure."
        )


def _add_event(
    membership: Membership,
    kind: EventKind,
    on: date,
    *,
    reason: str = "",
    decision: str = "",
    user: User | None = None,
) -> None:
    old_status = membership.get_status_display() if membership.events.exists() else None
    MembershipEvent.objects.create(
        membership=membership, kind=kind, on=on, reason=reason, decision=decision, recorded_by=user
    )
    changes: dict[str, list] = {"on": [None, on]}
    if decision:
        changes["decision"] = [None, decision]
    if reason:
        changes["reason"] = [None, reason]
    audit.record(membership, f"membership.{kind}", user=user, data={"from": old_status}, changes=changes)


def check_event_allowed(membership: Membership, kind: EventKind) -> None:
    """Raise BusinessRuleError if a membership has ended, would end twice, or is in the wrong status."""
    check_not_ended(membership)
    if kind in ENDING_EVENTS and membership.ended_on:
        raise BusinessRuleError(
            f"Cette adhésion se termine déjà le {membership.last_day:%d/%m/%Y} : corrigez ou annulez d’abord "
            "ce changement prévu, sur la fiche de l’organisation."
        )
    if membership.status not in ALLOWED_STATUSES_BY_EVENT[kind]:
        raise BusinessRuleError(
            f"{kind.label} impossible : « {membership} » est au statut « {membership.get_status_display()} »."
        )


def has_come_to_end(membership: Membership) -> bool:
    """Return whether the last day of a membership is past. Its stored status may follow some hours later."""
    return membership.ended_on is not None and membership.ended_on <= today()


def check_not_ended(membership: Membership) -> None:
    """Raise BusinessRuleError if a membership has ended. An end that is only planned prevents nothing."""
    if has_come_to_end(membership):
        raise BusinessRuleError(f"Cette adhésion est terminée depuis le {membership.last_day:%d/%m/%Y}.")


@transaction.atomic
def set_territorial_network(
    *, membership: Membership, territorial_network: str, user: User | None = None
) -> None:
    """Record the territorial network through which a member joined. An empty name means directly."""
    row = lock_record(membership)
    check_not_ended(row)
    if row.territorial_network != territorial_network:
        audit.record(
            row,
            "membership.note_network",
            user=user,
            changes={"territorial_network": [row.territorial_network, territorial_network]},
        )
        membership.territorial_network = territorial_network
        row.territorial_network = territorial_network
        row.save(update_fields=["territorial_network", "updated_at"])
