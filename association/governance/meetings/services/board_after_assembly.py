"""The meeting at which a board that an assembly has just elected elects its officers, the same evening."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.utils import timezone

from association.governance.bodies.services.seats import create_offices
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.agendas import get_rule_set_in_force
from association.governance.meetings.services.attendance import record_arrival
from association.governance.meetings.services.meeting_state import (
    change_state,
    lock_meeting,
    log_meeting_action,
)
from association.governance.meetings.services.participants import fix_roll
from association.governance.models import Body, ItemKind, Meeting, Presence, Resolution, Seat
from association.governance.votes.posts import ElectorateChoice
from association.governance.votes.services.resolutions import prepare_election
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User

State = Meeting.State
#: Later than this after the assembly, its members have gone home, and the board must be convened.
MAX_DELAY_AFTER_ASSEMBLY = timedelta(hours=12)
EXPECTED_DURATION = timedelta(minutes=30)


def check_board_can_meet(assembly: Meeting) -> None:
    """Raise BusinessRuleError unless an assembly has just elected a board that has yet to elect its officers.

    Only an assembly that has just closed costs queries, so listings can call it for each row.
    """
    closed_at = assembly.closed_at
    if not (
        assembly.body.is_assembly and closed_at and timezone.now() < closed_at + MAX_DELAY_AFTER_ASSEMBLY
    ):
        raise BusinessRuleError(
            "Le conseil ne se réunit sans convocation que juste après la levée de l’assemblée. Un autre "
            "jour, utilisez « Préparer une séance »."
        )
    board = _get_elected_board(assembly)
    if board is None:
        raise BusinessRuleError("Cette assemblée n’a proclamé aucune élection au conseil d’administration.")
    if assembly.board_meetings.exclude(closed_at=None).exists():
        raise BusinessRuleError("Le conseil s’est déjà réuni à l’issue de cette assemblée.")
    executive = _get_executive_board()
    if executive is None:
        raise BusinessRuleError("Créez d’abord le bureau, dans « Instances ».")
    if not executive.seats.active().exists() and board.seats.active().exclude(office="").exists():
        raise BusinessRuleError(
            "Les fonctions sont attachées à des sièges du conseil : pour les faire élire, utilisez "
            "« Préparer une séance »."
        )


@transaction.atomic
def call_board_after_assembly(*, assembly: Meeting, user: User | None = None) -> Meeting:
    """Create the meeting of the new board, starting now, or return it if it exists. Nobody is e-mailed.

    Its only item is the election of the officers. The members who stayed until the end of the assembly are
    checked in. An executive board that has no seats is given the usual offices.

    Raises:
        BusinessRuleError: `check_board_can_meet()` refuses the assembly, or the board has no rules in force.
    """
    assembly = lock_meeting(assembly)
    check_board_can_meet(assembly)
    if existing := assembly.board_meetings.exclude(state=State.CANCELLED).first():
        return existing
    board = cast(Body, _get_elected_board(assembly))
    now = timezone.now()
    rule_set = get_rule_set_in_force(board, now)
    meeting = Meeting.objects.create(
        body=board,
        rule_set=rule_set,
        after_assembly=assembly,
        title=f"{board} : élection du bureau",
        starts_at=now,
        ends_at=now + EXPECTED_DURATION,
        mode=assembly.mode if rule_set.remote_attendance else Meeting.Mode.ON_SITE,
        place=assembly.place,
        link=assembly.link if rule_set.remote_attendance else "",
        created_by=user,
    )
    log_meeting_action(meeting, "governance.plan_meeting", user)
    item = meeting.items.create(title="Élection du bureau", kind=ItemKind.ELECTION, order=1)
    prepare_election(
        item=item, seats=_get_officer_seats(meeting, user), voters=ElectorateChoice.BODY, user=user
    )
    fix_roll(meeting)
    change_state(
        meeting,
        MeetingAction.CONVENE,
        "governance.convene",
        user=user,
        convened_at=now,
        outside_convocation="de vive voix, à l’issue de l’assemblée générale",
    )
    _check_in_those_who_stayed(meeting, assembly, user)
    return meeting


def _get_elected_board(assembly: Meeting) -> Body | None:
    elections = Resolution.objects.filter(item__meeting=assembly, state=Resolution.State.PROCLAIMED)
    return Body.objects.filter(kind=Body.Kind.BOARD, seats__elections__in=elections).first()


def _get_executive_board() -> Body | None:
    return Body.objects.in_use().filter(kind=Body.Kind.EXECUTIVE_BOARD).first()


def _get_officer_seats(meeting: Meeting, user: User | None) -> list[Seat]:
    """Return the seats of the executive board, which are created if it has none."""
    executive = cast(Body, _get_executive_board())
    if not executive.seats.active().exists():
        create_offices(body=executive, start_on=meeting.day, user=user)
    return list(executive.seats.active())


def _check_in_those_who_stayed(meeting: Meeting, assembly: Meeting, user: User | None) -> None:
    stayed = Presence.objects.filter(participant__meeting=assembly, left_at=assembly.closed_at)
    is_remote_by_person = dict(stayed.exclude(person=None).values_list("person", "remote"))
    for participant in meeting.participants.filter(person__in=is_remote_by_person):
        is_remote = is_remote_by_person[cast(int, participant.person_id)]
        if meeting.rule_set.remote_attendance or not is_remote:
            record_arrival(participant=participant, remote=is_remote, user=user)
