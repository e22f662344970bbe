"""Display of the legal formality (declaration or authorisation) required of a company before it pays."""

from __future__ import annotations

from typing import TYPE_CHECKING

from cms.core.dated import today
from cms.core.french import french_date
from training.charter.rules.legal_filing import FilingKind, RequiredFiling

if TYPE_CHECKING:
    from training.charter.models import FundingLine


REGIME_LABELS = {FilingKind.DECLARATION: "Déclaration", FilingKind.AUTHORISATION: "Autorisation"}
#: What to do while a company is late with its filing. It has no full stop, as in a cell of a table.
LATE_FILING_ADVICE = (
    "Le réseau peut signer et publier, mais ne doit accepter ni argent ni avantage d’une entreprise tant "
    "qu’elle n’a pas régularisé"
)


def describe_legal_route(line: FundingLine, route: RequiredFiling) -> str:
    """Describe a line's legal formality in French, including whether it is late.

    For example: « Autorisation déposée le 3 janvier 2027 ». A missed deadline says what to do.
    """
    if route.regime == FilingKind.NONE:
        return "Aucune"
    label = REGIME_LABELS[route.regime]
    if route.deadline is None:
        return f"{label}, date à fixer"
    late = route.is_late(today(), line.filed_on)
    if line.filed_on:
        return f"{label} déposée le {french_date(line.filed_on)}{', hors délai' if late else ''}"
    deadline = french_date(route.deadline)
    if not late:
        return f"{label} à déposer par l’entreprise avant le {deadline}"
    return (
        f"{label} que l’entreprise devait déposer avant le {deadline}, auprès de l’ordre ou de l’ARS. "
        f"Demandez-lui si c’est fait et notez la date dans « Suivi ». {LATE_FILING_ADVICE}"
    )
