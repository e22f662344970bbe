"""Opening a meeting, going through its agenda, and closing it with or without a quorum."""

from datetime import time

import pytest
from django.utils import timezone

from association.governance.meetings.services import opening_and_closing
from cms.core.dated import today
from tests import factories
from tests.association.governance.meetings.scenes import (
    DAY,
    HOUR,
    MINUTE,
    actions,
    add_ballot,
    add_item,
    add_officer,
    add_past_presence,
    add_proxy,
    add_quorum_record,
    add_text,
    arrive,
    assert_untouched,
    create_staff,
    emails,
    get_roles,
    get_times,
    refusal,
    reload,
    replace_holder,
    set_open,
    update,
)
from tests.association.row_factories import noon_in_days
from tests.effects import record_effects


@pytest.fixture
def session(board, petit):
    """The open meeting of the board. Only its chair is there, which is one short of the quorum."""
    add_officer(arrive(petit))
    return set_open(board)


def test_opening_records_the_quorum_the_offices_and_the_officers(board, petit, roux):
    chair, secretary = arrive(petit), arrive(roux)

    with record_effects() as effects:
        opening_and_closing.open_meeting(meeting=board, chair=chair, secretary=secretary)

    meeting = reload(board)
    assert (meeting.state, bool(meeting.opened_at)) == ("open", True)
    assert meeting.opening_offices == [[petit.person_id, "president"], [roux.person_id, "vice_president"]]
    assert meeting.quorum_records.values_list("present", "reached").get() == (2, True)
    assert (meeting.get_signers().chair, meeting.get_signers().secretary) == ("Alix Petit", "Alix Roux")
    assert (effects.actions, effects.emails) == (actions("open_meeting", "stamp_quorum", "name_officers"), [])


def test_an_empty_room_opens_without_a_chair_and_follows_new_representatives(assembly, albi):
    successor = replace_holder(albi)

    opening_and_closing.open_meeting(meeting=assembly)

    assert not assembly.officers.exists()
    assert reload(albi).person == successor


def test_a_meeting_opens_neither_without_its_chair_nor_too_early(board, petit):
    presence = arrive(petit)

    with refusal("qui préside"):
        opening_and_closing.open_meeting(meeting=board)
    with refusal("au plus tôt"):
        opening_and_closing.open_meeting(meeting=update(board, **get_times(2)), chair=presence)


def test_taking_up_an_item_records_its_quorum_once_and_keeps_its_first_time(session):
    item = session.items.get()
    other = add_item(session)

    with record_effects() as effects:
        for _ in range(2):
            opening_and_closing.start_agenda_item(item=item)
    opened_at = reload(item).opened_at
    for row in (other, item):
        opening_and_closing.start_agenda_item(item=row)

    assert reload(session).current_item == item
    assert reload(item).opened_at == opened_at > session.opened_at
    assert item.quorum_records.count() == 2
    assert (effects.actions, effects.emails) == (actions("stamp_quorum"), [])


def test_nothing_moves_on_while_a_vote_is_running(session):
    add_ballot(add_text(session.items.get()), "counting")

    with refusal("vote est en cours"):
        opening_and_closing.start_agenda_item(item=add_item(session))
    for close in (opening_and_closing.close_meeting, opening_and_closing.close_without_quorum):
        with refusal("vote est en cours"):
            close(meeting=session)


def test_notes_are_saved_and_logged_only_when_they_change(session):
    item = session.items.get()

    with record_effects() as effects:
        for _ in range(2):
            opening_and_closing.save_item_notes(item=item, notes=" Adopté. ")

    assert reload(item).notes == "Adopté."
    assert (effects.actions, effects.emails) == (actions("change_agenda"), [])


def test_one_person_typing_under_one_item_makes_one_log_entry(session):
    item, other = session.items.get(), add_item(session)
    staff = create_staff()

    with record_effects() as effects:
        for number, (row, user, typing) in enumerate(
            [
                (item, None, True),
                (item, None, True),
                (item, staff, True),
                (other, staff, True),
                (other, staff, False),
                (other, staff, True),
            ]
        ):
            opening_and_closing.save_item_notes(item=row, notes=str(number), typing=typing, user=user)

    assert effects.actions == actions("take_notes", "take_notes", "take_notes", "change_agenda", "take_notes")


