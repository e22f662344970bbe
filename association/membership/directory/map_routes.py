"""The addresses that a page with a map of the region serves beside its own."""

from django.http import HttpResponse, JsonResponse
from django.utils.cache import patch_cache_control
from wagtail.contrib.routable_page.models import path

from association.membership.directory import maps
from association.organisations.territory import network_departments

YEAR = 365 * 24 * 3600


class MapRoutes:
    """For a routable page. It adds « carte/lieux/ », and mapped(): (longitude, latitude) of all it lists."""

    @classmethod
    def get_subpage_urls(cls):
        """Fixed addresses first: « carte » is nobody's slug."""
        return tuple(sorted(super().get_subpage_urls(), key=lambda url: bool(url.pattern.converters)))

    @path("carte/contours/", name="outlines")
    def outlines(self, request):
        """The outlines of the network's departments, which browsers keep under an address of their own."""
        land = maps.land(network_departments())
        response = JsonResponse(land)
        if request.GET.get("v") == maps.version(land):
            patch_cache_control(response, public=True, max_age=YEAR, immutable=True)
        return response

    @path("carte/dessin/", name="picture")
    def picture(self, request):
        """The map as a drawing: where scripts do not run, on the home page and on paper."""
        return HttpResponse(maps.drawing(self.mapped()), content_type="image/svg+xml")

    def trail(self, request, title):
        """The breadcrumb of an address below the page."""
        return [*self.breadcrumbs(request), (title, "")]
