"""The public observatory page: bulletins, methodology, sentinel survey summaries and reports."""

from collections.abc import Iterable
from datetime import timedelta
from decimal import Decimal

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from wagtail.contrib.routable_page.models import RoutablePageMixin, path

from care.page_urls import get_public_page_url
from cms.core.dated import today
from cms.documents import exports
from cms.site.pages.layout.pagination import paginate
from cms.site.pages.models.base import IntroducedPage
from observatory.activity import charts, rules
from observatory.activity.models import Alert, Bulletin, ExcludedPeriod
from observatory.configuration import ObservatorySettings
from observatory.reports.downloads import download_edition_file
from observatory.reports.models import Edition
from observatory.reports.rendering import (
    get_coverage_table,
    get_figure_table,
    get_key_figures,
    get_reading_notes,
)
from observatory.sentinels.models import Cycle

COLUMN_HEADINGS = {
    "cases": "Dossiers",
    "first_presentations": "Premières présentations",
    "new_patients": "Nouveaux patients",
    "meetings": "Séances",
    "cases_a_meeting": "Dossiers par séance",
    "physicians_a_meeting": "Médecins par séance",
}
PER_PAGE = 26


def get_decimal_cells(row: dict, names: Iterable[str]) -> list[Decimal | None]:
    return [None if row[name] is None else Decimal(str(row[name])) for name in names]


def render_withdrawn(request: HttpRequest) -> HttpResponse:
    """Tell whoever was e-mailed a report or a summary why it is no longer online."""
    return render(request, "observatory/withdrawn.html", status=404)


