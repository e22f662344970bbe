"""The credits, returns and fees read from bank statements, and the payments that account for them."""

from decimal import Decimal
from typing import Self

from django.db import models
from django.db.models import Case, F, OuterRef, Q, Subquery, Sum, Value, When
from django.db.models.functions import Coalesce, Sign

from association.finance.bank.rules import MAX_LABEL_LENGTH, Kind, Transaction
from association.finance.querysets import MONEY_FIELD, ZERO, round_sum
from cms.core.french import euros, round_to_cents


class BankLineState(models.TextChoices):
    PENDING = "pending", "À rapprocher"
    RECONCILED = "reconciled", "Rapproché"
    IGNORED = "ignored", "Ignoré"


class BankLineQuerySet(models.QuerySet):
    def with_state(self) -> Self:
        """Annotate `remainder_sum` and `state`.

        A line whose payment is cancelled is pending again, unless a return accounts for the cancellation.
        """
        returned = BankLine.payments.through.objects.filter(bankline__amount__lt=0).values("payment")
        recorded = Sum("payments__amount", filter=Q(payments__cancelled_on=None) | Q(payments__in=returned))
        returns = BankLine.objects.filter(returned_line=OuterRef("pk")).values("returned_line")
        taken_back = Subquery(returns.annotate(sum=Sum(F("amount") + F("fee"))).values("sum"), MONEY_FIELD)
        rest = F("amount") + F("fee") - Sign("amount") * Coalesce(recorded, ZERO) + Coalesce(taken_back, ZERO)
        remainder = Case(When(returned_line=None, then=round_sum(rest - F("payout"))), default=ZERO)
        state = Case(
            When(remainder_sum=0, then=Value(BankLineState.RECONCILED.value)),
            When(is_ignored=True, then=Value(BankLineState.IGNORED.value)),
            default=Value(BankLineState.PENDING.value),
        )
        return self.annotate(remainder_sum=remainder).annotate(state=state)

    def pending(self) -> Self:
        return self.with_state().filter(is_ignored=False).exclude(remainder_sum=0)

    def credits(self) -> Self:
        return self.filter(amount__gt=0)

    def returns(self) -> Self:
        """Return the debits that may undo a payment."""
        return self.filter(amount__lt=0, kind=Kind.RETURN.value)


class BankLine(models.Model):
    """Money received on the bank account or, with a negative amount, a return or a fee.

    A credit has the payments that record it, and a return those that it cancelled.
    """

    booked_on = models.DateField("date", db_index=True)
    amount = models.DecimalField("montant", max_digits=11, decimal_places=2)
    label = models.CharField("libellé", max_length=MAX_LABEL_LENGTH)
    file_format = models.CharField("format du relevé", max_length=20)
    kind = models.CharField("nature", max_length=6, blank=True, default="")  # A value of `Kind`.
    #: What the bank kept: all or part of a debit, or what is missing from a credit. It is negative on a
    #: return that is net of its charges.
    fee = models.DecimalField("frais", max_digits=11, decimal_places=2, default=0)
    #: The part of a credit that brings payments already recorded: cards that HelloAsso pays out, or cash.
    payout = models.DecimalField("versement", max_digits=11, decimal_places=2, default=0)
    is_cash_payout = models.BooleanField("versement d’espèces", default=False)
    #: On a return of money that no payment had recorded. Other returns are linked to their payments.
    returned_line = models.ForeignKey(
        "self", models.CASCADE, null=True, related_name="returns", verbose_name="encaissement annulé"
    )
    #: A line of an earlier statement that this one may repeat, in other words or on another day.
    possible_original = models.ForeignKey(
        "self", models.SET_NULL, null=True, related_name="+", verbose_name="peut-être déjà importé"
    )
    is_ignored = models.BooleanField("ignoré", default=False)
    payments = models.ManyToManyField("finance.Payment", related_name="bank_lines", verbose_name="paiements")

    # Annotations of BankLineQuerySet.with_state().
    remainder_sum: Decimal
    state: str

    objects = BankLineQuerySet.as_manager()

    class Meta:
        verbose_name = "encaissement"
        default_permissions = ("view",)
        permissions = [("manage_bankline", "Gérer encaissement")]
        constraints = [models.CheckConstraint(condition=~Q(amount=0), name="bank_line_not_zero")]

    def __str__(self) -> str:
        return f"{euros(self.amount)} le {self.booked_on:%d/%m/%Y}"

    def as_transaction(self, amount: Decimal | None = None) -> Transaction:
        """Return the line as the rules take it, for its whole amount or a part."""
        return Transaction(self.booked_on, amount or self.amount, self.label, Kind(self.kind))

    @property
    def remainder(self) -> Decimal:
        """The euros not accounted for, negative on a debit. It needs `with_state()`."""
        return round_to_cents(self.remainder_sum)

    @property
    def status_display(self) -> str:
        return BankLineState(self.state).label
