"""The officers of a meeting: chair, secretary and assessors (vote counters)."""

from django.db import models
from django.db.models import Q

from association.governance.meetings.models.meetings import Meeting
from association.governance.meetings.models.participants import Presence


class Officer(models.Model):
    """A person who acts as chair, secretary or assessor of a meeting for a period of time.

    Officers are chosen among the attendees, whatever their office in the body: an absent president does not
    chair.
    """

    class Role(models.TextChoices):
        CHAIR = "chair", "Présidence de séance"
        SECRETARY = "secretary", "Secrétariat de séance"
        ASSESSOR = "assessor", "Scrutateur"

    meeting = models.ForeignKey(Meeting, models.CASCADE, related_name="officers", verbose_name="séance")
    role = models.CharField("rôle", max_length=9, choices=Role)
    #: None for a secretary who is an employee of the network, and so not a participant.
    presence = models.ForeignKey(
        Presence, models.CASCADE, null=True, blank=True, related_name="roles", verbose_name="présence"
    )
    name = models.CharField("nom", max_length=150, help_text="Tel qu’il figure au procès-verbal.")
    since = models.DateTimeField("depuis")
    until = models.DateTimeField("jusqu’à", null=True, blank=True)

    class Meta:
        verbose_name = "rôle en séance"
        verbose_name_plural = "rôles en séance"
        ordering = ["since", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["meeting", "role"],
                condition=Q(until__isnull=True) & ~Q(role="assessor"),
                name="officer_one_chair_and_one_secretary",
                violation_error_message="Ce rôle est déjà attribué.",
            ),
        ]

    def __str__(self) -> str:
        return self.name
