"""Billing models: fees, billing documents and their lines, payments and settings."""

from datetime import date
from decimal import Decimal
from typing import Self

from django.core.exceptions import ValidationError
from django.core.validators import MinValueValidator
from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from django.utils import timezone
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting

from association.membership.dues.models import euro_field
from association.membership.models import DuesSettings, Payment
from association.organisations.identifiers import clean_siret
from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.account_field import account_field
from cms.core.fields import CleanedField
from cms.core.french import round_to_cents
from cms.security.bank_details import BankDetailsAlertMixin
from cms.storage.private_storage import private_storage
from training.billing.querysets import BillingDocumentQuerySet
from training.billing.rules import (
    NUMBER_PREFIXES,
    BillingDocumentKind,
    InvoiceBalance,
    InvoiceState,
    VatRegime,
    prorate,
)
from training.catalogue.models import CourseSession
from training.catalogue.timetable import count_hours
from training.registration.rules.lifecycle import State

# Fees.

#: The relations that Fee.attended_hours and Fee.amount_due read, to pass to prefetch_related().
ATTENDANCE_LOOKUPS = ("registration__marks", "registration__session__slots")


class Fee(models.Model):
    """The price of one registration and who pays it.

    It is created at registration with that day's price. Staff can edit it until it is invoiced.
    """

    class Payer(models.TextChoices):
        PERSON = "person", "La personne elle-même"
        EMPLOYER = "employer", "Son employeur"
        FUND = "fund", "Un OPCO ou un autre financeur"

    registration = models.OneToOneField(
        "registration.Registration", models.CASCADE, related_name="fee", verbose_name="inscription"
    )
    price = euro_field(
        "prix convenu",
        validators=[MinValueValidator(0)],
        help_text="Prix en vigueur le jour de l’inscription. Saisissez 0 pour une place gratuite.",
    )
    payer = models.CharField("payeur", max_length=8, choices=Payer, blank=True)
    siret = CleanedField(
        "n° SIRET de l’employeur", cleaner=clean_siret, max_length=14, blank=True, help_text="14 chiffres."
    )
    billed_to = models.TextField(
        "nom et adresse de facturation",
        max_length=400,
        blank=True,
        help_text="Laissez vide pour utiliser ceux de l’employeur enregistrés par le réseau.",
    )
    fund = models.TextField(
        "nom et adresse du financeur", max_length=400, blank=True, help_text="OPCO, ANFH, FIF PL…"
    )
    order_number = models.CharField(
        "référence de commande",
        max_length=60,
        blank=True,
        help_text="N° de bon de commande ou de dossier de prise en charge.",
    )
    billing_email = models.EmailField(
        "adresse e-mail pour le devis et la facture",
        blank=True,
        help_text="Adresse du service comptable. Laissez vide pour utiliser celle déjà enregistrée.",
    )

    class Meta:
        verbose_name = "prix d’une place"
        verbose_name_plural = "prix des places"
        default_permissions = ()
        constraints = [models.CheckConstraint(condition=Q(price__gte=0), name="fee_not_negative")]

    def __str__(self):
        return str(self.registration)

    @property
    def attended_hours(self) -> Decimal | None:
        """The hours that the person attended, or None until their attendance is recorded and closed."""
        registration = self.registration
        if registration.state not in (State.ATTENDED, State.ABSENT) or not registration.marks.all():
            return None
        return count_hours(registration.get_attended_slots())

    @property
    def is_partly_attended(self) -> bool:
        hours = self.attended_hours
        return hours is not None and hours < self.registration.session.hours

    @property
    def amount_due(self) -> Decimal:
        """The amount to invoice, in euros: the agreed price, in proportion to the hours attended."""
        hours = self.attended_hours
        return self.price if hours is None else prorate(self.price, hours, self.registration.session.hours)


# Billing documents, their numbering and their payments.


class NumberSequence(models.Model):
    """The numbering sequence for one kind of billing document in one year.

    The row is locked while a number is assigned, so the sequence has no duplicates or gaps.
    """

    kind = models.CharField("nature", max_length=10, choices=BillingDocumentKind)
    year = models.PositiveSmallIntegerField("année")

    class Meta:
        verbose_name = "carnet de facturation"
        verbose_name_plural = "carnets de facturation"
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["kind", "year"], name="number_sequence_once")]

    def __str__(self):
        return f"{self.get_kind_display()} {self.year}"


