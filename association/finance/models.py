"""Models of the ledger: invoices and their lines, payments and their allocations, write-offs, settings."""

from datetime import date
from decimal import Decimal
from functools import cached_property
from typing import Any, Self, cast

from django.contrib.contenttypes.fields import GenericRelation
from django.core.exceptions import ValidationError
from django.core.validators import RegexValidator
from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from stdnum import bic, iban
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import MultiFieldPanel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting

from association.finance.bank.models import BankLine as BankLine
from association.finance.card.models import Checkout
from association.finance.journal.models import JournalEntry as JournalEntry
from association.finance.querysets import InvoiceLineQuerySet, InvoiceQuerySet, PaymentQuerySet
from association.finance.rules import VAT_LEGAL_NOTICES, InvoiceState, Series, Source, VatRegime
from association.organisations.identifiers import clean_siret
from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.account_field import account_field
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.fields import CleanedField
from cms.core.french import ZERO_EUROS, format_count, french_date, round_to_cents
from cms.core.modules import Module, ModuleFieldsMixin
from cms.security.bank_details import BankDetailsAlertMixin

#: The largest amount that euro_field() stores.
MAX_AMOUNT = Decimal("9999999.99")


def euro_field(label: str, **options: Any) -> models.DecimalField:
    """Return a model field for an amount in euros, to the cent."""
    return models.DecimalField(label, max_digits=9, decimal_places=2, **options)


class NumberSeries(models.Model):
    """The last number given in one series and one year. See `take_number()`."""

    prefix = models.CharField("série", max_length=2, choices=Series)
    year = models.PositiveSmallIntegerField("année")
    last_number = models.PositiveIntegerField("dernier numéro", default=0)
    #: A restore may have lost later numbers. None is given until staff confirm the last one.
    is_in_doubt = models.BooleanField("dernier numéro à confirmer", default=False)

    class Meta:
        verbose_name = "série de numéros"
        verbose_name_plural = "séries de numéros"
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["prefix", "year"], name="number_series_once_a_year")]

    def __str__(self) -> str:
        return f"{self.prefix}{self.year}"


class CustomerRecord(models.Model):
    """A numbered record of one customer: an organisation, else a person, else only a name (a funder)."""

    number = models.CharField("numéro", max_length=16, unique=True)
    organisation = models.ForeignKey(
        Organisation, models.SET_NULL, null=True, related_name="%(class)ss", verbose_name="organisation"
    )
    person = models.ForeignKey(
        Person, models.SET_NULL, null=True, related_name="%(class)ss", verbose_name="personne"
    )
    customer_name = models.CharField("au nom de", max_length=400)

    class Meta:
        abstract = True

    def get_backoffice_url(self) -> str:
        return reverse(f"{self._meta.model_name}:inspect", args=[self.pk])

    @property
    def customer_key(self) -> tuple[str, int | str]:
        """A value that is equal for the records of one customer, and only for them."""
        if self.organisation_id:
            return ("organisation", self.organisation_id)
        if self.person_id:
            return ("person", self.person_id)
        return ("name", self.customer_name)

    @property
    def is_imported(self) -> bool:
        return self.number.startswith(Series.IMPORTED)


