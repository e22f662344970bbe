"""News categories, managed by staff."""

from django.db import models

from cms.core.slugs import GeneratedSlugModel


class NewsCategory(GeneratedSlugModel):
    name = models.CharField("nom", max_length=60, unique=True)
    slug = models.SlugField("identifiant d’URL", max_length=60, unique=True)
    order = models.PositiveSmallIntegerField("ordre", default=100)

    class Meta:
        verbose_name = "catégorie d’actualités"
        verbose_name_plural = "catégories d’actualités"
        ordering = ["order", "name"]

    def __str__(self) -> str:
        return self.name
