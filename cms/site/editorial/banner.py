"""The banner shown above every page during a crisis."""

from datetime import datetime

from django.db.models import Exists, OuterRef
from django.utils import timezone
from wagtail.models import Page

from cms.core.shared_cache import cached
from cms.site.editorial.models import Crisis
from cms.site.pages.layout.banners import Banner
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.models import AlertBanner

#: The crisis banner takes priority over every other banner.
CRISIS_BANNER_ORDER = 10


def get_crisis_banner(on: datetime | None = None) -> Banner | None:
    """Return the banner of the crisis in progress at a given time (default: now), or None.

    Runs one query, whose result is cached until the data changes.
    """
    on = on or timezone.now()
    for crisis, url in cached("crises", _load_started_crises):
        if crisis.begun_at <= on and (crisis.ended_at is None or crisis.ended_at > on):
            return build_crisis_banner(
                crisis.title, crisis.message, crisis.updated_at or crisis.begun_at, url
            )
    return None


def build_crisis_banner(title: str, message: str, at: datetime, url: str) -> Banner:
    """Build the alert banner of a crisis.

    Args:
        at: When the message was last updated.
        url: The URL of the crisis page, or an empty string for no link.
    """
    return Banner(
        message,
        AlertBanner.Tone.ALERT,
        link_label="Lire toutes les informations",
        link_url=url,
        title=title,
        at=at,
    )


def _load_started_crises() -> list[tuple[Crisis, str]]:
    """Return (crisis, page URL) for every started crisis, latest first. A non-public page has no URL."""
    page = filter_public_pages(Page.objects.filter(pk=OuterRef("page")))
    crises = Crisis.objects.exclude(begun_at=None).annotate(page_is_open=Exists(page)).order_by("-begun_at")
    crises = crises.select_related("page").defer("page__contacts", "page__introduction", "page__text")
    started: list[tuple[Crisis, str]] = []
    for crisis in crises:
        url = crisis.page.get_url() if crisis.page and crisis.page_is_open else None
        started.append((crisis, url or ""))
    return started
