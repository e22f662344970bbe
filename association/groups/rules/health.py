"""Health warnings about a group's meetings, lead, silent members, actions and disciplines."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date, timedelta
from enum import StrEnum

from cms.core.french import format_count

#: A group gets a warning when it has not met for this long.
MAX_TIME_WITHOUT_MEETING = timedelta(days=365)
#: A group gets a warning when it will have no lead within this time.
LEAD_RENEWAL_NOTICE = timedelta(days=60)
#: A member is silent after this many latest meetings without attending or answering.
SILENT_MEETING_COUNT = 3


class HealthWarningKind(StrEnum):
    MEETING = "meeting"
    LEAD = "lead"
    SILENT = "silent"
    ACTION = "action"
    DISCIPLINE = "discipline"


WARNING_LABELS = {
    HealthWarningKind.MEETING: "Sans réunion depuis un an",
    HealthWarningKind.LEAD: "Animation à renouveler",
    HealthWarningKind.SILENT: "Membres inactifs",
    HealthWarningKind.ACTION: "Actions en retard",
    HealthWarningKind.DISCIPLINE: "Disciplines manquantes",
}


@dataclass(frozen=True)
class HealthWarning:
    """A reason why a group needs attention, with the names of the people concerned."""

    kind: HealthWarningKind
    sentence: str
    names: tuple[str, ...] = ()

    def __str__(self) -> str:
        return f"{self.sentence} ({', '.join(self.names)})" if self.names else self.sentence


@dataclass
class GroupHealthData:
    """The data about a group on a given day from which its warnings are computed.

    Attributes:
        started_on: The first day of the group.
        leads: The (start, exclusive end or None) of all past, current and future lead roles.
        silent_members: The names of the silent members.
        overdue_action_count: The number of overdue actions.
        missing_disciplines: One French sentence per missing discipline.
    """

    is_suspended: bool
    started_on: date | None
    last_meeting_on: date | None = None
    leads: list[tuple[date, date | None]] = field(default_factory=list)
    silent_members: list[str] = field(default_factory=list)
    overdue_action_count: int = 0
    missing_disciplines: list[str] = field(default_factory=list)


def get_health_warnings(data: GroupHealthData, on: date) -> list[HealthWarning]:
    """Return the warnings about a group on a given day, or an empty list if all is well.

    A suspended group only gets the warning about overdue actions.
    """
    warnings = []
    if not data.is_suspended:
        warnings += [*_check_last_meeting(data, on), *_check_lead(data, on), *_check_silent_members(data)]
    if data.overdue_action_count:
        warnings.append(
            HealthWarning(
                HealthWarningKind.ACTION, f"{format_count(data.overdue_action_count, 'action')} en retard"
            )
        )
    if not data.is_suspended:
        warnings += [
            HealthWarning(HealthWarningKind.DISCIPLINE, sentence) for sentence in data.missing_disciplines
        ]
    return warnings


def _check_last_meeting(data: GroupHealthData, on: date) -> list[HealthWarning]:
    last = data.last_meeting_on or data.started_on
    if last is None or last > on - MAX_TIME_WITHOUT_MEETING:
        return []
    if data.last_meeting_on is None:
        return [HealthWarning(HealthWarningKind.MEETING, "Aucune réunion tenue")]
    return [HealthWarning(HealthWarningKind.MEETING, f"Pas de réunion depuis le {format_short_date(last)}")]


def _check_lead(data: GroupHealthData, on: date) -> list[HealthWarning]:
    until = get_first_day_without_lead(data.leads, on)
    if until is None or until > on + LEAD_RENEWAL_NOTICE:
        return []
    next_start = min((start for start, _ in data.leads if start > until), default=None)
    if until > on:
        message = f"Plus d’animateur à partir du {format_short_date(until)}"
        return [
            HealthWarning(
                HealthWarningKind.LEAD,
                f"{message}, le suivant commence le {format_short_date(next_start)}"
                if next_start
                else message,
            )
        ]
    if next_start:
        return [
            HealthWarning(HealthWarningKind.LEAD, f"Pas d’animateur avant le {format_short_date(next_start)}")
        ]
    ended = max((end for _, end in data.leads if end), default=None)
    return [
        HealthWarning(
            HealthWarningKind.LEAD,
            f"Plus d’animateur depuis le {format_short_date(ended)}" if ended else "Aucun animateur",
        )
    ]


def get_first_day_without_lead(leads: Iterable[tuple[date, date | None]], on: date) -> date | None:
    """Return the first day, from `on` inclusive, on which the group has no lead, or None if there is none.

    Args:
        leads: The (start, exclusive end or None) of each lead role.
    """
    until = on
    for start, end in sorted(leads, key=lambda term: term[0]):
        if start > until:
            break
        if end is None:
            return None
        until = max(until, end)
    return until


def _check_silent_members(data: GroupHealthData) -> list[HealthWarning]:
    if not data.silent_members:
        return []
    return [
        HealthWarning(
            HealthWarningKind.SILENT,
            format_count(len(data.silent_members), "membre inactif"),
            tuple(data.silent_members),
        )
    ]


def format_short_date(when: date) -> str:
    """Format a date as DD/MM/YYYY."""
    return f"{when:%d/%m/%Y}"
