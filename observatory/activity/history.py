"""What a board was on a past day: its facility, its 3C and its tumour sites.

Each is the first that the board left after that day, or else its current one. A board also leaves a 3C when
an attachment of its facility ends. The start dates of attachments are ignored, because the oldest is often
only the day on which the directory was filled.
"""

from __future__ import annotations

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cached_property
from operator import itemgetter
from typing import NamedTuple, cast

from association.organisations.models import Organisation
from association.organisations.rules.suspensions import Suspension
from care.models import CentreAttachment, FormerValue, TumorBoard
from observatory.uploads.directory import get_monitored_boards


class Site(NamedTuple):
    code: str
    label: str


class BoardGroup(NamedTuple):
    """A line of a breakdown. Its key starts with its kind: "3c-12", "localisation-thorax"."""

    key: str
    label: str


#: The cases of a board are not split by organ, so a board with several counts under none of them.
SEVERAL_SITES = BoardGroup("localisation-plusieurs", "Plusieurs localisations")


@dataclass(frozen=True, eq=False)
class BoardState:
    """A board between two of its changes."""

    board: TumorBoard
    facility: Organisation
    centre: Organisation | None
    sites: Sequence[Site]

    @property
    def centre_id(self) -> int | None:
        return self.centre.pk if self.centre else None

    @cached_property
    def groups(self) -> dict[str, BoardGroup]:
        """The one group in which its activity counts, by kind of breakdown. An unknown one is left out."""
        groups = {"rcp": BoardGroup(f"rcp-{self.board.pk}", f"{self.board.title}, {self.board.organisation}")}
        if self.centre:
            groups["3c"] = BoardGroup(f"3c-{self.centre.pk}", str(self.centre))
        if department := self.facility.department:
            groups["departement"] = BoardGroup(f"departement-{department.code}", department.name)
        if len(self.sites) > 1:
            groups["localisation"] = SEVERAL_SITES
        elif self.sites:
            (site,) = self.sites
            groups["localisation"] = BoardGroup(f"localisation-{site.code}", site.label)
        return groups


@dataclass(frozen=True)
class BoardHistory:
    """The successive states of a board. Each but the last ends on the day of the same rank in `ends`."""

    board: TumorBoard
    ends: list[date]
    states: list[BoardState]
    suspensions: list[Suspension]

    def on(self, day: date) -> BoardState:
        return self.states[bisect_right(self.ends, day)]

    def is_closed(self, day: date) -> bool:
        closing_days = self.board.closed_on, self.on(day).facility.closed_on
        return any(closed_on and closed_on <= day for closed_on in closing_days)

    def is_paused(self, day: date) -> bool:
        """Tell whether the board, or its facility of the time, was closed or suspended on a day."""
        suspensions = [*self.suspensions, self.on(day).facility.suspension]
        return self.is_closed(day) or any(pause and pause.covers(day) for pause in suspensions)


def _get_value_on[Value](day: date, former: Iterable[tuple[date, Value]], current: Value) -> Value:
    """Return the value of a day, given the former ones in order, each with the day that it was left."""
    return next((value for end_on, value in former if day < end_on), current)


def _build_history(
    board: TumorBoard,
    sites: list[Site],
    former_values: Iterable[FormerValue],
    attachments: Mapping[int | None, list[CentreAttachment]],
) -> BoardHistory:
    facility = cast(Organisation, board.organisation)
    former_sites = []
    former_facilities = []
    former_centres = []
    suspensions = []
    if board.suspended_from:
        suspensions.append(Suspension(board.suspended_from, board.suspended_until, ""))
    for former in former_values:
        if former.start_on:
            suspensions.append(Suspension(former.start_on, former.end_on, ""))
        elif former.field == FormerValue.Field.SITES:
            former_sites.append((former.end_on, [Site(site.code, site.label) for site in former.sites.all()]))
        elif former.field == FormerValue.Field.ORGANISATION:
            former_facilities.append((former.end_on, cast(Organisation, former.organisation)))
        else:
            former_centres.append((former.end_on, former.organisation))
    left_centres: list[tuple[date, Organisation | None]] = []
    for organiser in {facility, *(organiser for _, organiser in former_facilities)}:
        for attachment in [*attachments[organiser.pk], *attachments[organiser.parent_id]]:
            end_on = cast(date, attachment.end_on)
            if _get_value_on(end_on - timedelta(days=1), former_facilities, facility) == organiser:
                left_centres.append((end_on, attachment.centre))
    left_centres = sorted(left_centres + former_centres, key=itemgetter(0))
    ends = sorted({end_on for end_on, _ in [*former_sites, *former_facilities, *left_centres]})
    states = [
        BoardState(
            board,
            facility=_get_value_on(day, former_facilities, facility),
            centre=_get_value_on(day, left_centres, board.centre),
            sites=_get_value_on(day, former_sites, sites),
        )
        for day in [date.min, *ends]
    ]
    return BoardHistory(board, ends, states, suspensions)


def load_histories(boards: Iterable[TumorBoard]) -> dict[int, BoardHistory]:
    """Return the history of each board, by id. It reads their `organisation` and `centre`."""
    sites = defaultdict(list)
    links = TumorBoard.sites.through.objects.order_by("tumoursite")
    for board_id, code, label in links.values_list("tumorboard", "tumoursite__code", "tumoursite__label"):
        sites[board_id].append(Site(code, label))
    former_values = defaultdict(list)
    for former in FormerValue.objects.select_related("organisation__department").prefetch_related("sites"):
        former_values[former.board_id].append(former)
    attachments: dict[int | None, list[CentreAttachment]] = defaultdict(list)
    for attachment in CentreAttachment.objects.exclude(end_on=None).select_related("centre"):
        attachments[attachment.facility_id].append(attachment)
    return {
        board.pk: _build_history(board, sites[board.pk], former_values[board.pk], attachments)
        for board in boards
    }


def load_monitored_histories() -> dict[int, BoardHistory]:
    """Return the history of each monitored board, by id."""
    return load_histories(get_monitored_boards().select_related("organisation__department", "centre"))
