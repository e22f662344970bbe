"""The validity period and status of a declaration of interests."""

from datetime import date, timedelta
from typing import Literal

EXPIRY_NOTICE_PERIOD = timedelta(days=30)


def get_declaration_expiry(declared_on: date) -> date:
    """Return the first day on which a declaration is no longer valid: one year after it was made.

    The Charte de l’expertise sanitaire (décret 2013-413) requires declarations to be kept up to date.
    """
    try:
        return declared_on.replace(year=declared_on.year + 1)
    except ValueError:  # Declared on 29 February.
        return date(declared_on.year + 1, 3, 1)


def get_declaration_status(
    declared_on: date | None, until: date | None, on: date
) -> Literal["missing", "expired", "expiring", "valid"]:
    """Return the status of a declaration on a given day. "expiring" means within 30 days.

    Args:
        declared_on: None if the person has never made a declaration.
        until: The first day on which it is no longer valid, or None if there is no declaration.
    """
    if declared_on is None or until is None or declared_on > on:
        return "missing"
    if until <= on:
        return "expired"
    return "expiring" if until - on <= EXPIRY_NOTICE_PERIOD else "valid"
