"""The page that lists and searches the guidelines."""

from typing import Any

from django.apps import apps
from django.contrib.auth.models import AbstractUser
from django.http import Http404, HttpRequest
from django.utils.text import slugify
from wagtail.models import PagePermissionTester
from wagtail.url_routing import RouteResult

from cms.core.cleaners import fold_text
from cms.core.page_addresses import find_free_slug
from cms.site.pages.layout.pagination import paginate
from cms.site.pages.models import IntroducedPage
from cms.site.pages.serving.page_lookup import record_walked_page
from knowledge.guidelines import guideline_search
from knowledge.guidelines.page_permissions import GuidelineIndexPagePermissions

PER_PAGE = 24


class GuidelineIndexPage(IntroducedPage):
    template = "knowledge/guidelines/guideline_index_page.html"
    search_summary = "Les référentiels, les protocoles et les procédures de la région, par localisation."
    search_keywords = "référentiels régionaux, recommandations, bonnes pratiques, thésaurus, liste"
    cacheable_query_params = (*guideline_search.FACETS, "page")
    max_count = 1
    subpage_types = ["knowledge.GuidelinePage"]
    add_label = "Ajouter un référentiel"

    class Meta:
        verbose_name = "rubrique des référentiels"

    def permissions_for_user(self, user: AbstractUser) -> PagePermissionTester:
        return GuidelineIndexPagePermissions(user, self)

    def add_guideline(self, title: str, **fields: object) -> Any:
        """Create an empty draft GuidelinePage, at a free address whatever its title, and return it."""
        slug = find_free_slug(self, slugify(fold_text(title))[:200] or "referentiel")
        page = apps.get_model("knowledge.GuidelinePage")(title=title, slug=slug, **fields)
        return self.add_child(instance=page)

    def route(self, request: HttpRequest, path_components: list[str]) -> RouteResult:
        """Load the guideline and its related rows in one query, where Wagtail's routing would use two."""
        if not path_components:
            return super().route(request, path_components)
        record_walked_page(request, self)
        pages = apps.get_model("knowledge.GuidelinePage").objects.child_of(self)
        pages = pages.select_related("lifecycle__current_version", "localisation", "group")
        page = pages.defer("lifecycle__current_version__content").filter(slug=path_components[0]).first()
        if page is None:
            raise Http404
        return page.route(request, path_components[1:])

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        rows = guideline_search.get_published_guidelines(self)
        selected_facets = guideline_search.parse_filters(request.GET)
        matches = guideline_search.filter_guidelines(rows, selected_facets)
        return super().get_context(request, *args, **kwargs) | {
            "facets": guideline_search.build_facets(rows, selected_facets),
            "is_filtered": selected_facets,
            "total": len(rows),
            "page_obj": paginate(matches, request.GET.get("page"), PER_PAGE),
        }