class Invoice(CustomerRecord):
    """An invoice, a call for dues, or a credit note. What it prints is copied on the day of issue.

    The amounts of a credit note are positive. The balance properties need `with_balance()`.
    """

    source = models.CharField("origine", max_length=10, choices=Source)
    subject = models.CharField("objet", max_length=300)
    notes = models.TextField("précisions", blank=True)
    issued_on = models.DateField("date")
    #: The date that it prints. Whether it is late depends on `deadline`.
    due_on = models.DateField("échéance", null=True)
    customer_address = models.TextField("adresse", blank=True)
    siret = models.CharField("n° SIRET", max_length=14, blank=True)
    service_code = models.CharField("code service", max_length=100, blank=True)
    order_number = models.CharField("n° de commande", max_length=60, blank=True)
    #: The address that the customer gave for this invoice. If it is empty, e-mails go to the one on file.
    email = models.EmailField("adresse e-mail", blank=True)
    reply_to = models.EmailField("adresse de réponse", blank=True)
    #: The network's `name`, `legal` line, `address` lines, `siren`, `siret`, `vat_number`, `iban`, `bic`
    #: and `how_to_pay`.
    seller = models.JSONField("émetteur")
    vat_regime = models.CharField("régime de TVA", max_length=8, choices=VatRegime)
    net = euro_field("hors taxes")
    vat = euro_field("TVA")
    total = euro_field("montant")
    corrected_invoice = models.ForeignKey(
        "self", models.PROTECT, null=True, related_name="credit_notes", verbose_name="facture d’origine"
    )
    #: The invoice that was issued in its place, once a credit note had cancelled it.
    replaced_by = models.ForeignKey(
        "self", models.SET_NULL, null=True, related_name="replaced_invoices", verbose_name="remplacée par"
    )
    #: The latest invoice that took over its balance for another customer. See `transfer_balance()`.
    transferred_to = models.ForeignKey(
        "self", models.SET_NULL, null=True, related_name="earlier_invoices", verbose_name="solde repris par"
    )
    #: The year of the dues or of the training. Income of a later year than the invoice's is deferred.
    income_year = models.PositiveSmallIntegerField("exercice du produit", null=True)
    #: A grant or a gift buys nothing, so its income has an account of its own.
    is_grant = models.BooleanField("subvention ou don", default=False)
    reason = models.CharField("motif", max_length=300, blank=True)
    #: Its e-mail was left to the worker, which has not sent it.
    awaits_email = models.BooleanField("e-mail en attente", default=False)
    reminded_on = models.DateField("dernière relance", null=True)
    deposited_on = models.DateField("déposée sur Chorus Pro le", null=True)
    #: A rejection clears `deposited_on`, and the next deposit clears the rejection. The audit log keeps both.
    rejected_on = models.DateField("rejet sur Chorus Pro noté le", null=True)
    rejection_reason = models.CharField("motif du rejet", max_length=300, blank=True)
    #: What was refunded at HelloAsso with no credit note, until staff say why. See `refund_to_explain`.
    unexplained_refund = euro_field("remboursement à expliquer", default=ZERO_EUROS, editable=False)
    issued_by = account_field("établie par")
    issued_documents = GenericRelation("documents.IssuedDocument")

    # Annotations of InvoiceQuerySet.with_balance().
    paid_sum: Decimal
    credited_sum: Decimal
    written_off_sum: Decimal
    outstanding_sum: Decimal

    objects = InvoiceQuerySet.as_manager()

    class Meta:
        verbose_name = "facture"
        ordering = ["-issued_on", "-pk"]
        default_permissions = ("view",)
        permissions = [("manage_invoice", "Gérer facture"), ("audit_invoice", "Voir toute la comptabilité")]
        constraints = [
            models.CheckConstraint(
                condition=Q(net__gte=0, vat__gte=0, total__gte=0), name="invoice_not_negative"
            ),
            models.CheckConstraint(
                condition=Q(
                    corrected_invoice=None, reason="", due_on__isnull=False, due_on__gte=F("issued_on")
                )
                | Q(corrected_invoice__isnull=False, due_on=None) & ~Q(reason=""),
                name="invoice_is_due_or_corrects_another",
            ),
            models.CheckConstraint(
                condition=Q(rejected_on=None, rejection_reason="")
                | Q(rejected_on__isnull=False, deposited_on=None) & ~Q(rejection_reason=""),
                name="invoice_rejected_for_a_reason",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.title} {self.number}"

    @property
    def is_credit_note(self) -> bool:
        return self.corrected_invoice_id is not None

    @property
    def is_unpaid_call(self) -> bool:
        if self.source != Source.DUES or self.is_credit_note:
            return False
        return self.outstanding > 0

    @property
    def income_role(self) -> str:
        """The account of its income: a field of FinanceSettings, less "_account"."""
        return "grant" if self.is_grant else self.source

    @property
    def title(self) -> str:
        if self.is_credit_note:
            return "Avoir"
        return "Appel de cotisation" if self.source == Source.DUES else "Facture"

    @property
    def is_factur_x(self) -> bool:
        """Whether its PDF embeds data. That of an imported call, or of its credit note, does not."""
        return not (self.corrected_invoice or self).is_imported

    @property
    def name_for_customer(self) -> str:
        """Its title and number. An imported call goes by its subject: the customer never saw that number."""
        return self.subject if self.is_imported else str(self)

    @property
    def payment_reference(self) -> str:
        """What the customer is asked to quote with a payment."""
        return f"{self.subject}, {self.customer_name}" if self.is_imported else self.number

    @property
    def deadline_for_customer(self) -> date | None:
        """The deadline, or None for an imported call, whose dates the import may have had to assume."""
        return None if self.is_imported else self.deadline

    @property
    def deadline_display(self) -> str:
        """When an unpaid invoice is to be paid, as the words that follow « à payer »."""
        if self.deadline:
            return f"au plus tard le {french_date(self.deadline)}"
        days = (cast(date, self.due_on) - self.issued_on).days
        if not days:
            return "dès son dépôt sur Chorus Pro"
        return f"au plus tard {format_count(days, 'jour')} après son dépôt sur Chorus Pro"

    @property
    def status_for_customer(self) -> str:
        return "À payer" if self.is_imported and self.outstanding else self.status_display

    @property
    def pdf_name(self) -> str:
        return f"Relevé, {self.subject}.pdf" if self.is_imported else f"{self.number}.pdf"

    @property
    def customer_lines(self) -> list[str]:
        return [self.customer_name, *self.customer_address.splitlines()]

    @property
    def vat_notice(self) -> str:
        if self.vat_regime == VatRegime.OUT_OF_SCOPE and self.source != Source.DUES:
            return "Opération hors du champ d’application de la TVA."
        return VAT_LEGAL_NOTICES[self.vat_regime]

    @property
    def rounding(self) -> Decimal:
        """The cent, if any, by which the total differs from net plus VAT. See `compute_vat()`."""
        return self.total - self.net - self.vat

    def get_latest_version(self) -> Invoice:
        """Return the last invoice of the same customer that replaces this one, or else this one."""
        successor = self.replaced_by
        if successor is None or successor.customer_key != self.customer_key:
            return self
        return successor.get_latest_version()

    def has_same_customer(self, other: Invoice) -> bool:
        """Return whether two invoices go to one customer, whose SIRET outlasts a corrected name."""
        if self.customer_key == other.customer_key:
            return True
        return bool(self.siret) and self.siret == other.siret and not (self.person_id or other.person_id)

    def get_own_replaced_invoices(self) -> list[Invoice]:
        """Return the invoices that this one replaces and may name: those of its own customer."""
        return [old for old in self.replaced_invoices.order_by("pk") if self.has_same_customer(old)]

    def sign(self, amount: Decimal) -> Decimal:
        """Return one of its amounts as it counts in sales: negative for a credit note."""
        return -amount if self.is_credit_note else amount

    @property
    def paid(self) -> Decimal:
        return round_to_cents(self.paid_sum)

    @property
    def credited(self) -> Decimal:
        return round_to_cents(self.credited_sum)

    @property
    def written_off(self) -> Decimal:
        return round_to_cents(self.written_off_sum)

    @property
    def outstanding(self) -> Decimal:
        return round_to_cents(self.outstanding_sum)

    @property
    def refund_to_explain(self) -> Decimal:
        """The part of `outstanding` that is owed only because of a refund which staff have yet to explain."""
        return min(self.unexplained_refund, self.outstanding) if self.unexplained_refund else ZERO_EUROS

    @property
    def owes_only_refund(self) -> bool:
        """Whether `refund_to_explain` is all that is outstanding. The customer is then not asked for it."""
        return bool(self.refund_to_explain) and self.refund_to_explain == self.outstanding

    @property
    def is_cancelled(self) -> bool:
        """Whether credit notes cancel all of it."""
        return 0 < self.total <= self.credited

    @cached_property
    def deadline(self) -> date | None:
        """The last day to pay, or None until Chorus Pro has it. Without `with_balance()` it costs a query."""
        return Invoice.objects.with_balance().values_list("deadline", flat=True).get(pk=self.pk)

    @cached_property
    def state(self) -> str:
        """An `InvoiceState` value. It costs a query, unless `with_balance()` has annotated it."""
        return Invoice.objects.with_balance().values_list("state", flat=True).get(pk=self.pk)

    @property
    def status_display(self) -> str:
        return InvoiceState(self.state).label


class InvoiceLine(models.Model):
    """One line of an invoice or a credit note. `total` is its price, VAT included."""

    invoice = models.ForeignKey(Invoice, models.CASCADE, related_name="lines", verbose_name="facture")
    label = models.CharField("désignation", max_length=300)
    description = models.TextField("détail", blank=True)
    net = euro_field("hors taxes")
    total = euro_field("montant")
    credited_line = models.ForeignKey(
        "self", models.CASCADE, null=True, related_name="credit_lines", verbose_name="ligne corrigée"
    )

    remainder_sum: Decimal  # An annotation of InvoiceLineQuerySet.with_remainder().

    objects = InvoiceLineQuerySet.as_manager()

    class Meta:
        verbose_name = "ligne de facture"
        verbose_name_plural = "lignes de facture"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [models.CheckConstraint(condition=Q(total__gte=0), name="invoice_line_not_negative")]

    def __str__(self) -> str:
        return self.label

    @property
    def remainder(self) -> Decimal:
        return round_to_cents(self.remainder_sum)


class Payment(CustomerRecord):
    """Money received from a customer or, if `refunded_payment` is set, given back. The amount is positive.

    A wrong entry is cancelled with a reason, and remains visible.
    """

    class Means(models.TextChoices):
        TRANSFER = "transfer", "Virement"
        CHEQUE = "cheque", "Chèque"
        CASH = "cash", "Espèces"
        CARD = "card", "Carte bancaire"
        #: HelloAsso holds this money until its next payout, so no line of a statement is this payment.
        HELLOASSO = "helloasso", "Carte bancaire, par HelloAsso"
        OTHER = "other", "Autre"

    #: What it first paid for, or dues if it ever settled any. It decides who sees the payment.
    source = models.CharField("origine", max_length=10, choices=Source, default=Source.TRAINING)
    amount = euro_field("montant")
    received_on = models.DateField("date")
    means = models.CharField("moyen", max_length=10, choices=Means, default=Means.TRANSFER)
    reference = models.CharField("référence", max_length=100, blank=True)
    refunded_payment = models.ForeignKey(
        "self", models.PROTECT, null=True, related_name="refunds", verbose_name="paiement remboursé"
    )
    checkout = models.OneToOneField(Checkout, models.SET_NULL, null=True, verbose_name="paiement en ligne")
    cancelled_on = models.DateField("annulé le", null=True)
    cancellation_reason = models.CharField("motif de l’annulation", max_length=300, blank=True)
    recorded_by = account_field("saisi par")
    recorded_on = models.DateField("saisi le")
    issued_documents = GenericRelation("documents.IssuedDocument")

    credit_sum: Decimal  # An annotation of PaymentQuerySet.with_credit().

    objects = PaymentQuerySet.as_manager()

    class Meta:
        verbose_name = "paiement"
        ordering = ["-received_on", "-pk"]
        default_permissions = ("view",)
        permissions = [("manage_payment", "Gérer paiement")]
        constraints = [
            models.CheckConstraint(condition=Q(amount__gt=0), name="payment_positive"),
            models.CheckConstraint(
                condition=Q(cancelled_on=None, cancellation_reason="")
                | Q(cancelled_on__isnull=False) & ~Q(cancellation_reason=""),
                name="payment_cancelled_for_a_reason",
            ),
        ]

    def __str__(self) -> str:
        return f"{'Remboursement' if self.is_refund else 'Paiement'} {self.number}"

    @property
    def is_refund(self) -> bool:
        return self.refunded_payment_id is not None

    @property
    def receipt_label(self) -> str:
        return f"Reçu n° {self.number} (PDF)"

    @property
    def has_receipt(self) -> bool:
        return not (self.is_refund or self.is_imported)

    @property
    def status_display(self) -> str:
        if self.cancelled_on:
            return "Annulé"
        return "Remboursé" if self.is_refund else "Reçu"

    @property
    def signed_amount(self) -> Decimal:
        return -self.amount if self.is_refund else self.amount

    @property
    def credit(self) -> Decimal:
        """The part that is neither allocated nor refunded. It needs `with_credit()`."""
        return round_to_cents(self.credit_sum)


class Allocation(models.Model):
    """The part of a payment that settles an invoice. It stops counting if the payment is cancelled."""

    payment = models.ForeignKey(Payment, models.CASCADE, related_name="allocations", verbose_name="paiement")
    invoice = models.ForeignKey(Invoice, models.PROTECT, related_name="allocations", verbose_name="facture")
    amount = euro_field("montant")
    #: It is a credit that was applied when the invoice was issued, so the invoice prints it.
    is_deducted = models.BooleanField("déduite à l’émission", default=False)

    class Meta:
        verbose_name = "affectation"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["payment", "invoice"], name="allocation_once"),
            models.CheckConstraint(condition=Q(amount__gt=0), name="allocation_positive"),
        ]

    def __str__(self) -> str:
        return f"{self.payment}, {self.invoice}"


