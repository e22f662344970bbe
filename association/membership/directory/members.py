"""The queries behind the public directory, which shows only who the members are, where, and since when.

Only current members appear. The directory never shows a status in cancer care, a contact that is not public,
or why a former member left.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from operator import attrgetter
from typing import TYPE_CHECKING

from django.db.models import Count, Exists, F, FilteredRelation, OuterRef, Q, QuerySet
from django.utils.functional import cached_property

from association.membership.models.memberships import Membership
from association.membership.querysets import active_on_q, today
from association.organisations import registers
from association.organisations.models.organisations import Organisation
from association.organisations.models.partnerships import Partnership
from association.organisations.territory import network_departments
from cms.core.query_filters import get_chosen

if TYPE_CHECKING:
    from association.organisations.models import Department


def get_public_memberships() -> QuerySet[Membership]:
    """Return today's active memberships with their organisation and college, in display order."""
    return (
        _with_period(Membership.objects.active())
        .annotate(
            college_id=F("period__college"),
            college_name=F("period__college__name"),
            college_slug=F("period__college__slug"),
            college_order=F("period__college__order"),
        )
        .select_related("organisation__type", "organisation__department")
        .order_by("college_order", "college_name", "organisation__search_text", "pk")
    )


def _with_period(memberships: QuerySet[Membership]) -> QuerySet[Membership]:
    """Join today's college period, if there is one, under the name `period`."""
    in_force = active_on_q(today(), start="college_periods__start_on", end="college_periods__end_on")
    return memberships.annotate(period=FilteredRelation("college_periods", condition=in_force))


def get_open_sites(organisation: Organisation) -> QuerySet[Organisation]:
    """Return the open sites of a member. They belong to it but are not members themselves."""
    return organisation.sites.filter(closed_on=None).select_related("type", "department")


def get_active_partnerships() -> list[Partnership]:
    """Return today's partnerships, sorted by kind and then by name."""
    kinds = [kind.value for kind in Partnership.Kind]
    rows = Partnership.objects.active().select_related("organisation__department")
    return sorted(rows, key=lambda row: (kinds.index(row.kind), row.organisation.search_text))


@dataclass(frozen=True, order=True)
class FilterChoice:
    """One option of a search filter. Instances sort in display order."""

    order: int
    label: str
    code: str

    def __str__(self):
        return self.label


class MemberSearch:
    """A visitor's search by text, college, department and type."""

    def __init__(self, query: Mapping[str, str]) -> None:
        self.text = query.get("q", "").strip()[:100]
        self.college = query.get("college", "")
        self.department = query.get("departement", "")
        self.type = query.get("type", "")

    def members(self) -> QuerySet[Membership]:
        memberships = get_public_memberships()
        if self.text:
            matching = Organisation.objects.matching(self.text).order_by()
            sites = matching.filter(parent__isnull=False, closed_on=None)
            memberships = memberships.filter(
                Q(organisation__in=matching) | Q(organisation__in=sites.values("parent"))
            )
        if self.chosen_college:
            memberships = memberships.filter(college_slug=self.chosen_college.code)
        if self.chosen_department:
            memberships = memberships.filter(_in_department(self.chosen_department))
        if self.chosen_type:
            memberships = memberships.filter(organisation__type__code=self.chosen_type.code)
        return memberships

    @property
    def known_count(self) -> int | None:
        """The number of results if the search is empty, which saves a COUNT query. Otherwise None."""
        return sum(row["count"] for row in self._counts) if self.is_empty else None

    @property
    def colleges(self) -> list[tuple[FilterChoice, int]]:
        """The colleges that have members, each with its number of members."""
        return self._choices("period__college__order", "period__college__name", "period__college__slug")

    @property
    def types(self) -> list[tuple[FilterChoice, int]]:
        """The organisation types that have members, each with its number of members."""
        names = (f"organisation__type__{name}" for name in ("order", "label", "code"))
        return self._choices(*names)

    @cached_property
    def departments(self) -> list[Department]:
        return list(network_departments())

    @cached_property
    def chosen_college(self) -> FilterChoice | None:
        return get_chosen("Collège", self.college, dict(self.colleges), attrgetter("code"))

    @cached_property
    def chosen_type(self) -> FilterChoice | None:
        return get_chosen("Type", self.type, dict(self.types), attrgetter("code"))

    @cached_property
    def chosen_department(self) -> Department | None:
        return get_chosen("Département", self.department, self.departments, attrgetter("code"))

    @property
    def is_filtered(self) -> bool:
        return bool(self.chosen_college or self.chosen_department or self.chosen_type)

    @property
    def is_empty(self) -> bool:
        return not (self.text or self.is_filtered)

    @property
    def summary(self) -> str:
        """The search criteria as text, for example: « foix », Usagers, Ariège."""
        chosen = [self.chosen_college, self.chosen_type, self.chosen_department]
        words = [f"« {self.text} »"] if self.text else []
        return ", ".join([*words, *(str(item) for item in chosen if item)])

    @property
    def sources(self) -> list[str]:
        """The public registers that the members' data comes from, credited under the map."""
        return get_public_sources(row["organisation__source"] for row in self._counts)

    @cached_property
    def _counts(self) -> list[dict]:
        """The number of members for each combination of college, type and source, in one query."""
        college = ("period__college__order", "period__college__name", "period__college__slug")
        kind = ("organisation__type__order", "organisation__type__label", "organisation__type__code")
        rows = _with_period(Membership.objects.active()).order_by()
        return list(rows.values(*college, *kind, "organisation__source").annotate(count=Count("pk")))

    def _choices(self, *fields: str) -> list[tuple[FilterChoice, int]]:
        counts = Counter()
        for row in self._counts:
            if row[fields[-1]]:
                counts[FilterChoice(*(row[field] for field in fields))] += row["count"]
        return sorted(counts.items())


def get_public_sources(source_names: Iterable[str]) -> list[str]:
    """Return the distinct sources that are public registers. Sources typed by staff are internal."""
    return sorted(registers.PUBLIC_REGISTER_NAMES.intersection(source_names))


def _in_department(department: Department) -> Q:
    """Return the condition that a member, or one of its open sites, is in a department."""
    sites = Organisation.objects.filter(
        closed_on=None, department=department, parent=OuterRef("organisation")
    )
    return Q(organisation__department=department) | Exists(sites)
