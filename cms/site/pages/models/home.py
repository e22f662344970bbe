"""The home page: introduction, links for patients and professionals, panels of other apps, latest news."""

from django.db import models
from django.http import HttpRequest
from wagtail.admin.panels import MultiFieldPanel
from wagtail.fields import StreamField

from cms.site.pages import home_links
from cms.site.pages.blocks import LinkBlock
from cms.site.pages.fields import BodyField
from cms.site.pages.home_panels import get_home_panels
from cms.site.pages.models.base import BasePage
from cms.site.pages.models.news import NewsPage

MAX_LATEST_NEWS = 3


AUDIENCE_SECTION_HELP = "Ce bloc s’affiche dès qu’il contient un lien valide."


class HomePage(BasePage):
    headline = models.CharField(
        "phrase d’accueil", max_length=120, blank=True, help_text="Par défaut : le nom du réseau."
    )
    introduction = models.TextField("présentation", blank=True)
    patients_title = models.CharField("titre", max_length=60, default="Patients et proches")
    patients_text = models.TextField("texte", max_length=300, blank=True)
    patients_links = StreamField(
        [("link", LinkBlock())], verbose_name="liens", blank=True, max_num=4, collapsed=True
    )
    professionals_title = models.CharField("titre", max_length=60, default="Professionnels de santé")
    professionals_text = models.TextField("texte", max_length=300, blank=True)
    professionals_links = StreamField(
        [("link", LinkBlock())], verbose_name="liens", blank=True, max_num=4, collapsed=True
    )

    key_links = BodyField(
        [("link", LinkBlock())],
        verbose_name="accès rapides",
        blank=True,
        max_num=6,
        help_text="Les liens les plus demandés, affichés sous les blocs Patients et Professionnels.",
    )

    search_kind = None  # The home page is not a search result: every search starts from it.

    template = "pages/home_page.html"
    api_fields = ["headline", "introduction"]
    parent_page_types = ["wagtailcore.Page"]
    max_count = 1
    content_panels = [
        *BasePage.content_panels,
        "headline",
        "introduction",
        MultiFieldPanel(
            ["patients_title", "patients_text", "patients_links"],
            heading="Bloc Patients et proches",
            help_text=AUDIENCE_SECTION_HELP,
        ),
        MultiFieldPanel(
            ["professionals_title", "professionals_text", "professionals_links"],
            heading="Bloc Professionnels",
            help_text=AUDIENCE_SECTION_HELP,
        ),
        "key_links",
    ]

    class Meta:
        verbose_name = "page d’accueil"

    def get_context(self, request, *args, **kwargs):
        news = list(NewsPage.objects.descendant_of(self).for_listing()[:MAX_LATEST_NEWS])
        patients, professionals, quick = home_links.get_visible_links(
            self.patients_links, self.professionals_links, self.key_links
        )
        return super().get_context(request, *args, **kwargs) | {
            "patients_links": patients,
            "professionals_links": professionals,
            "quick_links": quick,
            "panels": get_home_panels(request),
            "latest_news": news,
            "news_url": news[0].index_url(request) if news else "",
        }

    def breadcrumbs(self, request: HttpRequest) -> list[tuple[str, str | None]]:
        return []
