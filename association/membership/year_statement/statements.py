"""The statements of many members for one year, read from the involvements in a fixed number of queries."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass, field, replace
from datetime import date

from django.db.models import Exists, OuterRef

from association.finance.successors import get_mergers
from association.involvements.year import Cell, Chapter, Year, YearFacts
from association.membership.models import Membership
from association.membership.year_statement.editions import Edition, get_yearly_involvements
from association.organisations.models import Organisation
from association.organisations.querysets import OrganisationQuerySet
from cms.core.dated import today
from cms.core.french import french_date

EMPTY_CELL = "–"


def get_offered_years() -> list[int]:
    return [today().year - 1, today().year]


def get_members(year: int) -> OrganisationQuerySet:
    """Return the organisations that have a statement for a year.

    They had joined by its end, and either are members today or have left since it began. One that is
    suspended has none: the statement could neither hide this nor tell it.
    """
    joined = Membership.objects.filter(
        organisation=OuterRef("pk"), active_from__lte=min(date(year, 12, 31), today())
    )
    has_left = joined.filter(ended_on__gt=date(year, 1, 1), ended_on__lte=today())
    return Organisation.objects.filter(Exists(joined.active()) | Exists(has_left))


def get_years(organisation: Organisation) -> list[int]:
    """Return the years for which an organisation has a statement. The first is the one to show by default."""
    return [year for year in get_offered_years() if get_members(year).filter(pk=organisation.pk).exists()]


def choose_year(asked: str | None, years: list[int]) -> int:
    """Return the year that a query string asks for if it is one of `years`, or else the first of them."""
    return next((year for year in years if str(year) == asked), years[0])


@dataclass(frozen=True)
class Section:
    """One chapter of a statement. Each row has its label first, and a cell for each of the `headings`."""

    heading: str
    sentences: list[str]
    headings: list[str]
    rows: list[list[Cell]]
    coverage: list[str]

    @property
    def as_text(self) -> Section:
        """The same section for a screen, with each list of names written in full."""
        rows: list[list[Cell]] = [
            [cell if isinstance(cell, str) else ", ".join(cell) for cell in row] for row in self.rows
        ]
        return replace(self, rows=rows)

    @property
    def labelled_rows(self) -> list[tuple[Cell, list[tuple[str, Cell]]]]:
        """Each label with the (heading, text) of its filled cells, for a list that fits a phone."""
        rows = []
        for label, *cells in self.as_text.rows:
            pairs = zip(self.headings[1:], cells, strict=True)
            rows.append((label, [(heading, cell) for heading, cell in pairs if cell != EMPTY_CELL]))
        return rows


@dataclass
class Statement:
    """The facts of one member for one year.

    Attributes:
        scope: The sentences that say which other organisations are counted with it.
        omitted: The codes of the involvements that its reader may not read.
        is_extract: Whether one of these had something to tell.
        has_restricted_columns: Whether it is for a representative.
        has_left: Whether it is no longer a member, and so has nothing left to do.
    """

    organisation: Organisation
    year: Year
    scope: list[str]
    omitted: frozenset[str]
    facts: list[YearFacts] = field(default_factory=list)
    is_extract: bool = False
    has_restricted_columns: bool = False
    has_left: bool = False

    def keep_only(self, chapter: Chapter) -> Statement:
        return replace(self, facts=[facts for facts in self.facts if facts.chapter == chapter])

    def for_representative(self) -> Statement:
        return replace(self, has_restricted_columns=True)

    @property
    def period(self) -> str:
        if self.year.is_over:
            return f"Année {self.year.number}"
        return f"Année {self.year.number}, au {french_date(self.year.last_day)}"

    @property
    def edition(self) -> Edition:
        permissions = {
            permission
            for facts in self.facts
            for column, permission in facts.restricted_columns.items()
            if self.has_restricted_columns and any(column in cells for cells in facts.rows.values())
        }
        return Edition(self.year.number, self.omitted, frozenset(permissions))

    @property
    def subject(self) -> str:
        """The `subject` of its stored document."""
        year = self.year.number
        if self.is_extract:
            return f"{year}, extrait"
        return f"{year}, exemplaire des représentants" if self.edition.permissions else str(year)

    @property
    def sections(self) -> list[Section]:
        sections = (self._build_section(chapter) for chapter in Chapter)
        return [section for section in sections if section.sentences or section.rows]

    @property
    def next_steps(self) -> list[str]:
        if self.has_left:
            return []
        return [step for facts in self.facts for step in facts.next_steps]

    @property
    def figures(self) -> dict[str, int | str | None]:
        return {column: figure for facts in self.facts for column, figure in facts.figures.items()}

    def _build_section(self, chapter: Chapter) -> Section:
        parts = [facts for facts in self.facts if facts.chapter == chapter]
        rows: dict[str, dict[str, Cell]] = defaultdict(dict)
        columns: dict[str, None] = {}
        for facts in parts:
            hidden = () if self.has_restricted_columns else facts.restricted_columns
            for label, cells in facts.rows.items():
                shown = {column: cell for column, cell in cells.items() if column not in hidden}
                rows[label] |= shown
                columns |= dict.fromkeys(shown)
        row_heading = next((facts.row_heading for facts in parts if facts.row_heading), "")
        return Section(
            heading=chapter.label,
            sentences=[sentence for facts in parts for sentence in facts.sentences],
            headings=[row_heading, *columns],
            rows=[
                [label, *(cells.get(column) or EMPTY_CELL for column in columns)]
                for label, cells in rows.items()
            ],
            coverage=[sentence for facts in parts for sentence in facts.coverage],
        )


def get_statements(
    organisations: Iterable[Organisation], number: int, omitted: frozenset[str] = frozenset()
) -> list[Statement]:
    """Return the statement of each organisation, without the restricted columns.

    Args:
        omitted: The codes of the involvements to leave out.
    """
    members = {organisation.pk: organisation for organisation in organisations}
    owners, scopes = _find_owners(members, last_day=min(date(number, 12, 31), today()))
    year = Year(number, list(members), owners)
    statements = {key: Statement(member, year, scopes[key], omitted) for key, member in members.items()}
    for involvement in get_yearly_involvements():
        for key, facts in involvement.get_year_facts(year).items():
            if involvement.code not in omitted:
                statements[key].facts.append(facts)
            elif facts.sentences or facts.rows or facts.next_steps:
                statements[key].is_extract = True
    current = set(Organisation.objects.members().filter(pk__in=members).values_list("pk", flat=True))
    for key, statement in statements.items():
        statement.has_left = key not in current
        statement.facts.sort(key=lambda facts: Chapter.values.index(facts.chapter))
    return list(statements.values())


def get_statement(
    organisation: Organisation, number: int, omitted: frozenset[str] = frozenset()
) -> Statement:
    [statement] = get_statements([organisation], number, omitted)
    return statement


def _find_owners(
    members: Collection[int], last_day: date
) -> tuple[dict[int, list[int]], dict[int, list[str]]]:
    """Return the `owners` of a Year, and the `scope` of each member.

    An absorbed organisation counts for its successor from the year of the merger. Its earlier years remain
    its own, except for its sites, because the link between a site and its legal entity has no dates.
    """
    past = list(get_mergers(until=today()))
    bodies = Organisation.objects.in_bulk([key for key, _, _ in past])
    mergers: dict[int, list[tuple[Organisation, date]]] = defaultdict(list)
    for key, into, on in past:
        mergers[into].append((bodies[key], on))
    owners: dict[int, set[int]] = defaultdict(set)
    scopes: dict[int, list[str]] = defaultdict(list)
    for member in members:
        entities = [member]
        for entity in entities:  # It grows with the organisations that were absorbed in turn.
            owners[entity].add(member)
            for body, on in mergers[entity]:
                if body.pk in entities:
                    continue
                absorbed = f"« {body} », organisation absorbée le {french_date(on)}"
                if on > last_day:
                    scopes[member].append(f"De {absorbed}, seuls les sites repris sont comptés.")
                    continue
                entities.append(body.pk)
                if on.year == last_day.year:
                    scopes[member].append(f"Ce relevé comprend toute l’année de {absorbed}.")
    sites = Organisation.objects.filter(parent__in=list(owners)).order_by().values_list("pk", "parent")
    with_sites = set()
    for site, parent in sites:
        owners[site] |= owners[parent]
        with_sites |= owners[parent]
    for member in with_sites:
        scopes[member].insert(0, "Les sites de l’organisation sont comptés avec elle.")
    return {key: sorted(keys) for key, keys in owners.items()}, scopes
