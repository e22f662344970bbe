"""The public funding register: the signed funding of the courses that are or were online.

Each course counts once per year, using the latest version of its charter plus the lines of earlier versions
(see rules/year_funding.py). Every version of a line stays readable at that line's URL.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from functools import cached_property
from itertools import groupby
from typing import TYPE_CHECKING

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from cms.core.cleaners import fold_text
from cms.core.query_filters import get_chosen
from cms.site.pages.templatetags.charts import ChartBar
from training.charter.companies import find_unreviewed_companies, get_named_companies
from training.charter.ledger import get_ledger_amounts
from training.charter.models.charters import FundingCharter
from training.charter.models.funders import Funder
from training.charter.models.funding import FundingInvoice, FundingLine
from training.charter.rules.independence import FunderContribution, IndustryFunding, measure_industry_funding
from training.charter.rules.lifecycle import CharterState
from training.charter.rules.year_funding import (
    LedgerAmounts,
    get_counted_amount,
    get_received_amount,
    merge_earlier_lines,
)

if TYPE_CHECKING:
    from training.catalogue.models import Course


YEAR = "annee"
PAYER = "financeur"
MAX_CHART_BARS = 10


@dataclass(frozen=True)
class RegisterLine:
    """A funding line, as published in one version of a charter. Amounts are in euros.

    Attributes:
        amount: The signed amount.
        noted: The total received that was typed by hand, once a second person has checked it.
        ledger: The sums of its invoices, if it has any.
        received: The amount received according to both, or None while it is unknown.
        counted: The amount used in totals.
        withdrawn: Whether the line comes from an earlier version and has since been removed.
    """

    reference: str
    course: str
    beneficiary: str
    year: int
    version: int
    published_on: date
    payer: str
    siren: str
    kind: str
    industry: bool
    category: str
    in_kind: bool
    amount: Decimal
    purpose: str
    agreement: str
    agreed_on: date | None
    ends_on: date | None
    noted: Decimal | None
    ledger: LedgerAmounts | None
    received: Decimal | None
    counted: Decimal
    withdrawn: bool

    @property
    def is_awaited(self) -> bool:
        """Whether the money is promised or invoiced, and nothing is known to have come."""
        if self.received is None:
            return not self.withdrawn
        return not self.received and self.ledger is not None and self.ledger.outstanding > 0

    @property
    def compared_values(self) -> tuple:
        """The values compared between versions to detect a correction."""
        return self.payer, self.kind, self.amount, self.category, self.purpose, self.withdrawn


@dataclass(frozen=True)
class PublishedCharter:
    """One published version of a course's charter for a year.

    Attributes:
        charter: The id of the FundingCharter.
        is_network_course: Whether the network provides the course, or did earlier in the year.
        content: What was signed.
        is_in_force: Whether it is the version that the course shows now.
        declared_by: Who published it alone by declaring no industry funding. Empty if it was signed.
    """

    charter: int
    course: int
    title: str
    is_network_course: bool
    year: int
    version: int
    budget: Decimal
    declares_nothing: bool
    lines: tuple
    content: dict = field(compare=False)
    is_in_force: bool
    declared_by: str = ""

    @property
    def contributions(self) -> list[FunderContribution]:
        return [FunderContribution(line.payer, line.counted, line.industry) for line in self.lines]

    @property
    def industry_funding(self) -> IndustryFunding:
        return measure_dossiers([self])

    @property
    def has_received_amounts(self) -> bool:
        return any(line.received is not None for line in self.lines)

    @property
    def nothing_received(self) -> bool:
        """Whether the charter declares no industry funding, and no line of that year contradicts it."""
        return self.declares_nothing and not self.industry_funding.industry


@dataclass
class PublishedFunding:
    """The funding accumulated over the published versions of a course's charter for one year.

    Attributes:
        lines: {reference: line, in the format of signed content}.
        received: {reference: euros received, as typed by hand}.
        is_network_course: Whether any version described the course as the network's own.
    """

    lines: dict
    received: dict
    is_network_course: bool = False

    def add(self, content: dict, received: dict[str, str]) -> None:
        """Merge in the next version."""
        lines = merge_earlier_lines(content["funding"], self.lines)
        self.lines = {line["reference"]: line for line in lines}
        self.received = self.received | received
        self.is_network_course = self.is_network_course or content["own"]


def get_earlier_funding(charter: FundingCharter) -> PublishedFunding:
    """Return the funding published in earlier versions for the same course and year, in one query."""
    earlier = FundingCharter.objects.in_public_register().filter(
        course=charter.course_id, year=charter.year, version__lt=charter.version
    )
    funding = PublishedFunding({}, {})
    for content, received in earlier.order_by("version").values_list("content", "received"):
        funding.add(content, received)
    return funding


def get_dossiers(**filters: object) -> list[PublishedCharter]:
    """Return every version that is or was published, in one query unless some lines are invoiced.

    They are ordered by year (latest first), then by course, then by version (latest first).

    Args:
        filters: Lookups on FundingCharter.
    """
    rows = (
        FundingCharter.objects.in_public_register().filter(**filters).order_by("-year", "course", "version")
    )
    rows = rows.annotate(is_in_force=Q(pk__in=FundingCharter.objects.in_force().values("pk")))
    rows = rows.annotate(
        is_invoiced=Exists(FundingInvoice.objects.filter(line__charter__course=OuterRef("course")))
    )
    columns = ("year", "course", "pk", "version", "published_at", "received", "content", "is_in_force")
    charters = list(rows.values_list(*columns, "is_invoiced", named=True))
    ledger = get_ledger_amounts({row.course for row in charters if row.is_invoiced})
    results: list[PublishedCharter] = []
    for _, versions in groupby(charters, key=lambda row: row[:2]):
        funding = PublishedFunding({}, {})
        of_year = []
        for year, course, key, version, published_at, received, content, is_in_force, _ in versions:
            funding.add(content, received)
            day = timezone.localdate(published_at)
            lines = tuple(
                _build_line(line, content, year, version, day, funding, ledger)
                for line in funding.lines.values()
            )
            budget = Decimal(content["budget"])
            nothing = content["nothing_received"]
            title = content["title"]
            author = "" if content["reviewed_on"] else content["signature"][0]
            of_year.append(
                PublishedCharter(
                    key,
                    course,
                    title,
                    funding.is_network_course,
                    year,
                    version,
                    budget,
                    nothing,
                    lines,
                    content,
                    is_in_force,
                    author,
                )
            )
        results += reversed(of_year)
    return results


def _build_line(
    line: dict,
    content: dict,
    year: int,
    version: int,
    published_on: date,
    funding: PublishedFunding,
    ledger: Mapping[str, LedgerAmounts],
) -> RegisterLine:
    noted = funding.received.get(line["reference"])
    amounts = ledger.get(line["reference"])
    return RegisterLine(
        line["reference"],
        content["title"],
        content["provider"],
        year,
        version,
        published_on,
        line["payer"],
        line["siren"],
        line["kind"],
        line["industry"],
        line["category"],
        line["in_kind"],
        Decimal(line["amount"]),
        line["purpose"],
        line["agreement"],
        _parse_day(line["agreed_on"]),
        _parse_day(line["ends_on"]),
        None if noted is None else Decimal(noted),
        amounts,
        get_received_amount(noted, amounts),
        get_counted_amount(line, noted, amounts),
        line["withdrawn"],
    )


def _parse_day(text: str | None) -> date | None:
    return date.fromisoformat(text) if text else None


def latest_versions(versions: Iterable[PublishedCharter]) -> list[PublishedCharter]:
    """Keep the latest version of each course and year, from dossiers in get_dossiers() order."""
    latest: dict[tuple[int, int], PublishedCharter] = {}
    for dossier in versions:
        latest.setdefault((dossier.course, dossier.year), dossier)
    return list(latest.values())


def measure_dossiers(versions: Collection[PublishedCharter]) -> IndustryFunding:
    """Measure the share of industry funding in the combined budgets of some dossiers."""
    paid = [payment for dossier in versions for payment in dossier.contributions]
    return measure_industry_funding(sum((dossier.budget for dossier in versions), Decimal(0)), paid)


def get_signed_dossier(course: Course, content: dict) -> PublishedCharter:
    """Return the published version of a course's charter that has this signed content."""
    return get_dossiers(course=course, year=content["year"], version__lte=content["version"])[0]


