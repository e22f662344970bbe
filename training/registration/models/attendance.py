"""Attendance by half-day: append-only attendance marks and the trainer's signature."""

from typing import Any

from django.conf import settings
from django.db import models
from django.db.models import Q

from cms.core.french import french_date
from training.catalogue.models import SessionSlot
from training.registration.models.registrations import Registration


class AppendOnlyModel(models.Model):
    """An abstract model whose save() raises ValueError for a row that already exists."""

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        if self.pk and not self._state.adding:
            raise ValueError(f"{self._meta.label} is never changed: write another row")
        super().save(*args, **kwargs)


class AttendanceMark(AppendOnlyModel):
    """A record that a participant was present or absent at a half-day.

    The latest mark for a registration and a half-day is the one in force. A mark added after the half-day was
    signed is a correction and carries a reason.
    """

    class Method(models.TextChoices):
        BADGE = "badge", "QR code scanné par le formateur"
        LIST = "list", "Liste du formateur"
        PAPER = "paper", "Feuille signée"
        CONNECTION = "connection", "Relevé de connexion"

    registration = models.ForeignKey(
        Registration, models.PROTECT, related_name="marks", verbose_name="inscription"
    )
    slot = models.ForeignKey(SessionSlot, models.PROTECT, related_name="marks", verbose_name="créneau")
    present = models.BooleanField("présent")
    method = models.CharField("preuve", max_length=10, choices=Method)
    minutes = models.PositiveSmallIntegerField("minutes de connexion", null=True, blank=True)
    reason = models.CharField("motif de la correction", max_length=200, blank=True)
    marked_at = models.DateTimeField("enregistré le", auto_now_add=True)
    marked_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+", verbose_name="enregistré par"
    )

    class Meta:
        verbose_name = "présence"
        verbose_name_plural = "présences"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                condition=~Q(method="connection") | Q(minutes__isnull=False),
                name="mark_of_connection_has_minutes",
            )
        ]

    def __str__(self) -> str:
        return f"{self.registration}, {self.slot}"


class SlotSignature(AppendOnlyModel):
    """The signature by which the trainer of a half-day certifies who attended."""

    slot = models.OneToOneField(SessionSlot, models.PROTECT, related_name="signature", verbose_name="créneau")
    signatory = models.CharField("signé par", max_length=150)
    #: The staff member who entered the signature from a paper attendance sheet. Empty if the trainer signed
    #: online, or if staff certified a remote half-day in their own name.
    copied_by = models.CharField("saisi par", max_length=150, blank=True)
    present = models.PositiveSmallIntegerField("présents")
    #: SHA-256 of the attendance marks in force at the time of signing.
    checksum = models.CharField(max_length=64)
    signed_at = models.DateTimeField("signé le", auto_now_add=True)

    class Meta:
        verbose_name = "signature d’un créneau"
        verbose_name_plural = "signatures de créneaux"
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.slot}, {self.signatory}"

    @property
    def description(self) -> str:
        """Describe in French the proof of attendance: an online signature or a transcribed paper sheet."""
        when = french_date(self.signed_at, "j F Y à H:i")
        if self.copied_by:
            return f"D’après la feuille signée par {self.signatory}, saisie par {self.copied_by} le {when}"
        return f"Présences certifiées par {self.signatory}, le {when}"
