"""The menu entry and the dashboard panels of the governing bodies in Mon espace."""

from django.db.models import Exists, OuterRef
from django.http import HttpRequest
from django.urls import reverse

from association.governance.meetings.espace.my_meetings import (
    can_check_in,
    get_upcoming_participations,
    is_answer_due,
    is_expected_deputy,
)
from association.governance.models import Mandate, Participant
from association.governance.votes.espace import has_pending_vote
from association.meetings.schedule import format_meeting_time
from association.membership.representatives.models import Representative
from association.people.espace.pages import get_linked_person
from association.people.espace.registry import (
    EspacePanel,
    Section,
    cached_per_request,
    register_entry,
    register_espace_panel,
)
from association.people.models import Person


@cached_per_request
def has_governance_role(request: HttpRequest) -> bool:
    """Return whether the user holds or has held a mandate, represents a member, or was invited as a guest."""
    person = OuterRef("pk")
    has_role = (
        Exists(Representative.objects.authorised().filter(person=person))
        | Exists(Mandate.objects.filter(person=person))
        | Exists(Participant.objects.filter(is_guest=True, invited_at__isnull=False, person=person))
    )
    return Person.objects.filter(has_role, user=request.user).exists()


@register_espace_panel(order=10)
def get_meeting_panels(request: HttpRequest) -> list[EspacePanel] | None:
    """Return the panels for open votes and meetings that need the user."""
    if not has_governance_role(request):
        return None
    person = get_linked_person(request.user)
    panels = []
    for participant in get_upcoming_participations(request.user):
        if panel := _build_meeting_panel(participant, person):
            panels.append(panel)
    if has_pending_vote(request.user):
        url = reverse("espace_governance_vote")
        text = "Votre vote est attendu."
        panels.insert(0, EspacePanel("Vote en cours", text, url, action="Voter", is_urgent=True))
    return panels


def _build_meeting_panel(participant: Participant, person: Person) -> EspacePanel | None:
    meeting = participant.meeting
    url = reverse("espace_governance_convocation", args=[participant.pk])
    member = f" ({participant.organisation})" if participant.organisation else ""
    when = f"{meeting.body}, {format_meeting_time(meeting)}{member}."
    if can_check_in(participant):
        text = f"{when} À votre arrivée, signalez votre présence avec le code affiché dans la salle."
        return EspacePanel(meeting.title, text, url, action="Signaler ma présence", is_urgent=True)
    if is_answer_due(participant):
        day = meeting.day
        if meeting.is_consultation:
            return EspacePanel(meeting.title, f"{when} Votre vote est attendu.", url, action="Voter", due=day)
        return EspacePanel(
            meeting.title, f"{when} Merci d’indiquer si vous participez.", url, action="Répondre", due=day
        )
    if is_expected_deputy(participant, person):
        return EspacePanel(
            meeting.title, f"{when} Votre présence est attendue pour suppléer le titulaire.", url
        )
    return None


register_entry("Mes instances", "espace_governance", Section.GROUPS, order=44, shown=has_governance_role)
