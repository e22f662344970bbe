"""The Drug model: one record per active substance, shared by its drug sheets."""

from typing import Any, Self

from django.core.exceptions import ValidationError
from django.db import models

from cms.core.cleaners import fold_text
from cms.site.pages.models import Theme
from knowledge.drugs.cis_codes import parse_cis_codes


class DrugQuerySet(models.QuerySet):
    def matching(self, text: str) -> Self:
        """Select the drugs whose name, brands or CIS codes contain every word, ignoring accents and case."""
        drugs = self
        for word in fold_text(text).split():
            drugs = drugs.filter(search_text__contains=word)
        return drugs


class Drug(models.Model):
    """An active substance, identified by its international nonproprietary name (DCI), with its brands."""

    class Route(models.TextChoices):
        ORAL = "oral", "Voie orale"
        INTRAVENOUS = "intravenous", "Voie intraveineuse"
        SUBCUTANEOUS = "subcutaneous", "Voie sous-cutanée"
        INTRAMUSCULAR = "intramuscular", "Voie intramusculaire"
        CUTANEOUS = "cutaneous", "Voie cutanée"
        OTHER = "other", "Autre voie"

    name = models.CharField("nom (DCI)", max_length=120, unique=True, help_text="Dénomination commune.")
    brand_names = models.CharField(
        "noms de marque", max_length=300, blank=True, help_text="Séparés par des virgules."
    )
    cis_codes = models.CharField(
        "codes CIS", max_length=300, blank=True, help_text="Huit chiffres chacun, séparés par des espaces."
    )
    drug_class = models.CharField("classe", max_length=120, blank=True)
    route = models.CharField("voie", max_length=20, choices=Route.choices, default=Route.ORAL)
    localisations = models.ManyToManyField(
        Theme,
        blank=True,
        related_name="+",
        limit_choices_to={"kind": Theme.Kind.LOCALISATION},
        verbose_name="localisations",
    )
    search_text = models.TextField(editable=False, default="")

    objects = DrugQuerySet.as_manager()

    class Meta:
        verbose_name = "médicament"
        verbose_name_plural = "médicaments"
        ordering = ["search_text", "id"]  # This order ignores accents and case.

    def __str__(self) -> str:
        return self.name

    def clean(self) -> None:
        super().clean()
        try:
            self.cis_codes = " ".join(parse_cis_codes(self.cis_codes))
        except ValueError as error:
            message = f"« {error} » n’est pas un code CIS : il doit comporter huit chiffres."
            raise ValidationError({"cis_codes": message}) from None

    def save(self, *args: Any, **kwargs: Any) -> None:
        self.search_text = fold_text(f"{self.name} {self.brand_names} {self.cis_codes}")
        super().save(*args, **kwargs)

    @property
    def initial(self) -> str:
        """The first letter of the name, in upper case and without accent."""
        return self.search_text[:1].upper()
