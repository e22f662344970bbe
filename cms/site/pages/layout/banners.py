"""The banner shown at the top of every page, which comes from an app or from the AlertBanner settings.

An app that derives a banner from its own records registers a source at startup:

    banners.register(crisis_banner, order=10)
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING

from django.http import HttpRequest
from django.utils import timezone

from cms.site.pages.layout.navigation import get_public_page_ids
from cms.site.pages.models import AlertBanner, NetworkSettings

if TYPE_CHECKING:
    from wagtail.models import Page


@dataclass(frozen=True)
class Banner:
    """The content of a banner.

    `tone` is a value of AlertBanner.Tone. The link is shown only if it has both a label and a URL.
    """

    text: str
    tone: str = AlertBanner.Tone.INFORMATION
    link_label: str = ""
    link_url: str = ""
    #: A short heading shown before the text.
    title: str = ""
    #: When the message was issued, for banners where the time matters.
    at: datetime | None = None


#: Maps each banner source to its sort order.
_sources: dict[Callable[[datetime], Banner | None], int] = {}


def register(source: Callable[[datetime], Banner | None], *, order: int = 50) -> None:
    """Register a source of banners.

    Args:
        source: Returns the banner to show at a given time, or None. If its result changes at a time of day,
            also register that time in cms.site.pages.serving.scheduled_changes.
        order: Sources are tried in ascending order, and the first banner returned is shown.
    """
    _sources[source] = order


def get_banner(
    on: datetime | None = None,
    *,
    alert: AlertBanner | None = None,
    request: HttpRequest | None = None,
    get_public_ids: Callable[[Iterable[Page]], set[int]] = get_public_page_ids,
) -> Banner | None:
    """Return the banner to show, or None. Registered sources take precedence over the settings.

    Args:
        on: The time at which the banner is shown. Defaults to now.
        alert: The AlertBanner settings, if the caller has already loaded them.
        request: Lets Wagtail reuse the site root paths that it caches on the request.
        get_public_ids: Returns the ids of the public pages among those given. See AlertBanner.get_link_url.
    """
    on = on or timezone.now()
    candidates = (source(on) for source in sorted(_sources, key=_sources.get))
    shown = next((candidate for candidate in candidates if candidate), None)
    return shown or _get_settings_banner(on, alert or get_alert_settings(), request, get_public_ids)


def get_next_change(on: datetime | None = None) -> datetime | None:
    """Return the next time after `on` (default: now) when the settings banner starts or ends, or None."""
    return get_alert_settings().next_change(on or timezone.now())


def get_alert_settings() -> AlertBanner:
    return AlertBanner.for_network(NetworkSettings.current())


def _get_settings_banner(
    on: datetime,
    alert: AlertBanner,
    request: HttpRequest | None,
    get_public_ids: Callable[[Iterable[Page]], set[int]],
) -> Banner | None:
    """Return the banner entered in the settings, or None if it is not active at that time."""
    if not alert.is_visible_at(on):
        return None
    return Banner(alert.text, alert.tone, alert.link_label, alert.get_link_url(request, get_public_ids))
