"""What the network knows of facilities beyond their licences."""

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models

from association.organisations.models import CancerActivity, Organisation
from care.entries.models.entries import Entry, optional_day
from care.facilities.rules.licences import MINIMA


class AssociatedSite(Entry):
    """A facility without a licence that continues the drug treatments an authorised one prescribed.

    Code de la santé publique, R. 6123-90-1.
    """

    SUPPLY = ("partner", "agreed_on", *Entry.SUPPLY)

    partner = models.ForeignKey(
        Organisation, models.PROTECT, related_name="associated_sites", verbose_name="établissement autorisé"
    )
    agreed_on = optional_day("convention signée le")

    class Meta:
        verbose_name = "site associé"
        verbose_name_plural = "sites associés"
        ordering = ["organisation__search_text", "pk"]

    @classmethod
    def obstacles(cls, values):
        if values["partner"] == values["organisation"]:
            return {"partner": "Un établissement ne s’associe pas à lui-même."}
        return {} if values["agreed_on"] else {"agreed_on": "La date de la convention manque."}


class DeclaredActivity(models.Model):
    """What a facility says it did in a year under a licence. For staff alone: never shown nor exported."""

    organisation = models.ForeignKey(
        Organisation, models.PROTECT, related_name="+", verbose_name="établissement"
    )
    activity = models.ForeignKey(CancerActivity, models.PROTECT, related_name="+", verbose_name="activité")
    year = models.PositiveSmallIntegerField(
        "année", validators=[MinValueValidator(2007), MaxValueValidator(2200)]
    )
    count = models.PositiveIntegerField("interventions ou patients")
    own_minimum = models.PositiveIntegerField(
        "seuil annuel",
        null=True,
        blank=True,
        help_text="Vide\u00a0: celui de l’arrêté, si le site le connaît.",
    )
    visited_on = optional_day("visite de conformité le")

    class Meta:
        verbose_name = "activité déclarée"
        verbose_name_plural = "activités déclarées"
        ordering = ["-year", "pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["organisation", "activity", "year"],
                name="declared_activity_once_a_year",
                violation_error_message="Cette activité est déjà déclarée pour cette année.",
            )
        ]

    def __str__(self):
        return f"{self.organisation}, {self.activity}, {self.year}"

    @property
    def minimum(self):
        return MINIMA.get(self.activity.code) if self.own_minimum is None else self.own_minimum

    @property
    def verdict(self):
        if self.minimum is None:
            return "Seuil à indiquer"
        return f"Sous le seuil de {self.minimum}" if self.count < self.minimum else "Seuil atteint"


class DccDeployment(models.Model):
    """How far a facility is with the shared cancer record (DCC), which lives elsewhere. Counts only."""

    class Stage(models.TextChoices):
        PLANNED = "prevu", "Prévu"
        TRAINING = "formation", "Équipes en formation"
        IN_USE = "en-service", "En service"
        DECLINED = "refuse", "Ne le déploie pas"

    organisation = models.ForeignKey(
        Organisation, models.PROTECT, related_name="+", verbose_name="établissement"
    )
    stage = models.CharField("avancement", max_length=12, choices=Stage)
    in_use_on = optional_day("mise en service le")
    trained = models.PositiveSmallIntegerField("personnes formées", default=0)
    accounts = models.PositiveSmallIntegerField("comptes ouverts", default=0)

    class Meta:
        verbose_name = "déploiement du DCC"
        verbose_name_plural = "déploiement du DCC"
        ordering = ["organisation__search_text", "pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["organisation"],
                name="dcc_deployment_one_per_facility",
                violation_error_message="Cet établissement a déjà sa ligne\u00a0: modifiez-la.",
            )
        ]

    def __str__(self):
        return f"DCC, {self.organisation}"
