"""URLs of the directory pages, for code that has no request: search indexing, PDFs and e-mails."""

from __future__ import annotations

from typing import TYPE_CHECKING

from cms.site.pages.layout.navigation import filter_public_pages

if TYPE_CHECKING:
    from wagtail.models import Page


def get_public_page_url(model: type[Page]) -> str | None:
    """Return the URL of the public page of this type, or None if there is no such page."""
    page = filter_public_pages(model.objects.all()).first()
    return page.get_url() if page else None
