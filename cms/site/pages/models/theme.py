"""Themes that classify pages: cancer sites and cross-cutting subjects."""

from django.db import models
from modelcluster.fields import ParentalManyToManyField

from cms.core.slugs import GeneratedSlugModel
from cms.site.pages.models.base import BasePage


class Theme(GeneratedSlugModel):
    """A cancer site (one of the network's eleven specialty groups) or a cross-cutting subject."""

    class Kind(models.TextChoices):
        LOCALISATION = "localisation", "Localisation"
        SUBJECT = "subject", "Thème transversal"

    kind = models.CharField("nature", max_length=20, choices=Kind.choices, default=Kind.SUBJECT)
    name = models.CharField("nom", max_length=80, unique=True)
    slug = models.SlugField("identifiant d’URL", max_length=80, unique=True)
    order = models.PositiveSmallIntegerField("ordre", default=100)

    class Meta:
        verbose_name = "thème"
        verbose_name_plural = "thèmes"
        ordering = ["kind", "order", "name"]

    def __str__(self) -> str:
        return self.name


class ThemedPage(BasePage):
    """An abstract page that can be tagged with themes and filtered by them."""

    themes = ParentalManyToManyField(Theme, blank=True, related_name="+", verbose_name="thèmes")

    promote_panels = [*BasePage.promote_panels, "themes"]

    class Meta:
        abstract = True

    def search_themes(self) -> tuple[int, ...]:
        return tuple(theme.pk for theme in self.themes.all())
