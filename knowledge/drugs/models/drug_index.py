"""The page that lists and searches the drug sheets."""

from typing import Any

from django.http import HttpRequest
from wagtail.url_routing import RouteResult

from cms.site.pages.layout.pagination import paginate
from cms.site.pages.models import IntroducedPage
from cms.site.pages.serving.page_lookup import record_walked_page
from knowledge.drugs.drug_search import DrugSearch
from knowledge.drugs.models.drug_sheets import DrugSheetPage

PER_PAGE = 15


class DrugIndexPage(IntroducedPage):
    template = "knowledge/drugs/drug_index_page.html"
    search_summary = (
        "Par médicament ou par marque : comment le prendre, ses effets indésirables et ses interactions."
    )
    search_keywords = (
        "médicaments, anticancéreux, chimiothérapie orale, thérapie ciblée, immunothérapie, "
        "hormonothérapie, liste"
    )
    cacheable_query_params = ("q", "lettre", "public", "localisation", "voie", "page")
    max_count = 1
    parent_page_types = ["pages.HomePage", "pages.StandardPage"]
    subpage_types = ["knowledge.DrugSheetPage"]
    add_label = "Ajouter une fiche médicament"

    class Meta:
        verbose_name = "rubrique des fiches médicament"

    def route(self, request: HttpRequest, path_components: list[str]) -> RouteResult:
        """Route to a drug sheet, loading it with its drug, its PDF and its counterpart in one query."""
        if len(path_components) == 1:
            sheet = DrugSheetPage.objects.child_of(self).get_by_slug_with_counterpart(path_components[0])
            if sheet:
                record_walked_page(request, self)
                return sheet.route(request, [])
        return super().route(request, path_components)

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        sheets = DrugSheetPage.objects.child_of(self)
        search = DrugSearch(sheets, request.GET)
        page_obj = paginate(search.matching_ids, request.GET.get("page"), PER_PAGE)
        page_obj.object_list = search.with_sheets(list(page_obj), sheets)
        return super().get_context(request, *args, **kwargs) | {"search": search, "page_obj": page_obj}
