"""The page of a group for its members: meetings, documents, members, actions."""

from __future__ import annotations

from operator import attrgetter
from typing import TYPE_CHECKING, Any

from django.db.models import QuerySet
from django.shortcuts import get_object_or_404, redirect
from django.views.generic import TemplateView, View

from association.groups.espace.my_tasks import (
    can_answer,
    filter_upcoming_meetings,
)
from association.groups.espace.pages import GroupPage, get_accessible_groups, is_group_lead
from association.groups.models import Action, GroupDocument, GroupMeeting, GroupRole, Invitee, WorkingGroup
from association.groups.services import actions
from association.people.espace.pages import PersonalAreaMixin
from cms.core.dated import today
from cms.core.refusals import perform_and_report

if TYPE_CHECKING:
    from association.organisations.models import Organisation


MAX_PAST_MEETINGS_SHOWN = 24


class GroupHomeView(GroupPage, TemplateView):
    template_name = "association/groups/espace/group.html"

    def get_context_data(self, **kwargs):
        group = self.group
        meeting = filter_upcoming_meetings(group.meetings.all()).first()
        invitee = None
        if meeting:
            invitee = Invitee.objects.still_valid().filter(meeting=meeting, person=self.person).first()
        return super().get_context_data(**kwargs) | {
            **get_group_context(group),
            "leads": is_group_lead(group, self.person),
            "meeting": meeting,
            "invitee": invitee,
            "answers": meeting.answer_choices if meeting and can_answer(meeting, invitee) else [],
            "past": get_held_meetings(group)[:MAX_PAST_MEETINGS_SHOWN],
        }


class FinishOwnActionView(PersonalAreaMixin, View):
    """The view by which a member marks an action assigned to them as done."""

    needs_person = True

    def post(self, request, pk):
        own_actions = Action.objects.filter(
            owner=self.person, group__in=get_accessible_groups(request.user).values("pk")
        )
        action = get_object_or_404(own_actions.select_related("group"), pk=pk)
        perform_and_report(
            request,
            lambda: actions.finish_action(action=action, user=request.user),
            "L’action est marquée comme terminée.",
        )
        return redirect("espace_group", slug=action.group.slug)


def get_group_context(group: WorkingGroup) -> dict[str, Any]:
    """Return the template context that the page of a group and its lead's page share."""
    all_actions = group.actions.select_related("owner")
    closed_actions = [action for action in all_actions if not action.is_open]
    return {
        "documents": group.documents.select_related("meeting").defer("meeting__agenda", "meeting__summary"),
        "removed_documents": GroupDocument.with_removed.filter(group=group).exclude(removed_at=None),
        "members": get_members_by_role(group),
        "actions": [action for action in all_actions if action.is_open],
        "closed_actions": sorted(closed_actions, key=attrgetter("updated_at"), reverse=True),
        "today": today(),
    }


def get_held_meetings(group: WorkingGroup) -> QuerySet[GroupMeeting]:
    """Return the meetings that have been held, latest first."""
    return group.meetings.filter(state=GroupMeeting.State.HELD).order_by("-starts_at", "-pk")


def get_members_by_role(group: WorkingGroup) -> list[tuple[str, list[GroupRole]]]:
    """Return (French heading, roles) pairs for today's members, excluding guests.

    The `place` attribute of each role is set to the organisation that the member represents.
    """
    rows = group.roles.active().excluding_guests().with_typed_email().select_related("person", "organisation")
    rows = rows.prefetch_related("person__affiliations__organisation").order_by("person__search_text", "pk")
    by_role = {}
    for row in rows:
        row.place = get_role_organisation(row)
        by_role.setdefault(row.role, []).append(row)
    return [(ROLE_HEADINGS[role], by_role[role]) for role in ROLE_HEADINGS if role in by_role]


def get_role_organisation(role: GroupRole) -> Organisation | None:
    """Return the organisation that a role names, or else that of the person's main current affiliation."""
    if role.organisation:
        return role.organisation
    current = [affiliation for affiliation in role.person.affiliations.all() if affiliation.is_active()]
    return current[0].organisation if current else None


ROLE_HEADINGS = {
    GroupRole.Role.LEAD: "Animation",
    GroupRole.Role.MEMBER: "Membres",
    GroupRole.Role.EXPERT: "Experts",
    GroupRole.Role.PATIENT_REPRESENTATIVE: "Représentants des patients",
}
