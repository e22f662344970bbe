"""Anonymous feedback on a session. The database holds no link between an answer and its author."""

import uuid

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models

from cms.core.dated import today
from training.catalogue.models import CourseSession
from training.registration.models.registrations import Registration


class QuestionnaireStage(models.TextChoices):
    """When a questionnaire is sent: before the session, at its end, or three months later."""

    BEFORE = "pre", "Avant"
    HOT = "hot", "À la fin"
    COLD = "cold", "Trois mois après"


def rating_field(label: str) -> models.PositiveSmallIntegerField[float | str | None, int | None]:
    """Build an optional model field for a rating from 1 to 5."""
    return models.PositiveSmallIntegerField(
        label, null=True, blank=True, validators=[MinValueValidator(1), MaxValueValidator(5)]
    )


class FeedbackInvitation(models.Model):
    """A questionnaire sent to a participant. It records whether they answered, but not their answers."""

    Stage = QuestionnaireStage

    registration = models.ForeignKey(Registration, models.CASCADE, related_name="feedback_invitations")
    stage = models.CharField(max_length=4, choices=Stage)
    asked_at = models.DateTimeField(auto_now_add=True)
    answered = models.BooleanField(default=False)

    class Meta:
        verbose_name = "questionnaire envoyé"
        verbose_name_plural = "questionnaires envoyés"
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["registration", "stage"], name="opinion_asked_once_a_moment")
        ]

    def __str__(self) -> str:
        return f"{self.registration}, {self.get_stage_display().lower()}"

    @property
    def session(self) -> CourseSession:
        return self.registration.session


class FeedbackAnswer(models.Model):
    """One anonymous answer to a questionnaire.

    The primary key is random and no time of day is stored, so that the order of the answers cannot be
    recovered.
    """

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    session = models.ForeignKey(CourseSession, models.PROTECT, related_name="feedback_answers")
    stage = models.CharField("moment", max_length=4, choices=QuestionnaireStage)
    answered_on = models.DateField("le", default=today)
    useful = rating_field("utile pour ma pratique")
    reached = rating_field("objectifs atteints")
    organised = rating_field("organisation et accueil")
    applied = rating_field("mis en pratique depuis")
    #: {course objective: self-assessed level from 1 to 5}, asked before the session and at its end.
    objective_ratings = models.JSONField("objectifs maîtrisés", default=dict, blank=True)
    influence = models.BooleanField("influence commerciale ressentie", default=False)
    influence_note = models.CharField("laquelle", max_length=500, blank=True)
    comment = models.CharField("commentaire", max_length=1000, blank=True)

    class Meta:
        verbose_name = "avis"
        verbose_name_plural = "avis"
        ordering = ["answered_on", "id"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.session}, {self.get_stage_display().lower()}"
