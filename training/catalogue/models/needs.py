"""Training needs expressed by members and professionals."""

from typing import Any

from django.conf import settings
from django.db import models
from django.db.models import Q

from association.organisations.models import Department, Organisation
from association.people.models import Person, Profession
from association.records.names import normalize_for_search
from cms.core.dated import today
from cms.site.pages.models import Theme
from training.catalogue.models.courses import Course


class TrainingNeed(models.Model):
    """A training need. Its department and profession are kept when the person's data is erased."""

    class State(models.TextChoices):
        NEW = "new", "À étudier"
        PLANNED = "planned", "Retenu"
        MET = "met", "Formation proposée"
        DECLINED = "declined", "Non retenu"

    subject = models.CharField(
        "besoin", max_length=160, help_text="Exemple : « Annoncer une mauvaise nouvelle »."
    )
    details = models.TextField(
        "précisions", max_length=1000, blank=True, help_text="N’indiquez aucune donnée concernant un patient."
    )
    theme = models.ForeignKey(
        Theme, models.SET_NULL, null=True, blank=True, related_name="+", verbose_name="thème"
    )
    profession = models.ForeignKey(
        Profession, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="profession"
    )
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="département"
    )
    people = models.PositiveSmallIntegerField("personnes concernées", default=1)
    organisation = models.ForeignKey(
        Organisation,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="training_needs",
        verbose_name="exprimé pour",
    )
    person = models.ForeignKey(
        Person,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="training_needs",
        verbose_name="exprimé par",
    )
    received_on = models.DateField("reçu le", default=today)
    state = models.CharField("statut", max_length=10, choices=State, default=State.NEW, editable=False)
    course = models.ForeignKey(
        Course,
        models.SET_NULL,
        null=True,
        blank=True,
        editable=False,
        related_name="needs",
        verbose_name="formation proposée",
    )
    answer = models.CharField("réponse donnée", max_length=300, blank=True, editable=False)
    settled_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, editable=False, related_name="+"
    )
    search_text = models.CharField(max_length=250, editable=False, default="")
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    class Meta:
        verbose_name = "besoin de formation"
        verbose_name_plural = "besoins de formation"
        ordering = ["-received_on", "-id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(people__gte=1),
                name="need_of_somebody",
                violation_error_message="Indiquez au moins une personne concernée.",
            ),
            models.CheckConstraint(
                condition=~Q(state="declined") | ~Q(answer=""),
                name="need_declined_with_a_reason",
            ),
        ]

    def __str__(self) -> str:
        return self.subject

    def save(self, *args: Any, **kwargs: Any) -> None:
        self.search_text = normalize_for_search(self.subject)[:250]
        super().save(*args, **kwargs)
