"""Registry of the key figures and the upcoming deadlines that network administrators see on the dashboard.

@overview.register_figure(permission="membership.view_membership", order=10)
def count_members(today):
    return overview.Figure("Membres", "à ce jour", 412, 398, url, curve=[398, 401, 409, 412])

@overview.register_deadlines(permission="steering.view_call")
def get_call_deadlines(today):
    return [overview.Deadline(call.closes_on, "Appel à projets", str(call), url) for call in calls]
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import TYPE_CHECKING

from dateutil.relativedelta import relativedelta
from django.db.models import Count, Q, QuerySet
from django.urls import reverse

from cms.core.curve_scale import MIN_SPAN
from cms.core.french import format_thousands, french_date

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser

    from cms.backoffice.dashboard import DashboardPanel


MAX_DEADLINES = 5
ONE_YEAR = relativedelta(years=1)
#: A curve has one step for each month of the past year.
CURVE_STEPS = 12
#: The size of a curve, in the units of its SVG.
CURVE_WIDTH = 120
CURVE_HEIGHT = 28


@dataclass(frozen=True)
class Figure:
    """A count, and the same count over an equal earlier period."""

    label: str
    #: The period counted, such as « sur 12 mois ».
    period: str
    value: int
    #: Zero shows no trend, because it usually means that nothing was recorded yet.
    previous: int
    #: The list or the report that gives `value` again.
    url: str
    previous_period: str = "un an plus tôt"
    #: The same count at even intervals, oldest first. With fewer than two values, no curve is drawn.
    curve: Sequence[int] = ()

    @property
    def value_display(self) -> str:
        return format_thousands(self.value)

    @property
    def previous_display(self) -> str:
        return f"{format_thousands(self.previous)} {self.previous_period}"

    @property
    def change_display(self) -> str:
        """The signed difference. It is not a percentage, which would mislead with small counts."""
        if self.value == self.previous:
            return "stable"
        sign = "+" if self.value > self.previous else "−"
        return sign + format_thousands(abs(self.value - self.previous))

    @property
    def curve_points(self) -> str:
        """The `points` of the SVG polyline, or an empty string if there is no curve."""
        if len(self.curve) < 2:
            return ""
        lowest = min(self.curve)
        highest = max(self.curve)
        middle = (lowest + highest) / 2
        span = max(highest - lowest, MIN_SPAN * highest) or 1
        step = CURVE_WIDTH / (len(self.curve) - 1)
        points = []
        for rank, count in enumerate(self.curve):
            y = CURVE_HEIGHT * (0.5 - (count - middle) / span)
            points.append(f"{rank * step:.0f},{y:.1f}")
        return " ".join(points)


@dataclass(frozen=True)
class Deadline:
    day: date
    #: What happens on that day, such as « Fin de convention ».
    kind: str
    title: str
    url: str

    @property
    def day_display(self) -> str:
        return french_date(self.day)


#: A function of today's date that returns a figure, or None if there is nothing to count.
FigureBuilder = Callable[[date], Figure | None]
#: A function of today's date that returns the deadlines from that day on. Only the first few are needed.
DeadlineSource = Callable[[date], Iterable[Deadline]]

_figures: list[tuple[int, str, FigureBuilder]] = []
_deadlines: list[tuple[str, DeadlineSource]] = []


def register_figure(*, permission: str, order: int) -> Callable[[FigureBuilder], FigureBuilder]:
    """Register the decorated function as a key figure, for the administrators who have a permission."""

    def add(build: FigureBuilder) -> FigureBuilder:
        _figures.append((order, permission, build))
        _figures.sort(key=lambda figure: figure[0])
        return build

    return add


def register_deadlines(*, permission: str) -> Callable[[DeadlineSource], DeadlineSource]:
    """Register the decorated function as a source of deadlines, for administrators who have a permission."""

    def add(source: DeadlineSource) -> DeadlineSource:
        _deadlines.append((permission, source))
        return source

    return add


def count_each(rows: QuerySet, conditions: Iterable[Q]) -> list[int]:
    """Return the number of rows that meet each condition, in one query."""
    counts = {f"count_{rank}": Count("pk", filter=condition) for rank, condition in enumerate(conditions)}
    return list(rows.aggregate(**counts).values())


def get_past_months(today: date) -> list[date]:
    """Return the days of a curve: this day of each month, from a year ago to today."""
    return [today - relativedelta(months=months) for months in range(CURVE_STEPS, -1, -1)]


def count_last_year(
    label: str, rows: QuerySet, field: str, today: date, url_name: str, **query: str
) -> Figure:
    """Build the figure that compares the 365 days up to today with the 365 days before.

    Each point of its curve counts 365 days too, so that the seasons do not show.

    Args:
        field: The lookup of the datetime that places a row in a period.
        url_name: The list of the rows. It must have the filters `since` and `until` on the same field.
        query: The other filters that make the list match `rows`.
    """
    year = timedelta(days=365)
    since = today - year + timedelta(days=1)
    shifts = [year * step / CURVE_STEPS for step in range(CURVE_STEPS, -1, -1)]
    periods = [Q(**{f"{field}__date__range": (since - shift, today - shift)}) for shift in shifts]
    curve = count_each(rows, periods)
    url = reverse(url_name, query={**query, "since": since.isoformat(), "until": today.isoformat()})
    return Figure(label, "sur 12 mois", curve[-1], curve[0], url, curve=curve)


def get_figures(user: AbstractUser, today: date) -> list[tuple[str, Figure]]:
    """Return the (permission, figure) pairs that the user may see, unless both periods count zero."""
    return [
        (permission, figure)
        for _, permission, build in _figures
        if user.has_perm(permission) and (figure := build(today)) and (figure.value or figure.previous)
    ]


def get_deadlines(user: AbstractUser, today: date, tasks: Iterable[DashboardPanel]) -> list[Deadline]:
    """Return the nearest deadlines that the user may see, except those that their tasks already name."""
    listed_urls = {url for task in tasks for url in task.listed_urls}
    deadlines = []
    for permission, source in _deadlines:
        if user.has_perm(permission):
            deadlines += [deadline for deadline in source(today) if deadline.url not in listed_urls]
    return sorted(deadlines, key=lambda deadline: deadline.day)[:MAX_DEADLINES]
