"""The register of what the region needs (circular DHOS/CNAMTS/INCA/2007/357)."""

from django.db import models
from django.urls import reverse

from association.organisations.models import Organisation
from association.records.dated import today
from care.entries.models.entries import optional_day
from cms.backoffice.days import believable


class RegionalNeed(models.Model):
    """Found by the network, or asked for by one of its members."""

    class Topic(models.TextChoices):
        CARE = "offre", "Offre de soins à développer"
        VIDEO = "visio", "Équipement de visioconférence"
        SUPPORT = "appui", "Autre appui"

    topic = models.CharField("sujet", max_length=10, choices=Topic)
    title = models.CharField("besoin", max_length=160)
    description = models.TextField(
        "précisions", max_length=2000, blank=True, help_text="Rien sur un patient."
    )
    organisation = models.ForeignKey(
        Organisation, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="demandé par"
    )
    noted_on = models.DateField("noté le", default=today, validators=[believable])
    sent_on = models.DateField("envoyé à l’autorité le", null=True, editable=False)
    closed_on = optional_day(
        "clos le", help_text="Satisfait ou abandonné\u00a0: il ne part plus à l’autorité."
    )
    outcome = models.TextField(
        "suite donnée", max_length=1000, blank=True, help_text="Le membre qui l’a demandé la lit."
    )

    class Meta:
        verbose_name = "besoin de la région"
        verbose_name_plural = "besoins de la région"
        ordering = ["-noted_on", "-pk"]

    def __str__(self):
        return self.title

    def get_backoffice_url(self):
        return reverse("regionalneed:inspect", args=[self.pk])
