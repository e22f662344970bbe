"""The standard text page, with a menu of its section."""

from typing import Any

from django.core.exceptions import ValidationError
from django.db import models
from django.http import HttpRequest
from django.utils import timezone
from wagtail.admin.panels import MultiFieldPanel

from cms.site.pages.fields import BodyField
from cms.site.pages.layout.languages import Language
from cms.site.pages.layout.navigation import MenuItem, filter_public_pages, make_menu_item
from cms.site.pages.models.base import IntroducedPage

SECTION_DEPTH = 3  # The root has depth 1, the home page 2 and the sections 3.


class StandardPage(IntroducedPage):
    body = BodyField(verbose_name="texte", blank=True)
    language = models.CharField(
        "langue", max_length=10, choices=Language, default=Language.FRENCH, blank=True
    )
    original = models.ForeignKey(
        "wagtailcore.Page",
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="language_versions",
        verbose_name="page d’origine",
        help_text="Pour une traduction ou une version facile à lire. Un lien mène de l’une à l’autre.",
    )

    template = "cms/site/pages/standard_page.html"
    page_description = (
        "Du texte, avec des images, des tableaux ou des documents. Convient à la plupart des pages."
    )
    api_fields = ["introduction", "body"]
    content_panels = [*IntroducedPage.content_panels, "body"]
    promote_panels = [
        *IntroducedPage.promote_panels,
        MultiFieldPanel(["language", "original"], heading="Traduction ou version facile à lire"),
    ]

    class Meta:
        verbose_name = "page de texte"

    def clean(self) -> None:
        super().clean()
        self.language = self.language or Language.FRENCH
        if self.original_id and self.language == Language.FRENCH:
            raise ValidationError({"language": "Indiquez la langue de cette version, ou choisissez FALC."})
        if self.original_id and self.original_id == self.pk:
            raise ValidationError({"original": "Choisissez une autre page que celle-ci."})
        if self.original_id:  # The translation of a translation joins the other versions of their original.
            sources = StandardPage.objects.filter(pk=self.original_id).exclude(original=self.pk or 0)
            self.original_id = sources.values_list("original", flat=True).first() or self.original_id

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        return super().get_context(request, *args, **kwargs) | {
            "section_menu": self.get_section_menu(request)
        }

    @property
    def is_older_than_original(self) -> bool:
        """Whether the page's original is public, and was last published on a later day than this version."""
        original = self.other_versions[0].page if self.other_versions else None
        if original is None or original.pk != self.original_id:
            return False
        if not (original.last_published_at and self.last_published_at):
            return False
        return timezone.localdate(original.last_published_at) > timezone.localdate(self.last_published_at)

    def get_section_menu(self, request: HttpRequest) -> list[MenuItem]:
        """Return the menu of the page's public siblings (itself included), or children for a section page."""
        pages = self.get_siblings() if self.depth > SECTION_DEPTH else self.get_children()
        return [make_menu_item(page, request) for page in filter_public_pages(pages)]
