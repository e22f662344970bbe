"""The agenda source that adds the sessions of online courses to the site's agenda."""

from __future__ import annotations

from datetime import datetime

from django.db.models import QuerySet, prefetch_related_objects
from django.http import HttpRequest
from django.utils.timezone import localdate

from cms.core.absolute_urls import get_original_host
from cms.site.pages import agenda
from cms.site.pages.audiences import Audience
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.models import Theme
from cms.site.pages.sections.site_sections import get_section_page
from cms.site.pages.serving import scheduled_changes
from training.catalogue.models import CataloguePage, Course, CourseSession
from training.catalogue.timetable import get_common_place


def get_catalogue_url(request: HttpRequest | None = None) -> str:
    """Return the URL of the catalogue page, or an empty string if it is not public."""
    if request is not None:
        page = get_section_page(request, CataloguePage)
    else:
        page = filter_public_pages(CataloguePage.objects.all()).first()
    return (page.get_url(request) or "") if page else ""


def has_several_parts(session: CourseSession) -> bool:
    """Return whether a session has several days or venues. If not, its half-days need not be loaded."""
    return session.has_other_venue or localdate(session.starts_at) != localdate(session.ends_at)


def build_session_entry(session: CourseSession, catalogue_url: str) -> agenda.AgendaEntry:
    """Build the agenda entry of a session that has the signed_title and elsewhere annotations."""
    sittings = session.sittings if has_several_parts(session) else []
    if sittings:
        is_remote = any(sitting.is_remote for sitting in sittings)
        place = get_common_place(sittings)
    else:
        is_remote = session.is_remote
        place = session.location_display
    return agenda.AgendaEntry(
        uid=f"{session.uid}@{get_original_host()}",
        title=session.signed_title,
        starts_at=session.starts_at,
        ends_at=session.ends_at,
        url=f"{catalogue_url}{session.course.slug}/",
        kind="Formation" if session.course.is_training else "Événement",
        summary=session.course.summary,
        is_remote=is_remote,
        sittings=tuple(sittings),
        place=place,
        audience=Audience(session.course.audience),
        organiser="" if session.course.provider.is_network else session.course.provider.name,
        cancelled=session.cancelled_on is not None,
        image=session.course.image,
        changed_at=session.updated_at,
    )


def get_agenda_sessions(search: agenda.AgendaQuery) -> QuerySet[CourseSession]:
    """Return the past or upcoming sessions for an agenda search, in display order."""
    public = CourseSession.objects.with_page() if search.past else CourseSession.objects.online()
    sessions = public.dated().with_other_venue_flag().select_related("course__provider").only(
        "uid", "starts_at", "ends_at", "cancelled_on", "updated_at", "modality", "place", "address", "city",
        "course__slug", "course__kind", "course__summary", "course__audience", "course__image",
        "course__provider__name", "course__provider__is_network",
    )  # fmt: skip
    if search.past:
        return sessions.filter(ends_at__lt=search.now).order_by("-starts_at", "pk")
    return sessions.filter(ends_at__gte=search.now).order_by("starts_at", "pk")


def get_session_entries(search: agenda.AgendaQuery, request: HttpRequest | None) -> list[agenda.AgendaEntry]:
    """Return the agenda entries that match a search. The theme filter uses the signed programme."""
    catalogue_url = get_catalogue_url(request)
    if not catalogue_url:
        return []
    sessions = get_agenda_sessions(search)
    if not search.with_training:
        sessions = sessions.filter(course__kind=Course.Kind.EVENT)
    if search.audiences:
        sessions = sessions.filter(course__audience__in=search.audiences)
    if search.theme:
        if not (signed := Course.objects.filter(sessions__in=sessions.values("pk")).page_programmes()):
            return []
        slug = Theme.objects.filter(pk=search.theme).values_list("slug", flat=True).first()
        sessions = sessions.filter(course__in=[key for key, item in signed.items() if slug in item.themes])
    listed = list(sessions[: search.limit])
    prefetch_related_objects([item for item in listed if has_several_parts(item)], "slots")
    prefetch_related_objects([item.course for item in listed if item.course.image_id], "image__renditions")
    return [build_session_entry(item, catalogue_url) for item in listed]


def get_next_session_end(after: datetime) -> datetime | None:
    sessions = CourseSession.objects.filter(ends_at__gt=after).order_by("ends_at")
    return sessions.values_list("ends_at", flat=True).first()


@scheduled_changes.register
def get_next_status_change(after: datetime) -> datetime | None:
    """Return when a session next opens, closes or starts, which changes its registration button."""
    moments = [
        CourseSession.objects.filter(**{f"{name}__gt": after})
        .order_by(name)
        .values_list(name, flat=True)
        .first()
        for name in ("opens_at", "closes_at", "starts_at")
    ]
    return min((moment for moment in moments if moment), default=None)


agenda.register(
    agenda.AgendaSource("sessions", entries=get_session_entries, next_change=get_next_session_end)
)
