"""The rows of a course's timetable, such as a talk, a round table or a break."""

from django.core.exceptions import ValidationError
from django.core.validators import MinValueValidator
from django.db import models
from modelcluster.fields import ParentalKey
from wagtail.models import Orderable

from training.catalogue.models.courses import Course


class ProgrammeItem(Orderable):
    """A row of the timetable. Its day is a rank rather than a date, so that it suits every session."""

    course = ParentalKey(Course, on_delete=models.CASCADE, related_name="programme_items")
    day = models.PositiveSmallIntegerField(
        "jour",
        null=True,
        blank=True,
        validators=[MinValueValidator(1)],
        help_text="Sur plusieurs jours : 1, 2…",
    )
    start = models.TimeField("début")
    end = models.TimeField("fin", null=True, blank=True)
    title = models.CharField("intitulé", max_length=200)
    speakers = models.CharField("intervenants", max_length=300, blank=True)
    room = models.CharField("salle", max_length=80, blank=True)

    class Meta(Orderable.Meta):
        verbose_name = "ligne du programme"
        verbose_name_plural = "lignes du programme"
        default_permissions = ()

    def __str__(self) -> str:
        return self.title

    def clean(self) -> None:
        if self.start and self.end and self.end <= self.start:
            raise ValidationError({"end": "La fin doit suivre le début."})
