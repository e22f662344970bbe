"""API fields of guidelines and drug sheets that are not model fields of their page."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING

from django.conf import settings
from django.utils import timezone
from wagtail.api import APIField

from cms.site.pages.api.fields import OptionalAttributeField
from knowledge.guidelines.rules import PublicStatus

if TYPE_CHECKING:
    from wagtail.models import Page


#: The API value of each public status (docs/api.md).
API_STATE_BY_STATUS = {
    PublicStatus.IN_FORCE: "in_force",
    PublicStatus.UNDER_REVISION: "under_revision",
    PublicStatus.OVERDUE: "overdue",
    PublicStatus.WITHDRAWN: "withdrawn",
}


class ComputedField(OptionalAttributeField):
    """A serializer field whose value is `read(page)`, which returns None when there is no value."""

    def __init__(self, read, **kwargs):
        self.read = read
        super().__init__(**kwargs)

    def to_representation(self, value):
        return self.read(value)


def make_computed_fields(readers: Mapping[str, Callable[[Page], object]]) -> list[APIField]:
    return [APIField(name, ComputedField(read)) for name, read in readers.items()]


def _make_version_reader(name: str) -> Callable[[Page], object]:
    def read(page):
        lifecycle = getattr(page, "lifecycle", None)
        return getattr(lifecycle.current_version, name) if lifecycle and lifecycle.is_published else None

    return read


def _get_api_state(page: Page) -> str | None:
    lifecycle = getattr(page, "lifecycle", None)
    return API_STATE_BY_STATUS.get(lifecycle.public_status_on(timezone.localdate())) if lifecycle else None


def _make_status_reader(name: str) -> Callable[[Page], object]:
    return lambda page: getattr(getattr(page, "lifecycle", None), name, None) or None


def _make_related_name_reader(name: str) -> Callable[[Page], str | None]:
    return lambda page: str(getattr(page, name)) if getattr(page, f"{name}_id") else None


def _make_drug_reader(name: str) -> Callable[[Page], object]:
    return lambda page: getattr(page.drug, name) if page.drug_id else None


class PublicFile(OptionalAttributeField):
    """A serializer field for the PDF of a drug sheet: the one made from its page, or else its public file."""

    def to_representation(self, value):
        if value.has_generated_pdf:
            url = f"{value.get_full_url(self.context['request'])}a-imprimer/"
            return {"id": None, "title": value.title, "download_url": url}
        document = value.public_pdf
        if document is None:
            return None
        url = f"{settings.WAGTAILAPI_BASE_URL}{document.url}"
        return {"id": document.pk, "title": document.title, "download_url": url}


GUIDELINE_API_FIELDS = make_computed_fields(
    {
        "localisation": _make_related_name_reader("localisation"),
        "version": _make_version_reader("number"),
        "validated_on": _make_version_reader("validated_on"),
        "validating_body": _make_version_reader("validating_body"),
        "state": _get_api_state,
        "overdue": lambda page: _get_api_state(page) == "overdue",
        "withdrawn_on": _make_status_reader("withdrawn_on"),
        "withdrawn_because": _make_status_reader("withdrawal_reason"),
    }
)
DRUG_SHEET_API_FIELDS = make_computed_fields(
    {
        "drug": _make_related_name_reader("drug"),
        "brand_names": _make_drug_reader("brand_names"),
        "drug_class": _make_drug_reader("drug_class"),
        "overdue": lambda page: page.is_overdue,
    }
) + [APIField("pdf", PublicFile())]
