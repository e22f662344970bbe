"""The resolutions, seats to fill and candidates of the upcoming assemblies."""

from association.governance.models import Body, ItemKind, Mandate, Seat
from association.governance.votes.posts import ElectorateChoice
from association.governance.votes.services import resolutions
from association.membership.models import College
from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.dated import today
from cms.core.french import french_date
from demo.association.governance.elections import get_election_text, list_new_candidates
from demo.association.governance.eligibility import CandidatePool
from demo.association.governance.resolution_texts import get_resolution_texts


def prepare_votes(meeting, *, colleges=None, day):
    """Create the resolutions and elections for the items of an assembly.

    Args:
        colleges: The colleges that hold an election; all of them by default.
        day: Seats that are vacant on this day are put up for election.
    """
    before = meeting.body.meetings.filter(starts_at__lt=meeting.starts_at, state="drafted").latest(
        "starts_at"
    )
    last = f"du {french_date(before.day)}"
    for item in meeting.items.filter(kind=ItemKind.DECISION):
        for text in get_resolution_texts(item):
            wording = text.worded(meeting.starts_at.year, last)
            resolutions.prepare_resolution(item=item, text=wording, user=meeting.created_by)
    for item in meeting.items.filter(kind=ItemKind.ELECTION):
        _create_elections(item, colleges or College.objects.all(), day)


def _create_elections(item, colleges, day):
    electors = CandidatePool()
    user = item.meeting.created_by
    sitting = dict(Mandate.objects.active().filter(kind=Mandate.Kind.HOLDER).values_list("seat", "pk"))
    board = Seat.objects.active(day).filter(body__kind=Body.Kind.BOARD)
    free = board.exclude(pk__in=board.filled(day)).exclude(elections__state="prepared")
    for college in colleges:
        seats = list(free.filter(college=college))
        if not seats:
            continue
        election = resolutions.prepare_election(
            item=item,
            seats=seats,
            voters=ElectorateChoice.COLLEGE,
            text=get_election_text(college, seats),
            user=user,
        )
        outgoing = Mandate.objects.filter(pk__in=[sitting[seat.pk] for seat in seats if seat.pk in sitting])
        candidates = list(outgoing.values_list("person", "organisation"))
        new = list_new_candidates(electors, college, today())
        candidates += [
            (entry.person, entry.organisation) for entry in new[: len(seats) + 1 - len(candidates)]
        ]
        for person, organisation in candidates:
            resolutions.add_candidate(
                resolution=election,
                person=Person.objects.get(pk=person),
                organisation=Organisation.objects.get(pk=organisation),
                user=user,
            )
