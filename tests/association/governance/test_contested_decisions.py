"""Whatever changes in the middle, the minutes suffice to recompute the decision that was announced."""

import re
from random import Random

import pytest
import time_machine
from django.db import transaction
from django.utils import timezone
from hypothesis import Phase, given, settings
from hypothesis import strategies as st

from association.governance.models import Body, Mandate, Resolution
from association.membership.models import College
from association.organisations.models import Organisation
from tests import factories
from tests.association.governance import factories as governance_factories
from tests.association.governance.minutes_helpers import get_lines
from tests.association.governance.minutes_oracle import Minutes, Quorum, read_contests
from tests.association.governance.random_meetings import CHOICES, RandomMeeting, TiedMeeting
from tests.association.governance.test_written_votes import create_bureau

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def create_body(kind):
    """Create a bureau of six, or an assembly of five hospitals and five practices. Each has a deputy."""
    if kind == "bureau":
        body = create_bureau()
        for number, name in enumerate(("Escande", "Fabre"), start=4):
            governance_factories.create_mandate(
                governance_factories.create_seat(body, f"Siège {number}", order=number),
                factories.create_person(last_name=name),
            )
        for seat in body.seats.all():
            deputy = factories.create_person(last_name=f"Second {seat.order}")
            governance_factories.create_mandate(seat, deputy, kind=Mandate.Kind.DEPUTY)
        return body
    body = governance_factories.create_bodies()[Body.Kind.ASSEMBLY]
    for college in map(governance_factories.create_college, ("Hôpitaux", "Libéraux")):
        for number in range(1, 6):
            member = governance_factories.create_member(college, f"{college.name} {number}")
            governance_factories.create_deputy(member, f"Second{member.pk}")
    return body


def create_candidates(body):
    """Create the seats of the board that a body elects, and return four people who may stand for them."""
    board = Body.objects.get(kind=Body.Kind.BOARD)
    college = College.objects.filter(name="Hôpitaux").first()
    offices = ["", "", ""] if body.is_assembly else ["treasurer", "vice_president", "vice_president"]
    for number, office in enumerate(offices, start=1):
        governance_factories.create_seat(board, f"Siège {number}", college, office=office)
    organisation = Organisation.objects.filter(name="Hôpitaux 1").first() or factories.OrganisationFactory()
    people = [
        factories.create_person(title=title, first_name="Candide", last_name=name)
        for title, name in (("mme", "Garnier"), ("m", "Huet"), ("dr", "Imbert"), ("", "Joly"))
    ]
    for person in people:
        factories.create_affiliation(person, organisation)
    return people


def read_quorum(explanation):
    """Return the figures of a quorum as a screen words it."""
    return Minutes([]).recompute_quorum(" ".join(explanation.split()).split("atteint : ")[-1].rstrip("."))


def get_recorded_quorum(record):
    return Quorum(record.present + record.represented, record.entitled, record.required, record.reached)


def check_minutes(played):
    meeting = played.meeting
    lines = get_lines(meeting)
    print(*lines, sep="\n")  # noqa: T201 (pytest shows the minutes of a failure)
    assert not re.search(r"Siège \d|@", " ".join(lines))
    minutes = Minutes(lines)
    records = meeting.quorum_records.order_by("pk")
    assert minutes.quorums[0] == get_recorded_quorum(records.first())
    if meeting.without_quorum:
        last = get_recorded_quorum(records.last())
        assert minutes.quorums[-1] == read_quorum(played.shown) == last and not last.reached
    for printed, held in zip(minutes.rounds, played.rounds, strict=True):
        check_round(printed, held)
    for attendee in played.attendees.values():
        assert any(attendee.name in line for line in lines)
    for resolution in Resolution.objects.filter(item__meeting=meeting, kind=Resolution.Kind.TEXT):
        text = minutes.texts.get(resolution.text[6:8])
        written = played.written.get(resolution.pk, {})
        written = {name: answer for name, answer in written.items() if not (text and name in text.fallen)}
        if vote := played.votes.get(resolution.pk):
            ballot = resolution.ballots.get()
            record = (
                records.last()
                if meeting.is_consultation
                else records.filter(recorded_at__lte=ballot.opened_at).last()
            )
            assert text.quorum == read_quorum(vote.quorum) == get_recorded_quorum(record)
            assert text.quorum.reached
            check_result(text, vote, get_answers_to_count(minutes, vote, written), resolution)
        else:
            assert not (text and text.is_voted)
            if unopened := set(written) - set(minutes.set_aside):
                assert minutes.drops_unopened_votes and unopened <= {*minutes.in_writing, *minutes.came}


