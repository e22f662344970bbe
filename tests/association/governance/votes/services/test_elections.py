"""Proclaiming an election: who gets which seat and until when, and whose term ends."""

import pytest

from association.governance.bodies.rules.seats import TermEnd
from association.governance.models import Body, Mandate
from association.governance.votes.services import elections
from cms.core.dated import today
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import (
    add_past_ballot,
    create_election,
    create_offices,
    create_seat,
    create_seats,
    get_body,
    hold,
    read_refusal,
    reload,
    stand,
    update,
)
from tests.association.row_factories import days_from_today
from tests.effects import record_effects

YEAR = today().year


def elect(meeting, seats, *members):
    election = create_election(meeting, seats)
    for member in members:
        stand(election, member, elected=True)
    return election


def get_holders():
    return {row.seat: row.person for row in Mandate.objects.active().filter(kind="holder")}


def get_assignments(election):
    return {row.candidate.person: row.seat for row in elections.preview_proclamation(election)}


def get_term(election):
    [row] = elections.preview_proclamation(election)
    return row.term_end


def test_winners_take_their_seats_from_the_outgoing_and_both_are_told(meeting, members):
    adam, blanc, castan, dumas, even, _ = members
    first, second = create_seats(2)
    outgoing = hold(first, castan.person)
    outgoing_deputy = hold(first, dumas.person, kind="deputy")
    hold(second, adam.person)
    election = elect(meeting, [first, second], adam)
    winner = stand(election, blanc, deputy=even.person, elected=True)
    stand(election, castan)
    with record_effects() as effects:
        new = elections.proclaim(resolution=election)
    assert [(row.seat, row.kind, row.person, row.organisation) for row in new] == [
        (second, "holder", adam.person, adam.organisation),
        (first, "holder", blanc.person, blanc.organisation),
        (first, "deputy", even.person, blanc.organisation),
    ]
    assert set(Mandate.objects.active()) == set(new)
    assert {(row.start_on, row.renewal_year, row.origin) for row in new} == {(today(), YEAR + 3, "election")}
    assert {(reload(row).end_on, reload(row).end_reason) for row in (outgoing, outgoing_deputy)} == {
        (today(), "election")
    }
    assert reload(election).state == "proclaimed"
    assert (reload(winner).elected_to, reload(winner).term_renewal_year) == (first.full_name, YEAR + 3)
    assert (
        effects.actions.count("governance.end_mandate")
        == effects.actions.count("governance.seat_somebody")
        == 3
    )
    assert effects.actions[-1] == "governance.proclaim"
    assert effects.emails == [
        *(("governance.mandate_ended", scenes.get_address(name)) for name in ("Castan", "Dumas")),
        *(("governance.mandate_started", scenes.get_address(name)) for name in ("Adam", "Blanc", "Even")),
    ]


def test_election_is_proclaimed_once_with_a_winner_and_no_round_in_progress(meeting, members):
    def proclaim(**options):
        return read_refusal(elections.proclaim, resolution=election, **options)

    election = create_election(meeting, create_seats(1))
    candidate = stand(election, members[0])
    assert "rien à proclamer" in proclaim()
    assert elections.preview_proclamation(election) == []
    update(candidate, elected=True)
    assert "avant le jour" in proclaim(term_ends={candidate.pk: today()})
    running = add_past_ballot(election, "open")
    assert "pour le moment" in proclaim()
    running.delete()
    update(election, state="proclaimed")
    assert "pour le moment" in proclaim()
    assert not Mandate.objects.exists()


def test_elections_are_proclaimed_together_or_not_at_all_with_the_ends_that_were_entered(meeting, members):
    for member in members[:2]:
        member.person.emails.all().delete()
    both = [elect(meeting, create_seats(1), member) for member in members[:2]]
    fixed, usual = (election.candidates.get().pk for election in both)
    ends = {fixed: days_from_today(1), usual: None}
    refused = [both[0], create_election(meeting, create_seats(1))]
    assert "rien à proclamer" in read_refusal(elections.proclaim_together, resolutions=refused)
    assert not Mandate.objects.exists()
    with record_effects() as effects:
        new = elections.proclaim_together(resolutions=both, term_ends=ends)
    assert [(row.end_on, row.renewal_year) for row in new] == [(days_from_today(1), None), (None, YEAR + 3)]
    assert (effects.actions, effects.emails) == (["governance.seat_somebody", "governance.proclaim"] * 2, [])


def test_winner_replaces_without_a_trace_whoever_was_named_earlier_that_day(meeting, members):
    [seat] = create_seats(1)
    hold(seat, members[1].person, start_on=today())
    elections.proclaim(resolution=elect(meeting, [seat], members[0]))
    assert [row.person for row in seat.mandates.all()] == [members[0].person]


