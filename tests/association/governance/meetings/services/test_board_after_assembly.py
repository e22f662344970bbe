"""The board that an assembly has just elected meets the same evening to elect its officers."""

from django.utils import timezone

from association.governance.meetings.services import board_after_assembly
from association.governance.meetings.services.attendance import get_open_presences
from association.governance.models import Body, Resolution
from cms.core.errors import get_refusal
from tests.association.governance.meetings.scenes import (
    HOUR,
    MINUTE,
    VIDEO_LINK,
    actions,
    add_guest,
    add_item,
    add_past_presence,
    add_text,
    arrive,
    create_body,
    create_meeting,
    create_seat,
    update,
)
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture


@shared_fixture
def evening(assembly):
    """An assembly that has just closed. It elected its four representatives to a board without offices."""
    now = timezone.now()
    board = create_body("board")
    create_body("executive")
    election = add_text(add_item(assembly, kind="election"), kind="election", state="proclaimed")
    election.seats.set([create_seat(board, member.person) for member in assembly.participants.all()])
    return update(assembly, state="closed", closed_at=now, mode="mixed", link=VIDEO_LINK)


def get_refused(meeting):
    return get_refusal(board_after_assembly.check_board_can_meet, meeting)


def get_present(meeting):
    return {row.person.last_name: row.remote for row in get_open_presences(meeting)}


def test_the_board_meets_at_once_with_those_who_stayed_and_nobody_is_written_to(
    evening, neighbour, albi, brive, cahors, dax
):
    arrive(albi, left_at=evening.closed_at)
    arrive(brive, left_at=evening.closed_at, remote=True)
    add_past_presence(cahors)
    arrive(add_guest(neighbour, person=dax.person), left_at=evening.closed_at)

    with record_effects() as effects:
        meeting = board_after_assembly.call_board_after_assembly(assembly=evening)

    assert (meeting.body.kind, meeting.state, meeting.mode, meeting.link) == (
        "board",
        "convened",
        "on_site",
        "",
    )
    assert meeting.ends_at - meeting.starts_at == 30 * MINUTE
    assert (meeting.participants.count(), get_present(meeting)) == (4, {"Albi": False})
    offices = meeting.items.get().resolutions.get().seats.values_list("office", flat=True)
    assert list(offices) == ["president", "vice_president", "secretary", "treasurer"]
    assert set(effects.actions) == set(
        actions("plan_meeting", "create_seats", "prepare_election", "convene", "arrive")
    )
    assert effects.emails == []
    assert board_after_assembly.call_board_after_assembly(assembly=evening) == meeting


def test_a_cancelled_meeting_is_called_again_with_the_seats_and_the_remote_rule_in_force(evening, brive):
    board = Body.objects.get(kind="board")
    board.rule_sets.update(remote_attendance=True)
    cancelled = create_meeting(board, "cancelled", after_assembly=evening)
    seat = create_seat(Body.objects.get(kind="executive"), office="president")
    board.seats.update(office="vice_president")
    arrive(brive, left_at=evening.closed_at, remote=True)

    meeting = board_after_assembly.call_board_after_assembly(assembly=evening)

    assert meeting != cancelled
    assert (meeting.mode, meeting.link, get_present(meeting)) == ("mixed", VIDEO_LINK, {"Brive": True})
    assert meeting.items.get().resolutions.get().seats.get() == seat


def test_the_board_meets_unconvened_only_just_after_an_assembly_closes(evening, neighbour):
    assert not get_refused(update(evening, closed_at=timezone.now() - 11 * HOUR))
    assert "juste après" in get_refused(update(evening, closed_at=timezone.now() - 12 * HOUR))
    assert "juste après" in get_refused(update(evening, closed_at=None))
    assert "juste après" in get_refused(update(neighbour, closed_at=timezone.now()))


def test_the_assembly_itself_must_have_proclaimed_an_election_to_the_board(evening, neighbour):
    election = Resolution.objects.get(item__meeting=evening)
    add_text(neighbour.items.get(), kind="election", state="proclaimed").seats.set(election.seats.all())
    add_text(election.item, kind="election", state="proclaimed").seats.add(create_seat(neighbour.body))
    update(election, state="prepared")

    assert "aucune élection" in get_refused(evening)


def test_the_board_meets_once_and_needs_an_executive_board_to_elect(evening):
    board = Body.objects.get(kind="board")
    board.seats.update(office="vice_president")
    assert "attachées à des sièges" in get_refused(evening)

    Body.objects.filter(kind="executive").update(in_use=False)
    assert "Créez d’abord" in get_refused(evening)

    create_meeting(board, "closed", after_assembly=evening, closed_at=timezone.now())
    assert "déjà réuni" in get_refused(evening)
