"""Models for membership dues: rates, dues, payments, receipts and settings."""

from decimal import Decimal
from typing import Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from wagtail.admin.panels import FieldPanel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting

from association.membership.dues.querysets import DueQuerySet, ReceiptQuerySet
from association.membership.dues.rules import ArrearsRule, DueAccount
from association.membership.models.colleges import College
from association.membership.models.memberships import Membership
from cms.core.account_field import account_field
from cms.core.french import round_to_cents
from cms.security.bank_details import BankDetailsAlertMixin

FIRST_YEAR, LAST_YEAR = 1901, 2200  # The French law on associations dates from 1901.


def euro_field(label: str, **options: object) -> models.DecimalField:
    """Return a model field for an amount in euros, to the cent."""
    return models.DecimalField(label, max_digits=9, decimal_places=2, **options)


class DuesRate(models.Model):
    """The yearly amount that each member of a college pays, as decided by the general assembly."""

    college = models.ForeignKey(College, models.PROTECT, related_name="rates", verbose_name="collège")
    year = models.PositiveSmallIntegerField("année")
    amount = euro_field("montant", help_text="En euros. 0 si ce collège ne paie rien.")
    decision = models.CharField(
        "décision", max_length=200, help_text="Assemblée générale, date et numéro de la résolution."
    )
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    class Meta:
        verbose_name = "montant de cotisation"
        verbose_name_plural = "montants des cotisations"
        ordering = ["-year", "college__order", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["college", "year"],
                name="dues_rate_one_per_college_and_year",
                violation_error_message="Ce collège a déjà un montant pour cette année.",
            ),
            models.CheckConstraint(
                condition=Q(amount__gte=0),
                name="dues_rate_not_negative",
                violation_error_message="Le montant ne peut pas être négatif.",
            ),
            models.CheckConstraint(
                condition=Q(year__range=(FIRST_YEAR, LAST_YEAR)),
                name="dues_rate_year_in_range",
                violation_error_message="L’année doit comporter quatre chiffres.",
            ),
        ]

    def __str__(self):
        return f"{self.college}, {self.year}"


class Due(models.Model):
    """The amount that one membership owes for one year. Its state is computed from its dates and payments."""

    membership = models.ForeignKey(Membership, models.PROTECT, related_name="dues", verbose_name="adhésion")
    year = models.PositiveSmallIntegerField("année")
    #: The college on the day the due was prepared. Its rate applies even if the member changes college later.
    college = models.ForeignKey(College, models.PROTECT, related_name="dues", verbose_name="collège")
    amount = euro_field("montant")
    called_on = models.DateField("appelée le", null=True, blank=True)
    due_on = models.DateField("à payer avant le", null=True, blank=True)
    exempt_on = models.DateField("exonérée le", null=True, blank=True)
    exempt_reason = models.CharField("motif de l’exonération", max_length=300, blank=True)
    reminded_on = models.DateField("dernière relance", null=True, blank=True)
    created_at = models.DateTimeField("préparée le", auto_now_add=True)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    # Annotations of DueQuerySet.with_account().
    paid_sum: Decimal
    state: str

    objects = DueQuerySet.as_manager()

    class Meta:
        verbose_name = "cotisation"
        verbose_name_plural = "cotisations"
        ordering = ["-year", "membership__organisation__search_text", "id"]
        default_permissions = ("view",)
        permissions = [("manage_due", "Gérer cotisation")]
        constraints = [
            models.UniqueConstraint(fields=["membership", "year"], name="due_one_per_membership_and_year"),
            models.CheckConstraint(condition=Q(amount__gte=0), name="due_not_negative"),
            models.CheckConstraint(
                condition=Q(called_on__isnull=True, due_on__isnull=True) | Q(due_on__gte=F("called_on")),
                name="due_called_before_it_is_due",
            ),
            models.CheckConstraint(
                condition=Q(exempt_on__isnull=True, exempt_reason="")
                | Q(exempt_on__isnull=False) & ~Q(exempt_reason=""),
                name="due_exempt_for_a_reason",
            ),
        ]
        indexes = [models.Index(fields=["year", "called_on"])]

    def __str__(self):
        return f"{self.membership}, cotisation {self.year}"

    @property
    def paid(self) -> Decimal:
        """The total paid, in euros. The due must be loaded through with_account()."""
        return round_to_cents(self.paid_sum)

    @property
    def account(self) -> DueAccount:
        """The amounts and dates that the pure rules need. The due must be loaded through with_account()."""
        return DueAccount(
            round_to_cents(self.amount), self.paid, self.called_on, self.due_on, self.exempt_on is not None
        )

    @property
    def outstanding(self) -> Decimal:
        return self.account.outstanding

    @property
    def call_number(self) -> str:
        """The reference that the member quotes with its payment."""
        return f"C{self.year}-{self.pk:05d}"

    def get_backoffice_url(self) -> str:
        return reverse("due:inspect", args=[self.pk])


