"""Breakdowns of group members by specialty, facility, department, profession and gender."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

DOCTOR_PROFESSION_CODE = "10"  # The profession code of doctors in the RPPS register.

PALLIATIVE_CARE_KEY = "palliative"
OTHERS_KEY = "others"
OUTSIDE_KEY = "outside"
UNKNOWN_KEY = "unknown"

#: The specialty families used in the network's statistics, in display order.
SPECIALTY_FAMILY_LABELS = {
    "oncology": "Oncologues et radiothérapeutes",
    "medical": "Spécialités médicales",
    "surgical": "Spécialités chirurgicales",
    "imaging": "Radiologie et médecine nucléaire",
    "pathology": "Anatomopathologie",
    PALLIATIVE_CARE_KEY: "Soins palliatifs",
    OTHERS_KEY: "Pharmaciens, infirmiers, psychologues…",
    UNKNOWN_KEY: "Spécialité non renseignée",
}

#: A doctor with several specialties is counted in the first matching family, which is the most specific.
FAMILY_PRECEDENCE = ("oncology", "surgical", "imaging", "pathology", "medical")

FACILITY_TYPE_LABELS = {
    "chu": "CHU",
    "private": "Établissements privés",
    "ch": "Centres hospitaliers",
    "clcc": "CLCC",
    "other": "Autres établissements",
    OUTSIDE_KEY: "Hors établissement",
    UNKNOWN_KEY: "Sans organisation connue",
}

#: The network computes percentages over the people who work in a facility, so these categories have none.
CATEGORIES_WITHOUT_PERCENTAGE = frozenset({OUTSIDE_KEY, UNKNOWN_KEY})

#: Maps organisation type codes to facility categories. Other facility types are counted as "other".
FACILITY_TYPES = {
    "chu": "chu",
    "clcc": "clcc",
    "ch": "ch",
    "hopital-proximite": "ch",
    "clinique": "private",
    "espic": "private",
    "radiotherapie": "private",
}

GENDER_LABELS = {"f": "Femmes", "m": "Hommes", UNKNOWN_KEY: "Non renseigné"}

NO_PROFESSION = "Profession non renseignée"
NO_DEPARTMENT = "Département non renseigné"


@dataclass(frozen=True)
class MemberProfile:
    """The categories in which one group member is counted."""

    family: str
    facility: str
    department: str
    profession: str
    gender: str


@dataclass(frozen=True)
class BreakdownRow:
    """A row of a breakdown: a number of people and, if it has one, a whole percentage."""

    label: str
    count: int
    percent: int | None


@dataclass(frozen=True)
class MemberBreakdown:
    """A split of all the members by one criterion. The counts add up to the number of members."""

    key: str
    title: str
    parts: tuple[BreakdownRow, ...]

    @property
    def total(self) -> int:
        return sum(part.count for part in self.parts)


def get_specialty_family(
    *, palliative_care: bool, professions: Collection[str], families: Collection[str]
) -> str:
    """Return the key in SPECIALTY_FAMILY_LABELS of the single family in which a person is counted.

    Palliative care, which has no code of its own, takes precedence. A doctor is counted by specialty. Other
    professions are counted with the pharmacists, nurses and psychologists.

    Args:
        professions: The codes of the person's professions.
        families: The families of the person's specialties.
    """
    if palliative_care:
        return PALLIATIVE_CARE_KEY
    if professions and DOCTOR_PROFESSION_CODE not in professions:
        return OTHERS_KEY
    return next((family for family in FAMILY_PRECEDENCE if family in families), UNKNOWN_KEY)


def get_facility_category(type_code: str | None, *, is_facility: bool) -> str:
    """Return the key in FACILITY_TYPE_LABELS of the category in which an organisation is counted.

    Args:
        type_code: The code of the organisation's type. None if there is no organisation, "" if it has no
            type.
        is_facility: Whether that type is a health facility. An association or a 3C is not.
    """
    if type_code is None:
        return UNKNOWN_KEY
    return FACILITY_TYPES.get(type_code, "other") if is_facility else OUTSIDE_KEY


def compute_percentages(counts: Sequence[int]) -> list[int]:
    """Convert counts to whole percentages that add up to 100, by the largest remainder method.

    If all the counts are 0, all the percentages are 0.
    """
    total = sum(counts)
    if not total:
        return [0] * len(counts)
    floors = [count * 100 // total for count in counts]
    remainders = sorted(range(len(counts)), key=lambda rank: (-(counts[rank] * 100 % total), rank))
    for rank in remainders[: 100 - sum(floors)]:
        floors[rank] += 1
    return floors


def build_breakdowns(profiles: Collection[MemberProfile]) -> list[MemberBreakdown]:
    """Return the breakdowns by family, facility, department, profession and gender."""
    return [
        _build_in_label_order("family", "Familles de spécialités", SPECIALTY_FAMILY_LABELS, profiles),
        _build_in_label_order(
            "facility", "Types d’établissement", FACILITY_TYPE_LABELS, profiles, CATEGORIES_WITHOUT_PERCENTAGE
        ),
        _build_by_count("department", "Départements", NO_DEPARTMENT, profiles),
        _build_by_count("profession", "Professions", NO_PROFESSION, profiles),
        _build_in_label_order("gender", "Genre", GENDER_LABELS, profiles),
    ]


def _build_in_label_order(
    key: str,
    title: str,
    labels: Mapping[str, str],
    profiles: Collection[MemberProfile],
    without_share: Collection[str] = frozenset(),
) -> MemberBreakdown:
    """Build a breakdown in label order, without empty unknown, outside or "other" rows."""
    counts = Counter(getattr(profile, key) for profile in profiles)
    shown = [value for value in labels if value not in (UNKNOWN_KEY, OUTSIDE_KEY, "other") or counts[value]]
    rows = [(labels[value], counts[value], value not in without_share) for value in shown]
    return _build_breakdown(key, title, rows)


def _build_by_count(
    key: str, title: str, unknown_label: str, profiles: Collection[MemberProfile]
) -> MemberBreakdown:
    """Build a breakdown with the largest count first and the unknown value last."""
    counts = Counter(getattr(profile, key) for profile in profiles)
    order = sorted(counts, key=lambda value: (not value, -counts[value], value))
    return _build_breakdown(key, title, [(value or unknown_label, counts[value], True) for value in order])


def _build_breakdown(key: str, title: str, rows: Sequence[tuple[str, int, bool]]) -> MemberBreakdown:
    """Build a breakdown from (label, count, whether the row has a percentage) tuples."""
    percents = iter(compute_percentages([count for _, count, has_percent in rows if has_percent]))
    parts = [
        BreakdownRow(label, count, next(percents) if has_percent else None)
        for label, count, has_percent in rows
    ]
    return MemberBreakdown(key, title, tuple(parts))
