"""The roll of a meeting: who is convened, with how many votes, and who may act for each entry."""

from datetime import date

from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from association.governance.meetings.services import participants
from association.governance.meetings.services.roll_updates import get_roll_changes
from association.governance.models import Participant
from association.membership.models import DuesSettings, Membership
from association.merging.services.merging import merge
from association.organisations.models import OrganisationType
from cms.core.dated import today
from cms.core.errors import get_refusal
from tests.association.governance import bulk_factories
from tests.association.governance.factories import create_college
from tests.association.governance.meetings.scenes import (
    MINUTE,
    add_deputy,
    add_guest,
    add_participant,
    add_past_presence,
    arrive,
    create_body,
    create_meeting,
    create_person,
    create_seat,
    end_membership,
    get_roles,
    get_times,
    reload,
    replace_holder,
    share_representative,
    update,
)
from tests.association.membership.dues_factories import create_called_due
from tests.association.row_factories import build_period, days_from_today


def get_weights(meeting):
    return {str(row): row.vote_weight for row in participants.build_participants(meeting)}


def get_seats(meeting):
    return [row.seat for row in participants.build_participants(meeting)]


def get_people(participant):
    """Return the holder and the deputies, after checking that the two ways of finding them agree."""
    (people,) = participants.get_holders_and_deputies(participant.meeting, [participant])
    assert set(participants.get_representatives(participant)) == set(people.everybody)
    return people.holder, people.deputies


def test_an_assembly_convenes_the_members_of_its_day_through_their_holder(assembly, albi, brive, cahors, dax):
    add_deputy(albi)
    end_membership(brive)
    get_roles(cahors).update(kind="deputy")

    roll = participants.build_participants(assembly)

    assert [(row.organisation, row.college, row.person, row.has_vote) for row in roll] == [
        (albi.organisation, albi.college, albi.person, True),
        (cahors.organisation, cahors.college, None, True),
        (dax.organisation, dax.college, dax.person, True),
    ]


def test_a_member_has_the_votes_of_its_type_or_its_college_and_none_in_an_advisory_one(assembly, albi, dax):
    teaching = OrganisationType.objects.create(code="essai-chu", label="CHU d’essai", family="facility")
    for member in (albi, dax):
        update(member.organisation, type=teaching)
    update(dax.college, voting_right="advisory")
    assembly.rule_set.type_weights.create(type=teaching, vote_weight=4)
    assert get_weights(assembly) == {"CH Albi": 4, "CH Brive": 1, "CH Cahors": 1, "CH Dax": 0}

    assembly.rule_set.college_weights.create(college=albi.college, vote_weight=2)
    assert get_weights(assembly) == {"CH Albi": 4, "CH Brive": 2, "CH Cahors": 2, "CH Dax": 0}


def test_arrears_take_the_vote_away_only_if_the_statutes_say_so(db):
    create_called_due(due_on=date(2026, 3, 31))
    meeting = create_meeting(create_body("assembly"), "draft")
    assert participants.build_participants(meeting)[0].has_vote

    DuesSettings.objects.create(arrears_suspend_vote=True, article="Article 8")

    assert "Article 8" in participants.build_participants(meeting)[0].no_vote_reason


def test_more_members_cost_no_more_queries(assembly):
    def count_queries():
        with CaptureQueriesContext(connection) as queries:
            get_roll_changes(reload(assembly))
            participants.get_representatives_by_participant(assembly)
        return len(queries)

    few = count_queries()
    for organisation in bulk_factories.create_members(12, "Usagers"):
        add_participant(assembly, organisation=organisation)

    assert count_queries() == few


def test_two_members_whose_records_were_merged_are_one_entry_on_a_past_day(assembly, albi, brive):
    Membership.objects.filter(organisation=albi.organisation).update(status="resigned", ended_on=today())
    assembly.participants.all().delete()
    merge(
        model="organisations.Organisation",
        survivor_id=brive.organisation_id,
        absorbed_id=albi.organisation_id,
        user=None,
    )

    participants.fix_roll(update(assembly, **get_times(-1)))

    assert list(map(str, assembly.participants.all())) == ["CH Brive", "CH Cahors", "CH Dax"]


def test_another_body_convenes_its_own_seats_that_are_held_on_its_day(board, neighbour, petit, roux, vidal):
    college = create_college("Usagers")
    board.rule_set.college_weights.create(college=college, vote_weight=3)
    update(roux.seat, college=college)
    update(vidal.seat, has_vote=False)
    without_holder = create_seat(board.body, create_person("Second"), "deputy")
    create_seat(board.body)
    create_seat(neighbour.body, create_person("Ailleurs"))
    create_seat(board.body, create_person("Sortant")).mandates.update(end_on=board.day)

    roll = participants.build_participants(board)

    assert [(row.seat, row.person, row.vote_weight) for row in roll] == [
        (petit.seat, petit.person, 1),
        (roux.seat, roux.person, 3),
        (vidal.seat, vidal.person, 0),
        (without_holder, None, 1),
    ]


