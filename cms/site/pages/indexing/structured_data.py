"""Descriptions of pages for search engines, in the vocabulary of schema.org."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.utils import timezone

from cms.core.absolute_urls import absolute_url
from cms.site.pages.models import EventPage, FaqPage, HomePage, NewsPage

if TYPE_CHECKING:
    from cms.site.pages.models import BasePage, NetworkSettings


def describe_page(page: BasePage | None, network: NetworkSettings) -> dict | None:
    """Return the properties that are specific to a type of page, or None if search engines use none."""
    organisation = {"@type": "Organization", "name": network.name, "url": absolute_url("/")}
    match page:
        case HomePage():
            return organisation | {
                "address": network.address,
                "telephone": network.phone,
                "email": network.email,
            }
        case NewsPage():
            return {
                "@type": "NewsArticle",
                "headline": page.title,
                "datePublished": page.published_on,
                "dateModified": page.updated_on,
                "author": organisation,
                "publisher": organisation,
            }
        case EventPage():
            return _describe_event(page, organisation)
        case FaqPage():
            questions = [
                {
                    "@type": "Question",
                    "name": pair["question"],
                    "acceptedAnswer": {"@type": "Answer", "text": str(pair["answer"])},
                }
                for subject in page.subjects
                for pair in subject.value["questions"]
            ]
            return {"@type": "FAQPage", "mainEntity": questions} if questions else None
    return None


def _describe_event(event: EventPage, network: dict) -> dict:
    to_local = timezone.localdate if event.all_day else timezone.localtime
    place = {"@type": "Place", "name": event.place, "address": event.address or event.place}
    status = "EventCancelled" if event.cancelled else "EventScheduled"
    organizer = {"@type": "Organization", "name": event.organiser} if event.organiser else network
    return {
        "@type": "Event",
        "startDate": to_local(event.starts_at),
        "endDate": to_local(event.ends_at),
        "eventStatus": f"https://schema.org/{status}",
        "location": place if place["address"] else None,
        "organizer": organizer,
    }
