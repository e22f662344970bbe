"""A closed year reads each month as it did the month before, unless somebody has corrected it on purpose."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.checks.agreement import activity, members
from benchmarks.years_drill.checks.agreement.figures import Figure, compare
from benchmarks.years_drill.checks.screens import open_page, read_export, read_table
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.kinds import SUPERUSER
from benchmarks.years_drill.pages import Page, url

CLOSING_TABLES = ("Balance âgée", "Mouvements du compte clients", "Totaux par compte")
REOPENING = "finance_reopen_year"
PAST_CORRECTION = "tumorboard:corriger-le-passe"
#: The actions that correct who was a member, or rename a college, and ask for no date.
MEMBER_CORRECTIONS = (
    "college:edit",
    "life_event_cancel",
    "life_event_correct",
    "membership:supprimer",
    "merging_compare",
    "merging_undo",
    "imports:undo",
)


def check_closed_years(drill: Drill) -> None:
    staff = drill.as_role(SUPERUSER)
    for year in range(drill.start.year, drill.today.year):
        closing = open_page(staff, url("finance_closing", annee=year))
        if "Cet exercice est clôturé" not in closing.text:
            continue
        accounts = _read_accounts(staff, closing, year)
        read_again(drill, Figure.CLOSED_ACCOUNTS, year, accounts, basis=drill.performed[REOPENING])

        colleges = members.read_report(staff, date(year, 12, 31))
        corrections = [drill.backdatings[year], *(drill.performed[kind] for kind in MEMBER_CORRECTIONS)]
        read_again(drill, Figure.CLOSED_MEMBERS, year, colleges, basis=corrections)

        if meetings := activity.read_meetings(staff, year):
            # A late or withdrawn upload changes the meetings, and with them the figures.
            counts = sorted((row["Date"], row["Identifiant de la RCP"], row["Dossiers"]) for row in meetings)
            basis = (counts, drill.performed[PAST_CORRECTION])
            read_again(drill, Figure.CLOSED_ACTIVITY, year, activity.read_organs(staff, year), basis=basis)


def _read_accounts(staff: Browser, closing: Page, year: int) -> dict[str, object]:
    """Return the rows of the closing's tables, and the balance and the age of each open item."""
    rows = [row for heading in CLOSING_TABLES for row in read_table(closing, heading)]
    items = read_export(staff, url("finance_closing", annee=year, export="csv"))
    accounts: dict[str, object] = {label: cells for label, *cells in rows}
    return accounts | {row["Pièce"]: [row["Échéance"], row["Retard"], row["Solde"]] for row in items}


def read_again(drill: Drill, figure: Figure, year: int, reading: Mapping[str, Any], basis: object) -> None:
    """Compare a reading with the last one, if its `basis`, which a correction changes, is still the same."""
    readings = drill.notes.setdefault("closed years", {})
    former_basis, former = readings.get((figure, year), (None, None))
    if former is not None and former_basis == basis:
        compare(drill, figure, {"one month": former, "the next": reading})
    readings[figure, year] = (basis, reading)
