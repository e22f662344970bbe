"""Models for online signing: campaigns for a new version of a text, links, and proofs of signature."""

from django.contrib.contenttypes.fields import GenericRelation
from django.db import models
from django.db.models import Q
from django.urls import reverse

from association.membership.joining.models.texts import FoundingText, Signature
from association.membership.joining.querysets import OnlineSignatureQuerySet
from association.membership.models.memberships import Membership
from association.people.models import Person
from cms.core.account_field import account_field
from cms.core.french import elide
from cms.requests.models import Campaign, Request


class SignatureCampaign(Campaign):
    """A request to every member to sign a new version of a founding text before a deadline."""

    text = models.ForeignKey(
        FoundingText,
        models.PROTECT,
        related_name="campaigns",
        verbose_name="texte à signer",
    )
    message = models.TextField(
        "mot d’accompagnement",
        blank=True,
        help_text="Présentez les changements de cette version. Ce texte figure dans l’e-mail.",
    )
    created_at = models.DateTimeField("préparée le", auto_now_add=True)
    #: It is a draft until then.
    opened_at = models.DateTimeField("ouverte le", null=True, editable=False)

    class Meta:
        verbose_name = "campagne de signature"
        verbose_name_plural = "campagnes de signature"
        ordering = ["-created_at", "-id"]
        default_permissions = ("add", "change", "view")
        constraints = [
            models.UniqueConstraint(
                fields=["text"],
                condition=Q(closed_on=None),
                name="signature_campaign_one_running_per_text",
                violation_error_message="Une campagne est déjà en cours pour cette version.",
            )
        ]

    def __str__(self) -> str:
        return f"Signature : {self.text}"

    @property
    def is_draft(self) -> bool:
        return not (self.opened_at or self.closed_on)

    @property
    def status(self) -> str:
        if self.is_draft:
            return "En préparation"
        return "Close" if self.closed_on else "Ouverte"

    def get_backoffice_url(self) -> str:
        return reverse("signaturecampaign:inspect", args=[self.pk])


class SigningLink(Request):
    """The request that a member sign: the text of a campaign or, without one, those of its admission.

    `person` and `email` name who was sent the link, which `revoked_at` ends. In a campaign the request
    outlasts that link, and whoever represents the member today can sign.
    """

    membership = models.ForeignKey(
        Membership, models.CASCADE, related_name="signing_links", verbose_name="adhésion"
    )
    campaign = models.ForeignKey(
        SignatureCampaign,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="links",
        verbose_name="campagne",
    )
    person = models.ForeignKey(
        Person, models.SET_NULL, null=True, related_name="signing_links", verbose_name="destinataire"
    )
    email = models.EmailField("adresse")
    #: Only for an admission. A campaign's links follow its deadline.
    expires_on = models.DateField("valable jusqu’au", null=True)
    revoked_at = models.DateTimeField("annulé le", null=True, blank=True)
    created_at = models.DateTimeField("créé le", auto_now_add=True)

    class Meta:
        verbose_name = "lien de signature"
        verbose_name_plural = "liens de signature"
        ordering = ["-id"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["membership", "campaign"],
                name="signing_link_one_per_member_and_campaign",
            ),
            models.UniqueConstraint(
                fields=["membership"],
                condition=Q(revoked_at__isnull=True, campaign__isnull=True),
                name="signing_link_one_per_admission",
            ),
        ]

    def __str__(self) -> str:
        return f"Lien de signature {elide('de', self.membership)}"


class OnlineSignature(models.Model):
    """The proof of an online signature: the link used, the time, and the signed-in account, if any."""

    signature = models.OneToOneField(
        Signature, models.CASCADE, related_name="online", verbose_name="signature"
    )
    link = models.ForeignKey(
        SigningLink, models.SET_NULL, null=True, related_name="signatures", verbose_name="lien"
    )
    email = models.EmailField("lien envoyé à")
    statement = models.TextField("engagement accepté")
    signed_at = models.DateTimeField("à")
    user = account_field("compte connecté", editable=True)
    issued_documents = GenericRelation("documents.IssuedDocument")

    objects = OnlineSignatureQuerySet.as_manager()

    class Meta:
        verbose_name = "signature en ligne"
        verbose_name_plural = "signatures en ligne"
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.signature}, en ligne"

    @property
    def reference(self) -> str:
        return f"S{self.signature_id:05d}"
