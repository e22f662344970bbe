"""What an absorption does to the attachment of a facility to a 3C."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet

from association.involvements.events import Change, Outcome
from association.involvements.outcomes import Keep
from care.entries.services import periods
from care.facilities.centres import is_centre
from care.models import CentreAttachment
from cms.core.dated import ends_after_q

if TYPE_CHECKING:
    from association.people.models import User


def _is_own(attachment: CentreAttachment, change: Change) -> bool:
    """Return whether it names the absorbed organisation itself. A site keeps its own 3C."""
    return change.record.pk in (attachment.facility_id, attachment.centre_id)


class EndAttachment(Outcome[CentreAttachment]):
    code = "end"
    label = "Prend fin"
    permission = "care.change_centreattachment"
    is_dated = True

    def is_possible(self, row: CentreAttachment, change: Change) -> bool:
        return _is_own(row, change)

    def apply(self, row: CentreAttachment, change: Change, user: User | None) -> None:
        periods.end_period(row=row, on=change.on, user=user)


class TransferAttachment(EndAttachment):
    code = "transfer"
    label = "Passe à l’organisation qui l’absorbe"

    def is_possible(self, row: CentreAttachment, change: Change) -> bool:
        absorber = change.new_organisation
        if row.centre_id == change.record.pk:
            return is_centre(absorber)
        has_centre = absorber.centre_attachments.filter(ends_after_q(change.on)).exists()
        return _is_own(row, change) and not (has_centre or is_centre(absorber))

    def get_watched_rows(self, row: CentreAttachment, change: Change) -> list[QuerySet]:
        return [CentreAttachment.objects.filter(facility__in=[row.facility, change.new_organisation])]

    def apply(self, row: CentreAttachment, change: Change, user: User | None) -> None:
        following = CentreAttachment(
            facility=change.new_organisation if row.facility == change.record else row.facility,
            centre=change.new_organisation if row.centre == change.record else row.centre,
            start_on=max(row.start_on, change.on),
            end_on=row.end_on,
        )
        periods.replace_attachment(attachment=row, following=following, user=user)


class KeepAttachment(Keep):
    def is_possible(self, row: CentreAttachment, change: Change) -> bool:
        return _is_own(row, change) and not change.details.get("close")
