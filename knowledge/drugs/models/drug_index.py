"""The page that lists and searches the drug sheets."""

from cms.site.pages.layout.pagination import paginate
from cms.site.pages.models import IntroducedPage
from knowledge.drugs.drug_search import DrugSearch
from knowledge.drugs.models.drug_sheets import DrugSheetPage

PER_PAGE = 15


class DrugIndexPage(IntroducedPage):
    template = "knowledge/drugs/drug_index_page.html"
    cacheable_query_params = ("q", "lettre", "public", "localisation", "voie", "page")
    max_count = 1
    parent_page_types = ["pages.HomePage", "pages.StandardPage"]
    subpage_types = ["knowledge.DrugSheetPage"]
    add_label = "Ajouter une fiche médicament"

    class Meta:
        verbose_name = "rubrique des fiches médicament"

    def route(self, request, path_components):
        """Route to a drug sheet, loading it with its drug, its PDF and its counterpart in one query."""
        if len(path_components) == 1:
            sheet = DrugSheetPage.objects.child_of(self).get_by_slug_with_counterpart(path_components[0])
            if sheet:
                request.pages_walked = (*getattr(request, "pages_walked", ()), self)
                return sheet.route(request, [])
        return super().route(request, path_components)

    def get_context(self, request, *args, **kwargs):
        sheets = DrugSheetPage.objects.child_of(self)
        search = DrugSearch(sheets, request.GET)
        page_obj = paginate(search.matching_ids, request.GET.get("page"), PER_PAGE)
        page_obj.object_list = search.with_sheets(page_obj.object_list, sheets)
        return super().get_context(request, *args, **kwargs) | {"search": search, "page_obj": page_obj}