def test_re_elected_holder_keeps_their_seat_unless_the_order_of_a_list_decides(meeting, members):
    adam, blanc, *_ = members
    first, second, outside = create_seats(3)
    hold(second, adam.person)
    hold(outside, blanc.person)
    hold(first, adam.person, kind="deputy")
    election = elect(meeting, [first, second], adam, blanc)
    assert get_assignments(election) == {adam.person: second, blanc.person: first}
    scenes.set_rules(election_method="winner")
    assert get_assignments(reload(election)) == {adam.person: first, blanc.person: second}
    [row, _] = elections.preview_proclamation(reload(election))
    assert [mandate.seat for mandate in row.ended_mandates] == [second]


@pytest.mark.parametrize(
    ("holder", "fields", "term"),
    [
        (1, {"end_on": days_from_today(91)}, TermEnd(days_from_today(91))),
        (1, {"end_on": days_from_today(90)}, TermEnd(None, YEAR + 3)),
        (1, {"renewal_year": YEAR + 1}, TermEnd(None, YEAR + 1)),
        (1, {"renewal_year": YEAR + 1, "start_on": today()}, TermEnd(None, YEAR + 1)),
        (1, {"renewal_year": YEAR + 1, "start_on": days_from_today(1)}, TermEnd(None, YEAR + 3)),
        (1, {"renewal_year": YEAR + 1, "kind": "deputy"}, TermEnd(None, YEAR + 3)),
        (1, {"renewal_year": YEAR}, TermEnd(None, YEAR + 3)),
        (0, {"renewal_year": YEAR + 1}, TermEnd(None, YEAR + 3)),
        (0, {"renewal_year": YEAR + 1, "origin": "co_option"}, TermEnd(None, YEAR + 1)),
    ],
)
def test_only_a_successor_or_a_co_opted_member_finishes_a_term(meeting, members, holder, fields, term):
    seat, staying = create_seats(2)
    hold(seat, members[holder].person, **fields)
    hold(staying, members[2].person)
    assert get_term(elect(meeting, [seat], members[0])) == term


def test_term_does_not_outlast_its_seat(meeting, members):
    seat = create_seat("Provisoire", end_on=days_from_today(200))
    election = elect(meeting, [seat], members[0])
    assert get_term(election) == TermEnd(seat.end_on)
    hold(seat, members[1].person, end_on=days_from_today(300))
    assert get_term(election) == TermEnd(seat.end_on)


def test_term_is_whole_if_the_meeting_elects_every_elective_seat_of_the_body(meeting, members):
    seat, other, ex_officio = create_seats(3)
    hold(seat, members[1].person, renewal_year=YEAR + 1)
    hold(other, members[2].person)
    hold(ex_officio, members[3].person, origin="ex_officio")
    hold(create_offices("president")[0], members[4].person)
    election = elect(meeting, [seat], members[0])
    create_election(meeting, [other], state="withdrawn")
    create_election(scenes.create_meeting(meeting.body), [other])
    assert get_term(election).renewal_year == YEAR + 1
    create_election(meeting, [other])
    assert get_term(election).renewal_year == YEAR + 3


def test_preview_tells_which_offices_a_winner_leaves_and_which_seats_they_keep(meeting, members):
    adam, blanc, *_ = members
    presidency, secretariat = create_offices("president", "secretary")
    former_board = Body.objects.create(name="Ancien", short_name="A", slug="a", kind="board", in_use=False)
    committee = Body.objects.create(name="Comité", short_name="C", slug="c", kind="committee")
    left = [
        hold(secretariat, adam.person),
        hold(create_offices("treasurer", body=get_body())[0], adam.person),
    ]
    kept = hold(create_seat("Membre", presidency.body), adam.person)
    hold(create_seat("Administrateur"), adam.person)
    hold(create_offices("president", body=former_board)[0], adam.person)
    committee_office = hold(create_offices("secretary", body=committee)[0], adam.person)
    hold(create_offices("vice_president")[0], adam.person, kind="deputy")
    hold(presidency, blanc.person)
    [row] = elections.preview_proclamation(elect(meeting, [presidency], adam))
    assert (row.outgoing, set(row.ended_mandates), row.kept_mandates) == (blanc.person, set(left), [kept])
    assert row.term_end == TermEnd(None, YEAR + 3, is_executive=True)
    [row] = elections.preview_proclamation(elect(meeting, create_offices("president", body=committee), adam))
    assert (row.outgoing, row.ended_mandates) == (None, [committee_office])
    [row] = elections.preview_proclamation(elect(meeting, [kept.seat], adam))
    assert (row.outgoing, row.ended_mandates, row.kept_mandates) == (None, [], left[:1])
    [row] = elections.preview_proclamation(elect(meeting, [presidency], blanc))
    assert row.ended_mandates == []


