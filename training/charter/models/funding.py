"""Funding lines: who gives how much for a course, for what purpose and under which agreement."""

from typing import Any

from django.core.exceptions import ValidationError
from django.core.validators import MinValueValidator
from django.db import models
from django.db.models import F, Q

from association.finance.models import Invoice
from training.charter.models.charters import FundingCharter
from training.charter.models.funders import Funder


class FundingLine(models.Model):
    """One contribution to a course, with the details that companies must also publish by law.

    A line keeps its reference from one charter version to the next, so its URL in the public register is
    permanent. Source: Code de la santé publique, L1453-1 and R1453-3.
    """

    class Category(models.TextChoices):
        GRANT = "grant", "Subvention ou don"
        SPONSORSHIP = "sponsorship", "Parrainage"
        STAND = "stand", "Stand"
        REGISTRATION = "registration", "Frais d’inscription"
        HOSPITALITY = "hospitality", "Hospitalité (repas, transport, nuitées)"
        SPEAKER = "speaker", "Rémunération d’un intervenant"
        ROOM = "room", "Salle"
        EQUIPMENT = "equipment", "Matériel"

    class Status(models.TextChoices):
        PLANNED = "planned", "Prévu"
        AGREED = "agreed", "Convention signée"
        RECEIVED = "received", "Reçu"
        RETURNED = "returned", "Remboursé"

    charter = models.ForeignKey(
        FundingCharter,
        models.CASCADE,
        related_name="lines",
        verbose_name="dossier de financement",
        editable=False,
    )
    origin = models.ForeignKey(
        "self", models.SET_NULL, null=True, editable=False, related_name="+", verbose_name="première version"
    )
    funder = models.ForeignKey(Funder, models.PROTECT, related_name="lines", verbose_name="financeur")
    category = models.CharField("catégorie", max_length=12, choices=Category)
    in_kind = models.BooleanField(
        "en nature", default=False, help_text="Indiquez alors sa valeur estimée dans le montant."
    )
    amount = models.DecimalField(
        "montant ou valeur, en euros TTC",
        max_digits=10,
        decimal_places=2,
        validators=[MinValueValidator(1)],
    )
    purpose = models.CharField(
        "objet", max_length=200, help_text="Dépense financée. Exemple : « Location de la salle du 12 mars »."
    )
    given_on = models.DateField(
        "accordé le", null=True, blank=True, help_text="Date de réception de l’avantage, si elle est connue."
    )
    agreement = models.CharField("référence de la convention", max_length=80, blank=True)
    agreed_on = models.DateField("signée le", null=True, blank=True)
    ends_on = models.DateField("valable jusqu’au", null=True, blank=True)
    status = models.CharField("statut", max_length=10, choices=Status, default=Status.PLANNED)
    filed_on = models.DateField(
        "déclaré ou demandé le",
        null=True,
        blank=True,
        help_text="Par l’entreprise, auprès de l’ordre ou de l’ARS.",
    )
    filing = models.CharField("n° de dépôt ou décision", max_length=120, blank=True)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    class Meta:
        verbose_name = "financement"
        verbose_name_plural = "financements"
        ordering = ["-amount", "id"]
        default_permissions = ()
        constraints = [
            models.CheckConstraint(condition=Q(amount__gt=0), name="funding_line_of_something"),
            models.CheckConstraint(
                condition=Q(ends_on=None) | Q(agreed_on=None) | Q(ends_on__gte=F("agreed_on")),
                name="funding_agreement_ends_after_it_starts",
                violation_error_message=(
                    "La date de fin de la convention doit être postérieure à sa signature."
                ),
            ),
        ]

    def __str__(self) -> str:
        return f"{self.funder}, {self.get_category_display().lower()}"

    def save(self, *args: Any, **kwargs: Any) -> None:
        if self.charter.is_signed:
            raise ValidationError("Un dossier signé ne peut plus être modifié : créez un avenant.")
        super().save(*args, **kwargs)

    def delete(self, *args: Any, **kwargs: Any) -> tuple[int, dict[str, int]]:
        if self.charter.is_signed:
            raise ValidationError("Un dossier signé ne peut plus être modifié : créez un avenant.")
        return super().delete(*args, **kwargs)

    @property
    def reference(self) -> str:
        """The identifier of the line in the public register, for example "FI00042"."""
        return f"FI{self.origin_id or self.pk:05d}"


class FundingInvoice(models.Model):
    """The tie between an invoice and the funding line that it charges. Its amounts stay in the ledger."""

    #: The first version of the line. It is signed, so no amendment changes or deletes it.
    line = models.ForeignKey(FundingLine, models.PROTECT, related_name="+", verbose_name="financement")
    invoice = models.OneToOneField(Invoice, models.CASCADE, related_name="funding", verbose_name="facture")

    class Meta:
        verbose_name = "facture d’un financement"
        verbose_name_plural = "factures des financements"
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.invoice}, {self.line.reference}"
