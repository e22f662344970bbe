"""Creates meetings in session, elections and ballots directly, so that a test runs only its own service."""

from collections import Counter
from datetime import timedelta

from django.utils import timezone

from association.governance.models import Ballot, Body, Mandate, Meeting, Participant, RuleSet, Seat
from association.governance.votes.choices import get_remaining_options
from association.governance.votes.rules.tallies import AGAINST, FOR, Tally
from association.membership.models import College, Membership
from cms.core.errors import get_refusal
from tests import factories
from tests.association.governance.factories import BEGUN, create_bodies, create_college

MEMBERS = {"Hôpitaux": ("Adam", "Blanc", "Castan", "Dumas"), "Libéraux": ("Even", "Faure")}
TEXT = "Le budget est adopté."


def read_refusal(service, *args, **arguments):
    """Return the message with which a service refuses, with plain spaces, or "" if it accepts."""
    return " ".join(get_refusal(service, *args, **arguments).split())


def get_address(name):
    return f"{name.lower()}@membres.invalid"


def create_named_person(name, **fields):
    return factories.create_person(first_name="Alix", last_name=name, email=get_address(name), **fields)


def get_body(kind="board"):
    return Body.objects.get(kind=kind, in_use=True)


def get_college(name="Hôpitaux"):
    return College.objects.get(name=name)


def set_rules(**values):
    RuleSet.objects.update(**values)


def update(row, **values):
    """Change some fields of a row, in the database and in memory, and return the row."""
    type(row).objects.filter(pk=row.pk).update(**values)
    for name, value in values.items():
        setattr(row, name, value)
    return row


def reload(row):
    return type(row).objects.get(pk=row.pk)


def create_meeting(body, state="open", in_days=0, **fields):
    """Create a meeting without a roll, whose current item is a decision."""
    now = timezone.now()
    starts_at = now + timedelta(days=in_days)
    meeting = Meeting.objects.create(
        body=body,
        rule_set=body.rule_sets.first(),
        title="Séance d’essai",
        starts_at=starts_at,
        ends_at=starts_at + timedelta(hours=3),
        place="Salle Garonne",
        state=state,
        convened_at=None if state == "draft" else now - timedelta(days=20),
        opened_at=now if state == "open" else None,
        **fields,
    )
    return update(meeting, current_item=meeting.items.create(title="Budget", kind="decision", order=1))


def create_assembly():
    """Create an assembly in session, at which all of MEMBERS are present and Adam is in the chair."""
    meeting = create_meeting(create_bodies()[Body.Kind.ASSEMBLY])
    for college_name, names in MEMBERS.items():
        college = create_college(college_name)
        for name in names:
            add_member(meeting, name, college)
    appoint(meeting.participants.get(person__last_name="Adam"), "chair")
    return meeting


def add_member(meeting, name, college):
    """Check in the representative of a new member, « Clinique » and their name, and return its roll entry."""
    organisation = factories.OrganisationFactory(name=f"Clinique {name}", display_name=f"Clinique {name}")
    membership = Membership.objects.create(organisation=organisation, status="active", active_from=BEGUN)
    membership.college_periods.create(college=college, start_on=BEGUN)
    person = create_named_person(name)
    organisation.representatives.create(person=person, start_on=BEGUN)
    participant = meeting.participants.create(
        organisation=organisation, college=college, person=person, invited_at=meeting.convened_at
    )
    arrive(participant)
    return participant


def create_board_meeting(*people):
    """Create a board meeting in session, at which these people each hold a seat and the first chairs."""
    meeting = create_meeting(get_body())
    for person in people:
        seat = create_seat(f"Siège {person.last_name}")
        hold(seat, person)
        arrive(meeting.participants.create(seat=seat, person=person, invited_at=meeting.convened_at))
    appoint(meeting.participants.get(person=people[0]), "chair")
    return meeting


def get_roll(meeting):
    return list(meeting.participants.select_related("person", "organisation").order_by("pk"))


def arrive(participant, **fields):
    defaults = {"person": participant.person, "arrived_at": timezone.now() - timedelta(minutes=10)}
    return participant.presences.create(**defaults | fields)


