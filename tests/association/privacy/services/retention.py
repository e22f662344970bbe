"""How the case of a retention rule is written. test_retention_rules.py runs them all."""

from dataclasses import dataclass, field
from datetime import date, datetime

from dateutil.relativedelta import relativedelta

from tests.association.privacy.services.factories import create_row

#: {rule code: (its default period, the function that builds its Case)}
CASES = {}


@dataclass
class Bounds:
    """The times and the days on either side of the start of a period."""

    expired_at: datetime
    kept_at: datetime
    expired_on: date
    kept_on: date


@dataclass
class Case:
    """What a purge must do.

    Attributes:
        expired: The rows that the rule finds, and no others.
        kept: Rows of any table that must not change.
        anonymised: The values of the expired rows after the purge. Without them, the rows are deleted.
        also_deleted: The rows that go with the expired ones.
    """

    expired: list
    kept: list
    anonymised: dict = field(default_factory=dict)
    also_deleted: list = field(default_factory=list)


def case(code, **period):
    def register(build):
        CASES[code] = relativedelta(**period), build
        return build

    return register


def add_simple_case(code, label, column, **period):
    """Add the case of a rule that deletes the rows of a table according to one date."""

    @case(code, **period)
    def build(bounds):
        is_day = column.endswith(("_on", "_until", "file_date"))
        dates = (bounds.expired_on, bounds.kept_on) if is_day else (bounds.expired_at, bounds.kept_at)
        expired, kept = (create_row(label, **{column: value}) for value in dates)
        return Case([expired], [kept])
