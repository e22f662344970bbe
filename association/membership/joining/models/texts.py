"""Models for the founding texts and their signatures."""

from typing import Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Exists, OuterRef, Q

from association.membership.models.membership_rules import MembershipRules
from association.membership.models.memberships import Membership
from association.membership.rules.founding_texts import TextKind, format_signatory
from cms.storage.private_storage import private_storage


class FoundingTextQuerySet(models.QuerySet):
    def signed(self) -> Self:
        """Return the texts that a member has signed, or was asked to sign by a campaign or on admission."""
        asked = Membership.objects.filter(
            signing_links__campaign=None, signing_links__sent_at__date__gte=OuterRef("adopted_on")
        )
        return self.filter(
            Q(signatures__isnull=False)
            | Q(campaigns__opened_at__isnull=False)
            | Q(Exists(asked), kind__in=MembershipRules.current().required_texts)
        ).distinct()


class FoundingText(models.Model):
    """A version of a founding text of the network."""

    Kind = TextKind

    kind = models.CharField("texte", max_length=20, choices=Kind)
    version = models.CharField("version", max_length=30)
    adopted_on = models.DateField("adopté le")
    adopted_by = models.CharField(
        "adopté par", max_length=150, blank=True, help_text="L’instance et sa décision."
    )
    document = models.ForeignKey(
        "wagtaildocs.Document",
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="document publié",
    )

    objects = FoundingTextQuerySet.as_manager()

    class Meta:
        verbose_name = "texte fondateur"
        verbose_name_plural = "textes fondateurs"
        ordering = ["kind", "-adopted_on"]
        constraints = [
            models.UniqueConstraint(
                fields=["kind", "version"],
                name="founding_text_version_unique",
                violation_error_message="Cette version de ce texte existe déjà.",
            )
        ]

    def __str__(self) -> str:
        return f"{self.get_kind_display()}, version {self.version}"

    def clean(self) -> None:
        """Forbid changing the kind or document of a signed text. A missing document may still be added."""
        super().clean()
        signed = FoundingText.objects.signed().filter(pk=self.pk).first()
        if signed is None:
            return
        changed_fields = []
        if self.kind != signed.kind:
            changed_fields.append("kind")
        if signed.document_id and self.document_id != signed.document_id:
            changed_fields.append("document")
        if changed_fields:
            message = "Ce texte est signé ou en cours de signature : ajoutez une nouvelle version."
            raise ValidationError(dict.fromkeys(changed_fields, message))


class Signature(models.Model):
    """A member's signature of one version of a founding text.

    For a signature that predates the site, only the date may be known. `signatory` and `capacity` are then
    empty.
    """

    membership = models.ForeignKey(
        Membership, models.PROTECT, related_name="signatures", verbose_name="adhésion"
    )
    text = models.ForeignKey(FoundingText, models.PROTECT, related_name="signatures", verbose_name="texte")
    signed_on = models.DateField("signé le")
    signatory = models.CharField("signataire", max_length=120, blank=True)
    capacity = models.CharField(
        "qualité", max_length=120, blank=True, help_text="Par exemple : directrice générale, président…"
    )
    scan = models.FileField("exemplaire signé", upload_to="signatures/", storage=private_storage, blank=True)
    created_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        verbose_name = "signature"
        verbose_name_plural = "signatures"
        ordering = ["signed_on", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["membership", "text"],
                name="signature_once_per_text_version",
                violation_error_message="Cette version est déjà signée par cet adhérent.",
            )
        ]

    def __str__(self) -> str:
        return f"{self.text} – signé le {self.signed_on:%d/%m/%Y}"

    @property
    def signed_by(self) -> str:
        return format_signatory(self.signatory, self.capacity)
