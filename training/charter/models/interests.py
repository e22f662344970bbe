"""The interests declared by each member of a course's team, and how conflicts are mitigated."""

from django.db import models
from django.db.models import Q

from association.people.models import InterestDeclaration, Person
from cms.core.account_field import account_field
from cms.requests.models import DatedRequest
from training.charter.models.charters import FundingCharter


class ProgrammeInterest(DatedRequest):
    """The request for, and assessment of, one team member's declaration of interests for a charter.

    The declaration itself belongs to the person (people.InterestDeclaration). They submit it through a signed
    personal link, which stops working when this row is deleted. Source: Code de la santé publique, L4113-13.
    """

    class Relevance(models.TextChoices):
        """Whether the declared interests relate to the subject of the course."""

        NONE = "none", "Sans rapport avec le sujet"
        RELATED = "related", "En rapport avec le sujet"

    class Mitigation(models.TextChoices):
        """The measures an organiser may take before the person takes up their role (ACCME, standard 3)."""

        ANNOUNCED = "announced", "Annoncé au début de l’intervention"
        READ = "read", "Supports relus par une personne sans lien"
        LIMITED = "limited", "Intervention limitée aux parties sans lien"
        REPLACED = "replaced", "Recommandations données par quelqu’un d’autre"

    charter = models.ForeignKey(
        FundingCharter, models.CASCADE, related_name="interests", verbose_name="dossier de financement"
    )
    person = models.ForeignKey(
        Person, models.PROTECT, related_name="programme_interests", verbose_name="personne"
    )
    declaration = models.ForeignKey(
        InterestDeclaration, models.SET_NULL, null=True, related_name="+", verbose_name="déclaration"
    )
    email = models.EmailField("demande envoyée à", blank=True)

    relevance = models.CharField("rapport avec le sujet", max_length=10, choices=Relevance, blank=True)
    mitigation = models.CharField("mesure prise", max_length=10, choices=Mitigation, blank=True)
    note = models.CharField("précision", max_length=200, blank=True)
    examined_by = account_field("examiné par")
    examined_on = models.DateField("examiné le", null=True)

    class Meta:
        verbose_name = "liens d’un intervenant"
        verbose_name_plural = "liens des intervenants"
        ordering = ["person__search_text", "id"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["charter", "person"], name="programme_interest_once"),
            models.CheckConstraint(
                condition=Q(relevance="") | Q(examined_on__isnull=False), name="programme_interest_examined"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.person}, {self.charter}"
