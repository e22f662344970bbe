"""The governing bodies: the three default ones and two advisory bodies."""

from django.db.models import F
from django.utils import timezone

from association.governance.bodies.services.proposed_bodies import create_default_bodies
from association.governance.bodies.signatories import get_president
from association.governance.meetings.services.approvals import get_approver
from association.governance.models import Body, Meeting
from association.governance.prefecture.changes import get_pending_changes
from association.governance.prefecture.services import record_declaration
from cms.core.dated import today
from demo.association.governance import (
    advisory_bodies,
    board_of_directors,
    executive_board,
    past_meetings,
    rule_sets,
    upcoming_meetings,
)
from demo.association.people.people import PRESIDENT, create_account
from demo.cms.site.pages.text import apply_typography
from demo.key_dates import FOUNDING

Kind = Body.Kind

MISSIONS = {
    Kind.ASSEMBLY: "Réunit tous les adhérents une fois par an : comptes, budget, programme, élections.",
    Kind.BOARD: "Décide entre deux assemblées : 56 sièges élus par six collèges, deux de droit, sans voix.",
    Kind.EXECUTIVE_BOARD: "Prépare les conseils et suit ce qu’ils décident : 20 membres du conseil.",
}
#: Advisory bodies: (name, short name, slug, mission).
ADVISING = {
    Kind.SCIENTIFIC_COUNCIL: ("Conseil scientifique", "CS", "conseil-scientifique",
                              "Conseille le réseau sur les référentiels et la recherche."),
    Kind.PATIENTS_COMMITTEE: ("Comité de patients", "Comité de patients", "comite-de-patients",
                              "Relit ce qui est écrit pour les patients et dit ce qui leur manque."),
}  # fmt: skip
#: The decisions of these bodies are public.
PUBLISHING = {Kind.ASSEMBLY, Kind.BOARD}


def create_governing_bodies(colleges, posts, secretary):
    """Create the bodies with their mandates, rules and meetings.

    Args:
        colleges: The colleges by slug.
        posts: The result of `create_people`.
        secretary: The account that manages the bodies.
    """
    bodies = _create_bodies()
    rule_sets.create_rule_sets(bodies, secretary)
    until = upcoming_meetings.get_annual_assembly_start().date()
    directors = board_of_directors.create_seats_and_mandates(bodies[Kind.BOARD], colleges, until)
    executive_board.create_seats_and_mandates(bodies[Kind.EXECUTIVE_BOARD], directors, until)
    advisory_bodies.create_seats_and_mandates(bodies, colleges, posts)
    past_meetings.create_past_meetings(bodies, secretary)
    upcoming_meetings.create_upcoming_meetings(bodies, secretary)
    _create_president_account(bodies[Kind.BOARD], secretary)
    _declare_changes(secretary)


def _create_president_account(board, secretary):
    """Give the president an account, with an agenda to approve and minutes to sign. No e-mail is sent."""
    president = get_president(board)
    create_account(president, PRESIDENT, secretary.password)
    for state, subject in ((Meeting.State.DRAFT, "agenda"), (Meeting.State.DRAFTED, "minutes")):
        for meeting in Meeting.objects.filter(state=state):
            if get_approver(meeting, subject) == president:
                meeting.approvals.create(
                    subject=subject, person=president, requested_by=secretary, sent_at=timezone.now()
                )
    Meeting.objects.filter(state=Meeting.State.APPROVED).update(minutes_sent_at=F("minutes_drafted_at"))


def _declare_changes(secretary):
    """Record a declaration for the changes of more than three months ago. Later ones remain to declare."""
    changes = get_pending_changes()
    old_days = [change.day for change in changes if change.due_on < today()]
    if old_days:
        record_declaration(declared_on=old_days[-1], user=secretary)


def _create_bodies():
    bodies = create_default_bodies(on=FOUNDING)
    for order, (kind, (name, short_name, slug, _)) in enumerate(ADVISING.items(), start=len(bodies) + 1):
        bodies[kind] = Body.objects.create(
            name=name, short_name=short_name, slug=slug, kind=kind, role=Body.Role.ADVISES, order=order
        )
    for kind, body in bodies.items():
        body.mission = apply_typography(MISSIONS.get(kind) or ADVISING[kind][3])
        body.publishes_decisions = kind in PUBLISHING
        body.save(update_fields=["mission", "publishes_decisions"])
    return bodies
