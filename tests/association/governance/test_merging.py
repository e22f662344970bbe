"""Merging duplicates: nobody holds a seat twice, a member has one roll entry, and no vote is lost."""

from datetime import date, timedelta

import pytest
from django.db import transaction
from hypothesis import given
from hypothesis import strategies as st

from association.governance.meetings.services import answers, attendance, convocation, proxies
from association.governance.meetings.services.quorum import get_current_quorums
from association.governance.models import Answer, Body, Participant, Presence, Proxy
from association.governance.votes.services import ballots, counting, interests
from association.merging.services.merging import merge
from association.merging.services.undoing import undo
from association.records.terms import Term
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests import factories
from tests.association.governance.factories import (
    create_assembly,
    create_bodies,
    create_draft_meeting,
    create_mandate,
    create_member,
    create_seat,
    end_meeting,
    get_participant,
    mark_present,
    start_meeting,
)
from tests.association.governance.vote_helpers import (
    cast_member_vote,
    create_open_assembly,
    create_resolution,
)
from tests.association.merging.snapshots import diff_snapshots, take_snapshot
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
LINK = Answer.Via.LINK
DAY = date(2024, 1, 1)
start = st.integers(0, 20).map(lambda days: DAY + timedelta(days=days))
span = st.tuples(start, st.none() | st.integers(21, 40).map(lambda days: DAY + timedelta(days=days)))


def absorb(survivor, absorbed):
    return merge(model=type(survivor), survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)


@shared_fixture
def meeting():
    return create_assembly(colleges=["Hôpitaux"], per_college=7)


@shared_fixture
def roll(meeting):
    """The seven participants. Tests treat the first two as duplicates."""
    return [get_participant(meeting, f"Hôpitaux {number}") for number in range(1, 8)]


def undone(made, before):
    undo(merge=made, user=None)
    assert diff_snapshots(before, take_snapshot()) == []


@given(span, st.lists(span, max_size=4))
def test_overlapping_term_is_trimmed_to_uncovered_days(term, others):
    term = Term(1, "deputy", *term)
    others = [Term(2, "holder", *other) for other in others]
    remaining = term.subtract(others)
    for day in (DAY + timedelta(days=number) for number in range(45)):
        expected = term.covers(day) and not any(other.covers(day) for other in others)
        assert sum(piece.covers(day) for piece in remaining) == expected


@pytest.mark.parametrize(
    ("deputy", "left", "swapped"),
    [
        ((2022, 2024), [], False),
        ((2021, None), [("deputy", 2021, 2022), ("deputy", 2024, None)], True),
    ],
)
def test_merge_trims_deputy_term_that_overlaps_holder_term(deputy, left, swapped):
    board_seat = create_seat(create_bodies()[Body.Kind.BOARD], start_on=date(2020, 1, 1))
    people = [factories.create_person(), factories.create_person()]
    for person, kind, (start, end) in zip(people, ("holder", "deputy"), ((2022, 2024), deputy), strict=True):
        days = {"start_on": date(start, 1, 1), "end_on": end and date(end, 1, 1)}
        create_mandate(board_seat, person, kind=kind, **days)
    before = take_snapshot()
    merge_record = absorb(*(reversed(people) if swapped else people))
    terms = [
        (row.kind, row.start_on.year, row.end_on and row.end_on.year)
        for row in board_seat.mandates.order_by("-kind", "start_on")
    ]
    assert terms == [("holder", 2022, 2024), *left]
    assert board_seat.mandates.values("person").distinct().count() == 1
    undone(merge_record, before)


def test_undo_is_refused_if_mandate_has_ended_since_merge():
    board_seat = create_seat(create_bodies()[Body.Kind.BOARD], start_on=DAY)
    people = [factories.create_person(), factories.create_person()]
    for person, kind in zip(people, ("deputy", "holder"), strict=True):
        create_mandate(board_seat, person, kind=kind, start_on=DAY, end_on=None)
    merge_record = absorb(*people)
    board_seat.mandates.update(end_on=DAY + timedelta(days=30))
    with pytest.raises(BusinessRuleError, match="a changé depuis"):
        undo(merge=merge_record, user=None)


