"""sitemap.xml: the public pages, and the courses, members, groups and directory entries served under them."""

from django.contrib.sitemaps import Sitemap
from django.http import HttpRequest, HttpResponse
from wagtail.contrib.sitemaps.sitemap_generator import Sitemap as WagtailSitemap
from wagtail.contrib.sitemaps.views import sitemap as wagtail_sitemap

from cms.core.absolute_urls import absolute_url
from cms.core.modules import is_available
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.search import registry
from cms.site.search.models import SearchEntry
from cms.site.search.persons import exclude_persons


class PagesSitemap(WagtailSitemap):
    """The public pages and their `sitemap_paths`, in the same number of queries whatever their types."""

    def items(self):
        home = self.get_wagtail_site().root_page
        return filter_public_pages(home.get_descendants(inclusive=True)).order_by("path")

    def get_urls(self, *args, **kwargs):
        return super().get_urls(*args, **kwargs) + [
            {"location": page.get_full_url(self.request) + path}
            for page in self.items()
            for path in getattr(page.specific_class, "sitemap_paths", ())
        ]


class RecordsSitemap(Sitemap):
    """The records that have a page of their own. The search index holds exactly those that are public."""

    def get_urls(self, page=1, **kwargs):
        sources = [
            source.name
            for source in registry.get_sources()
            if source.page_type and not source.fixed_ids and is_available(source.model)
        ]
        entries = exclude_persons(SearchEntry.objects.filter(source__in=sources)).exclude(url__contains="?")
        urls = entries.order_by("url").values_list("url", flat=True).distinct()
        return [{"location": absolute_url(url)} for url in urls]


def serve_sitemap(request: HttpRequest) -> HttpResponse:
    return wagtail_sitemap(request, sitemaps={"pages": PagesSitemap, "records": RecordsSitemap})
