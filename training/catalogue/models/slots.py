"""The half-days of a session. Each has its own hours and attendance, and optionally its own venue."""

from datetime import datetime

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F, Q
from django.utils import timezone
from modelcluster.fields import ParentalKey, ParentalManyToManyField
from modelcluster.models import ClusterableModel

from cms.backoffice.fields import validate_plausible_date
from training.catalogue import rules
from training.catalogue.models.sessions import CourseSession
from training.catalogue.models.trainers import Trainer
from training.catalogue.models.venues import Venue


class SessionSlot(Venue, ClusterableModel):
    """A half-day of a session. If its modality is blank, it takes place at the session's venue."""

    session: models.ForeignKey[CourseSession, CourseSession] = ParentalKey(
        CourseSession, on_delete=models.CASCADE, related_name="slots"
    )
    day = models.DateField("jour", validators=[validate_plausible_date])
    start = models.TimeField("de")
    end = models.TimeField("à")
    modality = models.CharField(
        "modalité", max_length=10, choices=[("", "Comme la session"), *Venue.Modality.choices], blank=True
    )
    trainers = ParentalManyToManyField(
        Trainer,
        related_name="slots",
        verbose_name="intervenants",
        blank=True,
        help_text="Par défaut : tous les intervenants de la formation.",
    )

    class Meta:
        verbose_name = "créneau"
        verbose_name_plural = "créneaux"
        ordering = ["day", "start"]
        constraints = [
            models.CheckConstraint(
                condition=Q(end__gt=F("start")),
                name="slot_ends_after_it_starts",
                violation_error_message="L’heure de fin doit être postérieure à l’heure de début.",
            ),
            models.CheckConstraint(
                condition=~Q(modality="") | Q(place="", address="", city="", department=None, remote_link=""),
                name="slot_place_of_its_own",
                violation_error_message="Indiquez si ce créneau est sur place ou à distance.",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.day:%d/%m/%Y}, {self.start:%H:%M}–{self.end:%H:%M}"

    @property
    def as_period(self) -> rules.Slot:
        """The day and hours, as the plain tuple that the rules take."""
        return rules.Slot(self.day, self.start, self.end)

    @property
    def starts_at(self) -> datetime:
        return timezone.make_aware(datetime.combine(self.day, self.start))

    @property
    def ends_at(self) -> datetime:
        return timezone.make_aware(datetime.combine(self.day, self.end))

    @property
    def venue(self) -> Venue:
        """The effective venue: the half-day's own, or else the session's."""
        return self if self.modality else self.session

    @property
    def connection(self) -> str:
        """The video-conference URL: its own, or else the session's. Empty if its own modality is on site."""
        if self.modality == self.Modality.ON_SITE:
            return ""
        return self.remote_link or self.session.remote_link

    def clean(self) -> None:
        """Infer a blank modality from the venue or link that was entered, then validate venue and hours."""
        super().clean()
        if not self.modality and (self.place or self.address or self.city or self.department_id):
            self.modality = self.Modality.ON_SITE
        elif not self.modality and self.remote_link:
            self.modality = self.Modality.REMOTE
        if self.modality in (self.Modality.ON_SITE, self.Modality.HYBRID) and not (self.place or self.city):
            raise ValidationError({"place": "Indiquez la salle ou la commune de ce créneau."})
        if self.day and self.start and self.end and (error := rules.get_slots_error([self.as_period])):
            raise ValidationError(error)
