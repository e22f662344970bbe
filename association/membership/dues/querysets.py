"""The queryset of dues. In every method, `on` is the reference date and defaults to today."""

from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING, Self

from django.db.models import Case, F, Max, Q, Value, When
from django.db.models.functions import Coalesce, Greatest

from association.finance.models import Invoice
from association.finance.querysets import ZERO, Balance, build_balance, round_sum
from association.membership.dues.rules import DueState
from cms.core.dated import today
from cms.core.querysets import BaseQuerySet

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

    from association.membership.dues.models import Due


#: The state of a due that has no invoice.
UNCALLED_STATE = Case(
    When(amount=0, reduction_reason="", then=Value(DueState.NOTHING.value)),
    When(amount=F("reduction"), then=Value(DueState.EXEMPT.value)),
    default=Value(DueState.TO_CALL.value),
)


class DueBalance(Balance):
    called_on: date | None
    due_on: date | None


class DueQuerySet(BaseQuerySet):
    def with_balance(self, on: date | None = None) -> DueQuerySet[WithAnnotations[Due, DueBalance]]:
        """Annotate the sums and dates of each due's invoice, and its `state`, a DueState value.

        After a merger, the sums include those of the call whose balance that invoice took over.
        """
        balance = build_balance(Invoice, on, "invoice__", with_earlier=True)
        balance |= {
            "outstanding_sum": Coalesce(balance["outstanding_sum"], round_sum(F("amount") - F("reduction"))),
            "state": Case(
                When(invoice__isnull=False, then=balance["state"]),
                default=UNCALLED_STATE,
            ),
        }
        return self.annotate(called_on=F("invoice__issued_on"), due_on=F("invoice__due_on"), **balance)

    def uncalled(self) -> Self:
        """Return the dues that have no invoice, with the sums and the state of `with_balance()`, cheaply."""
        return self.filter(invoice=None).annotate(
            paid_sum=ZERO,
            written_off_sum=ZERO,
            outstanding_sum=round_sum(F("amount") - F("reduction")),
            state=UNCALLED_STATE,
        )

    def in_state(
        self, *states: DueState, on: date | None = None
    ) -> DueQuerySet[WithAnnotations[Due, DueBalance]]:
        return self.with_balance(on).filter(state__in=states)

    def list_settlement_days(self, on: date) -> list[date]:
        """Return, for each due that is paid on that date, the day of its last payment, or `date.min`."""
        last_days = [
            Max(
                f"{path}__payment__received_on",
                filter=Q((f"{path}__payment__cancelled_on", None)),
                default=date.min,
            )
            for path in ("invoice__allocations", "invoice__earlier_invoices__allocations")
        ]
        paid = self.filter(pk__in=self.in_state(DueState.PAID, on=on).values("pk"))
        return list(paid.annotate(day=Greatest(*last_days)).values_list("day", flat=True))

    def to_call(self) -> Self:
        """Return the dues that await their call, except those of a year that begins after the membership."""
        ends_after_new_year = Q(membership__ended_on__month__gt=1) | Q(membership__ended_on__day__gt=1)
        is_owed = (
            Q(membership__ended_on=None)
            | Q(membership__ended_on__year__gt=F("year"))
            | Q(ends_after_new_year, membership__ended_on__year=F("year"))
        )
        return self.filter(is_owed, invoice=None, amount__gt=F("reduction"))

    def to_transfer(self) -> DueQuerySet[WithAnnotations[Due, DueBalance]]:
        """Return the dues that an absorbed member still owes: not transferred, or returned unpaid since."""
        absorbed = self.filter(membership__merged_into__isnull=False, membership__ended_on__lte=today())
        is_own = Q(invoice=None) | Q(invoice__organisation=F("membership__organisation"))
        returned = Invoice.objects.exclude(transferred_to=None).unpaid().order_by()
        dues = absorbed.filter(is_own | Q(invoice__in=returned.values("transferred_to")))
        return dues.with_balance().filter(outstanding_sum__gt=Decimal(0))

    def owed(self, on: date | None = None) -> DueQuerySet[WithAnnotations[Due, DueBalance]]:
        """Return the dues that, on that date, were called and had a balance to pay, late or not."""
        called = self.filter(invoice__issued_on__lte=on or date.max)
        return called.with_balance(on).filter(outstanding_sum__gt=Decimal(0))
