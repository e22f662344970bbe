"""Models for the yearly confirmation of members’ data."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.urls import reverse

from association.membership.confirmations.proposal_querysets import ProposalQuerySet
from association.membership.confirmations.querysets import CampaignQuerySet, ConfirmationQuerySet
from association.organisations.models.organisations import Organisation
from association.people.models import Person
from cms.core.account_field import account_field
from cms.requests.models import Campaign, Request


class ChangeProposal(models.Model):
    """A representative's proposed changes to their organisation, which staff accept or decline."""

    class State(models.TextChoices):
        WAITING = "waiting", "À examiner"
        ACCEPTED = "accepted", "Acceptée"
        PARTLY = "partly", "Acceptée en partie"
        DECLINED = "declined", "Refusée"
        WITHDRAWN = "withdrawn", "Retirée"

    organisation = models.ForeignKey(
        Organisation, models.CASCADE, related_name="proposals", verbose_name="organisation"
    )
    proposed_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+", verbose_name="proposée par"
    )
    proposed_at = models.DateTimeField("proposée le", auto_now_add=True)
    #: {field: [value when proposed, new value]}
    values = models.JSONField("valeurs", default=dict)
    comment = models.TextField("commentaire", blank=True)
    state = models.CharField("statut", max_length=10, choices=State, default=State.WAITING)
    #: Names of the fields that were accepted.
    accepted = models.JSONField("champs acceptés", default=list, blank=True)
    answer = models.TextField("réponse", blank=True)
    decided_by = account_field("décidée par", editable=True)
    decided_at = models.DateTimeField("décidée le", null=True, blank=True)

    objects = ProposalQuerySet.as_manager()

    class Meta:
        verbose_name = "proposition de modification"
        verbose_name_plural = "propositions de modification"
        ordering = ["-proposed_at", "-id"]
        default_permissions = ("view",)
        permissions = [("decide_changeproposal", "Décider proposition de modification")]
        constraints = [
            models.UniqueConstraint(
                fields=["organisation"],
                condition=Q(state="waiting"),
                name="change_proposal_one_waiting",
                violation_error_message="Une proposition attend déjà la réponse du réseau.",
            )
        ]

    def __str__(self) -> str:
        return f"{self.organisation}, proposition n° {self.pk}"

    @property
    def is_waiting(self) -> bool:
        return self.state == self.State.WAITING

    def get_backoffice_url(self) -> str:
        return reverse("changeproposal:inspect", args=[self.pk])


class ConfirmationCampaign(Campaign):
    """A yearly campaign in which each member confirms, through a link, that its data is correct.

    It runs until its deadline, or until staff close it.
    """

    year = models.PositiveSmallIntegerField(
        "année", unique=True, error_messages={"unique": "La confirmation de cette année est déjà ouverte."}
    )
    opened_at = models.DateTimeField("ouverte le", auto_now_add=True)
    opened_by = account_field("ouverte par")

    objects = CampaignQuerySet.as_manager()

    class Meta:
        verbose_name = "confirmation annuelle"
        verbose_name_plural = "confirmations annuelles"
        ordering = ["-year"]
        default_permissions = ("add", "view")
        permissions = [("manage_confirmationcampaign", "Gérer confirmation annuelle")]

    def __str__(self) -> str:
        return f"Confirmation annuelle {self.year}"

    def get_backoffice_url(self) -> str:
        return reverse("confirmationcampaign:inspect", args=[self.pk])


class Confirmation(Request):
    """One organisation's part in a campaign: who was asked, their answer, and the follow-up by staff."""

    campaign = models.ForeignKey(
        ConfirmationCampaign,
        models.CASCADE,
        related_name="confirmations",
        verbose_name="confirmation annuelle",
    )
    organisation = models.ForeignKey(
        Organisation, models.PROTECT, related_name="confirmations", verbose_name="organisation"
    )
    #: The representative who was sent the link. It is null if the link went to a shared mailbox, or to
    #: nobody.
    recipient = models.ForeignKey(
        Person, models.SET_NULL, null=True, blank=True, related_name="+", verbose_name="demandée à"
    )
    is_exact = models.BooleanField("tout est exact", default=False)
    proposal = models.ForeignKey(
        ChangeProposal,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="confirmations",
        verbose_name="corrections",
    )
    remarks = models.TextField("changements de personnes", blank=True)
    settled_at = models.DateTimeField("changements de personnes traités le", null=True, blank=True)
    settled_by = account_field("traités par")
    settlement = models.TextField("suite donnée", blank=True)

    objects = ConfirmationQuerySet.as_manager()

    class Meta:
        verbose_name = "réponse à une confirmation"
        verbose_name_plural = "réponses à une confirmation"
        ordering = ["campaign", "organisation__search_text", "id"]
        default_permissions = ("view",)
        permissions = [("settle_confirmation", "Traiter réponse à une confirmation")]
        constraints = [
            models.UniqueConstraint(
                fields=["campaign", "organisation"], name="confirmation_one_per_campaign_and_organisation"
            ),
            models.CheckConstraint(
                condition=Q(is_exact=False) | Q(answered_at__isnull=False, remarks=""),
                name="confirmation_exact_is_an_answer",
            ),
        ]
        indexes = [models.Index(fields=["campaign", "answered_at"])]

    def __str__(self) -> str:
        return f"{self.organisation}, {self.campaign}"

    def get_backoffice_url(self) -> str:
        return reverse("confirmation:inspect", args=[self.pk])
