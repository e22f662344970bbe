"""The queryset for billing documents, with its filters and balance annotations."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Self

from django.db import models
from django.db.models import F, OuterRef, Q, QuerySet, Subquery, Sum, Value
from django.db.models.functions import Coalesce, Round

from association.organisations.models import Organisation
from cms.core.dated import today
from training.billing.rules import BillingDocumentKind

if TYPE_CHECKING:
    from association.people.models import User


MONEY_FIELD: models.DecimalField = models.DecimalField(max_digits=11, decimal_places=2)


def sum_subquery(rows: QuerySet, foreign_key: str, column: str) -> models.ExpressionWrapper:
    """Return an expression that sums a column over the rows that reference the outer row, or gives 0.

    The sum is rounded to the cent because SQLite adds decimals as floating-point numbers.
    """
    sums = (
        rows.filter(**{foreign_key: OuterRef("pk")})
        .order_by()
        .values(foreign_key)
        .annotate(sum=Sum(column))
        .values("sum")
    )
    zero = Value(0, output_field=MONEY_FIELD)
    return models.ExpressionWrapper(
        Round(Coalesce(Subquery(sums, output_field=MONEY_FIELD), zero), 2), output_field=MONEY_FIELD
    )


class BillingDocumentQuerySet(models.QuerySet):
    def with_balance(self) -> Self:
        """Annotate paid_sum and credited_sum, which BillingDocument.balance reads."""
        payments = self.model._meta.get_field("payments").related_model.objects.filter(cancelled_on=None)
        return self.annotate(
            paid_sum=sum_subquery(payments, "invoice", "amount"),
            credited_sum=sum_subquery(self.model.objects.all(), "corrected_invoice", "total"),
        )

    def sales(self) -> Self:
        """Return the invoices and credit notes, which are the documents that the accountant records."""
        return self.filter(kind__in=(BillingDocumentKind.INVOICE, BillingDocumentKind.CREDIT))

    def unpaid(self) -> Self:
        """Return the invoices that have an outstanding balance."""
        owed = self.filter(kind=BillingDocumentKind.INVOICE).with_balance()
        return owed.filter(total__gt=F("paid_sum") + F("credited_sum"))

    def late(self, on: date | None = None) -> Self:
        """Return the unpaid invoices that are past their due date on a day (default: today)."""
        return self.unpaid().filter(due_on__lt=on or today())

    def visible_to(self, user: User) -> Self:
        """Return the user's documents and those of the organisations they represent today, sites included."""
        organisation_ids = Organisation.objects.visible_to(user).order_by().values("pk")
        return self.filter(Q(person__user=user) | Q(organisation__in=organisation_ids))