class ObservatoryPage(RoutablePageMixin, IntroducedPage):
    OFFLINE = "La page « Observatoire » n’est pas encore en ligne : activez-la dans « Rubriques du site »."

    template = "observatory/bulletin.html"
    search_summary = (
        "Chaque quinzaine, le nombre de dossiers présentés aux réunions de concertation "
        "pluridisciplinaire (RCP)."
    )
    search_keywords = "observatoire, chiffres, statistiques, indicateurs, activité"
    cacheable_query_params = ("page",)
    max_count = 1
    sitemap_paths = ("bulletins/", "methode/", "sentinelles/", "rapports/")
    subpage_types = []

    class Meta:
        verbose_name = "page de l’observatoire"

    @classmethod
    def address(cls) -> str | None:
        """Return the URL of the observatory page, or None if it is not public."""
        return get_public_page_url(cls)

    def render_subpage(self, request: HttpRequest, template: str, title: str, context: dict) -> HttpResponse:
        """Render a sub-route of the page with its own title and breadcrumb."""
        context |= {"title": title, "breadcrumbs": [*self.breadcrumbs(request), (title, request.path)]}
        return self.render(request, template=template, context_overrides=context)

    @path("", name="latest")
    def latest(self, request):
        bulletin = Bulletin.objects.first()
        context = {
            "title": self.title,
            "synthesis": Cycle.objects.published().first(),
            "superseded": False,
            "editions": Edition.objects.published()
            .with_superseded()
            .filter(superseded=False)
            .defer("content")[:2],
        }
        if bulletin:
            days = timedelta(days=ObservatorySettings.current().publishing_days)
            next_on = rules.last_day(bulletin.fortnight + 1) + days
            context |= get_bulletin_context(bulletin) | {"next_on": next_on, "overdue": next_on < today()}
        return self.render(request, context_overrides=context | {"bulletin": bulletin})

    @path("bulletins/", name="bulletins")
    def bulletins(self, request):
        page = paginate(Bulletin.objects.defer("figures"), request.GET.get("page"), PER_PAGE)
        return self.render_subpage(
            request, "observatory/bulletins.html", "Tous les bulletins", {"page_obj": page}
        )

    @path("bulletins/<int:pk>/", name="bulletin")
    def bulletin(self, request, pk):
        bulletin = get_object_or_404(Bulletin, pk=pk)
        context = {
            "superseded": Bulletin.objects.filter(pk__gt=pk).exists(),
            "synthesis": None,
            "editions": (),
            "next_on": None,
        }
        return self.render_subpage(
            request,
            "observatory/bulletin.html",
            str(bulletin),
            context | get_bulletin_context(bulletin) | {"bulletin": bulletin},
        )

    @path("bulletins/<int:pk>/donnees/", name="data")
    def data(self, request, pk):
        bulletin = get_object_or_404(Bulletin, pk=pk)
        rows = [
            [
                rules.first_day(row["fortnight"]),
                rules.last_day(row["fortnight"]),
                *get_decimal_cells(row, COLUMN_HEADINGS),
                row["boards"],
                row.get("listed"),
                row["fortnight"] > bulletin.figures["settled_until"],
            ]
            for row in bulletin.figures["rows"]
        ]
        headings = ["Du", "Au", *COLUMN_HEADINGS.values(), "RCP comptées", "RCP suivies", "Provisoire"]
        name = f"activite-des-rcp-{bulletin.published_on:%Y-%m-%d}"
        return exports.spreadsheet_response("csv", name, headings, rows, in_memory=True)

    @path("depuis-le-debut/", name="history")
    def history(self, request):
        bulletin = Bulletin.objects.first()
        if bulletin is None:
            raise Http404
        totals = {row["fortnight"]: row["cases"] for row in bulletin.figures["rows"]}
        context = {"bulletin": bulletin, "curves": charts.build_history_chart(totals, "Dossiers")}
        return self.render_subpage(
            request,
            "observatory/history.html",
            "L’activité depuis le début",
            context | {"provisional": count_provisional_fortnights(bulletin)},
        )

    @path("methode/", name="method")
    def method(self, request):
        context = {"rules": ObservatorySettings.current(), "excluded": ExcludedPeriod.with_lockdown()}
        return self.render_subpage(request, "observatory/method.html", "Méthode de calcul", context)

    @path("sentinelles/", name="syntheses")
    def syntheses(self, request):
        page = paginate(Cycle.objects.published(), request.GET.get("page"), PER_PAGE)
        return self.render_subpage(
            request, "observatory/syntheses.html", "Enquêtes sentinelles", {"page_obj": page}
        )

    @path("sentinelles/<int:pk>/", name="synthesis")
    def synthesis(self, request, pk):
        if not (cycle := Cycle.objects.published().filter(pk=pk).first()):
            return render_withdrawn(request)
        return self.render_subpage(
            request, "observatory/synthesis.html", f"Sentinelles : {str(cycle).lower()}", {"cycle": cycle}
        )

    @path("rapports/", name="editions")
    def editions(self, request):
        page = paginate(
            Edition.objects.published().with_superseded().defer("content"), request.GET.get("page"), PER_PAGE
        )
        return self.render_subpage(
            request,
            "observatory/editions.html",
            "Rapports d’activité et tableaux de bord",
            {"page_obj": page},
        )

    @path("rapports/<int:pk>/", name="edition")
    def edition(self, request, pk):
        published = Edition.objects.published().select_related("resolution__item__meeting__body")
        if not (edition := published.filter(pk=pk).first()):
            return render_withdrawn(request)
        chapters = []
        for chapter in edition.content["chapters"]:
            tables = [table | {"cells": [table["headings"], *table["rows"]]} for table in chapter["tables"]]
            chapters.append((chapter, tables, get_figure_table(chapter, edition.content)))
        context = {
            "edition": edition,
            "content": edition.content,
            "chapters": chapters,
            "coverage": get_coverage_table(edition.content),
            "key_figures": get_key_figures(edition.content),
            "reading_notes": get_reading_notes(edition.content),
            "later": edition.get_later_editions().published().defer("content").first(),
            "annexes": [
                (annex["title"], f"annexe-{number}")
                for number, annex in enumerate(edition.content["annexes"], start=1)
            ],
        }
        return self.render_subpage(request, "observatory/edition.html", str(edition), context)

    @path("rapports/<int:pk>/<slug:what>/", name="edition_file")
    def edition_file(self, request, pk, what):
        return download_edition_file(get_object_or_404(Edition.objects.published(), pk=pk), what)


def count_provisional_fortnights(bulletin: Bulletin) -> int:
    return bulletin.fortnight - bulletin.figures["settled_until"]


def get_bulletin_context(bulletin: Bulletin) -> dict:
    """Return the template context that displays a bulletin."""
    recent = bulletin.recent
    names = [name for name in COLUMN_HEADINGS if any(row[name] is not None for row in recent)]
    alerts = Alert.objects.filter(
        fortnight__range=(bulletin.fortnight - rules.FORTNIGHTS_PER_YEAR + 1, bulletin.fortnight)
    )
    cases_by_fortnight = {row["fortnight"]: row["cases"] for row in bulletin.figures["rows"]}
    return {
        "headline": bulletin.headline,
        "recent": [recent_row | {"cells": get_decimal_cells(recent_row, names)} for recent_row in recent],
        "headings": [COLUMN_HEADINGS[name] for name in names],
        "curves": charts.build_three_year_chart(cases_by_fortnight, bulletin.fortnight),
        "provisional": count_provisional_fortnights(bulletin),
        "notes": alerts.exclude(public_note=""),
    }
