"""The chair, the secretary and the tellers of a meeting, and what the minutes say of them."""

import pytest
from django.utils import timezone

from association.governance.meetings.services import officers
from association.governance.models import Officer
from cms.core.french import french_time
from tests import factories
from tests.association.governance.meetings.scenes import (
    MINUTE,
    actions,
    add_ballot,
    add_guest,
    add_officer,
    add_past_presence,
    add_quorum_record,
    add_text,
    arrive,
    create_person,
    create_staff,
    flatten,
    get_member,
    get_times,
    refusal,
    reload,
    set_open,
    update,
)
from tests.effects import record_effects


def get_officers(meeting):
    return sorted(meeting.officers.filter(until=None).values_list("role", "name"))


def test_officers_are_named_among_the_attendees_and_the_user_takes_the_minutes_by_default(board, petit, roux):
    chair, teller = arrive(petit), arrive(roux)
    staff = create_staff()

    with record_effects() as effects:
        officers.appoint_officers(
            meeting=set_open(board), chair=chair, assessors=[teller, teller], user=staff
        )

    assert get_officers(board) == [
        ("assessor", "Alix Roux"),
        ("chair", "Alix Petit"),
        ("secretary", "Odile Marty"),
    ]
    assert (effects.actions, effects.emails) == (actions("name_officers"), [])


def test_only_the_roles_that_change_are_replaced(board, petit, roux, vidal):
    chair, secretary = arrive(petit), arrive(vidal)
    earlier = add_officer(secretary, "secretary", until=timezone.now() - 20 * MINUTE)
    kept = add_officer(chair)
    replaced = add_officer(arrive(roux), "secretary")

    created = officers.appoint_officers(
        meeting=set_open(board), chair=chair, secretary=secretary, user=create_staff()
    )

    assert [(officer.role, officer.name) for officer in created] == [("secretary", "Alix Vidal")]
    assert (reload(kept).until, reload(earlier).until) == (None, earlier.until)
    assert reload(replaced).until == created[0].since


def test_an_account_without_a_name_is_not_made_secretary(board, petit):
    user = factories.UserFactory(first_name="", last_name="")

    officers.appoint_officers(meeting=set_open(board), chair=arrive(petit), user=user)

    assert get_officers(board) == [("chair", "Alix Petit")]


def test_an_officer_must_be_in_the_room_and_a_delegate_can_only_count_votes(
    assembly, neighbour, albi, brive, cahors
):
    set_open(assembly)
    member, delegate = arrive(albi), arrive(brive, delegate_name="Inès Noyer")

    for chair, secretary, words in [
        (add_past_presence(cahors), None, "plus dans la salle"),
        (get_member(neighbour, "Voisin").presences.get(), None, "plus dans la salle"),
        (delegate, None, "peut être scrutateur"),
        (member, delegate, "peut être scrutateur"),
    ]:
        with refusal(words):
            officers.appoint_officers(meeting=assembly, chair=chair, secretary=secretary)

    officers.appoint_officers(meeting=assembly, chair=member, assessors=[delegate])
    assert ("assessor", "Inès Noyer") in get_officers(assembly)


def test_tellers_are_changed_once_without_touching_the_chair(board, petit, roux, vidal):
    add_officer(arrive(petit))
    add_officer(arrive(roux), "assessor")
    teller = arrive(vidal)

    with record_effects() as effects:
        for _ in range(2):
            officers.appoint_assessors(meeting=set_open(board), assessors=[teller])

    assert get_officers(board) == [("assessor", "Alix Vidal"), ("chair", "Alix Petit")]
    assert [officer.presence for officer in officers.get_current_assessors(board)] == [teller]
    assert (effects.actions, effects.emails) == (actions("name_officers"), [])


def is_minuted(presence, role, ago=MINUTE):
    """Name an officer a moment ago, end the role, and return whether it is kept for the minutes."""
    officer = add_officer(presence, role, ago)
    rows = Officer.objects.filter(pk=officer.pk)
    officers.end_officer_roles([officer], presence.participant.meeting, officer.since + ago)
    assert not rows.filter(until=None).exists()
    return rows.exists()


def test_an_officer_replaced_within_three_minutes_was_a_mistake_unless_the_quorum_was_counted(board, petit):
    presence = arrive(petit)
    assert not is_minuted(presence, "chair")
    assert is_minuted(presence, "chair", 3 * MINUTE)

    add_quorum_record(board, ago=2 * MINUTE)
    assert not is_minuted(presence, "chair")

    add_quorum_record(board)
    assert is_minuted(presence, "chair")


def test_a_teller_of_a_secret_ballot_is_always_minuted(board, petit):
    presence = arrive(petit)
    item = board.items.get()
    add_ballot(add_text(item), secret=True)
    add_ballot(add_text(item), "open")
    assert not is_minuted(presence, "assessor")

    ballot = add_ballot(add_text(item), "open", secret=True)
    assert is_minuted(presence, "assessor")
    assert not is_minuted(presence, "secretary")

    update(ballot, state="closed", closed_at=timezone.now())
    assert is_minuted(presence, "assessor")