def get_pending_industry_lines() -> QuerySet[FundingLine]:
    lines = FundingLine.objects.filter(charter__state__in=CharterState.unpublished_states())
    return lines.filter(funder__kind=Funder.Kind.INDUSTRY).select_related("funder", "charter")


@dataclass(frozen=True)
class LineHistory:
    """The latest dossier of a funding line, and the line's successive versions, latest first."""

    dossier: PublishedCharter | None
    versions: list[RegisterLine]


def get_line_history(reference: str) -> LineHistory:
    """Return the published history of a line. That of an unknown reference has no dossier and no version."""
    digits = reference.upper().removeprefix("FI")
    if not digits.isdecimal() or len(digits) > 18:
        return LineHistory(dossier=None, versions=[])
    number = int(digits)
    normalised = f"FI{int(digits):05d}"
    has_line = Q(lines=number) | Q(lines__origin=number)
    owner = FundingCharter.objects.in_public_register().filter(has_line).values("course", "year").first()
    if owner is None:
        return LineHistory(dossier=None, versions=[])
    versions = get_dossiers(**owner)
    lines = [line for dossier in versions for line in dossier.lines if line.reference == normalised]
    # Skip the versions that left the line unchanged, except the latest one.
    pairs = zip(lines, [*lines[1:], None], strict=True)
    distinct_lines = [
        line
        for line, before in pairs
        if line is lines[0] or before is None or line.compared_values != before.compared_values
    ]
    return LineHistory(dossier=versions[0], versions=distinct_lines)


