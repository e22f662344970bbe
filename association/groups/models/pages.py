"""The public pages of the working groups. `public_directory.py` decides what they may show."""

from django.http import Http404, HttpRequest, HttpResponse
from wagtail.admin.panels import FieldPanel
from wagtail.contrib.routable_page.models import RoutablePageMixin, path
from wagtail.fields import RichTextField

from association.groups import public_directory
from association.groups.figures.composition import get_composition
from cms.site.pages.models import BasePage

#: The overall composition figures are public only when the groups have at least this many members.
MIN_MEMBERS_FOR_FIGURES = 50


class GroupsPage(RoutablePageMixin, BasePage):
    intro = RichTextField("introduction", blank=True, features=["bold", "italic", "link"])

    template = "association/groups/groups_page.html"
    search_keywords = "groupes de travail, GT, commissions, liste, participer, rejoindre"
    max_count = 1
    subpage_types = []
    content_panels = [*BasePage.content_panels, FieldPanel("intro")]

    class Meta:
        verbose_name = "page des groupes de travail"

    @path("", name="list")
    def list_groups(self, request: HttpRequest) -> HttpResponse:
        """List the groups by kind, with the overall composition of their members."""
        overall = get_composition(public_directory.get_public_groups())
        figures = []
        if overall.total >= MIN_MEMBERS_FOR_FIGURES:
            figures = [overall.get_breakdown("family"), overall.get_breakdown("facility")]
        return self.render(
            request,
            context_overrides={
                "kinds": public_directory.get_public_groups_by_kind(),
                "total": overall.total,
                "figures": figures,
            },
        )

    @path("<slug:slug>/", name="group")
    def group(self, request: HttpRequest, slug: str) -> HttpResponse:
        """Show one group. A closed or unpublished group gives a 404."""
        group = public_directory.get_public_groups().select_related("tumour_site").filter(slug=slug).first()
        if group is None:
            raise Http404
        actions = public_directory.get_public_actions(group)
        return self.render(
            request,
            template="association/groups/group.html",
            context_overrides={
                "group": group,
                "people": public_directory.get_public_members(group),
                "pending": actions.pending,
                "done": actions.done,
                "has_presentation": bool(group.mission or actions.pending or actions.done),
                "breadcrumbs": [*self.breadcrumbs(request), (group.name, "")],
            },
        )