def leave(*participants, minutes_ago=0):
    for participant in participants:
        left_at = timezone.now() - timedelta(minutes=minutes_ago)
        participant.presences.filter(left_at=None).update(left_at=left_at)


def give_proxy(giver, holder):
    """Have a member leave the room, and be represented by another."""
    leave(giver, minutes_ago=1)
    return giver.given_proxies.create(holder=holder, via="staff")


def appoint(participant, role):
    presence = participant.presences.get(left_at=None)
    return participant.meeting.officers.create(
        role=role, presence=presence, name=str(participant.person), since=timezone.now()
    )


def create_text(meeting, text=TEXT, **fields):
    return meeting.current_item.resolutions.create(text=text, **fields)


def vote_ahead(resolution, participant, *choice):
    """Record a vote by correspondence on a text."""
    return resolution.written_votes.create(participant=participant, text=resolution.text, choice=list(choice))


def create_seat(label, body=None, **fields):
    """Create a seat, by default on the board, after those that exist."""
    defaults = {"start_on": BEGUN, "order": Seat.objects.count()}
    return Seat.objects.create(body=body or get_body(), label=label, **defaults | fields)


def create_seats(number, college=None):
    return [create_seat(f"Siège {Seat.objects.count() + 1}", college=college) for _ in range(number)]


def create_offices(*offices, body=None):
    """Create a seat for each office, by default on the executive board."""
    body = body or get_body("executive")
    return [create_seat(Seat.Office(office).label, body, office=office) for office in offices]


def hold(seat, person, **fields):
    return Mandate.objects.create(seat=seat, person=person, **{"start_on": BEGUN} | fields)


def announce_election(meeting):
    """Turn the current item into an election, and return it."""
    return update(meeting.current_item, kind="election")


def create_election(meeting, seats, **fields):
    election = announce_election(meeting).resolutions.create(text="Élection", kind="election", **fields)
    election.seats.set(seats)
    return election


def stand(election, member, seat=None, **fields):
    """Make a candidate of a member's representative. `seat` names the post, if there are several."""
    return election.candidates.create(
        person=member.person,
        organisation=member.organisation,
        entered_name=str(member.person),
        seat=seat,
        post_name=seat.label if seat else "",
        **fields,
    )


def get_keys(*candidates):
    return [str(candidate.pk) for candidate in candidates]


def create_ballot(resolution, votes=None, *, electors=None, **fields):
    """Create a ballot that awaits its count, with one box for each weight.

    Args:
        votes: The choice of each participant who voted by phone. None makes a ballot without phones.
        electors: By default, the whole roll.
    """
    electors = electors or list(Participant.objects.filter(meeting=resolution.item.meeting_id).order_by("pk"))
    sizes = Counter(participant.vote_weight for participant in electors)
    options = [FOR, AGAINST]
    if resolution.is_election:
        options = [option.key for option in get_remaining_options(resolution)]
    defaults = {
        "state": "counting",
        "by_phone": votes is not None,
        "box_data": [[f"Urne {weight}", weight, size] for weight, size in sizes.items()],
        "options": options,
        "opened_at": timezone.now(),
    }
    ballot = Ballot.objects.create(resolution=resolution, **defaults | fields)
    votes = votes or {}
    rows = [
        ballot.electors.model(
            ballot=ballot,
            participant=participant,
            caster=participant,
            box_index=list(sizes).index(participant.vote_weight),
            voted=participant in votes,
            choice=None if ballot.secret else votes.get(participant),
        )
        for participant in electors
    ]
    for row in ballot.electors.bulk_create(rows):
        if ballot.secret and row.voted:
            ballot.secret_votes.create(box_index=row.box_index, choice=votes[row.participant])
    return ballot


def add_past_ballot(resolution, state="closed", **fields):
    """Create a ballot without electors, for the tests that only need to know that there was one."""
    return resolution.ballots.create(state=state, opened_at=timezone.now(), **fields)


def hands(for_=0, against=0, abstentions=0):
    return Tally(for_ + against + abstentions, abstentions, 0, {FOR: for_, AGAINST: against})


def papers(number, votes, blank=0):
    """Build the count of an election from {candidate: votes}."""
    return Tally(number, blank, 0, {str(candidate.pk): count for candidate, count in votes.items()})


def get_elected(election):
    return set(election.candidates.filter(elected=True))
