"""The filing required before a company gives a benefit: a declaration or an authorisation request.

Source: Code de la santé publique, L1453-8 ff. The amounts and notice periods are set by ministerial order, so
they are dated rows (LegalFigure) rather than constants.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import StrEnum

from dateutil.relativedelta import relativedelta

from association.records.working_days import working_days_before


class FilingKind(StrEnum):
    NONE = "none"
    DECLARATION = "declaration"
    AUTHORISATION = "authorisation"


@dataclass(frozen=True)
class FilingFigures:
    """The legal figures in force on a given date.

    Attributes:
        limit: Euros above which an authorisation is required, or None if unknown.
        declaration_days: Notice for a declaration, in working days before the benefit.
        authorisation_months: Notice for an authorisation request, in months before the benefit.
    """

    limit: Decimal | None
    declaration_days: int
    authorisation_months: int


@dataclass(frozen=True)
class RequiredFiling:
    """The filing required for a benefit.

    Attributes:
        deadline: The last day to file. None if no filing is required or the date of the benefit is unknown.
    """

    regime: FilingKind
    limit: Decimal | None = None
    deadline: date | None = None

    def is_late(self, today: date, filed_on: date | None = None) -> bool:
        """Return whether it was filed after the deadline, or is overdue and still not filed."""
        return self.deadline is not None and (filed_on or today) > self.deadline


def get_required_filing(
    amount: Decimal, given_on: date | None, figures: FilingFigures, department: str | None = None
) -> RequiredFiling:
    """Return the filing that a company's benefit requires, with its deadline.

    An amount up to the limit needs a declaration. A higher amount, or an unknown limit, needs an
    authorisation.

    Args:
        given_on: The date of the benefit, or None if it is not known yet.
        department: INSEE code of the department whose public holidays are not working days.
    """
    declared = figures.limit is not None and amount <= figures.limit
    regime = FilingKind.DECLARATION if declared else FilingKind.AUTHORISATION
    if given_on is None:
        return RequiredFiling(regime, figures.limit)
    if declared:
        return RequiredFiling(
            regime, figures.limit, working_days_before(given_on, figures.declaration_days, department)
        )
    return RequiredFiling(
        regime, figures.limit, given_on - relativedelta(months=figures.authorisation_months)
    )