class WriteOff(models.Model):
    """The balance of an invoice that the network no longer expects. The customer is not notified."""

    invoice = models.ForeignKey(Invoice, models.CASCADE, related_name="write_offs", verbose_name="facture")
    amount = euro_field("montant")
    written_off_on = models.DateField("passée en perte le")
    reason = models.CharField("motif", max_length=300)
    reversed_on = models.DateField("rétablie le", null=True)

    class Meta:
        verbose_name = "perte"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [models.CheckConstraint(condition=Q(amount__gt=0), name="write_off_positive")]

    def __str__(self) -> str:
        return f"{self.invoice}, perte"


def clean_iban(text: str) -> str:
    """Return an IBAN in groups of four characters. Raise ValueError, in French, if it is not valid."""
    if not iban.is_valid(text):
        raise ValueError("Cet IBAN n’est pas valide : vérifiez-le sur votre RIB.")
    return iban.format(text)


def clean_bic(text: str) -> str:
    """Return a BIC in capitals, without spaces. Raise ValueError, in French, if it is not valid."""
    if not bic.is_valid(text):
        raise ValueError("Ce BIC n’est pas valide : il compte 8 ou 11 caractères.")
    return bic.compact(text)


def account_number_field(label: str, default: str) -> models.CharField:
    """Return a field for an account of the chart of accounts, which the FEC starts with three digits."""
    validator = RegexValidator(r"^[0-9]{3}[0-9A-Z]*\Z", "Un numéro de compte commence par trois chiffres.")
    return models.CharField(label, max_length=12, default=default, validators=[validator])


