"""Trainers, with the qualifications shown to trainees before they register (Code du travail, L6353-8)."""

from django.db import models

from association.people.models import Person
from cms.site.pages.fields import optional_foreign_key


class Trainer(models.Model):
    """A person who teaches. Their interests in companies are declared per course (see training.charter)."""

    person = models.OneToOneField(Person, models.PROTECT, related_name="trainer", verbose_name="personne")
    qualifications = models.CharField(
        "titres et qualités",
        max_length=200,
        help_text="Affichés dans le programme. Exemple : « Oncologue médicale, CH de Demoville ».",
    )
    presentation = models.TextField(
        "présentation", max_length=600, blank=True, help_text="Expérience et qualités pédagogiques."
    )
    portrait = optional_foreign_key(
        "wagtailimages.Image",
        "portrait",
        help_text="Avec l’accord de la personne. Sans portrait, ses initiales sont affichées.",
    )
    in_use = models.BooleanField(
        "actif",
        default=True,
        help_text=(
            "Décochez pour ne plus proposer cet intervenant. Il reste affiché sur les formations passées."
        ),
    )
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    class Meta:
        verbose_name = "intervenant"
        verbose_name_plural = "intervenants"
        ordering = ["person__search_text", "id"]

    def __str__(self) -> str:
        return self.person.formal_name
