"""Tumour boards, the counts of their meetings, and the yearly report."""

import json
from datetime import timedelta

from association.membership.models import Membership
from association.organisations.models import TumourSite
from benchmarks.years_drill.calendar.steps import choose, press, url
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.pages import Refused
from care.models import TumorBoard, ValidationBatch
from cms.backoffice.roles import Role
from observatory.reports.models import Edition, Report

AUTHORITY = "direction@ars.invalid"
BOARD_COUNT = 2
#: An upload covers this many weeks, which the interval between two uploads always exceeds.
WEEK_COUNT = 11
THURSDAY = 3


def create_boards(drill: Drill) -> None:
    for site in TumourSite.objects.filter(in_use=True).order_by("order", "pk")[:BOARD_COUNT]:
        host = choose(drill, Membership.objects.active().order_by("pk"), "member").organisation
        board = {"title": f"RCP {site}", "organisation": host, "sites": site, "phone": drill.values.phone()}
        drill.as_role(Role.DIRECTORY_MANAGER).submit(
            url("tumorboard:add"), board | {"schedule": "tous les jeudis, 17 h 30"}
        )
    drill.as_role(Role.OBSERVATORY_MANAGER).submit(url("indicator:install"))


def validate_directories(drill: Drill) -> None:
    """Submit the pending changes to the health authority, and record its approval."""
    manager = drill.as_role(Role.DIRECTORY_MANAGER)
    manager.submit(url("validationbatch:add"))
    batch = ValidationBatch.objects.latest("pk")
    manager.submit(url("validationbatch:envoyer", batch), {"to": AUTHORITY})
    with watching(drill, "/rcp/"):
        manager.submit(url("validationbatch:reponse", batch), {"on": drill.today})


def upload_counts(drill: Drill) -> None:
    """Send the counts of the last weeks' meetings, as the page does once it has read a file."""
    last = drill.today - timedelta(days=(drill.today.weekday() - THURSDAY - 1) % 7 + 1)
    rows = [
        {"line": 1, "board": board.pk, "day": str(last - timedelta(weeks=week)), "until": None}
        | {"cases": drill.random.randint(15, 25)}
        for board in TumorBoard.objects.public().order_by("pk")
        for week in range(WEEK_COUNT)
    ]
    manager = drill.as_role(Role.OBSERVATORY_MANAGER)
    manager.get(url("extract:deposit"))
    preview = press(manager, url("extract:deposit"), {"counts": json.dumps(rows)})
    manager.submit(preview.form(field="displayed_version"), {"is_unusual_confirmed": True}, fill=False)


def publish_report(drill: Drill, year: int) -> None:
    """Freeze the report of a year as it stands, publish it, and send it to the members and the authority."""
    manager = drill.as_role(Role.NETWORK_ADMINISTRATOR)
    if not Report.objects.filter(year=year).exists():
        manager.submit(url("report:add"), {"year": year})
    freeze = url("edition:freeze", "rapport", year)
    values = {"accepted": True, "reason": "Chiffres complétés"}
    try:
        manager.submit(freeze, values)
    except Refused:  # The first try brought the curves up to date, which the drill does only once a month.
        manager.submit(freeze, values)
    edition = Edition.objects.filter(kind="rapport", year=year).latest("pk")
    with watching(drill, "/observatoire/"):
        manager.submit(url("edition:publier", edition))
    manager.submit(url("edition:envoyer", edition), {"authorities": AUTHORITY})
