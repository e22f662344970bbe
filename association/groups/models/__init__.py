"""The models of the working groups: groups, roles, meetings, decisions, documents and the public page."""

from association.groups.models.decisions_and_actions import Action, Decision
from association.groups.models.documents import GroupDocument
from association.groups.models.groups import StatusPeriod, WorkingGroup
from association.groups.models.join_requests import JoinRequest
from association.groups.models.meetings import GroupMeeting, Invitee
from association.groups.models.pages import GroupsPage
from association.groups.models.roles import GroupRole

__all__ = [
    "Action",
    "Decision",
    "GroupDocument",
    "GroupMeeting",
    "GroupRole",
    "GroupsPage",
    "Invitee",
    "JoinRequest",
    "StatusPeriod",
    "WorkingGroup",
]
