"""Test factories for tumor boards, their counts, sentinels and reports."""

from datetime import date, timedelta
from decimal import Decimal

from django.core.files.base import ContentFile
from django.utils.html import escape

from care.models import TumorBoard
from cms.requests.kinds import get_kind
from observatory.activity import rules
from observatory.activity import services as activity_services
from observatory.indicators.rules import Value
from observatory.indicators.services import install_default_indicators, record_value
from observatory.models import (
    Alert,
    Cycle,
    Extract,
    FinanceLine,
    FortnightTotal,
    Indicator,
    ObservatoryPage,
    Sentinel,
    Submission,
)
from observatory.reports.services.editions import freeze_edition, set_published
from observatory.reports.services.reports import attach_annex, open_report
from observatory.sentinels import services as sentinels_services
from observatory.sentinels.request_kinds import SentinelLink
from observatory.sentinels.rules import DURATION
from observatory.submissions import services as returns_services
from observatory.submissions.request_kinds import SubmissionLink
from observatory.uploads import services
from observatory.uploads.plans import ImportOptions
from observatory.uploads.rules.rows import CountsRow
from tests import factories
from tests.care import factories as care_factories
from tests.public_site import add_page

#: 11 to 24 January 2027, which has ten working days, like the same fortnight a year earlier.
NOW = rules.get_fortnight(date(2027, 1, 11))


def create_page(home):
    return add_page(home, ObservatoryPage(title="Observatoire", slug="observatoire"))


def create_board(title="RCP digestive", centre=None, organisation=None):
    """Create a public tumor board without planning its year of sessions, which is slow."""
    return TumorBoard.objects.create(
        directory="tumorboard", slug=f"rcp-comptee-{TumorBoard.objects.count()}", title=title, centre=centre,
        organisation=organisation or care_factories.create_facility(), validated_on=care_factories.LONG_AGO,
    )  # fmt: skip


def record_extract(meetings, first_on, last_on, column_types=("cases",), is_regional=False, **options):
    """Record (board, day, *values) tuples as an extract covering `first_on` to `last_on`."""
    rows = [
        CountsRow(tumor_board.pk, day, dict(zip(column_types, values, strict=True)))
        for tumor_board, day, *values in meetings
    ]
    choices = ImportOptions(first_on, last_on, is_regional=is_regional)
    return services.import_counts(rows=rows, choices=choices, **options)


def record_fortnights(counts, **options):
    """Record {fortnight: {board: cases}} as one extract. Each board meets once, on the first Thursday."""
    meetings = [
        (tumor_board, rules.first_day(number) + timedelta(days=3), cases)
        for number, board_counts in counts.items()
        for tumor_board, cases in board_counts.items()
    ]
    return record_extract(meetings, rules.first_day(min(counts)), rules.last_day(max(counts)), **options)


def record_year_2026(counts):
    """Record {board: cases} as one extract that covers all of 2026. Each board meets once, on 8 January."""
    meetings = [(tumor_board, date(2026, 1, 8), cases) for tumor_board, cases in counts.items()]
    return record_extract(meetings, date(2025, 12, 29), date(2027, 1, 10))


def create_three_centres():
    """Create three boards, each in its own 3C, with 1,000, 700 and 420 cases a year before NOW."""
    boards = [
        create_board(centre=care_factories.create_centre(display_name=f"3C {letter}")) for letter in "ABC"
    ]
    record_fortnights({NOW - 26: dict(zip(boards, (1000, 700, 420), strict=True))})
    return boards


def create_sentinel(organisation=None, email=None, role="holder"):
    person = factories.create_person(email=email or f"sentinelle{Sentinel.objects.count()}@exemple.invalid")
    return Sentinel.objects.create(
        organisation=organisation or care_factories.create_facility(),
        person=person,
        role=role,
        start_on=care_factories.LONG_AGO,
    )


def create_cycle(opened_on=None, **fields):
    """Create a survey that has asked nobody yet."""
    opened_on = opened_on or factories.today()
    return Cycle.objects.create(opened_on=opened_on, due_on=opened_on + DURATION, **fields)