def test_officer_elected_to_another_office_leaves_the_first_and_unseats_nobody_else(meeting, members):
    adam, blanc, castan, *_ = members
    presidency, secretariat, treasury = create_offices("president", "secretary", "treasurer")
    [director] = create_seats(1)
    hold(secretariat, adam.person)
    hold(director, adam.person)
    hold(treasury, castan.person)
    elections.proclaim(resolution=elect(meeting, [presidency], adam))
    assert get_holders() == {presidency: adam.person, director: adam.person, treasury: castan.person}


def test_terms_that_were_to_be_renewed_end_even_where_nobody_is_elected(meeting, members):
    def seat(body="board", **fields):
        return hold(create_seat(f"Sortant {Mandate.objects.count()}", get_body(body)), person, **fields)

    person = members[1].person
    person.emails.all().delete()
    ending = [seat(renewal_year=YEAR), seat("executive", renewal_year=YEAR + 1)]
    staying = [
        seat(renewal_year=YEAR + 1),
        seat("executive"),
        seat(renewal_year=YEAR, start_on=today()),
        seat(renewal_year=YEAR, end_on=days_from_today(5)),
    ]
    outside = seat(renewal_year=YEAR)
    create_election(meeting, create_seats(1), state="proclaimed")
    create_election(meeting, [row.seat for row in ending + staying])
    elections.end_unrenewed_terms(meeting, None)
    assert set(Mandate.objects.active()) == {*staying, outside}
    assert {reload(row).end_reason for row in ending} == {"election"}


def test_proclamation_ends_the_due_term_of_a_seat_that_stays_vacant(meeting, members):
    filled, vacant = create_seats(2)
    hold(vacant, members[1].person, renewal_year=YEAR)
    elections.proclaim(resolution=elect(meeting, [filled, vacant], members[0]))
    assert get_holders() == {filled: members[0].person}


def test_outgoing_member_stays_if_their_election_was_not_held(meeting, members):
    def prepare(at=meeting, body="board", **fields):
        seat = create_seat(f"Sortant {Mandate.objects.count()}", get_body(body))
        hold(seat, members[1].person, renewal_year=YEAR)
        return create_election(at, [seat], **fields)

    members[1].person.emails.all().delete()
    create_election(meeting, create_seats(1), state="proclaimed")
    voted, never_voted, without_candidate = prepare(), prepare(), prepare()
    for election, state in ((voted, "closed"), (never_voted, "void")):
        stand(election, members[0])
        add_past_ballot(election, state)
    stand(without_candidate, members[0], withdrawn=True)
    staying = [
        never_voted,
        prepare(state="withdrawn"),
        prepare(body="executive"),
        prepare(at=scenes.create_meeting(meeting.body)),
    ]
    elections.end_unrenewed_terms(meeting, None)
    assert set(get_holders()) == {election.seats.get() for election in staying}


def test_one_term_that_ends_too_early_stops_the_whole_proclamation(meeting, members):
    election = elect(meeting, create_seats(2), *members[:2])
    ends = {election.candidates.first().pk: today()}
    assert "avant le jour" in read_refusal(elections.proclaim, resolution=election, term_ends=ends)


def test_deputy_who_is_elected_has_no_claim_to_their_seat(meeting, members):
    first, second = create_seats(2)
    hold(second, members[0].person, kind="deputy")
    hold(second, members[1].person)
    [row] = elections.preview_proclamation(elect(meeting, [first, second], members[0]))
    assert (row.seat, row.outgoing) == (first, None)


def test_election_is_not_proclaimed_while_a_tied_candidate_stands(meeting, members):
    election = elect(meeting, create_seats(2), members[0])
    tied = [stand(election, member) for member in members[1:3]]
    stand(election, members[3])
    add_past_ballot(election, result_sheet={"tied": [str(candidate.pk) for candidate in tied]})
    for candidate in tied:
        assert "départagez" in read_refusal(elections.proclaim, resolution=election)
        update(candidate, withdrawn=True)
    assert [mandate.person for mandate in elections.proclaim(resolution=election)] == [members[0].person]


def test_tied_list_stands_although_its_first_candidate_has_withdrawn(meeting, members):
    election = elect(meeting, create_seats(2), members[0])
    head = stand(election, members[1], list_name="Avenir", withdrawn=True)
    stand(election, members[2], list_name="Avenir")
    add_past_ballot(election, result_sheet={"tied": [str(head.pk)]})
    assert "départagez" in read_refusal(elections.proclaim, resolution=election)
