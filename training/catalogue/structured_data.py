"""Structured data for search engines: a schema.org Course with its sessions, or an event of one date."""

from __future__ import annotations

from typing import TYPE_CHECKING

from training.catalogue.models.sessions import CourseSession
from training.catalogue.rules import SessionStatus

if TYPE_CHECKING:
    from training.catalogue.offer import ListedSession, OfferedCourse
    from training.catalogue.timetable import Sitting


COURSE_MODE_BY_MODALITY = {
    CourseSession.Modality.ON_SITE: "Onsite",
    CourseSession.Modality.REMOTE: "Online",
    CourseSession.Modality.HYBRID: "Blended",
}


def describe_course(offered: OfferedCourse, page_url: str) -> dict:
    """Return the structured data of a course page, to which the metadata tag adds its name and image."""
    course = offered.course
    provider = {"@type": "Organization", "name": course.provider.name}
    offers = [] if offered.is_over else _build_offers(offered, page_url)
    session = offered.featured_session
    if session and not course.is_training and not offered.other_date_count:
        event = {"@type": "EducationEvent", "organizer": provider, "offers": offers}
        return event | _describe_session(offered, session, page_url)
    return {
        "@type": "Course",
        "provider": provider,
        "offers": offers,
        "hasCourseInstance": [
            _build_instance(offered, session, page_url) for session in offered.scheduled_sessions
        ],
    }


def _build_offers(offered: OfferedCourse, page_url: str) -> list[dict[str, str]]:
    """Return an Offer for each public ticket, or a single one at the course's price."""
    offer = {"@type": "Offer", "priceCurrency": "EUR", "category": "Training", "url": page_url}
    tickets = offered.course.public_ticket_types
    if not tickets:
        return [offer | {"price": str(offered.course.price)}]
    return [offer | {"name": ticket.label, "price": str(ticket.price)} for ticket in tickets]


def _build_instance(offered: OfferedCourse, session: ListedSession, page_url: str) -> dict:
    instance = {
        "@type": ["CourseInstance", "EducationEvent"],
        "courseMode": COURSE_MODE_BY_MODALITY[session.modality],
        "courseWorkload": f"PT{int(offered.course.hours * 60)}M",
    }
    return instance | _describe_session(offered, session, page_url)


def _describe_session(offered: OfferedCourse, session: ListedSession, page_url: str) -> dict:
    status = "EventCancelled" if session.status == SessionStatus.CANCELLED else "EventScheduled"
    instance = {
        "name": offered.title,
        "startDate": session.starts_at.isoformat(),
        "endDate": session.ends_at.isoformat(),
        "eventStatus": f"https://schema.org/{status}",
    }
    if len(session.sittings) == 1:
        return instance | {"location": _build_location(session.sittings[0], page_url)}
    days = [
        {
            "@type": "Event",
            "name": offered.title,
            "startDate": sitting.starts_at.isoformat(),
            "endDate": sitting.ends_at.isoformat(),
            "location": _build_location(sitting, page_url),
        }
        for sitting in session.sittings
    ]
    places = [day["location"] for day in days]
    distinct_places = [place for index, place in enumerate(places) if place not in places[:index]]
    return instance | {"location": distinct_places, "subEvent": days}


def _build_location(sitting: Sitting, page_url: str) -> dict[str, str]:
    """Return the Place of a sitting or, if it has no town, a VirtualLocation with the course page's URL."""
    venue = sitting.venue
    if venue.city:
        return {"@type": "Place", "name": venue.place or venue.city, "address": venue.city}
    return {"@type": "VirtualLocation", "url": page_url}