class FinanceSettingsForm(ModuleFieldsMixin, WagtailAdminModelForm):
    fields_by_module = {
        Module.TRAINING: (
            "training_payment_days",
            "quote_days",
            "vat",
            "event_vat",
            "training_account",
            "grant_account",
        )
    }


@register_setting(icon="tag")
class FinanceSettings(BankDetailsAlertMixin, BaseGenericSetting):
    """How and when the network is paid, its VAT regime, and the accounts of the journal."""

    iban = CleanedField("IBAN", cleaner=clean_iban, max_length=42, blank=True)
    bic = CleanedField("BIC", cleaner=clean_bic, max_length=11, blank=True)
    payment_link = models.URLField(
        "lien de paiement en ligne",
        max_length=MAX_URL_LENGTH,
        blank=True,
        help_text="Page HelloAsso ou de votre banque. Le lien est imprimé à côté de l’IBAN.",
    )
    how_to_pay = models.TextField(
        "autres moyens de paiement", blank=True, help_text="Par exemple, l’ordre et l’adresse pour un chèque."
    )
    dues_payment_days = models.PositiveSmallIntegerField(
        "délai de paiement des cotisations (jours)", default=60
    )
    training_payment_days = models.PositiveSmallIntegerField(
        "délai de paiement des formations (jours)", default=30
    )
    quote_days = models.PositiveSmallIntegerField("durée de validité d’un devis (jours)", default=60)
    reminder_days = models.PositiveSmallIntegerField("délai minimal entre deux relances (jours)", default=21)
    vat = models.CharField(
        "régime de TVA des formations",
        max_length=8,
        choices=[choice for choice in VatRegime.choices if choice[0] != VatRegime.OUT_OF_SCOPE],
        default=VatRegime.EXEMPT,
        help_text="L’exonération suppose l’attestation n° 3511 de l’administration.",
    )
    event_vat = models.CharField(
        "régime de TVA des autres événements",
        max_length=8,
        choices=[
            (regime.value, regime.label) for regime in (VatRegime.SMALL, VatRegime.NON_PROFIT, VatRegime.FULL)
        ],
        default=VatRegime.SMALL,
        help_text="L’exonération des formations ne couvre pas un congrès ou une soirée. Sans elle, tout suit "
        "le régime des formations.",
    )
    siret = CleanedField(
        "n° SIRET du réseau",
        cleaner=clean_siret,
        max_length=14,
        blank=True,
        help_text="Exigé par Chorus Pro.",
    )
    vat_number = models.CharField("n° de TVA", max_length=20, blank=True)
    customer_account = account_number_field("clients et adhérents", "411000")
    bank_account = account_number_field("banque", "512000")
    cash_account = account_number_field("caisse", "530000")
    dues_account = account_number_field("cotisations", "756000")
    training_account = account_number_field("formations", "706000")
    grant_account = account_number_field("subventions et dons", "740000")
    other_account = account_number_field("autres produits", "708000")
    vat_account = account_number_field("TVA collectée", "445710")
    write_off_account = account_number_field("pertes sur créances", "654000")
    deposit_account = account_number_field("valeurs à l’encaissement", "511000")
    card_account = account_number_field("cartes à encaisser (HelloAsso)", "511500")
    bank_fee_account = account_number_field("services bancaires", "627000")
    deferred_income_account = account_number_field("produits constatés d’avance", "487000")

    base_form_class = FinanceSettingsForm
    bank_detail_fields = ("iban", "bic", "payment_link", "how_to_pay")
    panels = [
        MultiFieldPanel(bank_detail_fields, "Comment payer"),
        MultiFieldPanel(
            ["dues_payment_days", "training_payment_days", "quote_days", "reminder_days"], "Délais"
        ),
        MultiFieldPanel(["siret", "vat", "event_vat", "vat_number"], "SIRET et TVA"),
        MultiFieldPanel(
            [
                "customer_account",
                "bank_account",
                "cash_account",
                "dues_account",
                "training_account",
                "grant_account",
                "other_account",
                "vat_account",
                "write_off_account",
                "deposit_account",
                "card_account",
                "bank_fee_account",
                "deferred_income_account",
            ],
            "Numéros de compte",
        ),
    ]

    class Meta:
        verbose_name = "factures et paiements"

    @classmethod
    def current(cls) -> Self:
        """Return the saved settings, or unsaved defaults. Unlike load(), this never writes."""
        return cls.objects.first() or cls()

    def clean(self) -> None:
        super().clean()
        charges_vat = VatRegime.FULL in (self.vat, self.get_vat_regime(is_training=False))
        if charges_vat and not self.vat_number.strip():
            raise ValidationError(
                {"vat_number": "Le numéro de TVA du réseau est obligatoire pour facturer avec TVA."}
            )

    @property
    def payment_instructions(self) -> str:
        """The ways to pay, one a line, as documents and e-mails print them. It is empty on a new site."""
        lines = []
        if self.iban:
            bic_suffix = f", BIC {self.bic}" if self.bic else ""
            lines.append(f"Par virement : IBAN {self.iban}{bic_suffix}")
        if self.payment_link:
            lines.append(f"En ligne : {self.payment_link}")
        if other_means := self.how_to_pay.strip():
            lines.append(other_means)
        return "\n".join(lines)

    def get_vat_regime(self, is_training: bool) -> str:
        """Return the regime of a course, or of an event, which the exemption of training does not cover."""
        return self.event_vat if self.vat == VatRegime.EXEMPT and not is_training else self.vat

    def get_payment_days(self, source: str) -> int:
        return self.dues_payment_days if source == Source.DUES else self.training_payment_days
