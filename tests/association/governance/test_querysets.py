"""Tests of the selections of bodies, seats, agenda items, participants and votes."""

import pytest

from association.governance.bodies.rules.statutes import VersionStatus
from association.governance.models import (
    AgendaItem,
    Ballot,
    Body,
    Mandate,
    Meeting,
    Participant,
    Resolution,
    Seat,
    WrittenVote,
)
from tests import factories
from tests.association.governance import rows
from tests.association.scoping import (
    account,
    annotated,
    day,
    for_each_period,
    matching,
    member,
    membership,
    noon,
    represent,
    site_of,
)

pytestmark = pytest.mark.django_db


def test_body_counts_its_current_seats_and_those_that_have_a_holder_today():
    board = rows.body()
    other = rows.body()
    filled = for_each_period(lambda **dates: rows.mandate(on=rows.seat(board), **dates).seat)
    rows.mandate(on=rows.seat(board), kind="deputy")
    rows.seat(board, end_on=day(0))
    assert set(Seat.objects.filled()) == filled
    counts = annotated(Body.objects.with_seat_counts(), "seat_count", "filled_count")
    assert counts == {board: (5, 2), other: (0, 0)}


def test_rules_are_in_force_from_their_effective_day_until_the_next_version():
    board = rows.body()
    other = rows.body()
    former = board.rule_sets.get()
    current, coming, draft = (
        board.rule_sets.create(version=version, effective_on=day(offset))
        for version, offset in ((2, 0), (3, 1), (4, None))
    )
    assert list(board.rule_sets.in_force()) == [current, former]
    assert list(board.rule_sets.in_force(day(-1))) == [former]
    assert annotated(board.rule_sets.with_version_status(), "status", "until", "has_draft") == {
        former: (VersionStatus.FORMER, day(0), True),
        current: (VersionStatus.IN_FORCE, day(1), True),
        coming: (VersionStatus.COMING, None, True),
        draft: (VersionStatus.DRAFT, None, True),
    }
    only = other.rule_sets.with_version_status().get()
    assert (only.status, only.has_draft) == (VersionStatus.IN_FORCE, False)
    assert set(Body.objects.without_draft_rules()) == {other}


def test_seat_holder_is_linked_to_the_organisation_by_a_post_there_or_a_term_as_representative():
    hospital = member()
    employee, nurse, holder, former, outsider = (rows.mandate(organisation=hospital) for _ in range(5))
    factories.affiliation(employee.person, hospital)
    factories.affiliation(nurse.person, site_of(hospital))
    represent(holder.person, hospital)
    factories.affiliation(former.person, hospital, end_on=day(0))
    represent(former.person, hospital, kind="deputy", end_on=day(0))
    factories.affiliation(outsider.person, represent(outsider.person))
    linked = {employee, nurse, holder, rows.mandate()}
    assert matching(Mandate.objects.with_organisation_link(), "is_affiliated") == linked
    assert matching(Mandate.objects.with_organisation_link(day(-1)), "is_affiliated") == linked | {former}


def test_seat_of_a_college_needs_an_organisation_that_is_still_a_member_of_it():
    def hold(organisation, college):
        return rows.mandate(on=rows.seat(college=college), organisation=organisation)

    college, other = factories.CollegeFactory.create_batch(2)
    former = membership(college=college, end=0).organisation
    valid = {hold(member(college), college), hold(None, college), hold(former, None)}
    hold(former, college)
    hold(member(other), college)
    assert matching(Mandate.objects.with_membership(), "is_still_member") == valid


def record_quorum(meeting, reached, item=None, regime="ordinary"):
    figures = {"present": 1, "represented": 0, "required": 1, "entitled": 2}
    meeting.quorum_records.create(item=item, regime=regime, reached=reached, **figures)


def test_item_awaits_a_decision_until_it_has_one_and_no_text_is_left_to_vote():
    meeting = rows.meeting()
    empty, withdrawn, partly, decided = (rows.item(meeting) for _ in range(4))
    rows.item(meeting, "information")
    rows.resolution(withdrawn, "withdrawn")
    rows.resolution(partly, "prepared")
    rows.resolution(partly)
    rows.resolution(decided, "rejected")
    assert set(AgendaItem.objects.awaiting_decision()) == {empty, withdrawn, partly}


