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
from tests.association.governance import row_factories
from tests.association.row_factories import (
    create_member,
    create_membership,
    create_person_with_account,
    create_representative,
    create_site,
    days_from_today,
    for_each_period,
    get_annotations,
    get_matching_rows,
    noon_in_days,
)

pytestmark = pytest.mark.django_db


def test_body_counts_its_current_seats_and_those_that_have_a_holder_today():
    board = row_factories.create_body()
    other = row_factories.create_body()
    filled = for_each_period(
        lambda **dates: row_factories.create_mandate(on=row_factories.create_seat(board), **dates).seat
    )
    row_factories.create_mandate(on=row_factories.create_seat(board), kind="deputy")
    row_factories.create_seat(board, end_on=days_from_today(0))
    assert set(Seat.objects.filled()) == filled
    counts = get_annotations(Body.objects.with_seat_counts(), "seat_count", "filled_count")
    assert counts == {board: (5, 2), other: (0, 0)}


def test_rules_are_in_force_from_their_effective_day_until_the_next_version():
    board = row_factories.create_body()
    other = row_factories.create_body()
    former = board.rule_sets.get()
    current, coming, draft = (
        board.rule_sets.create(version=version, effective_on=days_from_today(offset))
        for version, offset in ((2, 0), (3, 1), (4, None))
    )
    assert list(board.rule_sets.in_force()) == [current, former]
    assert list(board.rule_sets.in_force(days_from_today(-1))) == [former]
    assert get_annotations(board.rule_sets.with_version_status(), "status", "until", "has_draft") == {
        former: (VersionStatus.FORMER, days_from_today(0), True),
        current: (VersionStatus.IN_FORCE, days_from_today(1), True),
        coming: (VersionStatus.COMING, None, True),
        draft: (VersionStatus.DRAFT, None, True),
    }
    only = other.rule_sets.with_version_status().get()
    assert (only.status, only.has_draft) == (VersionStatus.IN_FORCE, False)
    assert set(Body.objects.without_draft_rules()) == {other}


def test_seat_holder_is_linked_to_the_organisation_by_a_post_there_or_a_term_as_representative():
    hospital = create_member()
    employee, nurse, holder, former, outsider = (
        row_factories.create_mandate(organisation=hospital) for _ in range(5)
    )
    factories.create_affiliation(employee.person, hospital)
    factories.create_affiliation(nurse.person, create_site(hospital))
    create_representative(holder.person, hospital)
    factories.create_affiliation(former.person, hospital, end_on=days_from_today(0))
    create_representative(former.person, hospital, kind="deputy", end_on=days_from_today(0))
    factories.create_affiliation(outsider.person, create_representative(outsider.person))
    linked = {employee, nurse, holder, row_factories.create_mandate()}
    assert get_matching_rows(Mandate.objects.with_organisation_link(), "is_affiliated") == linked
    assert get_matching_rows(
        Mandate.objects.with_organisation_link(days_from_today(-1)), "is_affiliated"
    ) == linked | {former}


def test_seat_of_a_college_needs_an_organisation_that_is_still_a_member_of_it():
    def hold(organisation, college):
        return row_factories.create_mandate(
            on=row_factories.create_seat(college=college), organisation=organisation
        )

    college, other = factories.CollegeFactory.create_batch(2)
    former = create_membership(college=college, end=0).organisation
    valid = {hold(create_member(college), college), hold(None, college), hold(former, None)}
    hold(former, college)
    hold(create_member(other), college)
    assert get_matching_rows(Mandate.objects.with_membership(), "is_still_member") == valid


def record_quorum(meeting, reached, item=None, regime="ordinary"):
    figures = {"present": 1, "represented": 0, "required": 1, "entitled": 2}
    meeting.quorum_records.create(item=item, regime=regime, reached=reached, **figures)


def test_item_awaits_a_decision_until_it_has_one_and_no_text_is_left_to_vote():
    meeting = row_factories.create_meeting()
    empty, withdrawn, partly, decided = (row_factories.create_item(meeting) for _ in range(4))
    row_factories.create_item(meeting, "information")
    row_factories.create_resolution(withdrawn, "withdrawn")
    row_factories.create_resolution(partly, "prepared")
    row_factories.create_resolution(partly)
    row_factories.create_resolution(decided, "rejected")
    assert set(AgendaItem.objects.awaiting_decision()) == {empty, withdrawn, partly}


