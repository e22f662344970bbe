"""Slugs that are made from a record's name, so that nobody has to type one."""

from itertools import count
from typing import Any, cast

from django.db import models
from django.utils.text import slugify

from cms.core.cleaners import fold_text

#: The room kept for a suffix such as "-12".
SUFFIX_LENGTH = 5


def make_slug(text: str) -> str:
    """Return the slug of a French text: « Cœur de métier » gives coeur-de-metier."""
    return slugify(fold_text(text))


def make_unique_slug(model: type[models.Model], name: str, field_name: str = "slug") -> str:
    """Return a slug that no record of the model has: « Thorax » gives thorax, then thorax-2, and so on."""
    field = cast("models.SlugField", model._meta.get_field(field_name))
    max_length = cast("int", field.max_length) - SUFFIX_LENGTH
    slug = make_slug(name) or make_slug(str(model._meta.verbose_name))
    slug = slug[:max_length].strip("-")
    similar = model._base_manager.filter(**{f"{field_name}__startswith": slug})
    taken = set(similar.values_list(field_name, flat=True))
    candidates = (slug if number == 1 else f"{slug}-{number}" for number in count(1))
    return next(candidate for candidate in candidates if candidate not in taken)


class GeneratedSlugModel(models.Model):
    """An abstract model whose `slug` is made from its `name`, once, so that links survive a renaming."""

    name: Any
    slug: Any

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        if not self.slug:
            self.slug = make_unique_slug(type(self), self.name)
        super().save(*args, **kwargs)