def test_a_chair_whom_a_result_names_is_always_minuted(board, neighbour, petit, roux):
    presence = arrive(petit)
    add_ballot(add_text(board.items.get()), result_sheet={"chair": "Alix Petit"})
    add_ballot(add_text(neighbour.items.get()), result_sheet={"chair": "Alix Roux"})

    assert is_minuted(presence, "chair")
    assert not is_minuted(presence, "secretary")
    assert not is_minuted(arrive(roux), "chair")


def test_candidates_are_the_named_attendees_by_office_then_by_name_then_the_delegates(
    assembly, board, roux, albi, brive, cahors, dax
):
    arrive(albi, delegate_name="Aline Abadie")
    voting = arrive(brive)
    arrive(update(cahors, vote_weight=0), 20 * MINUTE, person=brive.person)
    arrive(dax, person=roux.person)
    arrive(add_guest(assembly, "Zeller"))
    arrive(add_guest(assembly, "Anonyme"), person=None)
    add_past_presence(add_guest(assembly, "Parti"))

    candidates = officers.get_officer_candidates(assembly)

    assert [(row.attendee_name, row.office) for row in candidates] == [
        ("Alix Roux", "vice_president"),
        ("Alix Brive", ""),
        ("Alix Zeller", ""),
        ("Aline Abadie", ""),
    ]
    assert candidates[1] == voting


def test_a_chair_is_needed_only_while_a_named_member_is_there_and_nobody_chairs(
    assembly, albi, brive, cahors
):
    arrive(add_guest(assembly))
    arrive(brive, delegate_name="Inès Noyer")
    add_officer(add_past_presence(cahors))
    assert (officers.needs_chair(assembly), officers.get_current_chair(assembly)) == (False, None)

    presence = arrive(albi)
    assembly.officers.update(presence=presence, until=timezone.now())
    add_officer(presence, "secretary")
    assert officers.needs_chair(assembly)

    chair = add_officer(presence)
    assert (officers.needs_chair(assembly), officers.get_current_chair(assembly)) == (False, chair)


def test_the_minutes_may_name_as_chair_who_chaired_then_any_member_who_attended(board, petit, roux, vidal):
    add_officer(add_past_presence(vidal))
    add_officer(arrive(add_guest(board)), "secretary")
    arrive(petit)

    assert officers.get_chair_names(board) == ["Alix Vidal", "Alix Petit"]


def test_a_chair_who_stands_in_the_election_is_pointed_out(board, petit, roux):
    item = board.items.get()
    election = add_text(item, kind="election")
    assert officers.get_chair_if_candidate(election) is None

    chair = add_officer(arrive(petit))
    add_text(item, kind="election").candidates.create(person=petit.person)
    election.candidates.create(person=petit.person, withdrawn=True)
    candidate = election.candidates.create(person=roux.person)
    assert officers.get_chair_if_candidate(election) is None

    election.candidates.create(person=create_person("Autre"))
    update(candidate, deputy=petit.person)
    assert officers.get_chair_if_candidate(election) == chair


@pytest.fixture
def session(board, petit, roux):
    offices = [[roux.person_id, "vice_president"], [petit.person_id, "president"]]
    return set_open(board, opening_offices=offices)


def test_the_minutes_say_who_chaired_from_when_and_whether_the_president_was_absent(
    session, petit, roux, vidal
):
    assert officers.describe_chairs(session) == ""
    presence = arrive(roux)
    add_officer(presence, ago=30 * MINUTE, until=timezone.now())
    add_officer(presence, ago=20 * MINUTE, until=timezone.now())
    add_officer(arrive(vidal), "secretary")
    assert flatten(officers.describe_chairs(session)) == (
        "Alix Roux (vice-présidence), en l’absence de la présidence (Alix Petit)"
    )

    last = add_officer(arrive(petit), ago=10 * MINUTE)
    chairs = "Alix Roux (vice-présidence), puis Alix Petit"
    assert flatten(officers.describe_chairs(session)) == flatten(
        f"{chairs} à partir de {french_time(last.since)}"
    )

    assert flatten(officers.describe_chairs(update(session, **get_times(-3)))) == chairs


def test_a_corrected_chair_replaces_those_that_were_recorded(session, vidal):
    add_officer(arrive(vidal))
    assert officers.describe_chairs(update(session, opening_offices=None)) == "Alix Vidal"

    assert officers.describe_chairs(update(session, chair="Alix Roux")) == "Alix Roux"


def test_the_minutes_say_when_a_teller_stopped_before_the_end(session, petit, roux, vidal):
    now = timezone.now()
    update(session, closed_at=now)
    add_officer(arrive(petit), until=now)
    early = add_officer(arrive(roux), "assessor", until=now - 10 * MINUTE)
    add_officer(arrive(vidal), "assessor", until=now)

    assert list(map(flatten, officers.describe_assessors(session))) == [
        flatten(f"Alix Roux (jusqu’à {french_time(early.until)})"),
        "Alix Vidal",
    ]
    assert officers.describe_assessors(update(session, **get_times(-3))) == ["Alix Roux", "Alix Vidal"]
