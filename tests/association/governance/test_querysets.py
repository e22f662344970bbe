"""Tests of the selections of bodies, seats, agenda items, participants and votes."""

import pytest

from association.governance.bodies.rules.statutes import VersionStatus
from association.governance.models import (
    AgendaItem,
    Answer,
    Ballot,
    Body,
    Mandate,
    Meeting,
    Participant,
    Resolution,
    RuleSet,
    Seat,
    WrittenVote,
)
from tests import factories
from tests.association.governance import row_factories
from tests.association.row_factories import (
    build_period,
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


def test_body_is_in_use_until_it_is_retired():
    current = row_factories.create_body()
    row_factories.create_body(in_use=False)
    assert list(Body.objects.in_use()) == [current]


def test_rules_are_used_once_a_meeting_was_called_under_them():
    unused = row_factories.create_body()
    for state in ("draft", "cancelled"):
        row_factories.create_meeting(unused, state=state)
    row_factories.create_meeting(unused, state="approved", is_recorded_afterwards=True)
    used = row_factories.create_meeting().rule_set
    assert get_matching_rows(RuleSet.objects.with_version_status(), "is_used") == {used}


def test_mandate_without_an_end_is_due_from_the_year_of_its_renewal():
    day = days_from_today(0)
    seat = row_factories.create_seat()
    due = row_factories.create_mandate(renewal_year=day.year, start_on=day)
    row_factories.create_mandate(renewal_year=day.year + 1)
    row_factories.create_mandate(renewal_year=day.year, start_on=days_from_today(1))
    row_factories.create_mandate(on=seat, renewal_year=day.year, end_on=days_from_today(9))
    assert list(Mandate.objects.due(day)) == [due]


def end_term(body, end=0, seat=None, **fields):
    seat = seat or row_factories.create_seat(body)
    return row_factories.create_mandate(on=seat, **build_period(-900, end), **fields)


def test_dated_term_is_convertible_if_it_ran_its_course_within_a_year():
    body = row_factories.create_body()
    convertible = {end_term(body, -364, end_reason="term"), end_term(body, 30)}
    end_term(body, -365)
    end_term(body, None)
    end_term(body, end_reason="resignation")
    end_term(body, origin="ex_officio")
    end_term(body, seat=row_factories.create_seat(body, end_on=days_from_today(9)))
    end_term(body, person=factories.create_person(departed_on=days_from_today(0)))
    assert set(Mandate.objects.convertible()) == convertible


def test_dated_term_is_convertible_unless_it_has_a_successor_or_its_person_another_seat_of_the_body():
    def follow(kind, next_kind):
        term = end_term(body, kind=kind)
        row_factories.create_mandate(on=term.seat, kind=next_kind, **build_period(0))
        return term

    def move(target):
        term = end_term(body)
        row_factories.create_mandate(term.person, row_factories.create_seat(target), **build_period(0))
        return term

    body = row_factories.create_body()
    convertible = {follow("holder", "deputy"), move(row_factories.create_body())}
    follow("deputy", "deputy")
    follow("deputy", "holder")
    move(body)
    assert set(Mandate.objects.convertible()) == convertible


def test_officer_has_left_the_board_if_their_seat_there_ended_since_and_they_have_no_other():
    def appoint(*seats, body=None):
        """Appoint an officer 30 days ago, who also has these (body, start, end) seats."""
        office = row_factories.create_mandate(
            on=row_factories.create_seat(body or executive), **build_period(-30)
        )
        for other, start, end in seats:
            row_factories.create_mandate(
                office.person, row_factories.create_seat(other), **build_period(start, end)
            )
        return office

    board, executive, committee = map(row_factories.create_body, ("board", "executive", "committee"))
    departed = appoint((board, -90, -29))
    appoint((board, -90, -30))
    appoint((board, -90, -29), (board, 0, None))
    appoint((committee, -90, -29))
    appoint((board, -90, -29), body=committee)
    assert get_matching_rows(Mandate.objects.with_board_departure(), "has_left_board") == {departed}


def test_delegate_is_announced_by_the_latest_answer_of_a_member_on_the_roll():
    def answer(*kinds, **fields):
        participant = row_factories.create_participant(meeting, **fields)
        return [participant.answers.create(kind=kind) for kind in kinds][-1]

    meeting = row_factories.create_meeting()
    announced = answer("present", "delegate")
    answer("delegate", "present")
    answer("delegate", removed_at=noon_in_days(0))
    assert list(Answer.objects.announcing_delegate()) == [announced]
    assert Participant.objects.on_roll().count() == 2


def convene_seat(meeting, convened, holder, **fields):
    """Convene a seat in the name of a person, while it is now held by another, by the same or by nobody."""
    seat = row_factories.create_seat(meeting.body)
    if holder:
        row_factories.create_mandate(holder, seat)
    return row_factories.create_participant(meeting, seat=seat, person=convened, **fields)


def test_seat_is_current_while_it_is_on_the_roll_with_the_same_holder_or_once_the_meeting_has_ended():
    anne, marc = factories.create_person(), factories.create_person()
    meeting = row_factories.create_meeting()
    closed = row_factories.create_meeting(meeting.body, state="closed")
    current = {
        convene_seat(meeting, anne, anne),
        convene_seat(meeting, None, None),
        convene_seat(closed, anne, marc),
        row_factories.create_participant(meeting, person=marc, removed_at=noon_in_days(0)),
    }
    convene_seat(meeting, anne, marc)
    convene_seat(meeting, None, marc)
    convene_seat(meeting, anne, anne, removed_at=noon_in_days(0))
    now_deputy = convene_seat(meeting, anne, None)
    row_factories.create_mandate(anne, now_deputy.seat, kind="deputy")
    assert set(Participant.objects.with_seat_changes().filter(is_current=True)) == current


def test_who_is_checked_in_or_holds_another_seat_of_the_body_goes_on_acting_for_a_changed_seat():
    def attend(participant, **fields):
        participant.presences.create(person=deputy, arrived_at=noon_in_days(-1), **fields)
        return participant

    deputy, moved, demoted = (create_person_with_account() for _ in range(3))
    meeting = row_factories.create_meeting()
    row_factories.create_mandate(moved, row_factories.create_seat(meeting.body))
    row_factories.create_mandate(demoted, row_factories.create_seat(meeting.body), kind="deputy")
    row_factories.create_mandate(demoted)
    attended = attend(convene_seat(meeting, moved, None))
    left = attend(convene_seat(meeting, moved, None), left_at=noon_in_days(0))
    convene_seat(meeting, demoted, None)
    convene_seat(meeting, moved, None, removed_at=noon_in_days(0))
    attend(convene_seat(meeting, None, None))
    participants = Participant.objects.with_seat_changes().filter(remaining_person__isnull=False)
    assert get_annotations(participants, "remaining_person") == {attended: deputy.pk, left: moved.pk}
    for person, own in ((deputy, [attended]), (moved, [left]), (demoted, [])):
        assert list(Participant.objects.visible_to(person.user)) == own
        assert list(Participant.objects.convening(person)) == own


def test_new_holder_of_a_seat_is_neither_shown_nor_sent_the_convocation_of_their_predecessor():
    anne = create_person_with_account()
    convene_seat(row_factories.create_meeting(), factories.create_person(), anne)
    assert not Participant.objects.visible_to(anne.user).exists()
    assert not Participant.objects.convening(anne).exists()


def test_person_is_asked_to_come_as_a_guest_a_representative_or_the_holder_of_a_seat():
    def convene(**fields):
        return row_factories.create_participant(meeting, **fields)

    anne, marc = factories.create_person(), factories.create_person()
    meeting = row_factories.create_meeting()
    hospital = create_representative(anne)
    own = {
        convene(organisation=hospital),
        convene(seat=row_factories.create_mandate(anne).seat),
        row_factories.create_guest(anne, meeting),
    }
    convene(organisation=create_representative(anne), invited_at=None)
    convene(organisation=create_representative(anne), removed_at=noon_in_days(0))
    convene(organisation=create_representative(anne, create_membership(end=0).organisation))
    convene(organisation=create_representative(marc, kind="deputy"), person=anne)
    convene(organisation=hospital, seat=row_factories.create_mandate(marc).seat)
    row_factories.create_guest(marc, meeting, organisation=hospital)
    assert set(Participant.objects.convening(anne)) == own


def test_deputy_is_asked_to_come_if_there_is_no_holder_or_if_the_answer_names_them():
    def convene(other_kind, **answer):
        organisation = create_representative(
            marc, create_representative(anne, kind="deputy"), kind=other_kind
        )
        participant = row_factories.create_participant(meeting, organisation=organisation)
        if answer:
            participant.answers.create(**answer)
        return participant

    anne, marc = factories.create_person(), factories.create_person()
    meeting = row_factories.create_meeting()
    own = {convene("deputy"), convene("holder", kind="deputy", deputy=anne)}
    convene("holder")
    convene("holder", kind="deputy", deputy=factories.create_person())
    convene("holder", kind="absent", deputy=anne)
    assert set(Participant.objects.convening(anne)) == own


def test_person_convened_for_a_seat_may_answer_although_it_has_a_new_holder():
    anne, marc = create_person_with_account(), create_person_with_account()
    meeting = row_factories.create_meeting()
    own = convene_seat(meeting, anne, marc)
    convene_seat(meeting, marc, marc)
    row_factories.create_participant(meeting, organisation=create_representative(marc), person=anne)
    assert get_matching_rows(Participant.objects.with_right_to_answer(anne.user), "can_answer") == {own}


def test_written_vote_awaits_its_ballot_until_one_is_opened_and_not_cancelled():
    participant = row_factories.create_participant()
    votes = {}
    for state in Ballot.State:
        resolution = row_factories.create_ballot(participant.meeting, state=state).resolution
        votes[state] = resolution.written_votes.create(participant=participant, text="Texte", choice=[])
    assert list(WrittenVote.objects.awaiting_ballot()) == [votes["void"]]


def test_only_another_holder_takes_away_the_right_to_answer():
    anne = create_person_with_account()
    meeting = row_factories.create_meeting()
    shared = create_representative(
        factories.create_person(), create_representative(anne, kind="deputy"), kind="deputy"
    )
    seat = row_factories.create_mandate(kind="deputy").seat
    own = {
        row_factories.create_participant(meeting, organisation=shared),
        row_factories.create_participant(meeting, seat=seat),
        row_factories.create_participant(meeting, seat=row_factories.create_mandate(anne).seat, person=None),
    }
    assert get_matching_rows(Participant.objects.with_right_to_answer(anne.user), "can_answer") == own
