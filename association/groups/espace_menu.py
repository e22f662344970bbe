"""The menu entry and the dashboard tasks of working groups in Mon espace."""

from typing import cast

from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone

from association.groups.espace.my_tasks import get_assigned_actions, get_upcoming_invitations
from association.groups.espace.pages import get_accessible_groups
from association.groups.models import JoinRequest, WorkingGroup
from association.people.espace.pages import get_linked_person
from association.people.espace.registry import EspacePanel, Section, register_entry, register_espace_panel
from association.people.models import User


def has_groups(request: HttpRequest) -> bool:
    """Return whether the signed-in person belongs to a group or is invited to a group's meeting."""
    person = get_linked_person(request.user)
    return person is not None and (
        get_accessible_groups(request.user).exists() or get_upcoming_invitations(person).exists()
    )


@register_espace_panel(order=30)
def get_invitation_tasks(request: HttpRequest) -> list[EspacePanel] | None:
    """Return a task for each meeting invitation that the signed-in person has not answered."""
    person = get_linked_person(request.user)
    if person is None:
        return None
    return [
        EspacePanel(
            f"{invitation.meeting.title} – {invitation.meeting.group}",
            f"Réunion du {timezone.localtime(invitation.meeting.starts_at):%d/%m/%Y à %H:%M}. Merci "
            "d’indiquer si vous participez.",
            reverse("espace_meeting", args=[invitation.meeting.group.slug, invitation.meeting_id]),
            action="Répondre",
            due=invitation.meeting.day,
        )
        for invitation in get_upcoming_invitations(person).filter(answer="")
    ]


@register_espace_panel(order=32)
def get_join_request_tasks(request: HttpRequest) -> list[EspacePanel]:
    """Return a task for each request to join a group that the signed-in person leads."""
    led_groups = WorkingGroup.objects.led_by(cast(User, request.user))
    return [
        EspacePanel(
            str(join_request),
            "Cette personne demande à rejoindre le groupe.",
            reverse("lead_join_request", args=[join_request.group.slug, join_request.pk]),
            action="Répondre",
        )
        for join_request in JoinRequest.objects.pending().filter(group__in=led_groups).select_related("group")
    ]


@register_espace_panel(order=35)
def get_action_tasks(request: HttpRequest) -> list[EspacePanel] | None:
    """Return a task for each open group action that is assigned to the signed-in person."""
    person = get_linked_person(request.user)
    if person is None:
        return None
    return [
        EspacePanel(
            action.text,
            f"Action qui vous est confiée par le groupe {action.group}.",
            reverse("espace_group", args=[action.group.slug]) + "#actions",
            action="Voir",
            due=action.due_on,
            is_urgent=action.is_overdue,
        )
        for action in get_assigned_actions(person, get_accessible_groups(request.user).values("pk"))
    ]


register_entry("Mes groupes", "espace_groups", Section.GROUPS, order=43, shown=has_groups)
