"""What an absorption does to the partner of a project."""

from association.involvements.events import Change
from association.involvements.outcomes import Keep, TransferField
from steering.projects.models import Partner


class TransferPartner(TransferField):
    def is_possible(self, row: Partner, change: Change) -> bool:
        is_partner = row.project.partners.filter(organisation=change.new_organisation).exists()
        return super().is_possible(row, change) and not is_partner


class KeepPartner(Keep):
    label = "Reste à son nom"

    def is_possible(self, row: Partner, change: Change) -> bool:
        return bool(row.organisation_id == change.record.pk)
