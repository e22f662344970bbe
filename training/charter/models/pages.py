"""The public page of the training funding register and of the charter text (data: register.py)."""

from django.http import Http404, HttpRequest, HttpResponse
from wagtail.contrib.routable_page.models import RoutablePageMixin, path
from wagtail.fields import RichTextField

from cms.site.pages.layout.pagination import paginate
from cms.site.pages.models import BasePage
from training.charter import register
from training.charter.models.texts import CharterText

PER_PAGE = 50


class FundingRegisterPage(RoutablePageMixin, BasePage):
    """The public register of training funding. Its export files are served below its URL (public.py)."""

    intro = RichTextField("introduction", blank=True, features=["bold", "italic", "link"])

    template = "training/charter/register_page.html"
    search_keywords = "transparence, registre, laboratoires, industrie pharmaceutique, sponsors"
    cacheable_query_params = ("annee", "financeur", "page")
    max_count = 1
    subpage_types = []
    content_panels = [*BasePage.content_panels, "intro"]

    class Meta:
        verbose_name = "page du registre des financements"

    @path("", name="list")
    def list_lines(self, request: HttpRequest) -> HttpResponse:
        """List the funding by year and by funder, with its share of the budgets."""
        search = register.RegisterSearch(request.GET)
        page_obj = paginate(search.lines, request.GET.get("page"), PER_PAGE)
        has_text = CharterText.objects.adopted().exists()
        return self.render(
            request, context_overrides={"search": search, "page_obj": page_obj, "has_text": has_text}
        )

    @path("charte/", name="text")
    def text(self, request: HttpRequest) -> HttpResponse:
        """Show the charter text in force and its earlier versions."""
        adopted = list(CharterText.objects.adopted().prefetch_related("commitments").order_by("-adopted_on"))
        if not adopted:
            raise Http404
        return self.render(
            request,
            template="training/charter/text.html",
            context_overrides={
                "text": adopted[0],
                "earlier": adopted[1:],
                "breadcrumbs": [*self.breadcrumbs(request), ("La charte", "")],
            },
        )

    @path("<slug:reference>/", name="line")
    def line(self, request: HttpRequest, reference: str) -> HttpResponse:
        """Show one funding line and its history, at a permanent URL."""
        history = register.get_line_history(reference)
        if not history.versions:
            raise Http404
        latest, *earlier = history.versions
        return self.render(
            request,
            template="training/charter/line.html",
            context_overrides={
                "dossier": history.dossier,
                "line": latest,
                "earlier": earlier,
                "breadcrumbs": [*self.breadcrumbs(request), (latest.reference, "")],
            },
        )
