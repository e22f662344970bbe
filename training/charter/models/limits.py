"""Dated, sourced limits: the independence thresholds set by the board, and the figures set by law."""

from decimal import Decimal
from typing import Any

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import F, Q

from association.reference.models import ReferenceEntry
from cms.core.dated import ExclusiveEndMixin
from training.charter.querysets import LegalFigureQuerySet, ThresholdsQuerySet
from training.charter.rules.independence import ShareLimit


def percentage_field(
    name: str, **options: Any
) -> models.DecimalField[str | float | Decimal | None, Decimal | None]:
    """Build an optional model field for a percentage, from 0 to 100, to one decimal place."""
    return models.DecimalField(
        name,
        max_digits=4,
        decimal_places=1,
        null=True,
        blank=True,
        validators=[MinValueValidator(0), MaxValueValidator(100)],
        **options,
    )


class IndependenceThresholds(models.Model):
    """The board's limits on industry funding, in force from `start_on` until its next decision."""

    start_on = models.DateField("à partir du", unique=True)
    decision = models.CharField(
        "décision", max_length=200, help_text="Exemple : « CA du 12 mars 2026, n° 2026-08 »."
    )
    course_warning = percentage_field("part d’une formation : alerte (%)")
    course_blocking = percentage_field("part d’une formation : blocage (%)")
    year_warning = percentage_field("part de l’année : alerte (%)")
    year_blocking = percentage_field("part de l’année : blocage (%)")
    payer_warning = percentage_field("principal financeur de l’année : alerte (%)")
    payer_blocking = percentage_field("principal financeur de l’année : blocage (%)")
    validity = models.PositiveSmallIntegerField(
        "validité d’un dossier de financement, en mois",
        default=12,
        validators=[MinValueValidator(1), MaxValueValidator(12)],
        help_text=(
            "Passé ce délai, une formation sans session à venir quitte le catalogue. "
            "Douze mois au plus, car une déclaration d’intérêts est valable un an."
        ),
    )
    updated_at = models.DateTimeField("modifiés le", auto_now=True)

    objects = ThresholdsQuerySet.as_manager()

    class Meta:
        verbose_name = "seuils d’indépendance"
        verbose_name_plural = "seuils d’indépendance"
        ordering = ["-start_on"]
        constraints = [
            models.CheckConstraint(
                condition=Q(**{f"{name}_warning": None})
                | Q(**{f"{name}_blocking": None})
                | Q(**{f"{name}_blocking__gte": F(f"{name}_warning")}),
                name=f"thresholds_{name}_warns_first",
                violation_error_message="Le seuil d’alerte ne doit pas dépasser le seuil de blocage.",
            )
            for name in ("course", "year", "payer")
        ]

    def __str__(self) -> str:
        return f"Seuils à partir du {self.start_on:%d/%m/%Y}"

    @property
    def course_limit(self) -> ShareLimit:
        """The limit on the industry share of one course."""
        return ShareLimit(self.course_warning, self.course_blocking)

    @property
    def year_limit(self) -> ShareLimit:
        """The limit on the industry share of the year."""
        return ShareLimit(self.year_warning, self.year_blocking)

    @property
    def payer_limit(self) -> ShareLimit:
        """The limit on the share of the year's largest funder."""
        return ShareLimit(self.payer_warning, self.payer_blocking)


class LegalFigure(ExclusiveEndMixin, ReferenceEntry):
    """An amount or a notice period of the law on benefits, as set by ministerial order for a date range."""

    class Unit(models.TextChoices):
        EUROS = "euros", "euros"
        WORKING_DAYS = "working_days", "jours ouvrés avant"
        MONTHS = "months", "mois avant"

    class Use(models.TextChoices):
        """What the figure is compared with. SHOWN figures are only displayed, to inform organisers."""

        GIVEN = "given", "Don à l’association"
        TRAINING = "training", "Financement d’une formation"
        HOSPITALITY = "hospitality", "Hospitalité, en tout"
        SPEAKER = "speaker", "Rémunération, par convention"
        DECLARATION = "declaration", "Délai de déclaration"
        AUTHORISATION = "authorisation", "Délai d’autorisation"
        SHOWN = "shown", "Pour information"

    use = models.CharField("usage", max_length=15, choices=Use, default=Use.SHOWN)
    value = models.DecimalField("valeur", max_digits=8, decimal_places=2, validators=[MinValueValidator(0)])
    unit = models.CharField("unité", max_length=12, choices=Unit, default=Unit.EUROS)
    start_on = models.DateField("à partir du")
    end_on = models.DateField("jusqu’au", null=True, blank=True)

    objects = LegalFigureQuerySet.as_manager()

    class Meta(ReferenceEntry.Meta):
        verbose_name = "seuil légal"
        verbose_name_plural = "seuils légaux"
        constraints = [
            models.CheckConstraint(
                condition=Q(end_on=None) | Q(end_on__gt=F("start_on")),
                name="legal_figure_ends_after_it_starts",
                violation_error_message="La date de fin doit être postérieure à la date de début.",
            )
        ]
