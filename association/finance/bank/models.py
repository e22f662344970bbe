"""The credits read from bank statements, and the payments that account for them."""

from decimal import Decimal
from typing import Self

from django.db import models
from django.db.models import Case, F, Q, Sum, Value, When
from django.db.models.functions import Coalesce

from association.finance.bank.rules import MAX_LABEL_LENGTH
from association.finance.querysets import ZERO, round_sum
from cms.core.french import euros, round_to_cents


class BankLineState(models.TextChoices):
    PENDING = "pending", "À rapprocher"
    RECONCILED = "reconciled", "Rapproché"
    IGNORED = "ignored", "Ignoré"


class BankLineQuerySet(models.QuerySet):
    def with_state(self) -> Self:
        """Annotate `remainder_sum` and `state`. A line whose payment is cancelled is pending again."""
        recorded = Sum("payments__amount", filter=Q(payments__cancelled_on=None))
        return self.annotate(remainder_sum=round_sum(F("amount") - Coalesce(recorded, ZERO))).annotate(
            state=Case(
                When(remainder_sum__lte=0, then=Value(BankLineState.RECONCILED.value)),
                When(is_ignored=True, then=Value(BankLineState.IGNORED.value)),
                default=Value(BankLineState.PENDING.value),
            )
        )

    def pending(self) -> Self:
        return self.with_state().filter(is_ignored=False, remainder_sum__gt=0)


class BankLine(models.Model):
    """Money received on the bank account. It has several payments if it is for several customers."""

    booked_on = models.DateField("date", db_index=True)
    amount = models.DecimalField("montant", max_digits=11, decimal_places=2)
    label = models.CharField("libellé", max_length=MAX_LABEL_LENGTH, blank=True)
    file_format = models.CharField("format du relevé", max_length=4)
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
        constraints = [models.CheckConstraint(condition=Q(amount__gt=0), name="bank_line_positive")]

    def __str__(self):
        return f"{euros(self.amount)} le {self.booked_on:%d/%m/%Y}"

    @property
    def remainder(self) -> Decimal:
        """The euros that no payment accounts for. It needs `with_state()`."""
        return round_to_cents(self.remainder_sum)

    @property
    def status_display(self) -> str:
        return BankLineState(self.state).label
