"""The link from a record to its detail page in the back office."""

from typing import cast

from django.db.models import Model
from django.urls import reverse


class DetailPageMixin:
    """Mixin for a model whose viewset is named after it, as Wagtail does by default."""

    def get_backoffice_url(self) -> str:
        record = cast(Model, self)
        return reverse(f"{record._meta.model_name}:inspect", args=[record.pk])
