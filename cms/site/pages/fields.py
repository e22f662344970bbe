"""Model fields shared by page types: a StreamField for body text, and an optional foreign key."""

from __future__ import annotations

from typing import Any, overload

from django.db import models
from wagtail.fields import StreamField

from cms.site.pages.blocks import BODY_BLOCKS


class BodyField(StreamField):
    """A StreamField that uses BODY_BLOCKS by default and leaves its blocks out of migrations.

    The column is JSON, so blocks do not affect the schema. Leaving them out avoids a new migration each time
    a block or its label changes.
    """

    def __init__(self, block_types=None, **kwargs):
        # Migrations pass an empty list, because they never read the blocks.
        super().__init__(BODY_BLOCKS if block_types is None else block_types, **kwargs)

    def deconstruct(self):
        name, path, _, kwargs = super().deconstruct()
        kwargs.pop("block_lookup", None)
        return name, path, [[]], kwargs


@overload
def optional_foreign_key[ModelT: models.Model](
    to: type[ModelT], label: str | None = None, **options: Any
) -> models.ForeignKey[ModelT | None, ModelT | None]: ...


# mypy cannot tell a model from its label.
@overload
def optional_foreign_key(
    to: str, label: str | None = None, **options: Any
) -> models.ForeignKey[Any, Any]: ...


def optional_foreign_key(to, label=None, **options):
    """Return a nullable foreign key with on_delete=SET_NULL and no reverse relation."""
    return models.ForeignKey(
        to, models.SET_NULL, null=True, blank=True, related_name="+", verbose_name=label, **options
    )