def test_item_is_left_undecided_if_its_own_last_check_or_that_of_its_regime_had_no_quorum():
    lacking = row_factories.create_meeting()
    quorate = row_factories.create_meeting()
    checked = row_factories.create_item(lacking)
    unchecked = row_factories.create_item(lacking)
    row_factories.create_item(lacking, regime="extraordinary")
    row_factories.create_item(quorate)
    record_quorum(lacking, True, checked)
    record_quorum(lacking, False)
    record_quorum(lacking, True, regime="extraordinary")
    record_quorum(quorate, True)
    assert set(AgendaItem.objects.left_undecided()) == {unchecked}
    adjourned = row_factories.create_meeting(without_quorum=True)
    row_factories.create_meeting(first_call=adjourned)
    row_factories.create_meeting(first_call=lacking, state="cancelled")
    meetings = Meeting.objects.with_lacking_quorum()
    assert get_matching_rows(meetings, "lacked_quorum") == {lacking, adjourned}
    assert get_matching_rows(meetings, "called_again") == {adjourned}


def test_item_does_not_count_its_removed_documents():
    item = row_factories.create_item()
    for removed_at in (None, noon_in_days(-1)):
        item.documents.create(title="Note", file="note.pdf", removed_at=removed_at)
    assert AgendaItem.objects.with_document_count().get().document_count == 1


def test_participants_answer_is_the_latest_one_since_the_answers_were_reset():
    meeting = row_factories.create_meeting(answers_reset_at=noon_in_days(-2))
    never_reset = row_factories.create_participant()
    answered_again = row_factories.create_participant(meeting)
    outdated = row_factories.create_participant(meeting)
    outdated.answers.create(kind="present")
    outdated.answers.update(answered_at=noon_in_days(-3))
    never_reset.answers.create(kind="remote")
    for kind in ("present", "absent"):
        answered_again.answers.create(kind=kind)
    answers = get_annotations(Participant.objects.with_answer(), "answer")
    assert answers == {never_reset: "remote", answered_again: "absent", outdated: ""}


def test_ended_proxy_and_presence_do_not_count():
    current = row_factories.create_participant()
    ended = row_factories.create_participant()
    for participant, end in ((current, None), (ended, noon_in_days(0))):
        participant.given_proxies.create(ended_at=end)
        participant.presences.create(arrived_at=noon_in_days(-1), left_at=end)
    participants = Participant.objects.with_proxy().with_presence()
    assert (
        get_matching_rows(participants, "has_given_proxy")
        == get_matching_rows(participants, "is_present")
        == {current}
    )


def test_decision_is_to_carry_out_if_it_passed_has_a_due_date_and_is_not_done():
    item = row_factories.create_item()
    by_state = {
        state: row_factories.create_resolution(item, state, due_on=days_from_today(9))
        for state in Resolution.State
    }
    row_factories.create_resolution(item)
    row_factories.create_resolution(item, due_on=days_from_today(9), done_on=days_from_today(0))
    assert set(Resolution.objects.to_carry_out()) == {by_state["adopted"], by_state["proclaimed"]}


def test_written_vote_counts_if_its_text_stands_and_its_member_still_votes():
    def vote(resolution, text="Texte", at=None, **fields):
        participant = row_factories.create_participant(at or meeting, **fields)
        return WrittenVote.objects.create(
            resolution=resolution, participant=participant, text=text, choice="for"
        )

    meeting = row_factories.create_meeting()
    prepared, withdrawn = (
        row_factories.create_resolution(row_factories.create_item(meeting), state)
        for state in ("prepared", "withdrawn")
    )
    counted = vote(prepared)
    vote(prepared, "Ancien texte")
    vote(withdrawn)
    vote(prepared, vote_weight=0)
    vote(prepared, no_vote_reason="Cotisation")
    vote(prepared, at=row_factories.create_meeting())
    assert set(WrittenVote.objects.counted_in(meeting)) == {counted}


def test_ballot_runs_until_it_is_closed_and_is_valid_unless_void_or_held_again():
    meeting = row_factories.create_meeting()
    for state in Ballot.State:
        row_factories.create_ballot(meeting, state=state)
    assert {ballot.state for ballot in Ballot.objects.running()} == {"open", "counting"}
    assert {ballot.state for ballot in Ballot.objects.valid()} == {"open", "counting", "closed"}


def test_turnout_awaits_those_who_have_neither_voted_nor_declined():
    meeting = row_factories.create_meeting()
    ballot = row_factories.create_ballot(meeting)
    for fields in ({"voted": True}, {"has_declined": True}, {}):
        participant = row_factories.create_participant(meeting)
        ballot.electors.create(participant=participant, caster=participant, box_index=0, **fields)
    turnout = get_annotations(Ballot.objects.with_turnout(), "elector_count", "voted_count", "pending_count")
    assert turnout == {ballot: (3, 1, 1)}


def test_user_sees_own_mandates_including_past_ones():
    anne = create_person_with_account()
    own = {row_factories.create_mandate(anne), row_factories.create_mandate(anne, end_on=days_from_today(0))}
    row_factories.create_mandate(create_person_with_account())
    assert set(Mandate.objects.visible_to(anne.user)) == own
