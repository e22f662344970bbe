"""Rules of the exclusion procedure: the member is summoned, then heard or absent, before any decision."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta

from django.db.models import TextChoices


class ProcedureState(TextChoices):
    OPENED = "opened", "Ouverte"
    SUMMONED = "summoned", "Convoquée"
    HEARD = "heard", "Entendue"
    ABSENT = "absent", "Absente à l’audition"
    EXCLUDED = "excluded", "Radiée"
    DROPPED = "dropped", "Abandonnée"


OPEN_STATES = frozenset(
    {ProcedureState.OPENED, ProcedureState.SUMMONED, ProcedureState.HEARD, ProcedureState.ABSENT}
)
#: For each target state, the states from which it is allowed. A second summons may change the date.
SOURCE_STATES = {
    ProcedureState.SUMMONED: frozenset({ProcedureState.OPENED, ProcedureState.SUMMONED}),
    ProcedureState.HEARD: frozenset({ProcedureState.SUMMONED}),
    ProcedureState.ABSENT: frozenset({ProcedureState.SUMMONED}),
    ProcedureState.EXCLUDED: frozenset({ProcedureState.HEARD, ProcedureState.ABSENT}),
    ProcedureState.DROPPED: OPEN_STATES,
}


class ExclusionObstacle(TextChoices):
    """The reasons for which a step of the procedure is not allowed."""

    STATE = "state", "cette étape n’est pas disponible"
    NOTICE = "notice", "le préavis n’est pas respecté"
    NOT_YET = "not_yet", "l’audition n’a pas encore eu lieu"
    BEFORE_HEARING = "before_hearing", "la décision doit suivre l’audition"


@dataclass(frozen=True)
class ProcedureSnapshot:
    """The state of a procedure. `hearing_at` is an aware datetime in the network's time zone."""

    state: str
    hearing_at: datetime | None = None


def get_earliest_hearing_date(today: date, notice: int) -> date:
    """Return the first possible date of a hearing, `notice` days after a summons that is sent today."""
    return today + timedelta(days=notice)


def check_summons(
    procedure: ProcedureSnapshot, hearing_at: datetime, today: date, notice: int
) -> ExclusionObstacle | None:
    """Return why a hearing cannot be scheduled at this time, or None. `notice` is in days."""
    if procedure.state not in SOURCE_STATES[ProcedureState.SUMMONED]:
        return ExclusionObstacle.STATE
    return ExclusionObstacle.NOTICE if hearing_at.date() < get_earliest_hearing_date(today, notice) else None


def check_hearing(
    procedure: ProcedureSnapshot, outcome: ProcedureState, now: datetime
) -> ExclusionObstacle | None:
    """Return why the hearing cannot be recorded now as held or missed, or None."""
    if procedure.state not in SOURCE_STATES[outcome] or procedure.hearing_at is None:
        return ExclusionObstacle.STATE
    return ExclusionObstacle.NOT_YET if now < procedure.hearing_at else None


def check_exclusion(
    procedure: ProcedureSnapshot, decided_on: date, now: datetime
) -> ExclusionObstacle | None:
    """Return why the member cannot be excluded by a decision of that date, or None."""
    if procedure.state not in SOURCE_STATES[ProcedureState.EXCLUDED] or procedure.hearing_at is None:
        return ExclusionObstacle.STATE
    if now < procedure.hearing_at:
        return ExclusionObstacle.NOT_YET
    return ExclusionObstacle.BEFORE_HEARING if decided_on < procedure.hearing_at.date() else None


def check_drop(procedure: ProcedureSnapshot) -> ExclusionObstacle | None:
    """Return why the procedure cannot be dropped, or None."""
    return None if procedure.state in SOURCE_STATES[ProcedureState.DROPPED] else ExclusionObstacle.STATE
