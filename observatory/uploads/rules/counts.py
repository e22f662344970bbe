"""Conversion of a row's values into meeting counts, and summing of counts."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import NamedTuple

#: A meeting above these numbers is unusual, and the uploader is asked to check it.
MANY_CASES = 150
MANY_PHYSICIANS = 60
#: A quorum needs at least three specialties (Code de la santé publique, D. 6124-131).
MIN_QUORUM_PHYSICIANS = 3


class Counts(NamedTuple):
    """The counts of one or several meetings. None means unknown, which differs from 0.

    Attributes:
        meetings: The number of meetings held. For a single meeting, 1 if it was held and 0 if not.
        physicians: Attendances, summed over the meetings.
        quorums: The number of meetings that reached their quorum.
    """

    meetings: int | None = None
    cases: int | None = None
    first_presentations: int | None = None
    new_patients: int | None = None
    recorded: int | None = None
    discussed: int | None = None
    physicians: int | None = None
    quorums: int | None = None


ZERO_COUNTS = Counts(*[0] * len(Counts._fields))


@dataclass(frozen=True)
class CheckedCounts:
    counts: Counts
    warnings: list[str]


def build_counts(values: Mapping[str, float | None], is_meeting: bool) -> CheckedCounts:
    """Return the counts of a row, and French warnings about doubtful values.

    A breakdown that contradicts the number of cases is treated as unknown.

    Args:
        values: The row's values, keyed by measure.
        is_meeting: Whether the row is a single meeting rather than the total of a period.
    """
    warnings = []
    cases = values.get("cases")
    recorded = values.get("recorded")
    discussed = values.get("discussed")
    if cases is not None and recorded is not None and discussed is not None and recorded + discussed != cases:
        warnings.append(
            "la somme des dossiers enregistrés et discutés diffère du total : ce détail est ignoré"
        )
        recorded = None
        discussed = None
    meetings = values.get("meetings", values.get("held"))
    if meetings is None and is_meeting and cases is not None:
        meetings = 1 if cases > 0 else 0
    if meetings == 0:
        warnings = ["séance non tenue : ses dossiers ne sont pas comptés"] if cases else []
        return CheckedCounts(ZERO_COUNTS, warnings)
    parts = [values.get("first_presentations"), values.get("new_patients"), recorded, discussed]
    if cases is not None and any((part or 0) > cases for part in parts):
        warnings.append("un détail dépasse le nombre de dossiers : il est ignoré")
        parts = [None if (part or 0) > cases else part for part in parts]
    physicians = values.get("physicians")
    mean = values.get("mean_physicians")
    if physicians is None and mean is not None and meetings:
        physicians = mean * meetings
    quorums = values.get("quorum") if meetings == 1 else None
    numbers = (meetings, cases, *parts, physicians, quorums)
    counts = Counts(*(None if item is None else round(item) for item in numbers))
    if is_meeting:
        warnings += _get_meeting_warnings(counts)
    return CheckedCounts(counts, warnings)


def _get_meeting_warnings(counts: Counts) -> list[str]:
    warnings = []
    if counts.cases is None:
        warnings.append("nombre de dossiers inconnu : cette RCP ne sera pas comptée pour cette quinzaine")
    elif counts.cases > MANY_CASES:
        warnings.append(f"plus de {MANY_CASES} dossiers en une séance")
    if counts.physicians is not None:
        if counts.physicians > MANY_PHYSICIANS:
            warnings.append(f"plus de {MANY_PHYSICIANS} médecins en une séance")
        if counts.quorums and counts.physicians < MIN_QUORUM_PHYSICIANS:
            warnings.append(f"quorum atteint avec moins de {MIN_QUORUM_PHYSICIANS} médecins")
    return warnings


def sum_counts(meetings: Iterable[Counts]) -> Counts:
    """Sum counts field by field. A field is None if it is None in any of them. An empty input gives zeros."""
    values_by_field = zip(ZERO_COUNTS, *meetings, strict=True)
    sums = [None if None in values else sum(values) for values in values_by_field]
    return Counts(*sums)
