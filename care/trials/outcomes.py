"""What an absorption does to the trials that recruit at a facility."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from association.involvements.events import Change, Outcome
from association.involvements.outcomes import Keep, TransferField
from care.models import TrialSite
from care.trials.services.sites import close_site, move_site

if TYPE_CHECKING:
    from association.people.models import User


class TransferSite(TransferField):
    def is_possible(self, row: TrialSite, change: Change) -> bool:
        is_there = row.trial.sites.filter(organisation=change.new_organisation).exists()
        return super().is_possible(row, change) and not is_there

    def write(self, row: TrialSite, value: Any, user: User | None) -> None:
        move_site(site=row, organisation=value, user=user)


class KeepSite(Keep):
    label = "Reste à son nom"

    def is_possible(self, row: TrialSite, change: Change) -> bool:
        return row.organisation_id == change.record.pk and not change.details.get("close")


class CloseSite(Outcome[TrialSite]):
    code = "end"
    label = "Ne recrute plus dans ce centre"
    permission = "care.change_trial"

    def is_possible(self, row: TrialSite, change: Change) -> bool:
        return bool(row.organisation_id == change.record.pk)

    def apply(self, row: TrialSite, change: Change, user: User | None) -> None:
        close_site(site=row, user=user)