def test_the_console_does_not_overwrite_a_note_that_somebody_else_changed(session):
    item = update(session.items.get(), notes="La sienne.")

    with refusal("vient de modifier"):
        opening_and_closing.save_item_notes(item=item, notes="La mienne.", original_notes="")
    opening_and_closing.save_item_notes(item=item, notes="Les deux.", original_notes="La sienne. ")

    assert reload(item).notes == "Les deux."


@pytest.mark.parametrize("fields", [{"signed_hash": "text"}, {"minutes_approved_on": today()}])
def test_notes_of_signed_or_approved_minutes_are_not_changed_from_the_console(board, fields):
    item = update(board, state="drafted", **fields).items.get()

    with refusal("signé ou approuvé"):
        opening_and_closing.save_item_notes(item=item, notes="Un oubli.", original_notes="")

    assert opening_and_closing.save_item_notes(item=item, notes="Un oubli.").notes == "Un oubli."


def test_a_meeting_that_has_not_opened_takes_no_notes(board):
    with refusal("pas encore ouverte"):
        opening_and_closing.save_item_notes(item=board.items.get(), notes="Adopté.")


def test_the_required_slot_of_the_patients_must_say_who_spoke_from_the_closing_on(session):
    def save(row, notes):
        return opening_and_closing.save_item_notes(item=row, notes=notes).notes

    other = session.items.get()
    slot = add_item(session, kind="patients", notes="La Ligue.")
    update(session.rule_set, speaking_slot=True)
    assert save(slot, "") == ""
    with refusal("pris la parole"):
        opening_and_closing.close_meeting(meeting=session)

    save(slot, "Personne.")
    opening_and_closing.close_meeting(meeting=session)
    with refusal("pris la parole"):
        save(slot, " ")
    assert (save(slot, "La Ligue."), save(other, "")) == ("La Ligue.", "")

    update(session.rule_set, speaking_slot=False)
    assert save(slot, "") == ""


def test_closing_checks_everybody_out_and_erases_the_instructions(session, neighbour, petit, roux):
    proxy = add_proxy(roux, petit, instruction="Contre.")
    update(session, current_item=add_item(session, kind="patients"))

    with record_effects() as effects:
        opening_and_closing.close_meeting(meeting=session)

    meeting = reload(session)
    assert (meeting.state, meeting.current_item, meeting.without_quorum) == ("closed", None, False)
    assert petit.presences.get().left_at == meeting.officers.get().until == meeting.closed_at
    assert reload(proxy).instruction == ""
    assert (effects.actions, effects.emails) == (actions("close_meeting"), [])
    assert_untouched(neighbour)


def test_closing_needs_a_chair_unless_one_has_chaired(board, petit, roux):
    set_open(board)
    arrive(roux)
    with refusal("qui préside"):
        opening_and_closing.close_meeting(meeting=board)

    presence = add_past_presence(petit)
    add_officer(presence, until=presence.left_at)

    assert opening_and_closing.close_meeting(meeting=board).state == "closed"


@pytest.mark.parametrize(
    ("name", "has_secretary", "secretary"),
    [("Odile Marty", False, "Odile Marty"), ("Odile Marty", True, "Alix Roux"), (" ", False, "")],
)
def test_who_closes_a_meeting_without_a_secretary_signs_its_minutes(
    session, roux, name, has_secretary, secretary
):
    first_name, last_name = name.split(" ")
    user = factories.UserFactory(first_name=first_name, last_name=last_name)
    if has_secretary:
        add_officer(arrive(roux), "secretary")

    opening_and_closing.close_meeting(meeting=session, user=user)

    names = session.officers.filter(role="secretary").values_list("name", flat=True)
    assert list(names) == ([secretary] if secretary else [])


@pytest.mark.parametrize("has_voted", [False, True])
def test_closing_notes_the_changes_of_the_roll_unless_a_vote_already_did(session, vidal, has_voted):
    get_roles(vidal).delete()
    if has_voted:
        add_ballot(add_text(session.items.get(), state="adopted"))

    meeting = opening_and_closing.close_meeting(meeting=session)

    assert ("Alix Vidal ne siège plus" in meeting.later_changes) is not has_voted


def test_a_meeting_left_open_closes_at_the_first_such_hour_after_its_last_event(board, petit):
    start = noon_in_days(-2)
    set_open(board, opened_at=start)
    add_officer(update(arrive(petit), arrived_at=start + DAY))

    meeting = opening_and_closing.close_meeting(meeting=board, ended=time(14))

    assert meeting.closed_at == noon_in_days(-1) + 2 * HOUR


