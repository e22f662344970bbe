"""Services that generate board sessions from a schedule, and move, add, cancel or restore them manually.

A change to a session is published at once, so that nobody comes to a cancelled meeting.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date, datetime, time, timedelta
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from association.organisations.models import Organisation
from association.records.working_days import is_public_holiday
from care.boards.rules.schedule import ScheduleClause, drop_past_dates, get_clauses, get_scheduled_days
from care.boards.rules.sessions import ExistingSession, get_replaced_day, reconcile_sessions
from care.entries.services.contacts import email_entry_contacts
from care.models import BoardSession, Entry, TumorBoard
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.core.locks import lock_record
from cms.mail.services import queue_email
from cms.security.rate_limits import is_rate_limited

if TYPE_CHECKING:
    from association.people.models import User


State = BoardSession.State
PLANNING_HORIZON = timedelta(days=365)
#: The number of boards planned together. It limits memory use, as a board may have a session every day.
PLANNING_BATCH_SIZE = 50
#: The duration of a session when the schedule gives no end time.
DEFAULT_SESSION_DURATION = timedelta(minutes=90)
#: This limit stops a mistyped year from cancelling a year of sessions. A longer break is a suspension.
MAX_CANCELLATION_PERIOD = timedelta(days=92)
COMPUTED_FIELDS = ("starts_at", "ends_at", "closes_at", "state", "is_suspended")


def make_local_datetime(day: date, hour: time = time.min) -> datetime:
    """Return an aware datetime in the local time zone. Arithmetic on it follows the local wall clock."""
    return timezone.make_aware(datetime.combine(day, hour))


def plan_sessions(boards: Sequence[TumorBoard]) -> None:
    """Update the next year of sessions to match each board's schedule, deadline and suspensions.

    The participants are told when a session that was dated by hand, of which they may have had an e-mail, is
    suspended or resumes. Sessions that have begun are never changed. The caller must have locked the boards'
    rows.
    """
    now = timezone.now()
    first = today()
    sessions_by_board = defaultdict(list)
    monday = first - timedelta(days=first.weekday())
    upcoming = Q(planned_on__gte=monday) | Q(starts_at__gte=make_local_datetime(first))
    for session in BoardSession.objects.filter(upcoming, board__in=boards):
        sessions_by_board[session.board_id].append(session)
    new = []
    changed = []
    obsolete_ids = []
    for board in boards:
        clauses = get_clauses(board.schedule)
        days = get_scheduled_days(clauses, first, first + PLANNING_HORIZON)
        days = {day: clause for day, clause in days.items() if make_local_datetime(day, clause.begins) > now}
        sessions = sessions_by_board[board.pk]
        existing = [
            ExistingSession(
                saved.pk,
                _get_planned_day(saved, clauses, sessions, now),
                saved.day,
                saved.is_manual or saved.starts_at <= now,
            )
            for saved in sessions
        ]
        changes = reconcile_sessions(existing, days)
        obsolete_ids += changes.obsolete_keys
        new += [
            _set_computed_fields(BoardSession(board=board, planned_on=day), board, days)
            for day in changes.missing_days
        ]
        announced = _get_manual_starts(sessions)
        for session in sessions:
            if session.pk not in changes.obsolete_keys and session.starts_at > now:
                before = [getattr(session, name) for name in COMPUTED_FIELDS]
                _set_computed_fields(session, board, days)
                if before != [getattr(session, name) for name in COMPUTED_FIELDS]:
                    session.updated_at = now
                    changed.append(session)
        _email_participants(board, board.participant_emails.split(), announced, _get_manual_starts(sessions))
    BoardSession.objects.filter(pk__in=obsolete_ids).delete()
    BoardSession.objects.bulk_update(changed, [*COMPUTED_FIELDS, "updated_at"], batch_size=100)
    BoardSession.objects.bulk_create(new, batch_size=500)


def _get_manual_starts(sessions: Sequence[BoardSession]) -> set[datetime]:
    return {session.starts_at for session in sessions if session.is_manual and session.is_held}


@transaction.atomic
def plan_all_sessions(organisation: Organisation | None = None) -> None:
    """Keep a year of sessions ahead, and pause those that a closure or a suspension prevents.

    A change of schedule that took effect before this week is reworded without its dates.

    Args:
        organisation: Limits the work to the boards of this facility.
    """
    boards = (
        TumorBoard.objects.filter(organisation=organisation) if organisation else TumorBoard.objects.all()
    )
    entries = Entry.objects.select_for_update(of=("self",), no_key=True).filter(pk__in=boards.values("pk"))
    if not list(entries.order_by("pk").values_list("pk")):
        return
    announced = BoardSession.objects.held().filter(starts_at__gt=timezone.now())
    to_plan = Q(pk__in=TumorBoard.objects.running().values("pk")) | Q(pk__in=announced.values("board"))
    boards_to_plan = list(boards.filter(to_plan).select_related("organisation"))
    monday = today() - timedelta(days=today().weekday())
    for board in boards_to_plan:
        if (schedule := drop_past_dates(board.schedule, monday)) != board.schedule:
            TumorBoard.objects.filter(pk=board.pk).update(schedule=schedule)
    for first in range(0, len(boards_to_plan), PLANNING_BATCH_SIZE):
        plan_sessions(boards_to_plan[first : first + PLANNING_BATCH_SIZE])


def _get_planned_day(
    session: BoardSession, clauses: Sequence[ScheduleClause], sessions: Sequence[BoardSession], now: datetime
) -> date | None:
    """Return the scheduled day that a session stands for.

    A session that was held counts for its week, so that a change of weekday does not add a second one.
    """
    if not (session.planned_on and (session.is_manual or (session.is_held and session.starts_at <= now))):
        return session.planned_on
    day = get_replaced_day(session.planned_on, clauses)
    is_announced = any(other.planned_on == day for other in sessions)
    return session.planned_on if is_announced and not session.is_manual else day


def _set_computed_fields(
    session: BoardSession, board: TumorBoard, days: Mapping[date, ScheduleClause]
) -> BoardSession:
    if not session.is_manual:
        day = cast(date, session.planned_on)  # Only a session added manually has no planned day.
        clause = days[day]
        department = board.organisation.department_id if board.organisation else None
        session.starts_at = make_local_datetime(day, clause.begins)
        session.ends_at = (
            make_local_datetime(day, clause.ends)
            if clause.ends
            else session.starts_at + DEFAULT_SESSION_DURATION
        )
        session.state = State.HOLIDAY if is_public_holiday(day, department) else State.PLANNED
    session.closes_at = timezone.localtime(session.starts_at) - timedelta(hours=board.cutoff_hours)
    session.is_suspended = board.is_paused(session.day)
    return session


@transaction.atomic
def move_session(*, session: BoardSession, day: date, hour: time, user: User | None = None) -> None:
    """Move a session to another day or time, including a session skipped for a public holiday.

    Raises:
        BusinessRuleError: The session is cancelled or has begun, or the new time is unavailable (see
            add_session()).
    """
    board, session = _lock_session(session)
    if session.state == State.CANCELLED:
        raise BusinessRuleError("Cette séance est annulée : rétablissez-la d’abord.")
    before = str(session)
    length = session.ends_at - session.starts_at
    _schedule_manually(board, session, make_local_datetime(day, hour), length)
    audit.record(board, "care.move_session", user=user, changes={"session": [before, str(session)]})


@transaction.atomic
def add_session(*, board: TumorBoard, day: date, hour: time, user: User | None = None) -> None:
    """Add a session outside the board's schedule.

    Raises:
        BusinessRuleError: The time is not within the next year, or the board is suspended, closed or already
            meets on that day.
    """
    session = BoardSession(board=board)
    _schedule_manually(
        _lock_board(board.pk), session, make_local_datetime(day, hour), DEFAULT_SESSION_DURATION
    )
    audit.record(board, "care.add_session", user=user, changes={"session": [None, str(session)]})


@transaction.atomic
def cancel_sessions(
    *,
    session: BoardSession,
    until: date | None = None,
    substitute_board: TumorBoard | None = None,
    user: User | None = None,
) -> int:
    """Cancel a session and the following ones up to `until` inclusive, and return how many were cancelled.

    Args:
        substitute_board: The board that takes over their cases. Its directory contacts are notified by
            e-mail.

    Raises:
        BusinessRuleError: There is nothing to cancel, or the period is reversed or too long. With
            `substitute_board`: the cancelling board is unpublished, the substitute has no session within a
            week of the period, or the user is rate-limited.
    """
    board, session = _lock_session(session)
    last = until or session.day
    if last < session.day:
        raise BusinessRuleError("La date de fin doit être postérieure à la première séance annulée.")
    if last - session.day > MAX_CANCELLATION_PERIOD:
        raise BusinessRuleError(
            "La période dépasse trois mois : vérifiez l’année, ou enregistrez une suspension sur la fiche."
        )
    if substitute_board and board.validated_on is None:
        raise BusinessRuleError("Seule une RCP publiée peut rediriger ses dossiers.")
    end = make_local_datetime(last + timedelta(days=1))
    in_period = board.sessions.filter(starts_at__gte=session.starts_at, starts_at__lt=end)
    # A substitute board may be named after the sessions were cancelled.
    sessions = [
        affected
        for affected in in_period
        if affected.is_held or (substitute_board and affected.substitute_board_id != substitute_board.pk)
    ]
    if not sessions:
        raise BusinessRuleError("Il n’y a aucune séance à annuler à ces dates.")
    if substitute_board:
        around = (session.starts_at - timedelta(days=7), end + timedelta(days=7))
        announced = TumorBoard.objects.with_announced_changes().get(pk=substitute_board.pk)
        if announced.is_reported_closed_on(session.day):
            raise BusinessRuleError(
                f"« {substitute_board} » a annoncé sa fermeture : choisissez une autre RCP."
            )
        if (
            substitute_board.pk == board.pk
            or not substitute_board.sessions.held().filter(starts_at__range=around).exists()
        ):
            raise BusinessRuleError(f"« {substitute_board} » n’a pas de séance à une semaine de ces dates.")
        if user and is_rate_limited(None, "board_handover", key=str(user.pk)):
            raise BusinessRuleError(
                "Vous avez atteint le nombre maximal de redirections pour aujourd’hui. Réessayez demain."
            )
        email_entry_contacts(
            [substitute_board],
            "handed_over",
            lambda entries: {"board": board, "sessions": sessions},
            key=f"{session.pk}:{last}:{today()}",
        )
    in_period.filter(pk__in=[affected.pk for affected in sessions]).update(
        state=State.CANCELLED, is_manual=True, substitute_board=substitute_board, updated_at=timezone.now()
    )
    changes = {
        "session": [
            ", ".join(map(str, sessions)),
            f"relais : {substitute_board}" if substitute_board else None,
        ]
    }
    audit.record(board, "care.cancel_sessions", user=user, changes=changes)
    return len(sessions)


@transaction.atomic
def restore_sessions(*, session: BoardSession, until: date | None = None, user: User | None = None) -> int:
    """Undo the manual changes to a session and to the following ones up to `until` inclusive.

    Each session follows the schedule again, or is deleted if it is not in the schedule. Substitute boards are
    notified by e-mail.

    Returns:
        The number of sessions restored.

    Raises:
        BusinessRuleError: A session was not changed manually, or its original date has passed or is taken by
            another session.
    """
    board, session = _lock_session(session)
    end = make_local_datetime((until or session.day) + timedelta(days=1))
    following = board.sessions.filter(is_manual=True, starts_at__gt=session.starts_at, starts_at__lt=end)
    sessions = [session, *following] if until else [session]
    for substitute in {restored.substitute_board for restored in sessions if restored.substitute_board}:
        taken_back = [restored for restored in sessions if restored.substitute_board == substitute]
        _notify_sessions_taken_back(substitute, board, taken_back)
    for restored in sessions:
        _restore(board, restored, sessions, user)
    plan_sessions([board])
    return len(sessions)


def get_announced_starts(board: TumorBoard) -> set[datetime]:
    """Lock a board, bring its sessions up to date, and return when those to come start."""
    plan_sessions([_lock_board(board.pk)])
    return set(board.sessions.held().filter(starts_at__gt=timezone.now()).values_list("starts_at", flat=True))


@transaction.atomic
def notify_participants(
    *, board: TumorBoard, emails: Sequence[str], before: set[datetime], user: User
) -> int:
    """Remember a board's participants and e-mail them the dates that changed. Return the number of e-mails.

    Args:
        before: The result of get_announced_starts() before the change, in the same transaction.

    Raises:
        BusinessRuleError: The user is rate-limited.
    """
    if "\n".join(emails) != board.participant_emails:
        TumorBoard.objects.filter(pk=board.pk).update(participant_emails="\n".join(emails))
    after = get_announced_starts(board)
    if not emails or after == before:
        return 0
    if is_rate_limited(None, "board_participants", key=str(user.pk)):
        raise BusinessRuleError(
            "Vous avez atteint le nombre maximal d’envois pour aujourd’hui. Décochez « Prévenir les "
            "participants par e-mail »."
        )
    _email_participants(board, emails, before, after, sender=user.email)
    return len(emails)


def _email_participants(
    board: TumorBoard, emails: Sequence[str], before: set[datetime], after: set[datetime], *, sender: str = ""
) -> None:
    if before == after:
        return
    for email in emails:
        queue_email(
            kind="care.sessions_changed",
            to=email,
            template="care/boards/emails/sessions_changed.html",
            context={"board": board, "removed": sorted(before - after), "added": sorted(after - before)},
            reply_to=board.professional_email or board.email or sender,
        )


def _notify_sessions_taken_back(
    substitute: TumorBoard, board: TumorBoard, sessions: list[BoardSession]
) -> None:
    context = {"board": board, "sessions": sessions}
    key = f"{sessions[0].pk}:{sessions[-1].pk}:{today()}"
    email_entry_contacts([substitute], "taken_back", lambda entries: context, key=key)


def _restore(board: TumorBoard, session: BoardSession, batch: list[BoardSession], user: User | None) -> None:
    if not session.is_manual:
        raise BusinessRuleError("Cette séance suit déjà le rythme de la RCP.")
    day = session.planned_on
    clause = get_scheduled_days(get_clauses(board.schedule), day, day).get(day) if day else None
    if day and (day < today() or (clause and make_local_datetime(day, clause.begins) <= timezone.now())):
        raise BusinessRuleError(
            f"Sa date d’origine, le {french_date(day)}, est passée : ajoutez plutôt une séance."
        )
    conflicting = set(_get_other_sessions_on(board, session, day)) - set(batch) if day else ()
    if any(other.is_held or other.is_manual for other in conflicting):
        raise BusinessRuleError(f"Une autre séance est déjà prévue le {french_date(day)}.")
    audit.record(board, "care.restore_session", user=user, changes={"session": [str(session), day]})
    session.is_manual = False
    session.substitute_board = None
    session.updated_at = timezone.now()
    session.save()


def _schedule_manually(
    board: TumorBoard, session: BoardSession, starts_at: datetime, length: timedelta
) -> None:
    day = timezone.localdate(starts_at)
    if not timezone.now() < starts_at < timezone.now() + PLANNING_HORIZON:
        raise BusinessRuleError("Choisissez une date future, dans moins d’un an.")
    if board.is_paused(day):
        raise BusinessRuleError("La RCP est suspendue ou fermée ce jour-là.")
    if any(other.is_held for other in _get_other_sessions_on(board, session, day)):
        raise BusinessRuleError(f"Cette RCP a déjà une séance le {french_date(day)}.")
    session.starts_at = starts_at
    session.ends_at = starts_at + length
    session.state = State.PLANNED
    session.is_manual = True
    session.updated_at = timezone.now()
    _set_computed_fields(session, board, {}).save()
    plan_sessions([board])


def _get_other_sessions_on(board: TumorBoard, session: BoardSession, day: date) -> QuerySet[BoardSession]:
    return board.sessions.filter(starts_at__date=day).exclude(pk=session.pk)


def check_board_is_open(board: TumorBoard) -> None:
    """Raise BusinessRuleError if the board or its facility is closed."""
    if board.is_closed:
        raise BusinessRuleError("Cette RCP est fermée.")


def _lock_board(board_id: int) -> TumorBoard:
    board = lock_record(board_id, Entry.objects).tumorboard
    check_board_is_open(board)
    return board


def _lock_session(session: BoardSession) -> tuple[TumorBoard, BoardSession]:
    """Lock the session's board and return (board, reloaded session).

    Raises:
        BusinessRuleError: The session has begun or was deleted.
    """
    board = _lock_board(session.board_id)
    current = board.sessions.filter(pk=session.pk, starts_at__gt=timezone.now()).first()
    if current is None:
        raise BusinessRuleError("Cette séance a commencé, ou le rythme de la RCP a changé depuis.")
    return board, current