def test_item_is_left_undecided_if_its_own_last_check_or_that_of_its_regime_had_no_quorum():
    lacking = rows.meeting()
    quorate = rows.meeting()
    checked = rows.item(lacking)
    unchecked = rows.item(lacking)
    rows.item(lacking, regime="extraordinary")
    rows.item(quorate)
    record_quorum(lacking, True, checked)
    record_quorum(lacking, False)
    record_quorum(lacking, True, regime="extraordinary")
    record_quorum(quorate, True)
    assert set(AgendaItem.objects.left_undecided()) == {unchecked}
    adjourned = rows.meeting(without_quorum=True)
    rows.meeting(first_call=adjourned)
    rows.meeting(first_call=lacking, state="cancelled")
    meetings = Meeting.objects.with_lacking_quorum()
    assert matching(meetings, "lacked_quorum") == {lacking, adjourned}
    assert matching(meetings, "called_again") == {adjourned}


def test_item_does_not_count_its_removed_documents():
    item = rows.item()
    for removed_at in (None, noon(-1)):
        item.documents.create(title="Note", file="note.pdf", removed_at=removed_at)
    assert AgendaItem.objects.with_document_count().get().document_count == 1


def test_participants_answer_is_the_latest_one_since_the_answers_were_reset():
    meeting = rows.meeting(answers_reset_at=noon(-2))
    never_reset = rows.participant()
    answered_again = rows.participant(meeting)
    outdated = rows.participant(meeting)
    outdated.answers.create(kind="present")
    outdated.answers.update(answered_at=noon(-3))
    never_reset.answers.create(kind="remote")
    for kind in ("present", "absent"):
        answered_again.answers.create(kind=kind)
    answers = annotated(Participant.objects.with_answer(), "answer")
    assert answers == {never_reset: "remote", answered_again: "absent", outdated: ""}


def test_ended_proxy_and_presence_do_not_count():
    current = rows.participant()
    ended = rows.participant()
    for participant, end in ((current, None), (ended, noon(0))):
        participant.given_proxies.create(ended_at=end)
        participant.presences.create(arrived_at=noon(-1), left_at=end)
    participants = Participant.objects.with_proxy().with_presence()
    assert matching(participants, "has_given_proxy") == matching(participants, "is_present") == {current}


def test_decision_is_to_carry_out_if_it_passed_has_a_due_date_and_is_not_done():
    item = rows.item()
    by_state = {state: rows.resolution(item, state, due_on=day(9)) for state in Resolution.State}
    rows.resolution(item)
    rows.resolution(item, due_on=day(9), done_on=day(0))
    assert set(Resolution.objects.to_carry_out()) == {by_state["adopted"], by_state["proclaimed"]}


def test_written_vote_counts_if_its_text_stands_and_its_member_still_votes():
    def vote(resolution, text="Texte", at=None, **fields):
        participant = rows.participant(at or meeting, **fields)
        return WrittenVote.objects.create(
            resolution=resolution, participant=participant, text=text, choice="for"
        )

    meeting = rows.meeting()
    prepared, withdrawn = (rows.resolution(rows.item(meeting), state) for state in ("prepared", "withdrawn"))
    counted = vote(prepared)
    vote(prepared, "Ancien texte")
    vote(withdrawn)
    vote(prepared, vote_weight=0)
    vote(prepared, no_vote_reason="Cotisation")
    vote(prepared, at=rows.meeting())
    assert set(WrittenVote.objects.counted_in(meeting)) == {counted}


def test_ballot_runs_until_it_is_closed_and_is_valid_unless_void_or_held_again():
    meeting = rows.meeting()
    for state in Ballot.State:
        rows.ballot(meeting, state=state)
    assert {ballot.state for ballot in Ballot.objects.running()} == {"open", "counting"}
    assert {ballot.state for ballot in Ballot.objects.valid()} == {"open", "counting", "closed"}


def test_turnout_awaits_those_who_have_neither_voted_nor_declined():
    meeting = rows.meeting()
    ballot = rows.ballot(meeting)
    for fields in ({"voted": True}, {"has_declined": True}, {}):
        participant = rows.participant(meeting)
        ballot.electors.create(participant=participant, caster=participant, box_index=0, **fields)
    turnout = annotated(Ballot.objects.with_turnout(), "elector_count", "voted_count", "pending_count")
    assert turnout == {ballot: (3, 1, 1)}


def test_user_sees_own_mandates_including_past_ones():
    anne = account()
    own = {rows.mandate(anne), rows.mandate(anne, end_on=day(0))}
    rows.mandate(account())
    assert set(Mandate.objects.visible_to(anne.user)) == own