def test_a_meeting_cannot_end_in_the_future(session):
    with refusal("dans le futur"):
        opening_and_closing.close_meeting(
            meeting=session, ended=timezone.localtime(timezone.now() + HOUR).time()
        )


def test_a_tie_or_an_unproclaimed_election_must_be_settled_before_closing(session, roux):
    item = session.items.get()
    election = add_text(item, kind="election")
    candidate = election.candidates.create(person=roux.person)
    ballot = add_ballot(election, result_sheet={"tied": [str(candidate.pk)]})
    add_ballot(election, "void")
    with refusal("candidats à égalité"):
        opening_and_closing.close_meeting(meeting=session)

    update(ballot, result_sheet={})
    update(candidate, elected=True)
    with refusal("proclamez"):
        opening_and_closing.close_without_quorum(meeting=session)

    update(election, state="proclaimed")
    tie = add_ballot(add_text(item), outcome="tied")
    with refusal("voix sont à égalité"):
        opening_and_closing.close_meeting(meeting=session)

    update(tie, state="redone")
    add_ballot(add_text(item, kind="election"), outcome="adopted")
    assert opening_and_closing.close_meeting(meeting=session).state == "closed"


def test_a_meeting_that_never_had_its_quorum_is_closed_with_the_proof(session):
    update(session.rule_set, speaking_slot=True)
    add_quorum_record(session, item=add_item(session, kind="patients"))
    add_quorum_record(session, item=session.items.get(title="Budget"), reached=False)

    with record_effects() as effects:
        opening_and_closing.close_without_quorum(meeting=session)

    assert (reload(session).state, reload(session).without_quorum) == ("closed", True)
    assert session.quorum_records.values_list("present", "reached").get(item=None) == (1, False)
    assert (effects.actions, effects.emails) == (actions("stamp_quorum", "non_quorum"), [])


def test_the_item_under_discussion_when_the_quorum_is_lost_is_not_decided(session):
    item = session.items.get()
    add_quorum_record(session, item=item)

    meeting = opening_and_closing.close_without_quorum(meeting=update(session, current_item=item))

    assert meeting.without_quorum
    assert list(meeting.items.left_undecided()) == [item]


@pytest.mark.parametrize("is_voted", [True, False])
def test_what_was_decided_before_the_quorum_was_lost_gets_normal_minutes(session, is_voted):
    item = session.items.get()
    if is_voted:
        add_text(item, state="adopted")
    else:
        add_quorum_record(session, item=item)
    slot = add_item(session, kind="patients")
    update(session.rule_set, speaking_slot=True)
    with refusal("pris la parole"):
        opening_and_closing.close_without_quorum(meeting=session)
    update(slot, notes="Personne.")

    assert not opening_and_closing.close_without_quorum(meeting=session).without_quorum


def test_the_lack_of_a_quorum_is_not_recorded_with_one_or_before_the_hour(session, roux):
    presence = arrive(roux)
    with refusal("quorum est atteint"):
        opening_and_closing.close_without_quorum(meeting=session)

    presence.delete()
    with refusal("ne peut pas être constatée avant"):
        opening_and_closing.close_without_quorum(meeting=update(session, starts_at=timezone.now() + MINUTE))


def test_a_meeting_opens_three_hours_early_and_lacks_its_quorum_from_its_hour_on(board, time_machine):
    time_machine.move_to(timezone.now(), tick=False)
    update(board, starts_at=timezone.now() + 3 * HOUR, ends_at=timezone.now() + 4 * HOUR)
    opening_and_closing.open_meeting(meeting=board)
    time_machine.move_to(board.starts_at, tick=False)

    assert opening_and_closing.close_without_quorum(meeting=board).without_quorum


def test_an_election_that_was_never_held_does_not_prevent_closing(session):
    add_text(session.items.get(), kind="election")

    assert opening_and_closing.close_meeting(meeting=session).state == "closed"


def test_opening_warns_the_giver_of_a_proxy_whose_holder_was_renamed(assembly, albi, brive):
    add_proxy(albi, brive, holder_name_hash="a former name")

    with record_effects() as effects:
        opening_and_closing.open_meeting(meeting=assembly)

    assert effects.emails == emails(acted_for_you="Albi")
