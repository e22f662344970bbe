"""The register of regional needs (circular DHOS/CNAMTS/INCA/2007/357)."""

from django.db import models

from association.organisations.models import Organisation
from cms.backoffice.fields import validate_plausible_date
from cms.core.account_field import account_field
from cms.core.dated import today
from cms.core.detail_pages import DetailPageMixin


class RegionalNeed(DetailPageMixin, models.Model):
    """A need that the network identified or that one of its members submitted."""

    class Topic(models.TextChoices):
        CARE = "offre", "Offre de soins à développer"
        VIDEO = "visio", "Équipement de visioconférence"
        PLACE = "lieu", "Ouvrir un lieu d’information"
        BOARD = "rcp", "Créer une RCP"
        DCC = "dcc", "Accès au DCC"
        NATIONAL = "national", "Recommandation nationale manquante"
        SUPPORT = "appui", "Autre appui"

    class State(models.TextChoices):
        RECEIVED = "recue", "Reçue"
        WORKING = "en-cours", "En cours"
        DONE = "aboutie", "Aboutie"
        DECLINED = "sans-suite", "Sans suite"
        WITHDRAWN = "retiree", "Retirée"

    #: The topics that are sent to the health authority. The others are handled by the network or by INCa.
    AUTHORITY_TOPICS = (Topic.CARE, Topic.VIDEO)
    OPEN_STATES = (State.RECEIVED, State.WORKING)

    topic = models.CharField("sujet", max_length=10, choices=Topic)
    title = models.CharField("besoin", max_length=160)
    description = models.TextField(
        "précisions", max_length=2000, blank=True, help_text="N’indiquez aucune information sur un patient."
    )
    organisation = models.ForeignKey(
        Organisation, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="demandé par"
    )
    noted_on = models.DateField("enregistré le", default=today, validators=[validate_plausible_date])
    requested_by = account_field("demandé depuis le compte de")
    state = models.CharField("statut", max_length=10, choices=State, default=State.RECEIVED, editable=False)
    sent_on = models.DateField("transmis le", null=True, editable=False)
    closed_on = models.DateField("clos le", null=True, editable=False)
    outcome = models.TextField("dernière réponse", max_length=1000, blank=True, editable=False)

    class Meta:
        verbose_name = "besoin de la région"
        verbose_name_plural = "besoins de la région"
        ordering = ["-noted_on", "-pk"]

    def __str__(self) -> str:
        return self.title
