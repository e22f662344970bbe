"""The « Mes groupes » page: the user's groups with their next meeting, invitations and action items."""

from django.views.generic import TemplateView

from association.groups.espace.my_tasks import (
    filter_upcoming_meetings,
    get_assigned_actions,
    get_upcoming_invitations,
)
from association.groups.espace.pages import get_accessible_groups
from association.groups.models import GroupMeeting, GroupRole, StatusPeriod
from association.people.espace.pages import PersonalAreaMixin
from cms.core.dated import today


class MyGroupsView(PersonalAreaMixin, TemplateView):
    title = "Mes groupes"
    template_name = "association/groups/espace/index.html"
    needs_person = True

    def get_context_data(self, **kwargs):
        groups = list(get_accessible_groups(self.request.user))
        group_ids = [group.pk for group in groups]
        roles = {}
        active_roles = GroupRole.objects.active().excluding_guests()
        for role in active_roles.filter(person=self.person, group__in=group_ids):
            roles.setdefault(role.group_id, []).append(role)
        next_meetings = {}
        meetings = GroupMeeting.objects.filter(group__in=group_ids).defer("agenda", "summary")
        for meeting in filter_upcoming_meetings(meetings):
            next_meetings.setdefault(meeting.group_id, meeting)
        invitations = [
            {
                "invitation": invitation,
                "meeting": invitation.meeting,
                "answers": invitation.meeting.answer_choices,
            }
            for invitation in get_upcoming_invitations(self.person)
        ]
        return super().get_context_data(**kwargs) | {
            "groups": [
                {
                    "group": group,
                    "roles": roles[group.pk],
                    "leads": any(row.role == GroupRole.Role.LEAD for row in roles[group.pk]),
                    "suspended": group.status == StatusPeriod.Status.SUSPENDED,
                    "next": next_meetings.get(group.pk),
                }
                for group in groups
            ],
            "invitations": invitations,
            "actions": get_assigned_actions(self.person, group_ids),
            "today": today(),
        }
