"""The figures that are read in several places, and the comparison of their readings."""

from collections.abc import Mapping
from enum import Enum
from typing import Any

from benchmarks.years_drill.engine import Drill

#: How many of the records that differ are printed.
PRINTED_KEYS = 4


class Figure(Enum):
    """A figure: its name in the output, and the month by which the calendar has given it a value."""

    OWED_ON_DOCUMENT = "sum owed on a document", 1
    OWED_BY_CUSTOMER = "sum owed by a customer", 1
    DUES_OWED = "dues owed by an organisation", 1
    CUSTOMERS_TOTAL = "balance of all customers", 1
    DUES_OF_YEAR = "dues of a year", 1
    DUES_CALLED = "total of the dues called", 1
    DUES_IN_ADVANCE = "dues called in advance", 1
    LATENESS = "lateness of an invoice", 1
    MEMBERS_BY_COLLEGE = "number of members of a college", 1
    MEMBERS = "number of members", 1
    SEATS_TAKEN = "number of seats taken", 3
    PEOPLE_ON_ORDER = "list of the people on an order", 6
    SPONSORSHIP = "amount of a sponsor", 6
    SPONSOR_INVOICES = "amount invoiced to a sponsor", 6
    ACTIVITY = "activity of a year", 6
    ACTIVITY_BY_ORGAN = "activity of an organ", 6
    CLOSED_ACCOUNTS = "account of a closed year", 13
    CLOSED_MEMBERS = "number of members of a closed year", 24
    CLOSED_ACTIVITY = "activity of a closed year", 24

    def __init__(self, label: str, first_month: int) -> None:
        self.label = label
        self.first_month = first_month


def compare(drill: Drill, figure: Figure, readings: Mapping[str, Mapping[str, Any]]) -> None:
    """Report each place whose reading differs from that of the first.

    Args:
        readings: For each place, the value of each record. One that a place does not list counts as zero.
    """
    (first_place, first), *others = readings.items()
    for place, other in others:
        keys = sorted({*first, *other})
        drill.comparisons[figure.label] += len(keys)
        pairs = {key: (first.get(key, 0), other.get(key, 0)) for key in keys}
        lines = [f"{key}: {left} against {right}" for key, (left, right) in pairs.items() if left != right]
        if lines:
            kind = f"{figure.label} differs between {first_place} and {place}"
            drill.report(kind, "\n".join(lines[:PRINTED_KEYS]))


def compare_values(drill: Drill, figure: Figure, key: object, values: Mapping[str, Any]) -> None:
    """Compare the values that several places give for one record."""
    compare(drill, figure, {place: {str(key): value} for place, value in values.items()})


def check_all_were_read(drill: Drill) -> None:
    """Report a figure that no check has had to compare, though the calendar should have provided it."""
    for figure in Figure:
        if drill.month >= figure.first_month and not drill.comparisons[figure.label]:
            drill.report(f"{figure.label} was never read", "No screen has shown it, so it is not tested.")
