"""The national quality standard that Qualiopi auditors use: 7 criteria and 33 indicators.

The wording is that of the annex to decree 2019-565 of 6 June 2019, as replaced by decree 2026-728 of 1 August
2026, in force since 1 November 2026. Before that there were 32 indicators (reading guide V9, 8 January 2024).
For a new version, update reference/indicators.csv, REFERENCE_VERSION_LABEL and this paragraph.
"""

from __future__ import annotations

import csv
from dataclasses import dataclass
from functools import cache
from pathlib import Path

INDICATORS_FILE = Path(__file__).resolve().parent / "reference" / "indicators.csv"
REFERENCE_VERSION_LABEL = (
    "Référentiel national qualité, décret n° 2026-728, en vigueur depuis le 1er novembre 2026"
)
CRITERION_TITLES = {
    1: "L’information du public",
    2: "Les objectifs et l’adaptation aux participants",
    3: "L’accueil, l’accompagnement, le suivi et l’évaluation",
    4: "Les moyens pédagogiques, techniques et d’encadrement",
    5: "La qualification des personnes qui forment",
    6: "L’inscription dans l’environnement professionnel",
    7: "Les avis et les réclamations",
}
#: The indicator scopes that do not apply to a network, each with the reason shown to users.
NOT_APPLICABLE_REASONS = {
    "certification": "Vos formations ne conduisent pas à une certification professionnelle.",
    "apprenticeship": "Vous ne formez ni apprentis ni alternants.",
    "work": "Vos formations n’ont pas de période en situation de travail.",
}


@dataclass(frozen=True)
class QualiopiIndicator:
    """A Qualiopi indicator. `title` is our own short name and `wording` is the text of the decree."""

    number: int
    criterion: int
    concerns: str
    title: str
    wording: str

    def __str__(self):
        return f"{self.number}. {self.title}"

    @property
    def not_applicable_reason(self) -> str:
        """Why the indicator does not apply to a network, or an empty string if it does."""
        return NOT_APPLICABLE_REASONS.get(self.concerns, "")


@cache
def get_indicators() -> dict[int, QualiopiIndicator]:
    """Return the indicators by number, in order."""
    with INDICATORS_FILE.open(encoding="utf-8", newline="") as file:
        rows = [
            QualiopiIndicator(**row | {"number": int(row["number"]), "criterion": int(row["criterion"])})
            for row in csv.DictReader(file, delimiter=";")
        ]
    return {row.number: row for row in rows}
