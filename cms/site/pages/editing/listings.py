"""The back-office lists of news and events, and the way into the page tree."""

from collections.abc import Iterable

from django.db.models import F, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views import View
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column, Table
from wagtail.admin.ui.tables.pages import BulkActionsColumn, PageStatusColumn, PageTitleColumn
from wagtail.admin.views.pages.listing import ExplorableIndexView, IndexView
from wagtail.admin.viewsets.pages import PageListingViewSet
from wagtail.models import Page, Site

from cms.backoffice.search import search_words
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.patches.wagtail_internals import cache_site_root_paths
from cms.site.pages.models import EventPage, NewsPage
from cms.site.pages.sections.site_section_creation import get_add_page_url
from cms.site.pages.sections.site_sections import get_home_page


class PageTreeView(PermissionCheckedMixin, View):
    """A redirect to the pages under the home page. The root of Wagtail's tree lists only the home page."""

    model = Page
    any_permission_required = IndexView.any_permission_required

    def get(self, request: HttpRequest) -> HttpResponse:
        home = get_home_page()
        return redirect("wagtailadmin_explore", home.pk) if home else redirect("wagtailadmin_explore_root")


class SitePathsMixin:
    """Mixin for a list of pages. It reads the sites' addresses once, where Wagtail makes a query per row."""

    def get_table(self, object_list: Iterable[Page]) -> Table:
        paths = Site.get_site_root_paths()
        for page in object_list:
            cache_site_root_paths(page, paths)
        return super().get_table(object_list)


class PageExplorerView(SitePathsMixin, ExplorableIndexView):
    """Wagtail's explorer. It never shows the column of the parents, but would load them for it."""

    base_columns = [column for column in ExplorableIndexView.base_columns if column.name != "parent"]


class SectionIndexView(SitePathsMixin, IndexView):
    """The list of a page type whose pages all have the same parent, such as the news."""

    base_filterset_class = WagtailFilterSet

    @property
    def add_item_label(self) -> str:
        return self.model.allowed_parent_page_models()[0].add_label

    def get_add_url(self) -> str | None:
        return get_add_page_url(self.model, self.request.user)

    def order_queryset(self, queryset: QuerySet) -> QuerySet:
        """List the drafts, which have no date yet, above the latest news."""
        if self.ordering == "-published_on":
            return queryset.order_by(F("published_on").desc(nulls_first=True), "-pk")
        return super().order_queryset(queryset)

    def search_queryset(self, queryset: QuerySet) -> QuerySet:
        """Search the titles without Wagtail's index, which cannot sort or filter by the page's own fields."""
        if not self.is_searching:
            return queryset
        matches = search_words(self.model.objects.all(), ["title"], self.search_query)
        return queryset.filter(pk__in=matches.values("pk"))


class SectionListingViewSet(PageListingViewSet):
    index_view_class = SectionIndexView
    filterset_class = PageListingViewSet.UNDEFINED  # Otherwise, Wagtail ignores an instance's `list_filter`.
    list_per_page = 20  # Wagtail renders a template for each cell of a page listing.

    def get_urlpatterns(self):
        return [pattern for pattern in super().get_urlpatterns() if pattern.name != "choose_parent"]


def make_columns(*own_columns: Column) -> list[Column]:
    return [
        BulkActionsColumn("bulk_actions"),
        PageTitleColumn("title", label="Titre", sort_key="title", classname="title"),
        *own_columns,
        PageStatusColumn("status", label="Statut", sort_key="live"),
    ]


news_listing = SectionListingViewSet(
    "news",
    url_prefix="actualites",
    model=NewsPage,
    icon="doc-full",
    columns=make_columns(Column("published_on", label="Date", sort_key="published_on")),
    list_filter=["live", "category"],
    ordering="-published_on",
)
event_listing = SectionListingViewSet(
    "events",
    url_prefix="agenda",
    model=EventPage,
    icon="date",
    columns=make_columns(
        Column("starts_at", label="Début", sort_key="starts_at"), Column("place", label="Lieu")
    ),
    list_filter=["live"],
    ordering="-starts_at",
)
