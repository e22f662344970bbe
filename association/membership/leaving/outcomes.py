"""The actions that end a membership, when a member leaves or is absorbed."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.db.models import Model, QuerySet

from association.involvements.events import Change, Outcome, Undoing
from association.membership.dues.services import dues
from association.membership.leaving.services import forget_resignation, record_resignation
from association.membership.models import Due, DuesRate, Membership, MembershipEvent
from association.membership.outcomes import END_STAGE, require_membership
from association.membership.representatives.services import get_people_to_notify
from association.membership.rules.lifecycle import EventKind
from association.membership.services import memberships
from association.organisations.models import Organisation
from association.people.models import User
from association.people.organisation_links import get_copy_addresses
from cms.core.dated import get_last_day, today
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import french_date
from cms.core.modules import is_available

DECIDE_PERMISSION = "membership.decide_membership"


def get_cause(details: Mapping[str, Any]) -> EventKind:
    return EventKind(details.get("cause", EventKind.RESIGNATION))


def get_date(details: Mapping[str, Any], name: str) -> date | None:
    return date.fromisoformat(details[name]) if details.get(name) else None


def check_may_decide(cause: str, user: User | None) -> None:
    """Raise BusinessRuleError if a user who may not decide enters an exclusion, or takes it back."""
    if cause == EventKind.EXCLUSION and user is not None and not user.has_perm(DECIDE_PERMISSION):
        raise BusinessRuleError("Une radiation est réservée aux personnes qui décident des adhésions.")


class EndMembership(Outcome[Organisation]):
    """Its result is the key of the membership's event. Its undo needs no journal, so nothing is frozen."""

    code = "end_membership"
    label = "L’adhésion prend fin"
    is_dated = True
    stage = END_STAGE

    def get_label(self, row: Organisation, change: Change) -> str:
        return f"{self.label} : son dernier jour est le {french_date(get_last_day(change.on))}"

    def get_details(self, row: Organisation, change: Change) -> list[str]:
        details = ["Son historique est conservé. Sa page se ferme, pour ses représentants et ses contacts."]
        membership = memberships.get_running_membership(row, change.on)
        year = min(today(), get_last_day(change.on)).year
        if membership is None or membership.active_from is None or membership.dues.filter(year=year).exists():
            return details
        asks_dues = is_available(Due) and DuesRate.objects.exists()
        if asks_dues and (refusal := get_refusal(dues.build_member_due, membership, year)):
            details.append(f"{refusal} Pour lui demander la cotisation de {year}, complétez-le d’abord.")
        return details

    def get_told(self, row: Organisation, change: Change) -> list[Model | str]:
        people = get_people_to_notify(row)
        return [*people, *get_copy_addresses(row, people[0].preferred_email or "")] if people else []

    def get_watched_rows(self, row: Organisation, change: Change) -> list[QuerySet]:
        return []

    def apply(self, row: Organisation, change: Change, user: User | None) -> int:
        membership = require_membership(row)
        self.end(membership, change, user)
        return membership.events.latest("pk").pk

    def end(self, membership: Membership, change: Change, user: User | None) -> None:
        details = change.details
        cause = get_cause(details)
        check_may_decide(cause, user)
        reason = details.get("reason", "")
        received_on = get_date(details, "received_on")
        if cause == EventKind.RESIGNATION and received_on:
            record_resignation(
                membership=membership,
                received_on=received_on,
                on=change.on,
                letter_date=get_date(details, "letter_date"),
                signatory=details.get("signatory", ""),
                capacity=details.get("capacity", ""),
                reason=reason,
                user=user,
            )
            return
        memberships.end(
            membership=membership,
            kind=cause,
            on=change.on,
            reason=reason,
            decision=details.get("decision", ""),
            user=user,
        )

    def check_undo(self, undoing: Undoing) -> None:
        if ending := MembershipEvent.objects.filter(pk=undoing.result).first():
            check_may_decide(ending.kind, undoing.user)
            memberships.check_can_resume(ending.membership)

    def undo(self, undoing: Undoing) -> None:
        if ending := MembershipEvent.objects.filter(pk=undoing.result).first():
            memberships.withdraw_end(ending=ending, user=undoing.user)
            forget_resignation(membership=ending.membership)


class MergeMembership(EndMembership):
    def is_possible(self, row: Organisation, change: Change) -> bool:
        return memberships.get_running_membership(row, change.on) is not None

    def get_details(self, row: Organisation, change: Change) -> list[str]:
        unchanged = "L’adhésion et les représentants de l’organisation absorbante ne changent pas."
        return [*super().get_details(row, change), unchanged]

    def end(self, membership: Membership, change: Change, user: User | None) -> None:
        reason = change.details.get("reason", "")
        memberships.merge(
            membership=membership, into=change.new_organisation, on=change.on, reason=reason, user=user
        )