class BillingDocument(models.Model):
    """A billing document (quote, agreement, invoice or credit note) for one payer of a session.

    Once it is issued, only the payer's acceptance and the signed copy can be added. `content` is a snapshot
    of what documents.py prints besides the lines.
    """

    kind = models.CharField("nature", max_length=10, choices=BillingDocumentKind, editable=False)
    sequence = models.ForeignKey(
        NumberSequence, models.PROTECT, related_name="documents", verbose_name="carnet"
    )
    number = models.PositiveIntegerField("rang")
    session = models.ForeignKey(
        CourseSession, models.PROTECT, related_name="billing_documents", verbose_name="session de formation"
    )
    issued_on = models.DateField("date")
    #: The payment due date of an invoice, or the last day on which a quote can be accepted.
    due_on = models.DateField("échéance", null=True)
    payer = models.TextField("au nom de")
    siret = models.CharField("n° SIRET", max_length=14, blank=True)
    #: `organisation` and `person` decide who sees the document in Mon espace: the organisation's
    #: representatives, or the person.
    organisation = models.ForeignKey(
        Organisation,
        models.SET_NULL,
        null=True,
        related_name="billing_documents",
        verbose_name="organisation",
    )
    person = models.ForeignKey(
        Person, models.SET_NULL, null=True, related_name="billing_documents", verbose_name="personne"
    )
    email = models.EmailField("adresse e-mail", blank=True)
    net = euro_field("hors taxes")
    vat = euro_field("dont TVA")
    total = euro_field("montant")
    content = models.JSONField("contenu")
    corrected_invoice = models.ForeignKey(
        "self", models.PROTECT, null=True, related_name="credit_notes", verbose_name="corrige la facture"
    )
    reason = models.CharField("motif", max_length=300, blank=True)
    agreed_on = models.DateField("accord reçu le", null=True)
    agreed_by = models.CharField("accord donné par", max_length=160, blank=True)
    signed = models.FileField(
        "document signé", upload_to="billing/signed/", storage=private_storage, blank=True, editable=False
    )
    issued_by = account_field("établi par")

    objects = BillingDocumentQuerySet.as_manager()

    class Meta:
        verbose_name = "devis ou facture"
        verbose_name_plural = "devis et factures"
        ordering = ["-issued_on", "-pk"]
        default_permissions = ("view",)
        permissions = [("manage_billingdocument", "Gérer devis et factures")]
        constraints = [
            models.UniqueConstraint(
                fields=["sequence", "number"], name="billing_document_number_once_a_year"
            ),
            models.CheckConstraint(
                condition=Q(total=F("net") + F("vat"), net__gte=0, vat__gte=0),
                name="billing_document_adds_up",
            ),
            models.CheckConstraint(
                condition=Q(kind="credit", corrected_invoice__isnull=False) & ~Q(reason="")
                | ~Q(kind="credit") & Q(corrected_invoice=None, reason=""),
                name="billing_document_credit_note_corrects_an_invoice",
            ),
        ]

    def __str__(self):
        return f"{self.get_kind_display()} {self.full_number}"

    @property
    def full_number(self) -> str:
        """Return the printed number, for example "F2026-0001"."""
        return f"{NUMBER_PREFIXES[self.kind]}{self.issued_on.year}-{self.number:04d}"

    @property
    def payer_name(self) -> str:
        return self.payer.splitlines()[0]

    @property
    def balance(self) -> InvoiceBalance:
        """Return the balance of an invoice. The instance must be loaded with `with_balance()`."""
        return InvoiceBalance(
            round_to_cents(self.total),
            round_to_cents(self.credited_sum),
            round_to_cents(self.paid_sum),
            self.due_on,
        )

    def awaits_agreement(self, on: date) -> bool:
        """Return whether the payer can still accept this quote or agreement on a day, `due_on` included."""
        if self.kind not in (BillingDocumentKind.QUOTE, BillingDocumentKind.AGREEMENT) or self.agreed_on:
            return False
        return self.due_on is None or on <= self.due_on

    @property
    def lacks_signed_copy(self) -> bool:
        """Return whether the payer has accepted the document but no signed copy is attached."""
        return self.agreed_on is not None and not self.signed

    @property
    def status_display(self) -> str:
        """Return the status label, such as « En retard », « Accord reçu » or « Sur F2026-0001 ».

        An invoice must be loaded with `with_balance()`.
        """
        if self.kind == BillingDocumentKind.INVOICE:
            return InvoiceState(self.balance.state(timezone.localdate())).label
        if self.kind == BillingDocumentKind.CREDIT:
            return f"Sur {self.corrected_invoice.full_number}"
        return "Accord reçu" if self.agreed_on else "Sans réponse"

    def get_backoffice_url(self) -> str:
        return reverse("billingdocument:inspect", args=[self.pk])