def test_a_person_with_several_seats_is_convened_once_for_the_best_of_them(db):
    meeting = create_meeting(create_body("board"))
    person = create_person("Petit")
    create_seat(meeting.body, person, has_vote=False)
    as_deputy = create_seat(meeting.body, person, "deputy")
    assert get_seats(meeting) == [as_deputy]

    plain = create_seat(meeting.body, person)
    assert get_seats(meeting) == [plain]

    with_office = create_seat(meeting.body, person, office="treasurer")
    assert get_seats(meeting) == [with_office]

    with_deputy = create_seat(meeting.body, person)
    with_deputy.mandates.create(person=create_person("Second"), kind="deputy", **build_period())
    assert get_seats(meeting) == [with_deputy]

    add_participant(meeting, seat=with_office, person=person, no_vote_reason=Participant.REMOVED)
    add_participant(meeting, seat=plain, person=person)
    assert get_seats(meeting) == [plain]


def test_fixing_the_roll_convenes_everybody_and_a_member_not_also_as_a_guest(assembly, albi):
    draft = create_meeting(assembly.body, "draft")
    add_guest(draft, person=albi.person)
    guest = add_guest(draft)

    participants.fix_roll(draft)

    assert draft.participants.exclude(invited_at=None).count() == 5
    assert list(draft.participants.filter(is_guest=True)) == [guest]


def test_a_saved_roll_is_kept_with_the_dates_of_its_convocations(assembly, albi, brive, cahors, dax):
    end_membership(albi)
    update(brive, invited_at=None)
    update(dax, removed_at=timezone.now())

    participants.fix_roll(assembly)

    assert participants.get_roll_to_convene(assembly) == [albi, brive, cahors]
    assert reload(albi).invited_at == albi.invited_at
    assert reload(brive).invited_at


def test_a_member_is_represented_by_its_own_people_and_a_guest_or_a_seat_by_no_employer(
    assembly, board, albi, brive, petit
):
    deputy = add_deputy(albi)
    add_deputy(albi, "Ancien", end_on=days_from_today(-1))
    guest = add_guest(assembly, organisation=brive.organisation)
    update(petit, organisation=albi.organisation)

    assert get_people(albi) == (albi.person, [deputy])
    assert get_people(guest) == (guest.person, [])
    assert get_people(petit) == (petit.person, [])
    assert participants.can_represent(albi, deputy)
    assert not participants.can_represent(brive, deputy)


def test_nobody_acts_for_a_seat_that_changed_hands_or_left_the_roll_until_the_meeting_ends(
    board, petit, roux, vidal
):
    deputy = add_deputy(petit)
    add_deputy(roux, "Tiers")
    successor = replace_holder(roux)
    update(vidal, removed_at=timezone.now())

    assert get_people(petit) == (petit.person, [deputy])
    assert get_people(roux) == get_people(vidal) == (None, [])
    assert "changé de titulaire" in get_refusal(participants.check_seat_unchanged, roux)
    assert not get_refusal(participants.check_seat_unchanged, petit)

    update(board, state="closed")
    assert get_people(roux)[0] == successor


def test_who_is_checked_in_or_only_changed_seat_goes_on_acting(board, petit, roux, vidal):
    deputy = add_deputy(petit)
    arrive(petit, person=deputy)
    arrive(roux)
    replace_holder(petit, vidal.person)
    replace_holder(roux)
    get_roles(vidal).delete()

    assert get_people(petit) == (None, [deputy])
    assert get_people(roux) == (roux.person, [])
    assert get_people(vidal) == (vidal.person, [])


def test_a_person_counts_for_one_seat_only(board, petit, roux, vidal):
    def is_counted_elsewhere(participant, person):
        return "compte déjà" in get_refusal(participants.check_single_seat, participant, person)

    deputy = add_deputy(petit)
    add_deputy(roux, person=deputy)
    add_past_presence(roux, person=deputy)
    arrive(add_guest(board, person=deputy))
    arrive(vidal, person=None)
    arrive(add_participant(create_meeting(board.body), seat=roux.seat), person=deputy)
    assert not is_counted_elsewhere(petit, deputy)
    assert not is_counted_elsewhere(petit, None)
    assert not is_counted_elsewhere(petit, petit.person)
    assert is_counted_elsewhere(petit, roux.person)

    arrive(roux, person=deputy)
    assert is_counted_elsewhere(petit, deputy)

    replace_holder(roux)
    assert not is_counted_elsewhere(petit, roux.person)


def test_at_an_assembly_a_person_may_come_for_several_members(assembly, albi, brive):
    share_representative(albi, brive)
    guest = add_guest(assembly, person=albi.person)

    assert participants.get_other_members(albi, albi.person) == [brive]
    assert participants.get_other_members(guest, albi.person) == []


def test_in_another_body_a_person_comes_for_no_other_seat(petit, roux):
    share_representative(petit, roux)

    assert participants.get_other_members(petit, petit.person) == []


def test_the_presences_of_an_attendee_are_the_current_ones_at_this_meeting(
    assembly, neighbour, albi, brive, cahors, dax
):
    other = arrive(brive, 40 * MINUTE, person=albi.person)
    own = arrive(albi)
    add_past_presence(cahors, person=albi.person)
    arrive(add_guest(neighbour, person=albi.person))
    arrive(dax)

    assert participants.get_attendee_presences(albi) == [own, other]
    assert participants.get_attendee_presences(cahors) == []
    present = assembly.participants.filter(pk__in=participants.get_present_participant_ids())
    assert list(present) == [albi, brive, dax]
