"""The public page that lists and searches the document library."""

from typing import Any

from django.http import HttpRequest

from cms.site.pages.layout.pagination import paginate
from cms.site.pages.models import IntroducedPage
from knowledge.library.library_search import LibrarySearch

PER_PAGE = 15


class LibraryPage(IntroducedPage):
    template = "knowledge/library/library_page.html"
    search_keywords = "documents, documentation, brochures, publications, téléchargements"
    cacheable_query_params = ("q", "nature", "theme", "public", "editeur", "page")
    max_count = 1
    parent_page_types = ["pages.HomePage", "pages.StandardPage"]
    subpage_types = []

    class Meta:
        verbose_name = "bibliothèque de documents"

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        search = LibrarySearch(request.GET)
        page_obj = paginate(search.matching_ids, request.GET.get("page"), PER_PAGE)
        page_obj.object_list = search.load_resources(list(page_obj))
        return super().get_context(request, *args, **kwargs) | {"search": search, "page_obj": page_obj}
