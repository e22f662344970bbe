"""The authors of a guideline, which are part of the page content and so are stored with each version."""

from typing import Any

from django.db import models
from modelcluster.fields import ParentalKey
from wagtail.admin.panels import FieldPanel, FieldRowPanel
from wagtail.admin.widgets.chooser import BaseChooser
from wagtail.models import Orderable

from association.people.models import Person


class AuthorChooser(BaseChooser):
    """The widget of the chooser that is open to whoever edits guidelines, unlike the person chooser."""

    model: Any = Person
    icon: Any = "user"
    chooser_modal_url_name: Any = "guideline_author_chooser:choose"
    choose_one_text: Any = "Choisir une personne"


class GuidelineAuthor(Orderable):
    class Role(models.TextChoices):
        COORDINATOR = "coordinator", "Coordination"
        AUTHOR = "author", "Rédaction"
        PATIENT = "patient", "Représentation des patients"

    class Practice(models.TextChoices):
        """Authors from both hospitals and private practice are expected (circulaire 2007/357)."""

        HOSPITAL = "hospital", "Établissement public ou Espic"
        PRIVATE = "private", "Exercice libéral ou privé"
        NONE = "none", "Sans objet"

    page = ParentalKey("knowledge.GuidelinePage", on_delete=models.CASCADE, related_name="authors")
    person = models.ForeignKey(
        Person, models.PROTECT, related_name="guidelines_written", verbose_name="personne"
    )
    role = models.CharField("rôle", max_length=12, choices=Role, default=Role.AUTHOR)
    practice = models.CharField("exercice", max_length=10, choices=Practice, default=Practice.HOSPITAL)
    function = models.CharField(
        "fonction affichée",
        max_length=160,
        blank=True,
        help_text="Affichée sous le nom. Exemple : « Oncologue, CHU ».",
    )

    panels = [FieldPanel("person", widget=AuthorChooser), FieldRowPanel(["role", "practice"]), "function"]

    class Meta(Orderable.Meta):
        verbose_name = "auteur d’un référentiel"
        verbose_name_plural = "auteurs de référentiels"
        default_permissions = ()

    def __str__(self) -> str:
        return str(self.person)
