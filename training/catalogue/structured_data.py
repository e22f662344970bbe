"""Structured data for search engines: a schema.org Course, with a CourseInstance per session."""

from __future__ import annotations

from typing import TYPE_CHECKING

from training.catalogue.models.sessions import CourseSession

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
    return {
        "@type": "Course",
        "provider": {"@type": "Organization", "name": course.provider.name},
        "offers": {
            "@type": "Offer",
            "price": str(course.price),
            "priceCurrency": "EUR",
            "category": "Training",
        },
        "hasCourseInstance": [
            _build_instance(offered, session, page_url) for session in offered.scheduled_sessions
        ],
    }


def _build_instance(offered: OfferedCourse, session: ListedSession, page_url: str) -> dict:
    instance = {
        "@type": ["CourseInstance", "EducationEvent"],
        "name": offered.title,
        "courseMode": COURSE_MODE_BY_MODALITY[session.modality],
        "courseWorkload": f"PT{int(offered.course.hours * 60)}M",
        "startDate": session.starts_at.isoformat(),
        "endDate": session.ends_at.isoformat(),
        "eventStatus": "https://schema.org/EventScheduled",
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