def check_round(printed, held):
    contests = read_contests(printed.words)
    assert printed.quorum.reached
    assert contests == read_contests(" ".join(held.result.split()))
    assert {name for contest in contests for name in contest.printed_as_elected} == held.elected
    if not printed.is_withheld:
        votes = {
            name: (number, contest.seats) for contest in contests for name, number in contest.votes.items()
        }
        assert votes == {name: (held.votes[name], seats) for name, seats in held.seats.items()}
        assert printed.valid == held.valid
        assert printed.get_elected() == held.elected


def check_voter(words, member, attendee, sits_for):
    """Check that a recorded vote names the person who cast it, and by what right."""
    assert attendee.name in (words or member)
    assert ("en suppléance" in words) == (attendee.capacity == "deputy")
    assert ("sur délégation" in words) == (attendee.capacity == "delegate")
    assert words.startswith("pouvoir ") == (sits_for != member)
    assert sits_for == member or sits_for in words.partition(", ")[0]


def get_answers_to_count(minutes, vote, written):
    """Return all the answers given on a text, except the written ones that the minutes account for."""
    answers = dict(vote.cast)
    for name, answer in written.items():
        if name not in vote.weights:
            assert name in minutes.set_aside
        elif name in vote.present:
            assert name in minutes.came
        else:
            assert name not in answers and name in {*minutes.in_writing, *minutes.came}
            answers[name] = answer
    return answers


def check_result(text, vote, answers, resolution):
    totals = {
        choice: sum(vote.weights[name] for name, answer in answers.items() if answer == choice)
        for choice in CHOICES
    }
    if text.totals is None:  # Publishing the figures would reveal a secret vote.
        text.all_members = sum(vote.weights.values())
    else:
        assert text.totals == totals
        assert not vote.result or f"{totals['for']} voix pour" in " ".join(vote.result.split())
    if "tous les membres" in text.majority:
        assert text.all_members == sum(vote.weights.values())
    if text.named:
        voters = {name: entry for name, entry in text.named.items() if entry[0] != "none"}
        assert voters == {name: (answer, vote.weights[name]) for name, answer in answers.items()}
        assert sum(weight for _, weight in text.named.values()) == text.electorate
        for name, (attendee, sits_for) in vote.voters.items():
            check_voter(text.voters[name], name, attendee, sits_for)
        is_simple = text.majority.startswith("plus de la moitié des voix pour et contre")
        if (
            resolution.item.meeting.rule_set.casting_vote
            and is_simple
            and totals["for"] == totals["against"] > 0
        ):
            assert text.casting_vote == answers.get(vote.chair, "").replace("blank", "")
        else:
            assert not text.casting_vote
    is_adopted = text.is_adopted(totals)
    assert is_adopted == text.printed_as_adopted == (resolution.state == Resolution.State.ADOPTED)
    assert not vote.result or vote.result.startswith("Adoptée" if is_adopted else "Rejetée")


def play_meeting(played):
    played.convene()
    played.hold()
    check_minutes(played)
    if played.call_again():
        played.hold()
        check_minutes(played)


def play_consultation(played):
    played.consult()
    check_minutes(played)


@pytest.mark.parametrize("play", [play_meeting, play_consultation], ids=["meeting", "consultation"])
def test_minutes_suffice_to_recompute_what_the_screen_announced(play):
    # A seed gives fuller meetings than drawn values do, and there is nothing to gain from shrinking it.
    @settings(max_examples=settings.default.max_examples // 16, phases=[Phase.generate])
    @given(st.sampled_from(["bureau", "assembly"]), st.randoms(use_true_random=True))
    def run(kind, random):
        with time_machine.travel(timezone.now()) as clock, transaction.atomic():
            body = create_body(kind)
            play(RandomMeeting(body, random, clock, factories.UserFactory(), create_candidates(body)))
            transaction.set_rollback(True)

    run()


def test_minutes_name_the_delegates_and_break_a_tie_as_the_chair_voted_in_her_own_name():
    """A few random meetings seldom reach these two cases, so one meeting is arranged to have both."""
    body = create_body("assembly")
    candidates = create_candidates(body)
    with time_machine.travel(timezone.now()) as clock:
        played = TiedMeeting(body, Random(0), clock, factories.UserFactory(), candidates)
        play_meeting(played)

    vote, *_ = played.votes.values()
    cast_by_chair = {vote.cast[name] for name, (_, sits_for) in vote.voters.items() if sits_for == vote.chair}
    assert cast_by_chair == {"for", "against"}
    assert "prépondérante" in vote.result
    assert any(attendee.capacity == "delegate" for attendee, _ in vote.voters.values())
