"""Arrivals and departures, and how a mistaken one is corrected."""

from datetime import timedelta

from django.utils import timezone

from association.governance.meetings.services import attendance
from association.governance.models import Delegate
from tests.association.governance.meetings.scenes import (
    DELEGATE,
    HOUR,
    MINUTE,
    actions,
    add_answer,
    add_ballot,
    add_delegate,
    add_deputy,
    add_member,
    add_officer,
    add_past_presence,
    add_proxy,
    add_quorum_record,
    add_text,
    add_voting_code,
    arrive,
    assert_untouched,
    emails,
    get_roles,
    get_times,
    read_email,
    refusal,
    reload,
    replace_holder,
    set_open,
    share_representative,
    update,
)
from tests.effects import record_effects


def get_attendees(meeting):
    return {str(row.participant): row.attendee_name for row in attendance.get_open_presences(meeting)}


def add_vote(caster, *, voted=True, **ballot_fields):
    ballot = add_ballot(add_text(caster.meeting.items.first()), **ballot_fields)
    return ballot.electors.create(participant=caster, caster=caster, box_index=0, voted=voted)


def test_an_arrival_is_recorded_once_ends_the_proxy_and_brings_the_voting_link(albi, brive):
    add_past_presence(albi)
    proxy = add_proxy(albi, brive)

    with record_effects() as effects:
        presence = attendance.record_arrival(participant=albi)
        assert attendance.record_arrival(participant=albi) == presence

    assert albi.presences.values_list("person", "remote").get(left_at=None) == (albi.person_id, False)
    assert reload(proxy).end_reason == "giver_came"
    assert effects.actions == actions("end_proxy", "arrive")
    assert effects.emails == emails(voting_link="Albi")


def test_the_holder_is_told_once_that_a_deputy_sits(petit):
    deputy = add_deputy(petit)

    with record_effects() as effects:
        for _ in range(2):
            update(attendance.record_arrival(participant=petit, person=deputy), left_at=timezone.now())

    assert effects.emails == emails(acted_for_you="Petit")
    assert "Alix Second siège" in read_email(effects, "Petit")


def test_the_holder_is_told_of_a_delegate_unless_that_name_was_announced(assembly, albi, brive, cahors):
    add_delegate(albi)
    add_delegate(brive, Delegate("Léo Blanc"))

    with record_effects() as effects:
        for member in (albi, brive, cahors):
            attendance.record_arrival(participant=member, delegate=Delegate(" ines  NOYER "))

    assert set(get_attendees(assembly).values()) == {"ines NOYER"}
    assert effects.emails == emails(voting_link="Noyer", acted_for_you="Brive Cahors")


def test_attendance_entered_after_the_day_sends_no_voting_link(assembly, albi):
    set_open(assembly, opened_at=timezone.now(), **get_times(-2))

    with record_effects() as effects:
        attendance.record_arrival(participant=albi)

    assert effects.emails == []


def test_a_member_without_a_representative_can_be_checked_in(albi):
    get_roles(albi).delete()
    update(albi, person=None)

    (presence,) = attendance.check_in(participant=albi, attendee=None)

    assert (presence.person, presence.delegate_name) == (None, "")


def test_an_arrival_is_refused_too_early_or_against_the_rules(assembly, albi, brive):
    with refusal("à distance"):
        attendance.record_arrival(participant=albi, remote=True)
    with refusal("ne peut pas siéger"):
        attendance.record_arrival(participant=albi, person=brive.person)

    update(assembly.rule_set, remote_attendance=True)
    assert attendance.record_arrival(participant=albi, remote=True).remote

    update(assembly, **get_times(2))
    with refusal("trois heures avant"):
        attendance.record_arrival(participant=brive)


def test_one_person_checks_in_for_the_members_that_expect_them_and_are_not_represented(
    assembly, albi, brive, cahors, dax
):
    foix = add_member(assembly, "Foix", albi.college)
    add_answer(foix, "deputy", deputy=add_deputy(foix, person=albi.person))
    for member in (brive, cahors, dax):
        share_representative(albi, member)
    add_past_presence(albi)
    add_delegate(cahors)
    add_proxy(dax)

    presences = attendance.check_in(participant=albi, attendee=albi.person)

    assert [presence.participant for presence in presences] == [albi, brive, foix]
    assert set(get_attendees(assembly).values()) == {"Alix Albi"}
    assert attendance.check_in(participant=albi, attendee=DELEGATE) == presences[:1]


