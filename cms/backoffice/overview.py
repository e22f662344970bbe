"""Registry of the key figures and the upcoming deadlines that network administrators see on the dashboard.

@overview.register_figure(permission="membership.view_membership", order=10)
def count_members(today):
    return overview.Figure("Membres", "à ce jour", 412, 398, url)

@overview.register_deadlines(permission="steering.view_call")
def get_call_deadlines(today):
    return [overview.Deadline(call.closes_on, "Appel à projets", str(call), url) for call in calls]
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from typing import TYPE_CHECKING

from dateutil.relativedelta import relativedelta
from django.db.models import QuerySet
from django.urls import reverse

from cms.core.french import format_thousands, french_date

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser

    from cms.backoffice.dashboard import DashboardPanel


MAX_DEADLINES = 5
ONE_YEAR = relativedelta(years=1)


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


def count_last_year(
    label: str, rows: QuerySet, field: str, today: date, url_name: str, **query: str
) -> Figure:
    """Build the figure that compares the 365 days up to today with the 365 days before.

    Args:
        field: The lookup of the datetime that places a row in a period.
        url_name: The list of the rows. It must have the filters `since` and `until` on the same field.
        query: The other filters that make the list match `rows`.
    """
    year = timedelta(days=365)
    since = today - year + timedelta(days=1)
    value, previous = (
        rows.filter(**{f"{field}__date__range": period}).count()
        for period in ((since, today), (since - year, today - year))
    )
    url = reverse(url_name, query={**query, "since": since.isoformat(), "until": today.isoformat()})
    return Figure(label, "sur 12 mois", value, previous, url)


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
