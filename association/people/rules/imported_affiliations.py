"""Rules for merging a spreadsheet row into a person's affiliations.

Existing data is never overwritten. A row can start an affiliation, end one, or fill in missing values.
Anything else is reported as an error.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

from cms.core.french import UNKNOWN_DATE

OVERLAP_MESSAGE = "Ce poste est déjà enregistré pour une partie de ces dates."
START_DATE_REQUIRED_MESSAGE = (
    "La personne a déjà occupé ce poste : indiquez depuis quand elle l’occupe à nouveau."
)
#: The fields that a row may fill in when they are empty, with their labels for error messages.
FILLABLE_FIELDS = {"service": "service", "practice_mode": "mode d’exercice"}


@dataclass(frozen=True)
class AffiliationData:
    """An affiliation, either from the database or from a spreadsheet row.

    Attributes:
        start_on: None if the row gives no start date.
        key: The primary key, or None if it comes from a row.
    """

    organisation: int
    function: str
    start_on: date | None
    end_on: date | None = None
    service: str = ""
    practice_mode: str = ""
    key: int | None = None

    @property
    def effective_start_on(self) -> date:
        """The start date, or UNKNOWN_DATE, which is earlier than any real one."""
        return self.start_on or UNKNOWN_DATE


@dataclass
class AffiliationComparison:
    """The effect of one spreadsheet row on a person's affiliations.

    Attributes:
        target: The existing affiliation that the row refers to.
        changes: The changes to `target`, as {field: [old, new]}.
        to_create: The affiliation to create.
        reasons: French error messages that reject the row.
    """

    target: AffiliationData | None = None
    changes: dict = field(default_factory=dict)
    to_create: AffiliationData | None = None
    reasons: list = field(default_factory=list)


def compare_affiliation(
    existing: Iterable[AffiliationData], imported: AffiliationData
) -> AffiliationComparison:
    """Compare the affiliation in a spreadsheet row with the person's existing affiliations."""
    outcome = AffiliationComparison()
    same_position = [
        affiliation
        for affiliation in existing
        if (affiliation.organisation, affiliation.function) == (imported.organisation, imported.function)
    ]
    outcome.target = _find_matching_affiliation(same_position, imported)
    if outcome.target:
        _collect_changes(outcome, outcome.target, imported)
        return outcome
    new_affiliation = replace(imported, start_on=imported.effective_start_on)
    if new_affiliation.end_on and new_affiliation.end_on <= imported.effective_start_on:
        outcome.reasons.append("La date de fin doit être postérieure à la date de début.")
    elif any(_periods_overlap(affiliation, new_affiliation) for affiliation in same_position):
        outcome.reasons.append(OVERLAP_MESSAGE if imported.start_on else START_DATE_REQUIRED_MESSAGE)
    else:
        outcome.to_create = new_affiliation
    return outcome


def _find_matching_affiliation(
    candidates: list[AffiliationData], imported: AffiliationData
) -> AffiliationData | None:
    """Return the existing affiliation that a row refers to, or None.

    It has the same start date, or an unknown start date and the same end. If the row gives no start date, it
    is the open-ended one.
    """
    if imported.start_on:
        by_start_date = {affiliation.start_on: affiliation for affiliation in candidates}
        if imported.start_on in by_start_date:
            return by_start_date[imported.start_on]
        undated = by_start_date.get(UNKNOWN_DATE)
        if undated and undated.end_on == imported.end_on and _periods_overlap(undated, imported):
            return undated
        return None
    return next((affiliation for affiliation in candidates if affiliation.end_on is None), None)


def _collect_changes(
    outcome: AffiliationComparison, target: AffiliationData, imported: AffiliationData
) -> None:
    if imported.start_on and imported.start_on != target.start_on:
        outcome.changes["start_on"] = [target.start_on, imported.start_on]
    if imported.end_on and imported.end_on != target.end_on:
        if target.end_on:
            outcome.reasons.append(f"Ce poste est déjà terminé, le {target.end_on:%d/%m/%Y}.")
        elif imported.end_on <= target.effective_start_on:
            outcome.reasons.append("La date de fin doit être postérieure à la date de début.")
        else:
            outcome.changes["end_on"] = [None, imported.end_on]
    for name, label in FILLABLE_FIELDS.items():
        before = getattr(target, name)
        after = getattr(imported, name)
        if not after or after == before:
            continue
        if before:
            outcome.reasons.append(
                f"Un autre {label} est enregistré pour ce poste : saisissez le changement et sa date sur la "
                "fiche."
            )
        else:
            outcome.changes[name] = [before, after]


def _periods_overlap(first: AffiliationData, second: AffiliationData) -> bool:
    return (first.end_on is None or first.end_on > second.effective_start_on) and (
        second.end_on is None or first.effective_start_on < second.end_on
    )


def is_overlapping_affiliation(first: Mapping[str, Any], second: Mapping[str, Any]) -> bool:
    """Return whether two staged rows give the same organisation and function for overlapping periods.

    Staged dates are ISO strings, which sort like dates.
    """
    if any(first[name] != second[name] for name in ("organisation", "function")):
        return False
    return _periods_overlap(
        *(AffiliationData(0, "", row["start_on"], row["end_on"]) for row in (first, second))
    )