def test_checking_in_again_does_not_bring_in_another_member(assembly, albi, brive):
    share_representative(albi, brive)
    presence = arrive(albi)

    assert attendance.check_in(participant=albi, attendee=albi.person) == [presence]
    assert [row.participant for row in attendance.check_in(participant=brive, attendee=None)] == [brive]


def test_a_delegate_checks_in_only_for_the_members_of_the_same_representative(
    assembly, albi, brive, cahors, dax
):
    share_representative(albi, brive)
    share_representative(albi, dax)
    for member in (albi, brive, cahors):
        add_delegate(member)
    add_delegate(dax, Delegate("Léo Blanc"))

    presences = attendance.check_in(participant=albi, attendee=DELEGATE)

    assert [presence.participant for presence in presences] == [albi, brive]
    assert get_attendees(assembly) == {"CH Albi": "Inès Noyer", "CH Brive": "Inès Noyer"}


def test_who_types_the_code_of_the_room_gets_the_voting_link_even_in_a_small_body(petit):
    add_past_presence(petit)

    with record_effects() as effects:
        results = [
            attendance.check_in_oneself(participant=petit, attendee=petit.person, remote=False)
            for _ in range(2)
        ]

    assert results == [True, False]
    assert effects.actions == actions("arrive")
    assert effects.emails == emails(voting_link="Petit")


def test_a_delegate_is_renamed_for_each_member_and_as_a_teller(assembly, albi, brive, cahors):
    share_representative(albi, brive)
    arrive(cahors, 40 * MINUTE, delegate_name="Inès Noyé")
    presence = arrive(albi, delegate_name="Inès Noyé")
    arrive(brive, delegate_name="Inès Noyé")
    teller = add_officer(presence, "assessor")

    with record_effects() as effects:
        attendance.correct_attendee(participant=albi, delegate=DELEGATE)

    assert get_attendees(assembly) == {
        "CH Albi": "Inès Noyer",
        "CH Brive": "Inès Noyer",
        "CH Cahors": "Inès Noyé",
    }
    assert reload(presence).arrived_at == presence.arrived_at
    assert reload(teller).name == "Inès Noyer"
    assert effects.actions == actions("correct_attendee", "correct_attendee")
    assert effects.emails == emails(acted_for_you="Albi Albi")


def test_somebody_on_file_is_corrected_only_until_they_take_part(assembly, albi, brive, cahors, dax):
    add_officer(arrive(albi))
    arrive(brive)
    add_vote(brive)
    add_past_presence(cahors)
    arrive(dax)

    for member, words in [(albi, "pris part"), (brive, "pris part"), (cahors, "pas dans la salle")]:
        with refusal(words):
            attendance.correct_attendee(participant=member, delegate=DELEGATE)
    attendance.correct_attendee(participant=dax, delegate=DELEGATE)

    assert dax.presences.values_list("person", "delegate_function").get() == (None, "directrice")


def test_a_departure_ends_the_presence_the_roles_and_the_voting_code(albi):
    add_past_presence(albi)
    presence = arrive(albi)
    former_role = add_officer(presence, "secretary", until=timezone.now() - 20 * MINUTE)
    chair = add_officer(presence)
    add_voting_code(albi)

    with record_effects() as effects:
        assert [attendance.record_departure(participant=albi) for _ in range(2)] == [presence, None]

    assert reload(chair).until == reload(presence).left_at > presence.arrived_at
    assert reload(former_role).until == former_role.until
    assert not albi.voting_codes.exists()
    assert (effects.actions, effects.emails) == (actions("leave"), [])


def test_somebody_who_leaves_does_so_for_all_their_members(assembly, albi, brive, cahors):
    share_representative(albi, brive)
    for member in (albi, brive, cahors):
        arrive(member)

    assert attendance.check_out(participant=brive) == [brive, albi]
    assert get_attendees(assembly).keys() == {"CH Cahors"}


def test_an_undone_arrival_leaves_no_trace_but_the_log_and_restores_the_proxy(albi, brive):
    arrive(brive, 40 * MINUTE)
    arrive(albi)
    proxy = add_proxy(albi, brive, end_reason="giver_came")
    add_voting_code(albi)

    with record_effects() as effects:
        assert [attendance.undo_arrival(participant=albi) for _ in range(2)] == [True, False]

    assert not albi.presences.exists()
    assert not albi.voting_codes.exists()
    assert reload(proxy).ended_at is None
    assert effects.actions == actions("undo_arrival")
    assert effects.emails == emails(acted_for_you="Albi")


