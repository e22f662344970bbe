"""The model for online applications, which staff later turn into memberships."""

from django.db import models
from django.urls import reverse

from association.membership.joining.models.texts import FoundingText
from association.membership.joining.querysets import ApplicationQuerySet
from association.membership.joining.rules.applications import (
    ERASED_CONTACT_EMAIL,
    FINAL_APPLICATION_STATES,
    ApplicationState,
)
from association.membership.models.colleges import College
from association.membership.models.memberships import Membership
from association.organisations.models.organisations import Organisation
from association.organisations.models.reference import OrganisationType
from cms.core.account_field import account_field


class Application(models.Model):
    """An organisation's online application to join the network.

    All its data is unverified, except the contact's e-mail address once `confirmed_at` is set.
    """

    State = ApplicationState

    class Joining(models.TextChoices):
        DIRECT = "direct", "Directement"
        NETWORK = "network", "Par un réseau territorial"

    state = models.CharField(
        "statut", max_length=12, choices=ApplicationState, default=ApplicationState.UNCONFIRMED
    )
    organisation = models.ForeignKey(
        Organisation,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="applications",
        verbose_name="organisation connue",
    )
    membership = models.OneToOneField(
        Membership,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="application",
        verbose_name="adhésion",
    )

    name = models.CharField("nom de l’organisation", max_length=200)
    type = models.ForeignKey(
        OrganisationType, models.PROTECT, null=True, related_name="+", verbose_name="type d’organisation"
    )
    finess = models.CharField("n° FINESS", max_length=9, blank=True)
    siret = models.CharField("n° SIRET", max_length=14, blank=True)
    street = models.CharField("adresse", max_length=200)
    address_extra = models.CharField("complément d’adresse", max_length=200, blank=True)
    postcode = models.CharField("code postal", max_length=5)
    city = models.CharField("commune", max_length=100)

    college = models.ForeignKey(College, models.PROTECT, related_name="+", verbose_name="collège souhaité")
    joining = models.CharField("adhésion", max_length=8, choices=Joining, default=Joining.DIRECT)
    network = models.CharField("réseau territorial", max_length=200, blank=True)

    contact_first_name = models.CharField("prénom du contact", max_length=80)
    contact_last_name = models.CharField("nom du contact", max_length=80)
    contact_function = models.CharField("fonction du contact", max_length=120)
    contact_email = models.EmailField("adresse e-mail du contact")
    contact_phone = models.CharField("téléphone du contact", max_length=20, blank=True)

    holder_first_name = models.CharField("prénom du titulaire", max_length=80)
    holder_last_name = models.CharField("nom du titulaire", max_length=80)
    holder_function = models.CharField("fonction du titulaire", max_length=120)
    holder_email = models.EmailField("adresse e-mail du titulaire")
    deputy_first_name = models.CharField("prénom du suppléant", max_length=80, blank=True)
    deputy_last_name = models.CharField("nom du suppléant", max_length=80, blank=True)
    deputy_function = models.CharField("fonction du suppléant", max_length=120, blank=True)
    deputy_email = models.EmailField("adresse e-mail du suppléant", blank=True)

    billing_email = models.EmailField("e-mail de facturation", blank=True)
    training_email = models.EmailField("e-mail du service formation", blank=True)

    message = models.TextField("message", blank=True)
    texts = models.ManyToManyField(FoundingText, related_name="+", verbose_name="textes acceptés")

    #: The message from staff to the contact: the correction they request, or the reason for the refusal.
    answer = models.TextField("réponse du réseau", blank=True)
    decided_by = account_field("étudiée par", editable=True)
    decided_at = models.DateTimeField("étudiée le", null=True, blank=True)
    confirmed_at = models.DateTimeField("adresse confirmée le", null=True, blank=True)
    created_at = models.DateTimeField("déposée le", auto_now_add=True)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    objects = ApplicationQuerySet.as_manager()

    class Meta:
        verbose_name = "candidature en ligne"
        verbose_name_plural = "candidatures en ligne"
        ordering = ["-created_at", "-id"]
        default_permissions = ("view",)
        permissions = [("decide_application", "Étudier candidature en ligne")]
        indexes = [models.Index(fields=["state", "created_at"])]

    def __str__(self) -> str:
        return self.name

    @property
    def is_over(self) -> bool:
        """Whether the application is accepted, refused or withdrawn."""
        return self.state in FINAL_APPLICATION_STATES

    @property
    def has_contact(self) -> bool:
        """Whether the person who applied can still be written to: their details may have been erased."""
        return self.contact_email != ERASED_CONTACT_EMAIL

    @property
    def contact_name(self) -> str:
        return f"{self.contact_first_name} {self.contact_last_name}".strip()

    @property
    def holder_name(self) -> str:
        return f"{self.holder_first_name} {self.holder_last_name}".strip()

    @property
    def deputy_name(self) -> str:
        return f"{self.deputy_first_name} {self.deputy_last_name}".strip()

    def get_backoffice_url(self) -> str:
        return reverse("application:inspect", args=[self.pk])
