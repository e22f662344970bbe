"""Site traffic: Oncomip's figures for 2010 to 2015, and a year of fictitious counts.

The historical figures come from slides that Oncomip presented in 2016. The counts are deterministic.
"""

from datetime import timedelta

from dateutil.relativedelta import relativedelta
from django.utils import timezone
from wagtail.documents.models import Document
from wagtail.models import Page

from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.search.failed_searches import add_failed_searches
from cms.site.traffic.downloads import DOCUMENT_KIND_CODE
from cms.site.traffic.models import Downloads, HistoricalFigure, MonthlyVisitors, PageVisits
from demo.size import by_size
from demo.utils.randomness import seeded_random

SOURCE = "Oncomip, présentation de 2016 (données 2015)"
Measure = HistoricalFigure.Measure
EARLIER = {
    Measure.VISITORS: {2010: 2543, 2011: 3766, 2012: 5144, 2013: 7817, 2014: 10187, 2015: 12438},
    Measure.DOWNLOADS: {2015: 389_622},
    Measure.DOCUMENTS: {2015: 1174},
    Measure.NEWS: {2015: 214},
}
MONTHS = 12
#: The days that have page views, as offsets from the first of the month.
VISIT_DAY_OFFSETS = (0, 4, 9, 14, 19, 24)


def create_traffic():
    """Create the historical figures, and twelve months of counts for the existing pages and documents."""
    this_month = timezone.localdate().replace(day=1)
    months = [this_month - relativedelta(months=back) for back in range(MONTHS - 1, -1, -1)]
    HistoricalFigure.objects.bulk_create(_iter_historical_figures())
    PageVisits.objects.bulk_create(_iter_visits(months))
    Downloads.objects.bulk_create(_iter_downloads(months))
    MonthlyVisitors.objects.bulk_create(_iter_visitors(months[:-1]))
    add_failed_searches({"postiche": 14, "cure thermale": 9, "droit à l’oubli": 6, "onco-coiffure": 2})


def _iter_historical_figures():
    for measure, years in EARLIER.items():
        for year, value in years.items():
            yield HistoricalFigure(measure=measure, year=year, value=value, source=SOURCE)


def _iter_visits(months):
    """Yield daily views for each public page, higher for pages closer to the home page."""
    today = timezone.localdate()
    offsets = by_size(small=VISIT_DAY_OFFSETS[:1], full=VISIT_DAY_OFFSETS)
    for page in filter_public_pages(Page.objects.filter(depth__gt=1)).order_by("path"):
        rng = seeded_random(f"visites {page.url_path}")
        usual = rng.randint(8, 60) * 12 // page.depth**2 + 2
        for rank, month in enumerate(months):
            for day in (month + timedelta(days=days) for days in offsets):
                if day <= today:
                    count = (usual + rank + rng.randint(0, usual)) * len(VISIT_DAY_OFFSETS) // len(offsets)
                    yield PageVisits(page=page, day=day, count=count)


def _iter_downloads(months):
    for document in Document.objects.order_by("title"):
        rng = seeded_random(f"téléchargements {document.title}")
        usual = rng.randint(15, 240)
        for month in months:
            yield Downloads(
                kind=DOCUMENT_KIND_CODE,
                object_id=document.pk,
                month=month,
                count=usual + rng.randint(0, usual // 2),
            )


def _iter_visitors(months):
    for rank, month in enumerate(months):
        estimate = 13_100 + 160 * rank + seeded_random(f"visiteurs {month:%m}").randint(0, 900)
        yield MonthlyVisitors(month=month, estimate=estimate, is_closed=True)
