"""Models for the register of decisions."""

from django.db import models
from django.db.models import Exists, OuterRef
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from wagtail.admin.panels import FieldPanel
from wagtail.contrib.routable_page.models import RoutablePageMixin, path
from wagtail.fields import RichTextField

from association.governance.bodies import public_directory
from association.governance.bodies.models.bodies import Body
from association.governance.meetings.models.meetings import Meeting
from association.governance.register.public_decisions import (
    DECISIONS_PER_PAGE,
    LATEST_DECISIONS_COUNT,
    get_public_decisions,
    pair_with_results,
    serve_decision_extract,
)
from association.membership.directory.models import MembersPage
from association.membership.models import FoundingText
from cms.core.dated import today
from cms.site.pages.layout.pagination import paginate
from cms.site.pages.models import BasePage
from cms.site.pages.restrictions.public_documents import get_unrestricted_documents
from cms.site.pages.sections.site_sections import get_section_page


class GovernancePage(RoutablePageMixin, BasePage):
    """The public page of the governing bodies (see bodies/public_directory.py for what it may show)."""

    intro = RichTextField("introduction", blank=True, features=["bold", "italic", "link"])

    template = "association/governance/register/governance_page.html"
    search_keywords = "gouvernance, instances, présidence, élus"
    max_count = 1
    sitemap_paths = ("textes-fondateurs/",)
    subpage_types = []
    content_panels = [*BasePage.content_panels, FieldPanel("intro")]

    class Meta:
        verbose_name = "page des instances"

    @path("", name="list")
    def list_bodies(self, request: HttpRequest) -> HttpResponse:
        """List the bodies, with their purpose and their president."""
        return self.render(
            request,
            context_overrides={
                "bodies": public_directory.build_public_bodies(public_directory.get_published_bodies())
            },
        )

    @path("textes-fondateurs/", name="founding_texts")
    def founding_texts(self, request: HttpRequest) -> HttpResponse:
        """List every adopted version of the founding texts, the one in force first."""
        readable = Exists(get_unrestricted_documents().filter(pk=OuterRef("document")))
        rows = (
            FoundingText.objects.filter(adopted_on__lte=today())
            .select_related("document")
            .annotate(readable=readable)
        )
        texts = []
        for kind in FoundingText.Kind:
            versions = [(text, text.readable) for text in rows if text.kind == kind]
            if versions:
                texts.append((kind.label, versions))
        context = {
            "texts": texts,
            "breadcrumbs": [*self.breadcrumbs(request), ("Textes fondateurs", "")],
        }
        return self.render(
            request, template="association/governance/register/founding_texts.html", context_overrides=context
        )

    @path("<slug:slug>/", name="body")
    def show_body(self, request: HttpRequest, slug: str) -> HttpResponse:
        """Show the members of a published body, by college."""
        body = self.get_published_body_or_404(slug)
        public_bodies = public_directory.build_public_bodies([body])
        members = get_section_page(request, MembersPage)
        decisions = []
        if body.publishes_decisions:
            decisions = pair_with_results(get_public_decisions(body)[:LATEST_DECISIONS_COUNT])
        return self.render(
            request,
            template="association/governance/register/body.html",
            context_overrides={
                "shown": public_bodies[0],
                "body": body,
                "colleges": public_directory.get_assembly_colleges() if body.is_assembly else [],
                "members_url": members.get_url(request) if members else "",
                "decisions": decisions,
                "breadcrumbs": [*self.breadcrumbs(request), (body.name, "")],
            },
        )

    @path("<slug:slug>/decisions/", name="decisions")
    def decisions(self, request: HttpRequest, slug: str) -> HttpResponse:
        """List the decisions of a body that publishes them."""
        body = self.get_published_body_or_404(slug, publishes_decisions=True)
        rows = paginate(get_public_decisions(body), request.GET.get("page"), DECISIONS_PER_PAGE)
        body_url = f"{self.get_url(request)}{body.slug}/"
        return self.render(
            request,
            template="association/governance/register/decisions.html",
            context_overrides={
                "body": body,
                "rows": rows,
                "decisions": pair_with_results(rows),
                "breadcrumbs": [*self.breadcrumbs(request), (body.name, body_url), ("Décisions", "")],
            },
        )

    @path("<slug:slug>/decisions/<int:pk>/", name="extract")
    def extract(self, request: HttpRequest, slug: str, pk: int) -> HttpResponseBase:
        return serve_decision_extract(self.get_published_body_or_404(slug, publishes_decisions=True), pk)

    @staticmethod
    def get_published_body_or_404(slug: str, **filters: bool) -> Body:
        body = public_directory.get_published_bodies().filter(slug=slug, **filters).first()
        if body is None:
            raise Http404
        return body


class RegisterEntry(models.Model):
    """Approved minutes in the register of a body, in a gapless sequence (`position`) chained by hashes.

    An entry is never edited: a mistake is corrected by a later meeting.

    Attributes:
        record: The sealed data, including the decisions and the hash of the PDF.
        seal: The hash of `record` and of the previous entry's seal (see `register/rules.py`).
    """

    body = models.ForeignKey(Body, models.PROTECT, related_name="register", verbose_name="instance")
    position = models.PositiveIntegerField("rang")
    year = models.PositiveSmallIntegerField("année")
    number = models.PositiveSmallIntegerField("numéro")
    meeting = models.OneToOneField(
        Meeting, models.PROTECT, related_name="register_entry", verbose_name="séance"
    )
    record = models.JSONField("contenu scellé")
    seal = models.CharField("sceau", max_length=64)
    entered_at = models.DateTimeField("inscrit le", auto_now_add=True)

    class Meta:
        verbose_name = "procès-verbal du registre"
        verbose_name_plural = "registre des délibérations"
        ordering = ["body", "-position"]
        constraints = [
            models.UniqueConstraint(fields=["body", "position"], name="register_place_once"),
            models.UniqueConstraint(fields=["body", "year", "number"], name="register_number_once"),
        ]

    def __str__(self) -> str:
        return f"{self.body.short_name} {self.year}-{self.number}"
