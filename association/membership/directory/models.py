"""The Wagtail page of the public member directory. Its data comes from members.py and maps.py."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from wagtail.admin.panels import FieldPanel
from wagtail.contrib.routable_page.models import RoutablePageMixin, path
from wagtail.fields import RichTextField

from association.membership.directory import maps, members
from association.membership.directory.map_routes import MapRoutesMixin
from association.organisations.territory import network_departments
from cms.site.pages.layout.pagination import paginate
from cms.site.pages.models import BasePage

if TYPE_CHECKING:
    from association.membership.models.memberships import Membership


PER_PAGE = 30


class MembersPage(MapRoutesMixin, RoutablePageMixin, BasePage):
    intro = RichTextField("introduction", blank=True, features=["bold", "italic", "link"])

    template = "association/membership/directory/members_page.html"
    search_summary = (
        "Les établissements, les professionnels et les associations membres du réseau, par collège et par "
        "département."
    )
    search_keywords = "membres, adhérents, annuaire, liste, carte"
    cacheable_query_params = ("v",)
    max_count = 1
    sitemap_paths = ("partenaires/",)
    subpage_types = []
    content_panels = [*BasePage.content_panels, FieldPanel("intro")]

    class Meta:
        verbose_name = "page des adhérents"

    @path("", name="list")
    def list_members(self, request: HttpRequest) -> HttpResponse:
        """Serve the search results, grouped by college, as a list and on a map."""
        search = members.MemberSearch(request.GET)
        return self.render(
            request,
            context_overrides={
                "search": search,
                "page_obj": paginate(search.members(), request.GET.get("page"), PER_PAGE, search.known_count),
                "sources": search.sources,
                "outlines_version": maps.get_outlines_version(maps.get_outlines_geojson(search.departments)),
            },
        )

    @path("partenaires/", name="partners")
    def list_partners(self, request: HttpRequest) -> HttpResponse:
        """Serve the list of partners: organisations that work with the network without being members."""
        return self.render(
            request,
            template="association/membership/directory/partners.html",
            context_overrides={
                "partnerships": members.get_active_partnerships(),
                "breadcrumbs": self.get_breadcrumbs_to(request, "Partenaires"),
            },
        )

    @path("carte/lieux/", name="points")
    def points(self, request: HttpRequest) -> HttpResponse:
        """Serve the map markers of the search results as JSON."""
        search = members.MemberSearch(request.GET)
        points = maps.build_member_markers(search.members(), lambda slug: self.member_url(request, slug))
        return JsonResponse({"points": points})

    def get_map_positions(self) -> list[tuple[float, float]]:
        """Return the (longitude, latitude) of all the members and their open sites, for the SVG map."""
        return maps.get_member_positions(members.get_public_memberships())

    @path("<slug:slug>/", name="member")
    def member(self, request: HttpRequest, slug: str) -> HttpResponse:
        """Serve the page of one member. An organisation that is not a member today gives a 404."""
        membership = self._get_membership_or_404(slug)
        organisation = membership.organisation
        places = [organisation, *members.get_open_sites(organisation)]
        return self.render(
            request,
            template="association/membership/directory/member.html",
            context_overrides={
                "membership": membership,
                "organisation": organisation,
                "contacts": organisation.contacts.filter(public=True),
                "sites": places[1:],
                "located": network_departments().exists() and any(place.map_position for place in places),
                "breadcrumbs": self.get_breadcrumbs_to(request, str(organisation)),
                "sources": members.get_public_sources(place.source for place in places),
            },
        )

    @path("<slug:slug>/dessin/", name="member_picture")
    def member_picture(self, request: HttpRequest, slug: str) -> HttpResponse:
        """Serve an SVG map that locates one member in the region."""
        organisation = self._get_membership_or_404(slug).organisation
        drawing = maps.render_svg_map(
            maps.get_positions_with_sites(organisation), highlight=organisation.department_id
        )
        return HttpResponse(drawing, content_type="image/svg+xml")

    def _get_membership_or_404(self, slug: str) -> Membership:
        membership = members.get_public_memberships().filter(organisation__slug=slug).first()
        if membership is None:
            raise Http404
        return membership

    def member_url(self, request: HttpRequest, slug: str) -> str:
        """Return the URL of a member's page, without a database query."""
        return f"{self.get_url(request)}{slug}/"