def test_undoing_a_check_in_spares_the_member_that_was_checked_in_at_another_time(
    assembly, albi, brive, cahors
):
    share_representative(albi, brive)
    share_representative(albi, cahors)
    first = arrive(albi)
    update(arrive(brive), arrived_at=first.arrived_at + timedelta(seconds=1))
    update(arrive(cahors), arrived_at=first.arrived_at + timedelta(seconds=5))

    assert attendance.undo_check_in(participant=albi) == [albi, brive]
    assert get_attendees(assembly).keys() == {"CH Cahors"}


def test_an_arrival_cannot_be_undone_once_it_counted(assembly, albi, brive, cahors, dax):
    arrive(albi, 50 * MINUTE)
    add_quorum_record(assembly, ago=40 * MINUTE)
    arrive(brive)
    add_vote(brive, secret=True)
    add_officer(arrive(cahors), "assessor")
    add_officer(arrive(dax), "chair")

    for member, words in [(albi, "quorum"), (brive, "pris part à un vote"), (cahors, "scrutateur")]:
        with refusal(words):
            attendance.undo_arrival(participant=member)

    assert attendance.get_undoable_arrivals(assembly) == {dax.pk}


def test_only_a_vote_cast_since_the_arrival_prevents_undoing_it(assembly, albi, brive, cahors, dax):
    add_officer(arrive(albi), "assessor")
    add_vote(albi, ago=45 * MINUTE, secret=True)
    arrive(brive)
    add_vote(brive, voted=False)
    arrive(cahors)
    add_vote(cahors, state="open")
    add_past_presence(dax)

    assert attendance.get_undoable_arrivals(assembly) == {albi.pk, brive.pk}


def test_closing_ends_only_the_presences_and_roles_that_were_running(assembly, neighbour, albi, brive):
    earlier = add_past_presence(albi)
    former_chair = add_officer(earlier, until=earlier.left_at)
    chair = add_officer(arrive(brive))
    now = timezone.now()

    assert attendance.close_presences(assembly, now) == 1

    assert (reload(former_chair).until, reload(chair).until) == (earlier.left_at, now)
    assert (reload(earlier).left_at, brive.presences.get().left_at) == (earlier.left_at, now)
    assert_untouched(neighbour)


def test_what_came_before_an_arrival_or_concerns_others_does_not_prevent_undoing_it(
    assembly, albi, brive, cahors
):
    add_quorum_record(assembly, ago=40 * MINUTE)
    add_vote(albi, ago=40 * MINUTE)
    add_vote(brive, voted=False, secret=True)
    add_officer(arrive(albi), "secretary")
    arrive(brive)
    add_officer(arrive(cahors), "assessor")

    assert attendance.get_undoable_arrivals(assembly) == {albi.pk, brive.pk}


def test_check_in_opens_three_hours_before_the_meeting(assembly, albi, time_machine):
    time_machine.move_to(timezone.now(), tick=False)
    update(assembly, starts_at=timezone.now() + 3 * HOUR, ends_at=timezone.now() + 4 * HOUR)

    assert attendance.record_arrival(participant=albi).arrived_at == timezone.now()


def test_delegates_of_members_without_a_representative_check_in_separately(albi, brive):
    for member in (albi, brive):
        add_delegate(update(member, person=None))

    (presence,) = attendance.check_in(participant=albi, attendee=DELEGATE)

    assert presence.participant == albi


def test_nobody_checks_in_for_a_seat_that_changed_hands_or_for_a_second_seat(board, petit, roux, vidal):
    successor = replace_holder(vidal)
    add_deputy(roux, person=petit.person)

    with refusal("changé de titulaire"):
        attendance.record_arrival(participant=vidal, person=successor)
    with refusal("compte déjà"):
        attendance.record_arrival(participant=roux, person=petit.person)


def test_nobody_arrives_or_leaves_once_the_meeting_is_closed(board, petit):
    update(board, state="closed")

    for record in (attendance.record_arrival, attendance.record_departure):
        with refusal("est levée"):
            record(participant=petit)


def test_a_presence_can_be_ended_after_the_meeting_is_closed(albi):
    presence = arrive(albi)
    chair = add_officer(presence)
    add_voting_code(albi)
    meeting = update(albi.meeting, state="closed")

    with record_effects() as effects:
        attendance.end_presence(presence, meeting, None)

    assert reload(chair).until == reload(presence).left_at > presence.arrived_at
    assert not albi.voting_codes.exists()
    assert (effects.actions, effects.emails) == (actions("leave"), [])
