"""What happens to the group roles, invitations and actions of a person who dies or leaves."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db.models import QuerySet

from association.groups.models import Action, GroupMeeting, Invitee
from association.groups.services.invitations import withdraw_invitations
from association.groups.services.meetings import lock_group_meeting
from association.groups.services.roles import roles
from association.people.departure_handlers import (
    DepartureHandler,
    InvitationDepartureHandler,
    TermDepartureHandler,
    register_departure_handler,
)

if TYPE_CHECKING:
    from association.people.models import Person, User


def get_pending_invitations(person: Person) -> QuerySet[Invitee]:
    """Return a person's invitations to draft and convened meetings.

    This matters for guests. A member's invitations are withdrawn when their role ends (see
    services/invitations.py).
    """
    pending_states = (GroupMeeting.State.DRAFT, GroupMeeting.State.CONVENED)
    return Invitee.objects.filter(person=person, meeting__state__in=pending_states).select_related("meeting")


class GuestDepartureHandler(InvitationDepartureHandler):
    """The person's remaining invitations, which are also cancelled in their calendar."""

    def end(self, person: Person, on: date, user: User | None) -> None:
        for invitee in self.get_invitations(person):
            withdraw_invitations(meeting=lock_group_meeting(invitee.meeting), invitees=[invitee], user=user)


class OpenActionsDepartureHandler(DepartureHandler):
    """The person's open actions. They are only listed, because the group decides who takes them over."""

    code = "group_actions"

    def describe_vacancies(self, person: Person) -> list[str]:
        rows = Action.objects.filter(owner=person, done_on=None, dropped_on=None).select_related("group")
        return [f"« {row} », {row.group}" for row in rows]


register_departure_handler(TermDepartureHandler("group_roles", roles, {"lead": "plus d’animateur"}))
register_departure_handler(GuestDepartureHandler("guest_of_groups", get_pending_invitations))
register_departure_handler(OpenActionsDepartureHandler())
