"""Querysets for dues and receipts. In every method, `on` is the reference date and defaults to today."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Self

from django.db import models
from django.db.models import Case, Exists, OuterRef, Q, Subquery, Sum, Value, When
from django.db.models.functions import Coalesce, Round

from association.membership.dues.rules import DueState, get_last_missed_deadline
from cms.core.dated import today

if TYPE_CHECKING:
    from association.people.models import User


MONEY_OUTPUT_FIELD: models.DecimalField = models.DecimalField(max_digits=11, decimal_places=2)


class DueQuerySet(models.QuerySet):
    def with_account(self, on: date | None = None) -> Self:
        """Annotate `paid_sum` (payments received up to that date) and `state` (a DueState value).

        This is the SQL equivalent of DueAccount.state(). The sum is rounded to the cent because SQLite adds
        decimals as floating-point numbers.
        """
        on = on or today()
        payments = self.model._meta.get_field("payments").related_model.objects
        paid = (
            payments.filter(due=OuterRef("pk"), received_on__lte=on)
            .order_by()
            .values("due")
            .annotate(total=Sum("amount"))
            .values("total")
        )
        paid = Round(
            Coalesce(
                Subquery(paid, output_field=MONEY_OUTPUT_FIELD), Value(0, output_field=MONEY_OUTPUT_FIELD)
            ),
            2,
        )
        annotated = self.annotate(paid_sum=models.ExpressionWrapper(paid, output_field=MONEY_OUTPUT_FIELD))
        cases = [
            When(exempt_on__isnull=False, then=Value(DueState.EXEMPT.value)),
            When(amount=0, then=Value(DueState.NOTHING.value)),
            When(paid_sum__gte=models.F("amount"), then=Value(DueState.PAID.value)),
            When(due_on__lte=get_last_missed_deadline(on), then=Value(DueState.LATE.value)),
            When(paid_sum__gt=0, then=Value(DueState.PARTLY.value)),
            When(called_on__isnull=False, then=Value(DueState.CALLED.value)),
        ]
        return annotated.annotate(
            state=Case(*cases, default=Value(DueState.TO_CALL.value), output_field=models.CharField())
        )

    def in_state(self, *states: DueState, on: date | None = None) -> Self:
        return self.with_account(on).filter(state__in=states)

    def to_call(self, on: date | None = None) -> Self:
        """Return the dues that are still owed and not yet called, including partly paid ones."""
        return self.in_state(DueState.TO_CALL, DueState.PARTLY, on=on).filter(called_on=None)

    def owed(self, on: date | None = None) -> Self:
        """Return the dues that, on that date, were called and neither exempt nor fully paid, late or not."""
        on = on or today()
        not_exempt = Q(exempt_on__isnull=True) | Q(exempt_on__gt=on)
        called = self.filter(not_exempt, called_on__lte=on)
        return called.with_account(on).filter(paid_sum__lt=models.F("amount"))

    def visible_to(self, user: User, on: date | None = None) -> Self:
        """Return the called or (partly) paid dues of the organisations that the user represents."""
        membership = self.model._meta.get_field("membership").related_model
        organisation = membership._meta.get_field("organisation").related_model
        represented = organisation.objects.represented_by(user, on).order_by().values("pk")
        payments = self.model._meta.get_field("payments").related_model.objects
        uncancelled_payments = payments.filter(due=OuterRef("pk"), cancels=None, cancelled_by=None)
        called_or_paid = Q(called_on__isnull=False) | Exists(uncancelled_payments)
        return self.filter(called_or_paid, membership__organisation__in=represented)


class ReceiptQuerySet(models.QuerySet):
    def visible_to(self, user: User, on: date | None = None) -> Self:
        """Return the receipts of the organisations that the user represents."""
        due = self.model._meta.get_field("payment").related_model._meta.get_field("due").related_model
        return self.filter(payment__due__in=due.objects.visible_to(user, on).order_by().values("pk"))