def get_sentinel_link(sentinel):
    return SentinelLink(sentinel).path


def answer_survey(cycle, sentinel, **reported):
    """Record a sentinel's answer, given as theme=severity: answer_survey(cycle, sentinel, chirurgie=2)."""
    reported = {theme: (severity, "") for theme, severity in reported.items()}
    return sentinels_services.record_answer(
        cycle=cycle, organisation=sentinel.organisation, reported=reported, sentinel=sentinel
    )


def create_public_pages(home, text):
    """Publish a bulletin with one late board, a synthesis and a report, and return the public URLs."""
    create_page(home)
    first = create_board()
    second = create_board(centre=care_factories.create_centre(display_name=f"3C {text[:140]}"))
    last = rules.get_last_ended_fortnight(factories.today())
    record_fortnights({number: {first: 40 + number % 7, second: 20} for number in range(last - 60, last)})
    record_fortnights({last: {first: 41}})
    activity_services.publish_bulletin()
    cycle = create_cycle(factories.today() - timedelta(days=30))
    for _ in range(3):
        answer_survey(cycle, create_sentinel(), patients=2)
    sentinels_services.publish_synthesis(cycle=cycle, text=text)
    edition = create_published_report(factories.today().year - 1, text)
    subpaths = ("", "depuis-le-debut/", "methode/", f"sentinelles/{cycle.pk}/", f"rapports/{edition.pk}/")
    return [f"/observatoire/{path}" for path in subpaths]


def create_report(year, text="Une bonne année."):
    """Create a complete report."""
    annual_report = open_report(year=year)
    annual_report.chapters.filter(topic__in=("mot", "evaluation")).update(
        text=escape(text), written_at=factories.now()
    )
    FinanceLine.objects.create(report=annual_report, kind="subvention", label="ARS", actual=1000)
    attach_annex(report=annual_report, title="Comptes", file=ContentFile(b"%PDF-1.4 comptes", "comptes.pdf"))
    return annual_report


def create_published_report(year, text="Une bonne année."):
    create_report(year, text)
    edition = freeze_edition(kind="rapport", year=year, accepted=True)
    set_published(edition=edition, published=True)
    return edition


def create_indicator_value(code, year, *numbers, **fields):
    """Record a value of a default indicator."""
    fields = {"status": "connu", "source": "Essai"} | fields
    numbers = Value(*map(Decimal, numbers)) if numbers else None
    record_value(indicator=Indicator.objects.get(code=code), year=year, value=numbers, **fields)


def create_collection(*codes, year=2026):
    """Open a data collection due in 30 days."""
    install_default_indicators()
    due_on = factories.today() + timedelta(days=30)
    indicators = Indicator.objects.filter(code__in=codes)
    return returns_services.open_collection(title="Données", year=year, due_on=due_on, indicators=indicators)


def get_submission_link(submission):
    """Return the link to a submission, as sent to its first recipient."""
    organisations = type(submission.organisation).objects.filter(pk=submission.organisation_id)
    organisations.filter(email="").update(email="accueil@structure.invalid")
    recipients = get_kind(Submission).get_recipients([submission])[submission.pk]
    return SubmissionLink(submission, recipients[0].reader).path


def create_totals(counts, extract=None, **fields):
    """Insert {fortnight: {board: cases}} as complete totals, which is much quicker than an import."""
    day = care_factories.LONG_AGO
    extract = extract or Extract.objects.create(first_on=day, last_on=day, meetings=0, cases=0)
    fields = {"extract": extract, "days": 0, "is_complete": True, "meetings": 1} | fields
    FortnightTotal.objects.bulk_create(
        FortnightTotal(fortnight=number, board=board, cases=cases, **fields)
        for number, board_counts in counts.items()
        for board, cases in board_counts.items()
    )
    return extract


def create_alert(fortnight=NOW, scope="region", **fields):
    return Alert.objects.create(fortnight=fortnight, scope=scope, observed=1, expected=50, **fields)


def keep_indicators(*codes):
    """Delete the other default indicators, because a dashboard or a report computes all those it finds."""
    Indicator.objects.exclude(code__in=codes).delete()