def test_merge_gives_present_guest_no_vote_and_deduplicates_guests(meeting):
    guests = [factories.create_person(), factories.create_person()]
    for person in guests:
        convocation.invite_guest(meeting=meeting, person=person)
    Presence.objects.bulk_create(
        Presence(participant=participant, arrived_at=factories.now())
        for participant in meeting.participants.filter(is_guest=True)
    )
    with pytest.raises(BusinessRuleError, match="Fusionnez après la séance"):
        absorb(get_participant(meeting, "Hôpitaux 1").person, guests[0])
    absorb(*guests)
    assert Presence.objects.filter(left_at=None).count() == 1


def test_attendee_cannot_be_merged_until_meeting_is_over(meeting):
    meeting = start_meeting(meeting)
    insider = factories.create_person(user=factories.UserFactory())
    attendance.record_arrival(participant=get_participant(meeting, "Hôpitaux 1"))
    with pytest.raises(BusinessRuleError, match="fusionnez après la séance"):
        absorb(get_participant(meeting, "Hôpitaux 1").person, insider)
    type(meeting).objects.filter(pk=meeting.pk).update(state="cancelled")
    absorb(get_participant(meeting, "Hôpitaux 1").person, insider)


def test_merged_guest_is_invited_once_and_not_at_all_if_member():
    meeting = create_assembly(colleges=["Hôpitaux"], per_college=1, convened=False)
    duplicates = [factories.create_person(), factories.create_person()]
    for person in duplicates:
        convocation.invite_guest(meeting=meeting, person=person)
    convocation.convene(meeting=meeting)
    guest = Participant.objects.get(person=duplicates[1])
    answers.record_answer(participant=guest, kind="present", via=LINK)
    before = take_snapshot()
    merge_record = absorb(*duplicates)
    assert meeting.participants.get(is_guest=True).answers.get().kind == "present"
    undone(merge_record, before)

    holder = get_participant(meeting, "Hôpitaux 1").person
    absorb(duplicates[1], holder)
    assert get_participant(meeting, "Hôpitaux 1").person == duplicates[1]
    assert meeting.participants.filter(person=duplicates[1]).count() == 1


def merged(stays, goes):
    goes.organisation.memberships.update(ended_on=factories.today(), status="resigned")
    return absorb(stays.organisation, goes.organisation)


def changed_tables(before):
    """Return the tables changed since a snapshot, except the outbox: undo does not recall e-mails."""
    return {table for table, *_ in diff_snapshots(before, take_snapshot()) if not table.startswith("outbox.")}


def test_merged_member_has_one_roll_entry_and_keeps_both_answers(meeting, roll):
    first, duplicate, other, *_ = roll
    answers.record_answer(participant=first, kind="proxy", holder=other, via=LINK)
    answers.record_answer(participant=duplicate, kind="present", via=LINK)
    meeting = start_meeting(meeting)
    mark_present(meeting, "Hôpitaux 2", "Hôpitaux 3")
    with pytest.raises(BusinessRuleError, match="Fusionnez après la séance"), transaction.atomic():
        merged(first, duplicate)
    end_meeting(meeting)
    before = take_snapshot()
    absorbed = duplicate.organisation
    membership = absorbed.memberships.get()
    merge_record = merged(first, duplicate)
    assert meeting.participants.count() == 6
    assert list(first.answers.values_list("kind", flat=True)) == ["proxy", "present"]
    assert first.presences.count() == 1 and Proxy.objects.get().giver == first
    undo(merge=merge_record, user=None)
    type(membership).objects.filter(pk=membership.pk).update(
        ended_on=membership.ended_on, status=membership.status
    )
    assert changed_tables(before) == set()


