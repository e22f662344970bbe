"""Activity alerts, periods excluded from comparisons, and published bulletins."""

from typing import Self

from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from modelcluster.fields import ParentalKey

from cms.backoffice.fields import validate_plausible_date
from cms.core.account_field import account_field
from cms.core.dated import today
from cms.core.french import french_date
from observatory.activity import rules
from observatory.activity.rules import describe_total, format_percent_change
from observatory.indicators.small_counts import MIN_PUBLISHED_PATIENTS

TOO_FEW_CASES_MESSAGE = f"Moins de {MIN_PUBLISHED_PATIENTS} dossiers."


class ExcludedPeriod(models.Model):
    """A period too unusual to serve as a reference. The following year is compared with the preceding one."""

    #: The settings are a single row.
    settings = ParentalKey(
        "observatory.ObservatorySettings",
        on_delete=models.CASCADE,
        related_name="excluded_periods",
    )
    reason = models.CharField("motif", max_length=120, help_text="Publié dans la méthode.")
    first_on = models.DateField("du", validators=[validate_plausible_date])
    last_on = models.DateField("au", validators=[validate_plausible_date])

    class Meta:
        verbose_name = "période exclue des comparaisons"
        verbose_name_plural = "périodes exclues"
        ordering = ["-first_on"]
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                condition=Q(last_on__gte=F("first_on")),
                name="excluded_period_in_order",
                violation_error_message="La date de fin doit être postérieure à la date de début.",
            )
        ]

    def __str__(self) -> str:
        return f"{self.reason}, {rules.format_period(self.first_on, self.last_on)}"

    @classmethod
    def with_lockdown(cls) -> list[Self]:
        """Return all excluded periods, plus an unsaved one for the first lockdown."""
        first_on, last_on = rules.FIRST_LOCKDOWN_PERIOD
        return [*cls.objects.all(), cls(reason="Premier confinement", first_on=first_on, last_on=last_on)]


class Alert(models.Model):
    """An abnormal drop in cases during a fortnight. Its figures are kept up to date until it is explained."""

    class Cause(models.TextChoices):
        MISSING = "missing", "Données manquantes"
        CALENDAR = "calendar", "Effet du calendrier"
        FAILURE = "failure", "Panne du DCC"
        REAL = "real", "Baisse réelle"

    #: `scope` and `label` are the key and the label of a Scope (series.py).
    scope = models.CharField("périmètre", max_length=60, editable=False)
    label = models.CharField("lieu", max_length=250, editable=False)
    fortnight = models.SmallIntegerField("quinzaine", editable=False)
    observed = models.PositiveIntegerField("dossiers comptés", editable=False)
    expected = models.PositiveIntegerField("dossiers attendus", editable=False)
    raised_on = models.DateField("déclenchée le", default=today, editable=False)
    cause = models.CharField("cause", max_length=10, choices=Cause, blank=True)
    explanation = models.TextField("explication interne", max_length=2000, blank=True)
    public_note = models.CharField("explication publique", max_length=300, blank=True)
    explained_on = models.DateField("expliquée le", null=True, editable=False)
    explained_by = account_field("expliquée par")

    class Meta:
        verbose_name = "alerte"
        verbose_name_plural = "alertes"
        ordering = ["-fortnight", "label"]
        default_permissions = ("change", "view")
        constraints = [
            models.UniqueConstraint(fields=["scope", "fortnight"], name="alert_one_per_fortnight"),
            models.CheckConstraint(
                condition=Q(public_note="") | ~Q(cause=""), name="alert_public_once_explained"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.label}, {self.period} : {self.gap} ({self.observed} pour {self.expected} attendus)"

    @property
    def period(self) -> str:
        return rules.format_fortnight(self.fortnight)

    @property
    def gap(self) -> str:
        return format_percent_change(self.observed, self.expected, 0)

    def get_backoffice_url(self) -> str:
        return reverse("alert:inspect", args=[self.pk])


class Bulletin(models.Model):
    """A published snapshot of tumour board activity. It is never edited: a later bulletin supersedes it."""

    fortnight = models.SmallIntegerField("dernière quinzaine")
    published_on = models.DateField("publié le", default=today)
    published_by = account_field("publié par")
    #: The result of services.build_bulletin_figures().
    figures = models.JSONField("chiffres")

    class Meta:
        verbose_name = "bulletin d’activité"
        verbose_name_plural = "bulletins d’activité"
        ordering = ["-pk"]
        default_permissions = ("add",)

    def __str__(self) -> str:
        return f"Activité jusqu’au {french_date(rules.last_day(self.fortnight))}"

    @property
    def recent(self) -> list[dict]:
        """The most recent fortnights, latest first, each with its counts, its period and a summary sentence.

        Older bulletins lack `listed` and `evolutions`. The sentences they stored are never shown, because
        they could name a 3C that was late.
        """
        rows = {row["fortnight"]: row for row in self.figures["rows"]}
        recent = []
        for stored in self.figures["recent"]:
            number = stored["fortnight"]
            row = {"listed": None} | rows[number]
            if row["cases"] is None:
                sentence = TOO_FEW_CASES_MESSAGE
            else:
                sentence = describe_total(row["cases"], "dossiers", row["boards"], row["listed"])
            defaults = {"evolutions": [None, None], "calendar": "", "complete": True}
            computed = {
                "period": rules.format_fortnight(number),
                "provisional": number > self.figures["settled_until"],
                "sentence": sentence,
            }
            recent.append(defaults | stored | row | computed)
        return recent

    @property
    def headline(self) -> dict:
        """The fortnight to feature: the latest of `recent`, preferring settled ones, then complete ones."""
        return min(self.recent, key=lambda row: (row["provisional"], not row["complete"]))
