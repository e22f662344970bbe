"""Tests of the conditions that the lists ask about seats and meetings."""

from datetime import date, timedelta

import pytest

from association.involvements.asking import EVER, NOW, Period, QuestionError
from association.organisations.models import Organisation
from association.people.models import Person
from association.questions.question import Condition, Group
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests import factories
from tests.association.governance.meetings import scenes
from tests.association.governance.test_involvements import add_mandate
from tests.association.questions.helpers import ask

DAY = timedelta(days=1)


@pytest.fixture
def secretary(create_staff_user):
    return create_staff_user(Role.GOVERNANCE_SECRETARY)


@pytest.fixture
def board(db):
    return scenes.create_body("board")


@pytest.mark.both_databases
def test_office_counts_for_each_organisation_that_its_holder_sat_for(board, secretary):
    before, former, present = factories.OrganisationFactory.create_batch(3)
    seat = scenes.create_seat(board)
    person = add_mandate(seat, "Petit", before, start_on=date(2020, 1, 1), end_on=date(2022, 1, 1)).person
    add_mandate(seat, "Petit", former, person=person, start_on=date(2022, 1, 1), end_on=date(2025, 1, 1))
    add_mandate(seat, "Petit", present, person=person, start_on=date(2025, 1, 1))
    executive = scenes.create_body("executive")
    add_mandate(scenes.create_seat(executive), "Petit", person=person, start_on=date(2023, 1, 1))

    def find(period, on=None):
        return ask(Organisation, secretary, Condition("seat", {"body": [str(executive.pk)]}, period), on=on)

    assert find(EVER) == {former, present}
    assert find(NOW) == find(Period(first_day=date(2025, 1, 1))) == {present}
    assert find(NOW, on=date(2024, 12, 31)) == find(Period(last_day=date(2024, 12, 31))) == {former}


def test_seat_ends_on_its_last_day_or_in_the_year_of_its_renewal(board, secretary):
    last_day = today() + 180 * DAY

    def hold(**fields):
        return add_mandate(scenes.create_seat(board), "Petit", **fields).person

    ending = {hold(end_on=last_day + DAY), hold(renewal_year=last_day.year), hold(renewal_year=2020)}
    hold(end_on=last_day + 2 * DAY)
    hold(renewal_year=last_day.year + 1)
    hold(end_on=last_day, end_reason="moved")
    hold()
    ended = hold(end_on=today())
    assert ask(Person, secretary, Condition("seat", {"ends": [str(today()), str(last_day)]})) == ending
    assert ask(Person, secretary, Condition("seat", {"ends": ["", str(today() - DAY)]})) == {ended}


def test_whoever_sends_newsletters_finds_who_sits_and_no_more(board, create_staff_user):
    sender = create_staff_user(Role.NEWSLETTER_MANAGER)
    holder = add_mandate(scenes.create_seat(board), "Petit").person
    add_mandate(scenes.create_seat(board), "Roux", end_on=today(), end_reason="election")
    assert ask(Person, sender, Condition("seat", {"body": [str(board.pk)]}, NOW)) == {holder}
    for model, condition in (
        (Organisation, Condition("seat")),
        (Person, Condition("seat", {"kind": ["deputy"]})),
        (Person, Condition("seat", linked=Group([Condition("group")]))),
    ):
        with pytest.raises(QuestionError, match="Vos rôles"):
            ask(model, sender, condition)


def get_attendance(model, user, meeting):
    """Return who was present, represented and absent."""
    return [
        ask(model, user, Condition("meeting", {"meeting": [str(meeting.pk)], "attendance": [case]}))
        for case in ("present", "represented", "absent")
    ]


@pytest.mark.both_databases
def test_attendance_of_one_meeting_tells_who_really_sat(board, secretary, create_staff_user):
    meeting = scenes.create_meeting(board, "closed", in_days=-3)
    present, giver, absent, replaced = rows = [
        scenes.add_holder(meeting, name) for name in ("Un", "Deux", "Trois", "Quatre")
    ]
    for row in rows:
        scenes.update(row, organisation=factories.OrganisationFactory())
    deputy = add_mandate(replaced.seat, "Cinq", factories.OrganisationFactory(), kind="deputy")
    scenes.arrive(present)
    scenes.add_proxy(giver, present)
    replaced.presences.create(person=deputy.person, arrived_at=meeting.starts_at)
    elsewhere = scenes.add_holder(scenes.create_meeting(board, "closed", in_days=-9), "Six")
    scenes.arrive(elsewhere)

    cases = ([present, deputy], [giver, replaced], [absent])
    assert get_attendance(Person, secretary, meeting) == [{row.person for row in case} for case in cases]
    assert get_attendance(Organisation, secretary, meeting) == [
        {row.organisation for row in case} for case in cases
    ]
    assert ask(Person, secretary, Condition("meeting")) == {present.person, deputy.person, elsewhere.person}
    # Whoever only reads the mandates does not learn who came for a member.
    assert get_attendance(Organisation, create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR), meeting) == [
        {row.organisation for row in case} for case in ([present, replaced], [giver], [absent])
    ]


def test_members_absent_from_an_assembly_neither_came_nor_gave_a_proxy(secretary):
    meeting = scenes.create_meeting(scenes.create_body("assembly"), "closed", in_days=-3)
    present, giver, _ = rows = [
        scenes.add_participant(meeting, organisation=factories.OrganisationFactory()) for _ in range(3)
    ]
    present.presences.create(delegate_name="Alix Roux", arrived_at=meeting.starts_at)
    scenes.add_proxy(giver, present)
    assert get_attendance(Organisation, secretary, meeting) == [{row.organisation} for row in rows]


def test_coming_meeting_tells_who_has_answered_and_who_holds_a_proxy(board, secretary):
    meeting = scenes.create_meeting(board, "convened", in_days=3)
    silent, giver, replaced = (scenes.add_holder(meeting, name) for name in ("Un", "Deux", "Trois"))
    deputy = scenes.create_person("Quatre")
    giver.answers.create(kind="proxy", via="staff")
    replaced.answers.create(kind="deputy", deputy=deputy, via="staff")
    scenes.add_proxy(giver, silent)
    for code, values, people in (
        ("convocation", {"answer": ["none"]}, {silent.person}),
        ("convocation", {"answer": ["replaced"]}, {replaced.person, deputy}),
        ("proxy", {"side": ["giver"]}, {giver.person}),
        ("proxy", {"side": ["holder"]}, {silent.person}),
    ):
        assert ask(Person, secretary, Condition(code, values)) == people


def test_candidacy_at_any_date_may_be_for_a_coming_election(board, secretary):
    meeting = scenes.create_meeting(board, in_days=10)
    election = scenes.add_text(scenes.add_item(meeting), "Un siège", kind="election")
    person = election.candidates.create(person=scenes.create_person("Petit")).person

    assert ask(Person, secretary, Condition("candidacy")) == {person}
