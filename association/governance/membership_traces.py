"""The check that a membership used to call a member to an assembly is not deleted as a mistake."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.governance.models import Participant
from association.membership.services import deletion

if TYPE_CHECKING:
    from association.membership.models import Membership


@deletion.register_usage_check
def describe_assembly_invitation(membership: Membership) -> str:
    """Return a French label if the member was called to an assembly since it joined, otherwise ""."""
    first_event = membership.events.first()
    participants = Participant.objects.filter(
        organisation=membership.organisation_id, seat=None, is_guest=False
    )
    was_invited = first_event and participants.filter(meeting__starts_at__date__gte=first_event.on).exists()
    return "convocation à une assemblée" if was_invited else ""
