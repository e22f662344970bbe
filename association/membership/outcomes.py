"""What a change of college, or the end of a membership, does to the periods spent in colleges."""

from __future__ import annotations

from django.db.models import QuerySet

from association.involvements.events import Change, EventKind, Outcome, Undoing
from association.membership.dues.rules import DueState
from association.membership.models import College, CollegePeriod, Due, Membership
from association.membership.services import memberships
from association.organisations.models import Organisation
from association.people.models import User
from cms.core.dated import today
from cms.core.errors import BusinessRuleError

#: The events that end a membership.
ENDINGS = frozenset({EventKind.LEAVING, EventKind.ABSORPTION})
#: The stage at which it ends. The dues come before, so that a credit note reaches the representative.
END_STAGE = 40


def require_membership(organisation: Organisation) -> Membership:
    """Return the membership or the application that has not ended, or raise BusinessRuleError."""
    membership = memberships.get_running_membership(organisation, today())
    if membership is None:
        raise BusinessRuleError("Cette organisation n’a pas d’adhésion en cours.")
    return membership


def require_college(key: int) -> College:
    college = College.objects.filter(pk=key).first()
    if college is None:
        raise BusinessRuleError("Ce collège a été supprimé.")
    return college


class ChangeCollege(Outcome[Organisation]):
    """Its undo needs no journal, so that the membership may end or change college again meanwhile."""

    code = "change_college"
    label = "Le collège change"
    is_dated = True
    stage = END_STAGE

    def get_label(self, row: Organisation, change: Change) -> str:
        college = College.objects.filter(pk=change.details["college"]).first()
        return f"Entre dans le collège « {college} »" if college else self.label

    def get_details(self, row: Organisation, change: Change) -> list[str]:
        return ["L’ancien collège reste dans l’historique. Une cotisation déjà appelée garde son montant."]

    def get_watched_rows(self, row: Organisation, change: Change) -> list[QuerySet]:
        return []

    def apply(self, row: Organisation, change: Change, user: User | None) -> int:
        period = memberships.change_college(
            membership=require_membership(row),
            college=require_college(change.details["college"]),
            on=change.on,
            decision=change.details.get("decision", ""),
            user=user,
        )
        return period.pk

    def check_undo(self, undoing: Undoing) -> None:
        period = CollegePeriod.objects.filter(pk=undoing.result).first()
        if period is None:
            return
        dues = Due.objects.filter(
            membership=period.membership_id, college=period.college_id, year__gte=period.start_on.year
        )
        if due := dues.exclude(invoice=None).with_balance().exclude(state=DueState.EXEMPT).first():
            raise BusinessRuleError(
                f"La cotisation {due.year} a été appelée au tarif de ce collège. Annulez d’abord cet appel : "
                "sur la cotisation, cliquez sur « Réduire le montant » et saisissez 0."
            )

    def undo(self, undoing: Undoing) -> None:
        if period := CollegePeriod.objects.filter(pk=undoing.result).first():
            memberships.withdraw_college_change(period=period, user=undoing.user)


class DropCollegeChange(Outcome[CollegePeriod]):
    code = "drop"
    label = "N’aura pas lieu"
    is_dated = True
    stage = END_STAGE - 1

    def is_possible(self, row: CollegePeriod, change: Change) -> bool:
        return row.start_on >= change.on

    def get_watched_rows(self, row: CollegePeriod, change: Change) -> list[QuerySet]:
        return [CollegePeriod.objects.filter(membership=row.membership_id)]

    def apply(self, row: CollegePeriod, change: Change, user: User | None) -> None:
        memberships.withdraw_college_change(period=row, user=user)