class BillingDocumentLine(models.Model):
    """The line for one trainee on a billing document, with their name as it was on the issue date."""

    document = models.ForeignKey(
        BillingDocument, models.PROTECT, related_name="lines", verbose_name="devis ou facture"
    )
    registration = models.ForeignKey(
        "registration.Registration",
        models.PROTECT,
        related_name="billing_lines",
        verbose_name="inscription",
    )
    label = models.CharField("désignation", max_length=200)
    net = euro_field("hors taxes")
    vat = euro_field("dont TVA")
    total = euro_field("montant")
    #: On a credit note, the invoice line that this line cancels. A line can be credited only once.
    credited_line = models.OneToOneField(
        "self", models.PROTECT, null=True, related_name="credited_by", verbose_name="annule la ligne"
    )

    class Meta:
        verbose_name = "ligne"
        verbose_name_plural = "lignes"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["document", "registration"], name="billing_document_line_one_per_person"
            ),
            models.CheckConstraint(
                condition=Q(total=F("net") + F("vat")), name="billing_document_line_adds_up"
            ),
        ]

    def __str__(self):
        return self.label


class InvoicePayment(models.Model):
    """A payment received for an invoice. A wrong entry is cancelled with a reason and remains visible."""

    invoice = models.ForeignKey(
        BillingDocument, models.PROTECT, related_name="payments", verbose_name="facture"
    )
    amount = euro_field("montant")
    received_on = models.DateField("reçu le")
    means = models.CharField("moyen", max_length=10, choices=Payment.Means, default=Payment.Means.TRANSFER)
    reference = models.CharField("référence", max_length=100, blank=True)
    cancelled_on = models.DateField("annulé le", null=True)
    cancellation_reason = models.CharField("motif de l’annulation", max_length=300, blank=True)
    recorded_by = account_field("saisi par")

    class Meta:
        verbose_name = "paiement d’une formation"
        verbose_name_plural = "paiements des formations"
        ordering = ["received_on", "pk"]
        default_permissions = ()
        constraints = [
            models.CheckConstraint(condition=Q(amount__gt=0), name="invoice_payment_positive"),
            models.CheckConstraint(
                condition=Q(cancelled_on=None, cancellation_reason="")
                | Q(cancelled_on__isnull=False) & ~Q(cancellation_reason=""),
                name="invoice_payment_cancelled_for_a_reason",
            ),
        ]

    def __str__(self):
        return f"{self.invoice}, paiement n° {self.pk}"


# Settings.
@register_setting(icon="tag")
class BillingSettings(BankDetailsAlertMixin, BaseGenericSetting):
    """The VAT regime, payment terms and signatory printed on billing documents.

    The SIREN and postal address come from NetworkSettings, and the training activity number from the course's
    provider.
    """

    vat = models.CharField(
        "régime de TVA des formations",
        max_length=6,
        choices=VatRegime,
        default=VatRegime.EXEMPT,
        help_text="L’exonération suppose l’attestation n° 3511 de l’administration.",
    )
    vat_number = models.CharField("n° de TVA", max_length=20, blank=True)
    payment_days = models.PositiveSmallIntegerField("délai de paiement (jours)", default=30)
    quote_days = models.PositiveSmallIntegerField("durée de validité d’un devis (jours)", default=60)
    how_to_pay = models.TextField(
        "modalités de paiement",
        blank=True,
        help_text="IBAN, ordre du chèque. Laissez vide pour reprendre celles des cotisations.",
    )
    signatory = models.CharField(
        "signataire des conventions",
        max_length=160,
        blank=True,
        help_text="Exemple : « Dr Anne Martin, présidente ».",
    )

    panels = ["vat", "vat_number", "payment_days", "quote_days", "how_to_pay", "signatory"]

    class Meta:
        verbose_name = "facturation des formations"

    @classmethod
    def current(cls) -> Self:
        """Return the saved settings, or unsaved defaults, without writing to the database."""
        return cls.objects.first() or cls()

    def clean(self):
        super().clean()
        if self.vat == VatRegime.FULL and not self.vat_number.strip():
            raise ValidationError(
                {"vat_number": "Le numéro de TVA du réseau est obligatoire pour facturer avec TVA."}
            )

    def get_payment_instructions(self) -> str:
        """Return the payment instructions, falling back to those for membership dues."""
        return self.how_to_pay.strip() or DuesSettings.current().how_to_pay.strip()
