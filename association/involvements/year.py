"""What the involvements tell of a calendar year, for many organisations at once.

An involvement takes part by defining `get_year_facts()`. The statement « Votre année avec le réseau », its
web page and the grid of all members read these facts, and nothing else.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date

from django.db.models import Q, TextChoices

from cms.core.dated import ends_after_q, get_last_day, today
from cms.core.french import french_date

#: A text, or a list of names that a printed page may shorten.
type Cell = str | list[str]
#: The `reason` of each table whose people a statement names, which the preview of an erasure shows.
ISSUED_STATEMENT_NOTICE = (
    "Un relevé « Votre année avec le réseau » déjà émis pour une organisation peut citer le nom : "
    "il fait preuve, et reste tel quel cinq ans."
)
ERASED_COVERAGE = "Une personne dont la fiche est effacée n’est pas nommée."


class Chapter(TextChoices):
    """A heading of the statement, which gathers several involvements."""

    MEMBERSHIP = "adhesion", "Adhésion"
    BODIES = "instances", "Instances"
    GROUPS = "groupes", "Groupes de travail"
    TRAINING = "formations", "Formations et événements"
    BOARDS = "rcp", "Réunions de concertation pluridisciplinaire (RCP)"
    OTHER = "autres", "Autres participations"


@dataclass
class YearFacts:
    """What one involvement tells of one organisation, in plain French text.

    The organisation may hand it to the health authority. So it tells no debt, absence, alert or reason.

    Attributes:
        sentences: The facts in brief. They hold the totals, because a printed table may be shortened.
        rows: {label: {column: cell}}, the most important first. The involvements of a chapter share one
            table, in which rows with the same label are joined.
        row_heading: The heading of the labels.
        restricted_columns: The columns that only the organisation's representatives see, each with the
            permission that staff need to open a document that has it.
        coverage: What the facts rest on, and what they leave out.
        next_steps: What the organisation has left to do.
        figures: Its cells in the grid of all members, by column. None is unknown, which is not zero.
    """

    chapter: Chapter
    sentences: list[str] = field(default_factory=list)
    rows: dict[str, dict[str, Cell]] = field(default_factory=dict)
    row_heading: str = ""
    restricted_columns: dict[str, str] = field(default_factory=dict)
    coverage: list[str] = field(default_factory=list)
    next_steps: list[str] = field(default_factory=list)
    figures: dict[str, int | str | None] = field(default_factory=dict)


@dataclass(frozen=True)
class Year:
    """A calendar year up to today, and the organisations whose facts are asked for.

    Attributes:
        members: Their primary keys.
        owners: For each organisation whose rows count, the `members` for which they do: itself, its legal
            entity, and the one that absorbed it.
    """

    number: int
    members: Collection[int]
    owners: Mapping[int, Sequence[int]]

    @property
    def first_day(self) -> date:
        return date(self.number, 1, 1)

    @property
    def last_day(self) -> date:
        return min(date(self.number, 12, 31), today())

    @property
    def is_over(self) -> bool:
        return self.number < today().year

    @property
    def days(self) -> tuple[date, date]:
        """The first and the last day, for a `range` lookup."""
        return self.first_day, self.last_day

    @property
    def overlap_filter(self) -> Q:
        """The filter for the dated rows that were in force on at least one of its days."""
        return Q(start_on__lte=self.last_day) & ends_after_q(self.first_day)

    def group[Row](self, rows: Collection[Row], attribute: str) -> dict[int, list[Row]]:
        """Return the rows of every member, given the attribute that holds the key of a row's organisation."""
        grouped: dict[int, list[Row]] = {member: [] for member in self.members}
        for row in rows:
            for member in self.owners.get(getattr(row, attribute), ()):
                grouped[member].append(row)
        return grouped

    def describe_span(self, start_on: date, end_on: date | None) -> str:
        """Say which part of the year a period covers, as « depuis le 3 mars », or "" if it covers all."""
        first = french_date(start_on, "j F") if start_on > self.first_day else ""
        last = french_date(get_last_day(end_on), "j F") if end_on and end_on <= self.last_day else ""
        if first and last:
            return f"du {first} au {last}"
        if first:
            return f"depuis le {first}"
        return f"jusqu’au {last}" if last else ""
