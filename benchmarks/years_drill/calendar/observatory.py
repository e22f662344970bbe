"""Tumour boards, the counts of their meetings, and the yearly report."""

import json
from datetime import timedelta

from association.membership.models import Membership
from association.organisations.models import TumourSite
from benchmarks.years_drill.calendar.steps import choose, expect, press, take_step
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.pages import Refused, url
from care.models import TumorBoard, ValidationBatch
from cms.backoffice.roles import Role
from observatory.reports.models import Edition, Report
from observatory.uploads.models import MeetingCount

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


def add_organ(drill: Drill) -> None:
    """Have a board take on one more organ, from today."""
    board = choose(drill, TumorBoard.objects.public().order_by("pk"), "tumour board")
    others = TumourSite.objects.filter(in_use=True).exclude(pk__in=board.sites.all()).order_by("order", "pk")
    sites = [*board.sites.order_by("pk"), choose(drill, others[:BOARD_COUNT], "other organ")]
    drill.as_role(Role.DIRECTORY_MANAGER).submit(url("tumorboard:modifier", board), {"sites": sites})
    validate_directories(drill)


def upload_counts(drill: Drill, *, is_regional: bool = False) -> list[dict]:
    """Send and return the counts of the last weeks' meetings, as the page does once it has read a file."""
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
    options = {"is_unusual_confirmed": True, "is_regional": is_regional}
    page = manager.submit(preview.form(field="displayed_version"), options, fill=False)
    if not page.has_acted:  # Changing the source of the file shows its preview again.
        manager.submit(page.form(field="displayed_version"), options, fill=False)
    return rows


def upload_regional_export(drill: Drill) -> None:
    """Send the regional export of the DCC, before or after the 3Cs' counts of the same days. It prevails."""
    uploads = {
        is_regional: upload_counts(drill, is_regional=is_regional)
        for is_regional in drill.random.sample([True, False], 2)
    }
    for row in uploads[True]:
        counts = MeetingCount.objects.filter(board=row["board"], on=row["day"], replaced_by=None)
        cases = list(counts.filter(extract__withdrawn_on=None).values_list("cases", flat=True))
        expect(drill, cases == [row["cases"]], "regional export is not counted", f"{row}, counted: {cases}")


def draft_report(drill: Drill, year: int) -> None:
    """Create a report, which must start from the plan of the last one, and give it a chapter of its own."""
    manager = drill.as_role(Role.NETWORK_ADMINISTRATOR)
    former = Report.objects.filter(year=year - 1).first()
    manager.submit(url("report:add"), {"year": year})
    report = Report.objects.get(year=year)
    if former:
        before, after = _get_own_chapters(former), _get_own_chapters(report)
        expect(drill, before == after, "report forgets its plan", f"{before} in {year - 1}, then {after}.")
    title = drill.values.title()
    manager.submit(url("report:add_chapter", report), {"title": title})
    chapter = report.chapters.get(title=title)
    manager.submit(url("report:chapter", chapter), {"text": drill.values.sentence()})
    manager.submit(url("report:arrange_chapter", chapter), {"title": drill.values.title(), "after": ""})


def _get_own_chapters(report: Report) -> list[str]:
    chapters = report.chapters.filter(topic__startswith="libre", is_included=True)
    return list(chapters.order_by("position").values_list("title", flat=True))


def publish_report(drill: Drill, year: int) -> None:
    """Freeze the report of a year as it stands, publish it, and send it to the members and the authority."""
    manager = drill.as_role(Role.NETWORK_ADMINISTRATOR)
    if not Report.objects.filter(year=year).exists():
        take_step(drill, draft_report, year)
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
