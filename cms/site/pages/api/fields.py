"""Custom serializer fields of the API, and the functions that prefetch their data."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from typing import TYPE_CHECKING

from django.db.models import Model, prefetch_related_objects
from rest_framework.fields import Field

from cms.site.pages.api.rights import get_api_rights
from cms.site.pages.models import ThemedPage

if TYPE_CHECKING:
    from wagtail.models import Page


class OptionalAttributeField(Field):
    """A read-only field that returns the object's attribute of the same name, or null if it has none."""

    def __init__(self, **kwargs):
        super().__init__(read_only=True, source="*", **kwargs)

    def to_representation(self, value):
        return getattr(value, self.field_name, None)


class ThemesField(OptionalAttributeField):
    """The names of a page's themes."""

    def to_representation(self, value):
        if not hasattr(value, "theme_names"):
            prefetch_theme_names([value])
        return value.theme_names


def prefetch_theme_names(pages: Iterable[Page]) -> None:
    """Set `theme_names` on each page, with one query per themed page type."""
    pages_by_type = defaultdict(dict)
    for page in pages:
        page.theme_names = []
        if isinstance(page, ThemedPage):
            pages_by_type[type(page)][page.pk] = page
    for model, pages_by_id in pages_by_type.items():
        through = model._meta.get_field("themes").remote_field.through
        page_field = model._meta.model_name
        rows = through.objects.filter(**{f"{page_field}__in": list(pages_by_id)}).order_by("theme")
        for page_id, name in rows.values_list(f"{page_field}_id", "theme__name"):
            pages_by_id[page_id].theme_names.append(name)


def prefetch_api_relations(pages: list[Page]) -> list[Model]:
    """Prefetch the foreign keys that the API exposes (such as the image), per page type and field.

    Returns:
        The related objects. The caller can then load the credit and licence of these objects and of the
        pages together.
    """
    prefetch_related_objects(pages, "locale", "alias_of")
    related = []
    pages_by_type = defaultdict(list)
    for page in pages:
        pages_by_type[type(page)].append(page)
    for model, typed_pages in pages_by_type.items():
        exposed_fields = {getattr(field, "name", field) for field in getattr(model, "api_fields", ())}
        for field in model._meta.fields:
            if field.many_to_one and field.name in exposed_fields:
                tags = "__tags" if hasattr(field.related_model, "tags") else ""
                prefetch_related_objects(typed_pages, f"{field.name}{tags}")
                related += [target for page in typed_pages if (target := getattr(page, field.name))]
    return related


class TagNamesField(OptionalAttributeField):
    """The sorted names of an object's prefetched tags. Wagtail's field would run one query per object."""

    def to_representation(self, value):
        return sorted(tag.name for tag in value.tags.all())


class PageURLField(OptionalAttributeField):
    """A page's full URL. Passing the request lets Wagtail look up the site once for all pages."""

    def to_representation(self, value):
        return value.get_full_url(self.context["request"])


class CreditField(OptionalAttributeField):
    """The credit line to display when the content is reused."""

    def to_representation(self, value):
        return get_api_rights(value).credit


class LicenceField(OptionalAttributeField):
    """The licence under which the content may be reused, or null if it is unknown."""

    def to_representation(self, value):
        return get_api_rights(value).licence or None


class RenditionField(OptionalAttributeField):
    """The URL of a screen-sized rendition of an image. The original file is not served."""

    def to_representation(self, value):
        return value.get_rendition("max-1600x1600|format-webp").full_url
