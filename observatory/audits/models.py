"""Practice audits and their measures."""

import re
from decimal import Decimal

from django.db import models
from django.db.models import F, Q
from modelcluster.fields import ParentalKey
from modelcluster.models import ClusterableModel
from wagtail.models import Orderable

from cms.backoffice.fields import validate_plausible_date
from cms.core.detail_pages import DetailPageMixin
from cms.core.french import format_percent
from knowledge.models import GuidelinePage
from observatory.indicators.small_counts import MIN_PUBLISHED_PATIENTS, is_too_small_to_publish
from observatory.texts import validate_no_patient_data

RATE_PATTERN = re.compile(r"\s*(?:≥|>=?|au moins)?\s*(\d{1,3}(?:[.,]\d+)?)\s*%\s*")


class PracticeAudit(DetailPageMixin, ClusterableModel):
    title = models.CharField("nom", max_length=160)
    guideline = models.ForeignKey(
        GuidelinePage, models.SET_NULL, null=True, blank=True, related_name="+", verbose_name="référentiel"
    )
    method = models.TextField(
        "échantillon et méthode", max_length=2000, blank=True, validators=[validate_no_patient_data],
        help_text="Établissements, période et mode de tirage des dossiers. N’indiquez aucune information "
        "sur un patient.",
    )  # fmt: skip
    ended_on = models.DateField(
        "terminé le", null=True, blank=True, validators=[validate_plausible_date],
        help_text="Les résultats figureront dans le rapport d’activité de l’année correspondante.",
    )  # fmt: skip

    class Meta:
        verbose_name = "audit de pratiques"
        verbose_name_plural = "audits de pratiques"
        ordering = ["-pk"]
        default_permissions = ("add", "change", "view")

    def __str__(self) -> str:
        return self.title


class PracticeMeasure(Orderable):
    audit = ParentalKey(
        PracticeAudit, on_delete=models.CASCADE, related_name="measures", verbose_name="audit"
    )
    criterion = models.CharField("critère", max_length=300)
    target = models.CharField("cible", max_length=60, blank=True)
    sample = models.PositiveSmallIntegerField("dossiers examinés", null=True, blank=True)
    compliant_count = models.PositiveSmallIntegerField("dont conformes", null=True, blank=True)

    class Meta(Orderable.Meta):
        verbose_name = "mesure"
        verbose_name_plural = "mesures"
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                condition=Q(sample=None, compliant_count=None)
                | Q(
                    sample__isnull=False,
                    compliant_count__isnull=False,
                    sample__gt=0,
                    compliant_count__lte=F("sample"),
                ),
                name="measure_within_its_sample",
                violation_error_message="Indiquez les deux nombres. Les dossiers conformes ne peuvent pas "
                "être plus nombreux que les dossiers examinés.",
            )
        ]

    def __str__(self) -> str:
        return self.criterion

    @property
    def result(self) -> str:
        if not self.sample or self.compliant_count is None:
            return ""
        return f"{format_percent(self.compliant_count, self.sample)} de {self.sample} dossiers"

    @property
    def public_result(self) -> str:
        """The result to publish, without the sample size if it would reveal a group of one to four cases."""
        if self.sample is None or self.compliant_count is None:
            raise ValueError("A measure without a sample has no result to publish.")
        if self.sample < MIN_PUBLISHED_PATIENTS:
            return "Trop peu de dossiers"
        is_identifying = any(
            is_too_small_to_publish(count)
            for count in (self.compliant_count, self.sample - self.compliant_count)
        )
        if is_identifying:
            return format_percent(self.compliant_count, self.sample, decimals=0)
        return self.result

    @property
    def is_missed(self) -> bool:
        """Whether the result is below a percentage target. Other targets are left to human judgement."""
        rate = RATE_PATTERN.fullmatch(self.target)
        if not rate or not self.sample or self.compliant_count is None:
            return False
        target_percent = Decimal(rate[1].replace(",", "."))
        return 100 * self.compliant_count < target_percent * self.sample
