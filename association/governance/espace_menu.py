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
from association.governance.votes.espace import get_ballots_to_count, has_pending_vote
from association.meetings.schedule import format_meeting_time
from association.membership.representatives.models import Representative
from association.people.espace.pages import get_linked_person
from association.people.espace.registry import (
    EspacePanel,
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
    """Return the panels for ballots to count, open votes, and meetings that need the user."""
    if not has_governance_role(request):
        return None
    person = get_linked_person(request.user)
    panels = [
        panel
        for participant in get_upcoming_participations(request.user)
        if (panel := _build_meeting_panel(participant, person))
    ]
    if has_pending_vote(request.user):
        url, text = reverse("espace_governance_vote"), "Votre voix est attendue."
        panels.insert(0, EspacePanel("On vote en ce moment", text, url, action="Voter", is_urgent=True))
    if get_ballots_to_count(request.user).exists():
        url, text = reverse("espace_governance_count"), "Vous êtes assesseur de la séance."
        panels.insert(
            0, EspacePanel("Des bulletins sont à compter", text, url, action="Compter", is_urgent=True)
        )
    return panels


def _build_meeting_panel(participant: Participant, person: Person) -> EspacePanel | None:
    meeting = participant.meeting
    url = reverse("espace_governance_convocation", args=[participant.pk])
    member = f", pour {participant.organisation}" if participant.organisation else ""
    when = f"{meeting.body}, {format_meeting_time(meeting)}{member}."
    if can_check_in(participant):
        text = f"{when} En arrivant, notez-vous présent avec le code affiché dans la salle."
        return EspacePanel(meeting.title, text, url, action="Je suis là", is_urgent=True)
    if is_answer_due(participant):
        day = meeting.day
        return EspacePanel(meeting.title, f"{when} Dites si vous venez.", url, action="Répondre", due=day)
    if is_expected_deputy(participant, person):
        return EspacePanel(meeting.title, f"{when} Vous y êtes attendu comme suppléant.", url)
    return None


register_entry("Mes instances", "espace_governance", order=44, shown=has_governance_role)
