"""The versions of the charter text that the network and its funders sign (circulaire 2007/357)."""

from django.db import models
from django.db.models import Q
from modelcluster.fields import ParentalKey
from modelcluster.models import ClusterableModel
from wagtail.fields import RichTextField
from wagtail.models import Orderable

from training.charter.querysets import CharterTextQuerySet


class CharterText(ClusterableModel):
    """A version of the charter text, in force from its adoption until the next version is adopted."""

    version = models.PositiveSmallIntegerField("version", unique=True, editable=False)
    body = RichTextField("texte", features=["h2", "h3", "bold", "italic", "ol", "ul", "link"])
    adopted_on = models.DateField("adopté le", null=True, editable=False)
    decision = models.CharField("décision", max_length=200, blank=True, editable=False)
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    objects = CharterTextQuerySet.as_manager()

    class Meta:
        verbose_name = "texte de la charte"
        verbose_name_plural = "textes de la charte"
        ordering = ["-version"]
        permissions = [("adopt_chartertext", "Adopter texte de la charte")]
        constraints = [
            models.CheckConstraint(
                condition=Q(adopted_on=None) | ~Q(decision=""), name="charter_text_adopted_by_a_decision"
            ),
            models.UniqueConstraint(
                fields=["adopted_on"],
                condition=Q(adopted_on__isnull=False),
                name="charter_text_one_a_day",
                violation_error_message="Une autre version a été adoptée ce jour-là.",
            ),
        ]

    def __str__(self) -> str:
        return f"Charte de financement, version {self.version}"


class Commitment(Orderable):
    """A commitment of the charter text, which the person in charge of each course must tick."""

    text = ParentalKey(CharterText, on_delete=models.CASCADE, related_name="commitments")
    sentence = models.CharField("engagement", max_length=300)

    class Meta(Orderable.Meta):
        verbose_name = "engagement"
        verbose_name_plural = "engagements pris pour chaque formation"

    def __str__(self) -> str:
        return self.sentence
