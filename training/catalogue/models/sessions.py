"""Course sessions, with their dates, venue and capacity."""

from __future__ import annotations

import uuid
from datetime import date, datetime
from decimal import Decimal
from typing import TYPE_CHECKING

from django.contrib.contenttypes.fields import GenericRelation
from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from django.utils import timezone

from cms.backoffice.fields import validate_plausible_datetime
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.clusters import QuickClusterableModel
from training.catalogue.models.courses import Course
from training.catalogue.models.venues import Venue
from training.catalogue.querysets import CourseSessionQuerySet
from training.catalogue.rules import (
    SessionStatus,
    SessionStatusInputs,
    format_seats,
    get_session_status,
    places_left,
)
from training.catalogue.timetable import Sitting, Timetable, build_timetable, count_hours, group_into_sittings

if TYPE_CHECKING:
    from training.catalogue.models.slots import SessionSlot
    from training.catalogue.models.ticket_types import TicketType


class CourseSession(Venue, QuickClusterableModel):
    """One run of a course, made of half-days (SessionSlot).

    Its venue applies to the half-days that have none of their own. starts_at and ends_at are derived from the
    half-days. Times are entered and displayed in the site's time zone.
    """

    course = models.ForeignKey(Course, models.PROTECT, related_name="sessions", verbose_name="formation")
    code = models.SlugField("référence de l’organisme", max_length=60, blank=True)
    modality = models.CharField(
        "modalité", max_length=10, choices=Venue.Modality, default=Venue.Modality.ON_SITE
    )
    capacity = models.PositiveSmallIntegerField("places", null=True, blank=True, help_text="Vide : illimité.")
    external_seats_taken = models.PositiveSmallIntegerField(
        "places réservées hors du site",
        default=0,
        help_text="Inscriptions reçues par un partenaire, par téléphone ou sur papier.",
    )
    #: The seats of people registered here, plus those held for people on the waiting list. It is recounted on
    #: every change, with the session row locked.
    registered_seats = models.PositiveSmallIntegerField("places des inscrits", default=0, editable=False)
    opens_at = models.DateTimeField(
        "ouverture des inscriptions",
        null=True,
        blank=True,
        validators=[validate_plausible_datetime],
        help_text="Laissez vide pour ouvrir les inscriptions immédiatement.",
    )
    closes_at = models.DateTimeField(
        "fin des inscriptions",
        null=True,
        blank=True,
        validators=[validate_plausible_datetime],
        help_text="Laissez vide pour accepter les inscriptions jusqu’au début de la session.",
    )
    registration_url = models.URLField(
        "page d’inscription",
        max_length=MAX_URL_LENGTH,
        blank=True,
        help_text="À renseigner si les inscriptions se font sur un autre site.",
    )
    #: Unless it is public, only those who had a seat see it, on the page of their registration.
    replay_url = models.URLField("lien du replay", max_length=MAX_URL_LENGTH, blank=True, editable=False)
    is_replay_public = models.BooleanField("replay public", default=False, editable=False)
    cancelled_on = models.DateField("annulée le", null=True, blank=True, editable=False)
    cancellation_reason = models.CharField("raison", max_length=200, blank=True, editable=False)
    #: What each member of the team last heard, by trainer ID. See registration/services/speaker_notices.py.
    announced_to_speakers = models.JSONField(
        "session annoncée aux intervenants", default=dict, editable=False
    )
    #: What those who were invited last heard. See registration/services/inviting.py.
    announced_to_invitees = models.JSONField("session annoncée aux invités", default=dict, editable=False)

    starts_at = models.DateTimeField("début", null=True, editable=False)
    ends_at = models.DateTimeField("fin", null=True, editable=False)
    #: The permanent identifier of the session in iCalendar files.
    uid = models.UUIDField(default=uuid.uuid4, unique=True, editable=False)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)
    issued_documents = GenericRelation("documents.IssuedDocument")

    objects = CourseSessionQuerySet.as_manager()

    class Meta:
        verbose_name = "session"
        verbose_name_plural = "sessions"
        ordering = ["starts_at", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["course", "code"],
                condition=~Q(code=""),
                name="session_code_once_per_course",
                violation_error_message="Cette formation a déjà une session avec cette référence.",
            ),
            models.CheckConstraint(
                condition=Q(opens_at=None) | Q(closes_at=None) | Q(closes_at__gt=F("opens_at")),
                name="session_closes_after_it_opens",
                violation_error_message="La fin des inscriptions doit être postérieure à leur ouverture.",
            ),
            models.CheckConstraint(
                condition=Q(starts_at=None, ends_at=None) | Q(ends_at__gt=F("starts_at")),
                name="session_ends_after_it_starts",
            ),
        ]
        indexes = [models.Index(fields=["ends_at"])]

    def __str__(self) -> str:
        return f"{self.course}, {self.when}"

    @property
    def starts_on(self) -> date | None:
        """The first day, in the site's time zone, or None while the session has no date."""
        return timezone.localdate(self.starts_at) if self.starts_at else None

    @property
    def when(self) -> str:
        """The dates in French: « le 12/03/2027 », « du 12/03/2027 au 14/03/2027 » or « date à fixer »."""
        if self.starts_at is None:
            return "date à fixer"
        first = timezone.localdate(self.starts_at)
        last = timezone.localdate(self.ends_at)
        return f"le {first:%d/%m/%Y}" if first == last else f"du {first:%d/%m/%Y} au {last:%d/%m/%Y}"

    @property
    def sittings(self) -> list[Sitting]:
        """The half-days grouped by day and venue, in chronological order."""
        return group_into_sittings(self.slots.all())

    @property
    def timetable(self) -> Timetable:
        """The days, hours and venues, formatted for display."""
        sittings = self.sittings
        return build_timetable(sittings) if sittings else Timetable(["Date à fixer"], self.location_display)

    @property
    def hours(self) -> Decimal:
        """The total length of the half-days, or the length of the course while the session has no date."""
        return count_hours(self.slots.all()) or self.course.hours

    @property
    def connections(self) -> dict[str, SessionSlot]:
        """Each video-conference URL, mapped to the first half-day that uses it."""
        slots = reversed(self.slots.all())
        return dict(reversed([(slot.connection, slot) for slot in slots if slot.connection]))

    @property
    def has_on_site_slot(self) -> bool:
        """Whether at least one half-day has a physical venue."""
        return any(slot.venue.modality != self.Modality.REMOTE for slot in self.slots.all())

    @property
    def on_site_days(self) -> list[date]:
        """The days that have a half-day with a physical venue, in their order."""
        return sorted({slot.day for slot in self.slots.all() if slot.venue.modality != self.Modality.REMOTE})

    @property
    def is_hybrid(self) -> bool:
        """Whether people choose between coming and following from elsewhere."""
        hybrid = self.Modality.HYBRID
        return self.modality == hybrid or any(slot.modality == hybrid for slot in self.slots.all())

    def get_ticket_types(self) -> list[TicketType]:
        """Return the course's kinds of ticket that suit the venue, or all of them if none does."""
        ticket_types = list(self.course.ticket_types.all())
        if len({ticket_type.is_remote for ticket_type in ticket_types}) < 2 or self.is_hybrid:
            return ticket_types
        return [ticket_type for ticket_type in ticket_types if ticket_type.is_remote == self.is_remote]

    @property
    def taken(self) -> int:
        """The number of seats taken, by registrations made here or elsewhere."""
        return self.external_seats_taken + self.registered_seats

    @property
    def seats_display(self) -> str:
        """The seats taken and the capacity: « 12 / 20 », or « 12 » if there is no limit."""
        return format_seats(self.taken, self.capacity)

    @property
    def status_inputs(self) -> SessionStatusInputs:
        """The values from which the session's status is computed."""
        return SessionStatusInputs(
            self.starts_at,
            self.ends_at,
            self.opens_at,
            self.closes_at,
            self.capacity,
            self.places_left,
            self.cancelled_on is not None,
        )

    @property
    def places_left(self) -> int | None:
        """The seats that staff can still give, whatever the ticket. See availability.py for visitors."""
        return places_left(self.capacity, self.taken)

    def has_started(self, now: datetime | None = None) -> bool:
        """Return whether the first half-day has begun. An undated session has not started."""
        return self.starts_at is not None and self.starts_at <= (now or timezone.now())

    def has_ended(self) -> bool:
        """Return whether the last half-day is over. An undated session has not ended."""
        return self.ends_at is not None and self.ends_at <= timezone.now()

    def status(self, now: datetime | None = None) -> SessionStatus:
        """Return the status at a given time, by default the current time.

        It ignores the limits of tickets, so a screen shows `availability.get_status()` instead.
        """
        return get_session_status(self.status_inputs, now or timezone.now())

    def get_backoffice_url(self) -> str:
        return reverse("coursesession:inspect", args=[self.pk])
