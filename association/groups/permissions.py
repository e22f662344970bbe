"""The permissions of each staff role on working groups."""

from __future__ import annotations

from typing import TYPE_CHECKING

from cms.backoffice.roles import Role, grant

if TYPE_CHECKING:
    from association.people.models import User


#: The coordination team edits these models. The staff who convene, train or e-mail members can view them, as
#: they can view the members.
GROUP_MODEL_NAMES = ("workinggroup", "grouprole", "groupmeeting")
#: Either one opens the attendees, the decisions, the actions and the minutes of meetings.
MEETING_DETAILS_PERMISSIONS = ("groups.report_workinggroup", "groups.change_groupmeeting")


def can_view_meeting_details(user: User) -> bool:
    """Return whether a staff user may see the attendees, the decisions and the minutes of meetings.

    Training and newsletter managers only need to know that a meeting takes place.
    """
    return any(user.has_perm(permission) for permission in MEETING_DETAILS_PERMISSIONS)


# The network administrator has the permissions of every role.
for role in (Role.GOVERNANCE_SECRETARY, Role.TRAINING_MANAGER, Role.NEWSLETTER_MANAGER):
    grant(role, *(f"groups.view_{model}" for model in GROUP_MODEL_NAMES))
# This permission opens the reports that show each person's participation by name.
grant(Role.GOVERNANCE_SECRETARY, "groups.report_workinggroup")
grant(
    Role.MEMBERSHIP_ADMINISTRATOR,
    *(f"groups.{verb}_{model}" for model in GROUP_MODEL_NAMES for verb in ("add", "change", "view")),
    "groups.decide_workinggroup",
    "groups.report_workinggroup",
    # A group's documents can be downloaded by its members and by the coordination team.
    "groups.view_groupdocument",
)
