"""The members are as many in the lists, in the report, on the dashboard and on the public page."""

from collections import Counter
from datetime import date
from decimal import Decimal

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.checks.agreement.figures import Figure, compare, compare_values
from benchmarks.years_drill.checks.screens import add_up_by, open_page, read_export, read_number, read_text
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.kinds import SUPERUSER
from benchmarks.years_drill.pages import url


def read_report(staff: Browser, day: date) -> dict[str, Decimal]:
    """Return the number of members of each college on a day, from the report by college and department."""
    rows = read_export(staff, url("members_by_territory", le=day, export="csv"))
    return add_up_by(rows, "Collège", f"Au {day:%d/%m/%Y}")


def check_members(drill: Drill) -> None:
    staff = drill.as_role(SUPERUSER)
    rows = read_export(staff, url("organisation:index", export="csv"))
    active = Counter(row["Collège"] for row in rows if row["Adhésion"] == "Actif")
    colleges = read_export(staff, url("college:index", export="csv"))
    readings = {
        "the memberships": active,
        "the colleges": add_up_by(colleges, "Nom", "Membres actifs"),
        "the report": read_report(staff, drill.today),
    }
    compare(drill, Figure.MEMBERS_BY_COLLEGE, readings)

    dashboard = open_page(staff, url("observatory_dashboard", annee=drill.today.year))
    totals = {"the memberships": active.total(), "the dashboard": read_number(dashboard, "Membres")}
    if (page := drill.visitor().get("/adherents/")).status == 200:  # Staff may unpublish it.
        totals["the public page"] = int(read_text(page, r"(\d+) adhérents?\b"))
    compare_values(drill, Figure.MEMBERS, drill.today, totals)