class Payment(models.Model):
    """Money received for a due, or the reversing entry that cancels such a payment.

    A payment is never edited. It is deleted only when the import that created it is undone. Imported payments
    have no receipt.
    """

    class Means(models.TextChoices):
        TRANSFER = "transfer", "Virement"
        CHEQUE = "cheque", "Chèque"
        OTHER = "other", "Autre"

    due = models.ForeignKey(Due, models.PROTECT, related_name="payments", verbose_name="cotisation")
    amount = euro_field("montant")
    received_on = models.DateField("reçu le")
    means = models.CharField("moyen", max_length=10, choices=Means, default=Means.TRANSFER)
    reference = models.CharField("référence", max_length=100, blank=True)
    cancels = models.OneToOneField(
        "self",
        models.PROTECT,
        null=True,
        blank=True,
        related_name="cancelled_by",
        verbose_name="annule le paiement",
    )
    reason = models.CharField("motif de l’annulation", max_length=300, blank=True)
    recorded_by = account_field("saisi par", editable=True)
    recorded_at = models.DateTimeField("saisi le", auto_now_add=True)

    class Meta:
        verbose_name = "paiement"
        verbose_name_plural = "paiements"
        ordering = ["received_on", "id"]
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                condition=Q(cancels__isnull=True, amount__gt=0, reason="")
                | Q(cancels__isnull=False, amount__lt=0) & ~Q(reason=""),
                name="payment_positive_or_cancels_another",
            )
        ]
        indexes = [models.Index(fields=["due", "received_on"])]

    def __str__(self):
        return f"{self.due}, paiement n° {self.pk}"

    @property
    def is_cancelled(self) -> bool:
        """Whether a reversing entry cancels this payment. select_related("cancelled_by") avoids a query."""
        return hasattr(self, "cancelled_by")


class ReceiptBook(models.Model):
    """The row that is locked to number a year's receipts without duplicates or gaps."""

    year = models.PositiveSmallIntegerField("année", primary_key=True)

    class Meta:
        verbose_name = "carnet de reçus"
        verbose_name_plural = "carnets de reçus"
        default_permissions = ()

    def __str__(self):
        return str(self.year)


class Receipt(models.Model):
    """The numbered receipt of a payment, with a copy of the payer's billing details on the day of issue."""

    payment = models.OneToOneField(Payment, models.PROTECT, related_name="receipt", verbose_name="paiement")
    book = models.ForeignKey(ReceiptBook, models.PROTECT, related_name="receipts", verbose_name="année")
    number = models.PositiveIntegerField("numéro")
    issued_on = models.DateField("établi le")
    payer = models.TextField("payeur")

    objects = ReceiptQuerySet.as_manager()

    class Meta:
        verbose_name = "reçu"
        verbose_name_plural = "reçus"
        ordering = ["-book", "-number"]
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["book", "number"], name="receipt_number_once_a_year")]

    def __str__(self):
        return f"Reçu n° {self.full_number}"

    @property
    def full_number(self) -> str:
        return f"{self.book_id}-{self.number:04d}"


@register_setting(icon="clipboard-list")
class DuesSettings(BankDetailsAlertMixin, BaseGenericSetting):
    """The settings for dues: payment terms, reminders, and the statutes' rule on arrears."""

    payment_days = models.PositiveSmallIntegerField(
        "délai de paiement, en jours", default=60, help_text="Entre l’appel de cotisation et l’échéance."
    )
    reminder_days = models.PositiveSmallIntegerField(
        "jours entre deux relances", default=21, help_text="Délai minimal avant une nouvelle relance."
    )
    how_to_pay = models.TextField(
        "comment payer", blank=True, help_text="Imprimé sur l’appel : IBAN, ordre du chèque, adresse."
    )
    arrears_suspend_vote = models.BooleanField(
        "un retard de cotisation suspend le droit de vote",
        default=False,
        help_text="Selon vos statuts. Le statut de l’adhésion n’est pas modifié.",
    )
    article = models.TextField(
        "article des statuts", blank=True, help_text="Cité tel quel dans l’explication donnée à l’adhérent."
    )
    grace_days = models.PositiveSmallIntegerField(
        "délai de grâce, en jours", default=0, help_text="À compter de l’échéance."
    )

    panels = [
        FieldPanel("payment_days"),
        FieldPanel("reminder_days"),
        FieldPanel("how_to_pay"),
        FieldPanel("arrears_suspend_vote"),
        FieldPanel("article"),
        FieldPanel("grace_days"),
    ]

    class Meta:
        verbose_name = "cotisations"

    @classmethod
    def current(cls) -> Self:
        """Return the saved settings, or unsaved defaults. Unlike load(), this never writes."""
        return cls.objects.first() or cls()

    def clean(self):
        super().clean()
        if self.arrears_suspend_vote and not self.article.strip():
            raise ValidationError({"article": "Indiquez l’article des statuts qui suspend le droit de vote."})

    @property
    def has_payment_instructions(self) -> bool:
        return bool(self.how_to_pay.strip())

    @property
    def arrears_rule(self) -> ArrearsRule:
        return ArrearsRule(self.arrears_suspend_vote, self.grace_days, " ".join(self.article.split()))
