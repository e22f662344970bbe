"""The sub-URLs shared by the routable pages that display a map of the region."""

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.utils.cache import patch_cache_control
from wagtail.contrib.routable_page.models import path

from association.membership.directory import maps
from association.organisations.territory import network_departments

ONE_YEAR_SECONDS = 365 * 24 * 3600


class MapRoutesMixin:
    """A mixin for routable pages that serves the outlines of the region and an SVG map.

    The page must define the route « carte/lieux/ », and a method get_map_positions() that returns the
    (longitude, latitude) of every place that it lists.
    """

    @classmethod
    def get_subpage_urls(cls):
        """Put fixed routes before those with parameters, so that « carte » is never read as a slug."""
        return tuple(sorted(super().get_subpage_urls(), key=lambda url: bool(url.pattern.converters)))

    @path("carte/contours/", name="outlines")
    def outlines(self, request):
        """Serve the outlines as GeoJSON, cached for a year if the URL has the current version."""
        land = maps.get_outlines_geojson(network_departments())
        response = JsonResponse(land)
        if request.GET.get("v") == maps.get_outlines_version(land):
            patch_cache_control(response, public=True, max_age=ONE_YEAR_SECONDS, immutable=True)
        return response

    @path("carte/dessin/", name="picture")
    def picture(self, request):
        """Serve the map as an SVG image, for browsers without JavaScript, the home page and printing."""
        return HttpResponse(maps.render_svg_map(self.get_map_positions()), content_type="image/svg+xml")

    def get_breadcrumbs_to(self, request: HttpRequest, title: str) -> list[tuple[str, str]]:
        """Return the breadcrumbs of one of the page's sub-URLs."""
        return [*self.breadcrumbs(request), (title, "")]