def test_merge_ends_proxy_between_duplicates_and_keeps_both_arrivals(meeting, roll):
    first, duplicate, *_ = roll
    proxies.give_proxy(giver=duplicate, holder=first, via=LINK)
    meeting = start_meeting(meeting)
    mark_present(meeting, "Hôpitaux 1", "Hôpitaux 2")
    end_meeting(meeting)
    merged(first, duplicate)
    assert Presence.objects.filter(participant=first).count() == 2
    assert Proxy.objects.get().end_reason == Proxy.EndReason.REPLACED


def test_merge_turns_proxies_over_the_limit_into_blank_proxies(meeting, roll):
    first, duplicate, *givers = roll
    for giver, holder in zip(givers, (first, duplicate, first, duplicate), strict=False):
        proxies.give_proxy(giver=giver, holder=holder, via=LINK)
    merged(first, duplicate)
    notices = Message.objects.filter(kind="governance.proxy_refused")
    assert ["en blanc" in notice.text for notice in notices] == [True, True]
    active_proxies = Proxy.objects.filter(ended_at=None)
    assert active_proxies.filter(holder=first).count() == 2
    assert active_proxies.filter(holder=None).count() == 2
    meeting = start_meeting(meeting)
    attendance.record_arrival(participant=first)
    attendance.record_arrival(participant=givers[4])
    assert proxies.assign_blank_proxies(meeting=meeting) == 2
    count = get_current_quorums(meeting)[0].quorum.whole
    assert (count.present, count.represented) == (2, 4)


def test_votes_and_conflicts_of_interest_move_to_surviving_entry():
    meeting = create_open_assembly(colleges=["Hôpitaux"], per_college=4)
    first, duplicate, third, _ = (get_participant(meeting, f"Hôpitaux {number}") for number in range(1, 5))
    attendance.record_departure(participant=third)
    proxies.give_proxy(giver=third, holder=duplicate, via=LINK)
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", "for")
    cast_member_vote(ballot, meeting, "Hôpitaux 2", "against", for_=["Hôpitaux 2", "Hôpitaux 3"])
    ballots.close_phone_voting(ballot=ballot)
    interests.declare_interest(
        participant=duplicate, item=meeting.items.last(), reason="Je vends ce logiciel."
    )
    for participant in (first, duplicate):
        attendance.record_departure(participant=participant)
    with pytest.raises(
        BusinessRuleError, match="après la séance"
    ):  # Undoing the merge would swap their votes.
        merged(first, duplicate)
    counting.close_without_manual_count(ballot=ballot)
    before = take_snapshot()
    merge_record = merged(first, duplicate)
    electors = ballot.electors.filter(participant__in=[first, third]).order_by("participant")
    assert [(row.caster, row.choice) for row in electors] == [(first, ["for"]), (first, ["against"])]
    assert first.interests.get().reason == "Je vends ce logiciel."
    undo(merge=merge_record, user=None)
    assert not changed_tables(before)


def test_mandate_of_absorbed_organisation_moves_to_surviving_one():
    board = create_bodies()[Body.Kind.BOARD]
    college = factories.CollegeFactory()
    surviving = create_member(college, "CHU")
    absorbed = factories.OrganisationFactory()
    board_seat = create_seat(board)
    moved_mandate = create_mandate(board_seat, organisation=absorbed)
    meeting = create_draft_meeting(board)
    convocation.convene(meeting=meeting)
    before = take_snapshot()
    merge_record = absorb(surviving, absorbed)
    moved_mandate.refresh_from_db()
    assert moved_mandate.organisation == surviving
    assert meeting.participants.get().organisation == surviving
    Message.objects.get(kind="membership.representatives_changed").delete()  # Undo cannot recall an e-mail.
    undone(merge_record, before)


def test_merge_updates_every_foreign_key_to_roll_entry():
    """Rows of a table missing from merging_participants.py would be deleted with the duplicate entry."""
    assert {relation.name for relation in Participant._meta.related_objects} == {
        "answers",
        "given_proxies",
        "held_proxies",
        "interests",
        "presences",
        "elector_entries",
        "votes_to_cast",
        "voting_codes",
        "written_votes",
    }
