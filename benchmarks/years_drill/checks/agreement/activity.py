"""The activity of the tumour boards is the same on its screen, in its export and on the dashboard."""

from collections import defaultdict
from datetime import date
from decimal import Decimal

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.checks.agreement.figures import Figure, compare, compare_values
from benchmarks.years_drill.checks.screens import (
    Row,
    add_up,
    open_page,
    parse_number,
    read_export,
    read_number,
    read_table,
)
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.kinds import SUPERUSER
from benchmarks.years_drill.pages import url

#: The label of each measure on the dashboard, by its label on the screen and in the export.
MEASURES = {"Séances": "Séances de RCP", "Dossiers": "Dossiers présentés en RCP"}
SEVERAL_ORGANS = "Plusieurs localisations"
NO_SINGLE_ORGAN = "Sans localisation, ou en ayant changé"


def _get_url(year: int, **query: str) -> str:
    """Return the screen of a year. It is its own reference, so that every meeting is comparable."""
    first = date(year, 1, 1)
    last = date(year, 12, 31)
    return url("observatory_activity", du=first, au=last, reference_du=first, reference_au=last, **query)


def read_meetings(staff: Browser, year: int) -> list[Row]:
    return [row for row in read_export(staff, _get_url(year, export="csv")) if row["Période"] == "Étudiée"]


def read_organs(staff: Browser, year: int) -> dict[str, Decimal]:
    """Return the cases of each organ, as the screen gives them."""
    rows = read_table(open_page(staff, _get_url(year)), "Dossiers : détail par localisation")
    return {organ: parse_number(cases) for organ, _, cases, *_ in rows}


def check_activity(drill: Drill) -> None:
    staff = drill.as_role(SUPERUSER)
    for year in range(drill.start.year, drill.today.year + 1):
        if meetings := read_meetings(staff, year):
            _compare_totals(staff, year, meetings)
            _compare_organs(staff, year, meetings)


def _compare_totals(staff: Browser, year: int, meetings: list[Row]) -> None:
    table = read_table(open_page(staff, _get_url(year)), "Tous les chiffres transmis")
    shown = {measure: total for measure, total, _ in table}
    dashboard = open_page(staff, url("observatory_dashboard", annee=year))
    for measure, label in MEASURES.items():
        totals = {
            "the export": add_up(meetings, measure),
            "the screen": parse_number(shown[measure]),
            "the dashboard": read_number(dashboard, label),
        }
        compare_values(staff.drill, Figure.ACTIVITY, f"{measure}, {year}", totals)


def _compare_organs(staff: Browser, year: int, meetings: list[Row]) -> None:
    """Compare the cases of each organ.

    The screen compares periods board by board, so it sets apart one whose organs changed within the year.
    Only the total can then agree.
    """
    exported: dict[str, Decimal] = defaultdict(Decimal)
    for row in meetings:
        organs = row["Localisations"] or NO_SINGLE_ORGAN
        exported[SEVERAL_ORGANS if ", " in organs else organs] += parse_number(row["Dossiers"])
    shown = read_organs(staff, year)
    if NO_SINGLE_ORGAN in shown:
        totals = {"the export": sum(exported.values()), "the screen": sum(shown.values())}
        compare_values(staff.drill, Figure.ACTIVITY_BY_ORGAN, f"all organs, {year}", totals)
    else:
        compare(staff.drill, Figure.ACTIVITY_BY_ORGAN, {"the export": exported, "the screen": shown})
