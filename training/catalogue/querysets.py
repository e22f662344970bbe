"""The querysets of the catalogue. In every method, on=None means today."""

from datetime import date, timedelta
from typing import Self

from django.apps import apps
from django.db import models
from django.db.models import Count, Exists, OuterRef, Q, Subquery
from django.db.models.fields.json import KeyTextTransform
from django.db.models.functions import Coalesce
from django.utils import timezone

from cms.core.querysets import BaseQuerySet
from cms.site.pages.audiences import Audience
from training.catalogue.public_courses import SignedProgramme, charter_in_force, charter_of_held_session
from training.registration.rules.lifecycle import State


def build_is_cancelled() -> Q:
    """Return the condition that a course has sessions, and that all of them are cancelled."""
    sessions = apps.get_model("catalogue", "CourseSession").objects.filter(course=OuterRef("pk"))
    return Q(Exists(sessions), ~Exists(sessions.not_cancelled()))


class CourseQuerySet(BaseQuerySet):
    def training(self) -> Self:
        """Exclude the events that are not training."""
        return self.exclude(kind="event")

    def online(self, on: date | None = None) -> Self:
        """Filter to the courses that are public on a date (see public_courses.py)."""
        return self.filter(charter_in_force(on, "charters__"))

    def signed_programmes(self, on: date | None = None) -> dict[int, SignedProgramme]:
        """Return the signed programme of each course that is public on a date, by course id, in one query."""
        rows = self.online(on).values_list("pk", "charters__content")
        return {course: SignedProgramme.from_content(content) for course, content in rows}

    def with_page(self) -> Self:
        """Filter to the courses that have a public page: those that are online or that took place."""
        return self.filter(Exists(self._get_page_charters()))

    def with_page_flag(self) -> Self:
        """Annotate `has_page`: whether the course has a public page."""
        return self.annotate(has_page=Exists(self._get_page_charters()))

    def finished(self) -> Self:
        """Filter to the courses whose sessions are all over or cancelled. One without a session is not."""
        model = self.model._meta.get_field("sessions").related_model
        sessions = model.objects.filter(course=OuterRef("pk"))
        to_come = sessions.not_cancelled().filter(Q(ends_at=None) | Q(ends_at__gt=timezone.now()))
        return self.filter(Exists(sessions), ~Exists(to_come))

    def with_signed_content(self) -> Self:
        """Annotate `signed_content`: what the public page shows, as last signed, or None without a page."""
        charters = self._get_page_charters().order_by("-version")
        return self.annotate(signed_content=Subquery(charters.values("content")[:1]))

    def page_programmes(self) -> dict[int, SignedProgramme]:
        """Return the programme as last signed of each course that has a page, by course id, in one query."""
        rows = self.with_signed_content().values_list("pk", "signed_content")
        return {course: SignedProgramme.from_content(content) for course, content in rows if content}

    def _get_page_charters(self) -> models.QuerySet:
        charters = self.model._meta.get_field("charters").related_model.objects
        return charters.filter(charter_in_force() | charter_of_held_session(), course=OuterRef("pk"))

    def with_next_session(self) -> Self:
        """Annotate is_online, next_at (start of the next session, or None) and upcoming_count."""
        sessions = self.model._meta.get_field("sessions").related_model.objects.not_cancelled()
        upcoming = sessions.filter(course=OuterRef("pk"), starts_at__gt=timezone.now())
        session_count = upcoming.order_by().values("course").annotate(n=Count("pk")).values("n")
        online = self.model._default_manager.online().filter(pk=OuterRef("pk"))
        return self.annotate(
            is_online=Exists(online),
            next_at=Subquery(upcoming.order_by("starts_at").values("starts_at")[:1]),
            upcoming_count=Coalesce(Subquery(session_count), 0),
        )


class CourseSessionQuerySet(BaseQuerySet):
    def online(self, on: date | None = None) -> Self:
        """Filter to the sessions of courses that are public on a date, and annotate signed_title."""
        rows = self.filter(charter_in_force(on, "course__charters__"))
        return rows.annotate(signed_title=KeyTextTransform("title", "course__charters__content"))

    def with_page(self) -> Self:
        """Filter to the sessions of courses that have a public page, and annotate signed_title."""
        courses = self.model._meta.get_field("course").related_model.objects
        content = courses.filter(pk=OuterRef("course")).with_signed_content().values("signed_content")
        rows = self.filter(course__in=courses.with_page())
        return rows.annotate(signed_title=KeyTextTransform("title", Subquery(content)))

    def held(self) -> Self:
        """Filter to the sessions that took place."""
        return self.not_cancelled().filter(ends_at__lte=timezone.now())

    def network_training(self) -> Self:
        """Filter to the network's own training, which Qualiopi and the yearly declaration (BPF) cover."""
        return self.filter(course__provider__is_network=True).exclude(course__kind="event")

    def dated(self) -> Self:
        return self.filter(starts_at__isnull=False)

    def with_other_venue_flag(self) -> Self:
        """Annotate `has_other_venue`: whether any half-day has its own venue."""
        slots = self.model._meta.get_field("slots").related_model.objects.filter(session=OuterRef("pk"))
        return self.annotate(has_other_venue=Exists(slots.exclude(modality="")))

    def not_cancelled(self) -> Self:
        return self.filter(cancelled_on=None)

    def coming(self) -> Self:
        """Return the sessions that are neither cancelled nor over, including the undated ones."""
        return self.not_cancelled().exclude(ends_at__lte=timezone.now())

    def this_week(self) -> Self:
        """Filter to the sessions, not cancelled, that are in progress or start within seven days."""
        now = timezone.now()
        return self.not_cancelled().filter(ends_at__gt=now, starts_at__lte=now + timedelta(days=7))

    def to_conclude(self) -> Self:
        """Filter to the past sessions whose attendance has not been closed.

        Their participants have neither a certificate nor an invoice yet.
        """
        still_confirmed = {"registrations__state": State.CONFIRMED, "registrations__person__isnull": False}
        ended = self.not_cancelled().filter(ends_at__lte=timezone.now(), **still_confirmed)
        return ended.filter(course__audience=Audience.PROFESSIONALS).distinct()
