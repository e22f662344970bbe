"""Composition statistics of working groups, in three queries. Each person is counted once."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from django.db.models import CharField, Model, QuerySet, Value
from django.db.models.functions import Cast, Coalesce

from association.groups.models.groups import WorkingGroup
from association.groups.models.roles import GroupRole
from association.groups.rules.composition import (
    UNKNOWN_KEY,
    MemberBreakdown,
    MemberProfile,
    build_breakdowns,
    get_facility_category,
    get_specialty_family,
)
from association.organisations.models import OrganisationType
from association.people.models import Affiliation, Person
from cms.core.dated import today

# A site without its own type or department takes that of its parent legal entity.
WORKPLACE_COLUMNS = (
    Coalesce("organisation__type__code", "organisation__parent__type__code"),
    Coalesce("organisation__type__family", "organisation__parent__type__family"),
    Coalesce("organisation__department__name", "organisation__parent__department__name"),
)


@dataclass(frozen=True)
class Composition:
    """The number of distinct members of some groups on a day, and their breakdowns."""

    on: date
    total: int
    breakdowns: list[MemberBreakdown]

    def get_breakdown(self, key: str) -> MemberBreakdown:
        """Return the breakdown by "family", "facility", "department", "profession" or "gender"."""
        return next(breakdown for breakdown in self.breakdowns if breakdown.key == key)


def get_member_roles(
    groups: QuerySet[WorkingGroup] | None = None, on: date | None = None
) -> QuerySet[GroupRole]:
    """Return the roles of the members of these groups (all by default) on a day.

    Guests and groups that are closed on that day are excluded.
    """
    groups = WorkingGroup.objects.all() if groups is None else groups
    roles = GroupRole.objects.active(on).excluding_guests()
    return roles.filter(group__in=groups.running(on).order_by().values("pk")).order_by()


def get_composition(groups: QuerySet[WorkingGroup] | None = None, on: date | None = None) -> Composition:
    """Return the composition of these groups (all by default) on a day.

    Roles, posts and groups are those of that day. Specialties, professions and gender have no history, so
    their current values are used.
    """
    on = on or today()
    participants = get_member_profiles(get_member_roles(groups, on), on)
    return Composition(on, len(participants), build_breakdowns(participants))


def get_member_profiles(roles: QuerySet[GroupRole], on: date) -> list[MemberProfile]:
    """Return one MemberProfile per distinct person who holds these roles."""
    people = roles.values("person")
    attributes, workplaces = _load_role_data(roles)
    workplaces = _load_main_workplaces(people, on) | workplaces
    professions, families = _load_disciplines(people)
    profiles = []
    for person, (palliative_care, gender) in attributes.items():
        type_code, family, department = workplaces.get(person, (None, None, None))
        practised = professions.get(person, {})
        profiles.append(
            MemberProfile(
                family=get_specialty_family(
                    palliative_care=palliative_care,
                    professions=practised.keys(),
                    families=set(families.get(person, {}).values()),
                ),
                facility=get_facility_category(
                    type_code, is_facility=family == OrganisationType.Family.FACILITY
                ),
                department=department or "",
                profession=next(iter(practised.values()), ""),
                gender=gender or UNKNOWN_KEY,
            )
        )
    return profiles


def _load_role_data(
    roles: QuerySet[GroupRole],
) -> tuple[dict[int, tuple[bool, str]], dict[int, list[str | None]]]:
    """Return, by person id, (palliative care, gender), and the workplace if a role names an organisation."""
    attributes = {}
    workplaces = {}
    columns = ("person__palliative_care", "person__gender", "organisation")
    rows = roles.order_by("start_on", "pk").values_list("person", *columns, *WORKPLACE_COLUMNS)
    for person, palliative_care, gender, organisation, *workplace in rows:
        attributes[person] = (palliative_care, gender)
        if organisation:
            workplaces.setdefault(person, workplace)
    return attributes, workplaces


def _load_main_workplaces(people: QuerySet, on: date) -> dict[int, list[str | None]]:
    """Return, by person id, the WORKPLACE_COLUMNS of their main post on a day."""
    posts = Affiliation.objects.active(on).filter(person__in=people).order_by("-main", "-start_on", "pk")
    workplaces = {}
    for person, *workplace in posts.values_list("person", *WORKPLACE_COLUMNS):
        workplaces.setdefault(person, workplace)
    return workplaces


def _load_disciplines(people: QuerySet) -> tuple[dict[int, dict[str, str]], dict[int, dict[str, str]]]:
    """Return, by person id, {profession code: label} and {specialty code: family}, in display order."""
    professions = _build_union_query(Person.professions.through, people, "profession", "label")
    specialties = _build_union_query(Person.specialties.through, people, "specialty", "family")
    by_kind = {"profession": {}, "specialty": {}}
    for _, code, kind, person, value in sorted(professions.union(specialties, all=True).order_by()):
        by_kind[kind].setdefault(person, {})[code] = value
    return by_kind["profession"], by_kind["specialty"]


def _build_union_query(through: type[Model], people: QuerySet, name: str, value: str) -> QuerySet:
    """Build one side of the SQL UNION. Both sides must have the same columns and types."""
    kind = Value(name, output_field=CharField())
    columns = (f"{name}__order", f"{name}__code", kind, "person", Cast(f"{name}__{value}", CharField()))
    return through.objects.filter(person__in=people).order_by().values_list(*columns)
