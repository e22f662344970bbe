"""Conversion of an event page to an agenda entry."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.http import HttpRequest

from cms.core.absolute_urls import get_original_host
from cms.site.pages.agenda import AgendaEntry

if TYPE_CHECKING:
    from cms.site.pages.models import EventPage


def event_to_agenda_entry(event: EventPage, request: HttpRequest | None = None) -> AgendaEntry:
    """Build the agenda entry of an event. Its UID stays the same if the page's URL or title changes."""
    address = " ".join(event.address.split())
    return AgendaEntry(
        uid=f"{event.translation_key}@{get_original_host()}",
        title=event.title,
        starts_at=event.starts_at,
        ends_at=event.ends_at,
        url=event.get_url(request) or "",
        kind="Ailleurs" if event.organiser else "Événement",
        summary=event.summary,
        place=", ".join(part for part in (event.place, address) if part),
        audience=event.audience,
        organiser=event.organiser,
        all_day=event.all_day,
        is_remote=event.is_remote,
        cancelled=event.cancelled,
        changed_at=event.last_published_at,
    )
