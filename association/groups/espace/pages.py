"""The base views of the group pages in Mon espace, which control access to a group or a meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet
from django.http import Http404
from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from association.groups.models import GroupMeeting, GroupRole, Invitee, StatusPeriod, WorkingGroup
from association.people.espace.pages import PersonalAreaMixin

if TYPE_CHECKING:
    from association.people.models import Person, User


def get_accessible_groups(user: User) -> QuerySet[WorkingGroup]:
    """Return the groups whose pages a user may open today. Closed groups are excluded."""
    return WorkingGroup.objects.visible_to(user).running().with_status()


def get_accessible_meetings(user: User) -> QuerySet[GroupMeeting]:
    """Return the meetings of a user's groups and those they are invited to. Closed groups are excluded."""
    return GroupMeeting.objects.visible_to(user).filter(group__in=WorkingGroup.objects.running().values("pk"))


def is_group_lead(group: WorkingGroup, person: Person) -> bool:
    """Return whether a person leads a group today."""
    return group.roles.active().filter(person=person, role=GroupRole.Role.LEAD).exists()


class GroupPage(PersonalAreaMixin):
    """The base view for a page of a group that the user belongs to today."""

    needs_person = True

    @cached_property
    def group(self) -> WorkingGroup:
        return get_object_or_404(self.groups(), slug=self.kwargs["slug"])

    def groups(self) -> QuerySet[WorkingGroup]:
        return get_accessible_groups(self.request.user)

    @property
    def suspended(self) -> bool:
        return self.group.status == StatusPeriod.Status.SUSPENDED

    def get_context_data(self, **kwargs):
        context = {"group": self.group, "page_title": str(self.group), "suspended": self.suspended}
        return super().get_context_data(**kwargs) | context


class MeetingPage(PersonalAreaMixin):
    """The base view for a page about a meeting, open to the members of its group and to its invitees.

    Only the leads can open a draft meeting, or one that was cancelled before being convened.
    """

    needs_person = True

    @cached_property
    def meeting(self) -> GroupMeeting:
        accessible = get_accessible_meetings(self.request.user).select_related("group")
        meeting = get_object_or_404(accessible, group__slug=self.kwargs["slug"], pk=self.kwargs["pk"])
        if not meeting.is_announced and not is_group_lead(meeting.group, self.person):
            raise Http404
        return meeting

    @property
    def invitee(self) -> Invitee | None:
        """The user's invitation to the meeting, if it is still valid."""
        return self.meeting.invitees.still_valid().filter(person=self.person).first()

    @property
    def is_member(self) -> bool:
        """Whether the user is a member of the group, rather than a guest."""
        return self.meeting.group.roles.active().excluding_guests().filter(person=self.person).exists()
