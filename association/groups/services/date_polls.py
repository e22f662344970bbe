"""What a group's date poll adds to that of any owner (association.meetings.date_polls)."""

from typing import Any

from association.groups.models import GroupMeeting, StatusPeriod, WorkingGroup
from association.groups.services import meetings
from cms.core.errors import BusinessRuleError


def check_can_poll(group: Any) -> None:
    """Raise BusinessRuleError unless a group, loaded with its status, is active or has a poll to end."""
    if group.status != StatusPeriod.Status.ACTIVE and not group.date_poll_id:
        raise BusinessRuleError("Ce groupe est suspendu ou clos : il ne se réunit pas.")


def plan_polled_meeting(group: WorkingGroup, **fields: Any) -> GroupMeeting:
    """Create the draft meeting of a chosen date. Without a place or a link, both remain possible."""
    if not fields["place"] and not fields["link"]:
        fields["mode"] = GroupMeeting.Mode.MIXED
    return meetings.plan(group=group, **fields)
