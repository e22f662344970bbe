"""Models of the journal. An entry copies all that it prints, so no later change to a record alters it."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Self

from django.core.serializers.json import DjangoJSONEncoder
from django.db import models
from django.db.models import Max, Q


class Journal(models.TextChoices):
    SALES = "VE", "Ventes"
    BANK = "BQ", "Banque"
    OTHER = "OD", "Opérations diverses"
    #: What was imported from before Maillage. It counts in balances, but the accountant already has it.
    HISTORY = "HI", "Historique importé"


class JournalExport(models.Model):
    """One file of « nouvelles écritures ». An entry belongs to at most one."""

    created_at = models.DateTimeField("créé le", auto_now_add=True)

    class Meta:
        verbose_name = "export comptable"
        verbose_name_plural = "exports comptables"
        ordering = ["-pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"Export comptable n° {self.pk}"


class JournalEntryQuerySet(models.QuerySet):
    def exportable(self) -> Self:
        return self.exclude(journal=Journal.HISTORY)

    def standing(self) -> Self:
        """Return the entries that are not reversed, and reverse no other."""
        return self.filter(reversed_entry=None, reversal=None)

    def to_export(self, until: date) -> Self:
        """Return the entries up to a day, included, that no export has taken."""
        return self.exportable().filter(export=None, booked_on__lte=until)


class JournalEntry(models.Model):
    """A balanced entry. It never changes: a correction is another entry."""

    #: It is continuous within the year of `booked_on`, and empty for the imported history.
    number = models.CharField("numéro", max_length=16, blank=True)
    journal = models.CharField("journal", max_length=2, choices=Journal)
    #: The day of the operation or, if its year was closed by then, the first day of the open year.
    booked_on = models.DateField("date comptable", db_index=True)
    validated_on = models.DateField("validée le")
    reference = models.CharField("pièce", max_length=40, db_index=True)
    dated_on = models.DateField("date de la pièce")
    label = models.TextField("libellé")
    reversed_entry = models.OneToOneField(
        "self", models.SET_NULL, null=True, related_name="reversal", verbose_name="écriture annulée"
    )
    export = models.ForeignKey(
        JournalExport, models.PROTECT, null=True, related_name="entries", verbose_name="export"
    )

    objects = JournalEntryQuerySet.as_manager()

    class Meta:
        verbose_name = "écriture comptable"
        verbose_name_plural = "écritures comptables"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["number"], condition=~Q(number=""), name="journal_number_once")
        ]

    def __str__(self) -> str:
        return f"{self.number} {self.label}".strip()


class JournalLine(models.Model):
    """One line of an entry. A debit is a positive amount, and a credit a negative one.

    The last four fields are filled on the customers' account only. There, the lines of one `item` add up to
    what an invoice still owes, or to the opposite of a payment's credit.
    """

    entry = models.ForeignKey(JournalEntry, models.CASCADE, related_name="lines", verbose_name="écriture")
    #: The `FinanceSettings` field that gave the account, less "_account".
    role = models.CharField("rôle du compte", max_length=20)
    account = models.CharField("compte", max_length=12)
    account_label = models.CharField("libellé du compte", max_length=100)
    amount = models.DecimalField("montant", max_digits=11, decimal_places=2)
    customer_code = models.CharField("compte auxiliaire", max_length=20, blank=True)
    customer_name = models.CharField("client", max_length=400, blank=True)
    item = models.CharField("facture ou paiement", max_length=16, blank=True, db_index=True)
    due_on = models.DateField("échéance", null=True)

    class Meta:
        verbose_name = "ligne d’écriture"
        verbose_name_plural = "lignes d’écriture"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [models.CheckConstraint(condition=~Q(amount=0), name="journal_line_not_zero")]

    def __str__(self) -> str:
        return f"{self.account} {self.account_label}"

    def copy(self, amount: Decimal) -> JournalLine:
        """Return an unsaved line on the same account and item, for another amount."""
        names = ("role", "account", "account_label", "customer_code", "customer_name", "item", "due_on")
        return JournalLine(amount=amount, **{name: getattr(self, name) for name in names})


class FinancialYear(models.Model):
    """A calendar year that was closed, and maybe reopened. Closing one locks all the earlier years too."""

    year = models.PositiveSmallIntegerField("année", unique=True)
    closed_on = models.DateField("clôturé le", null=True)
    #: By number of invoice, the deadlines that Chorus Pro had moved (a date) or suspended (null) at the
    #: closing. A later deposit or rejection does not change the aged balance of a closed year.
    moved_deadlines = models.JSONField("échéances reportées", default=dict, encoder=DjangoJSONEncoder)

    class Meta:
        verbose_name = "exercice"
        default_permissions = ()

    def __str__(self) -> str:
        return f"Exercice {self.year}"

    @classmethod
    def get_last_closed(cls) -> int:
        """Return the latest closed year, or 0."""
        return cls.objects.exclude(closed_on=None).aggregate(last=Max("year"))["last"] or 0