def get_corrected_references(versions: Iterable[PublishedCharter]) -> set[str]:
    """Return the references of the lines that differ between versions."""
    values_by_reference = defaultdict(set)
    for dossier in versions:
        for line in dossier.lines:
            values_by_reference[line.reference].add(line.compared_values)
    return {reference for reference, values in values_by_reference.items() if len(values) > 1}


class RegisterSearch:
    """The register, filtered by the year and funder in a query string."""

    def __init__(self, query: Mapping[str, str]) -> None:
        versions = get_dossiers()
        self.all = latest_versions(versions)
        self.corrected = get_corrected_references(versions)
        years = {str(dossier.year) for dossier in self.all}
        payers = {fold_text(line.payer): line.payer for dossier in self.all for line in dossier.lines}
        self.year = get_chosen("Année", query.get(YEAR), years) or ""
        self.payer = (
            get_chosen("Financeur", fold_text(query.get(PAYER, "")), payers.values(), fold_text) or ""
        )
        self.years = sorted(years, reverse=True)
        self.payers = [payers[key] for key in sorted(payers)]
        self.dossiers = [
            dossier
            for dossier in self.all
            if (not self.year or str(dossier.year) == self.year)
            and (not self.payer or any(line.payer == self.payer for line in dossier.lines))
        ]

    @cached_property
    def lines(self) -> list[RegisterLine]:
        matching = [
            line
            for dossier in self.dossiers
            for line in dossier.lines
            if not self.payer or line.payer == self.payer
        ]
        return sorted(
            matching,
            key=lambda line: (-line.year, fold_text(line.payer), -line.counted, line.reference),
        )

    @property
    def total(self) -> Decimal:
        return sum((line.counted for line in self.lines), Decimal(0))

    @cached_property
    def industry_funding(self) -> IndustryFunding:
        return measure_dossiers(self.dossiers)

    @cached_property
    def under_review(self) -> list[tuple[PublishedCharter, list[str]]]:
        """The dossiers that lack a company that their course or its amendment names, with those names."""
        in_force = [dossier for dossier in self.dossiers if dossier.is_in_force]
        named = get_named_companies({dossier.course for dossier in in_force})
        unreviewed = {
            dossier.charter: find_unreviewed_companies(named[dossier.course], dossier.content)
            for dossier in in_force
        }
        pending = defaultdict(set)
        for line in get_pending_industry_lines():
            pending[line.charter.course_id, line.charter.year].add(line.funder.name)
        results = []
        for dossier in self.dossiers:
            new_payers = pending[dossier.course, dossier.year] - {line.payer for line in dossier.lines}
            if names := sorted({*unreviewed.get(dossier.charter, ()), *new_payers}):
                results.append((dossier, names))
        return results

    @property
    def without_industry_funding(self) -> list[PublishedCharter]:
        """The dossiers of the courses that received no industry funding."""
        doubtful = {dossier.charter for dossier, _ in self.under_review}
        return [
            dossier
            for dossier in self.dossiers
            if dossier.nothing_received and dossier.charter not in doubtful
        ]

    @property
    def by_payer(self) -> list[tuple[str, Decimal]]:
        """The (funder name, total in euros) pairs, largest total first."""
        sums: dict[str, Decimal] = defaultdict(Decimal)
        for line in self.lines:
            sums[line.payer] += line.counted
        return sorted(sums.items(), key=lambda item: (-item[1], fold_text(item[0])))

    @property
    def bars(self) -> list[ChartBar]:
        """The largest funders, as bars for the chart."""
        return [ChartBar(payer, amount) for payer, amount in self.by_payer[:MAX_CHART_BARS]]

    @property
    def is_empty(self) -> bool:
        """Whether no filter is applied."""
        return not (self.year or self.payer)
