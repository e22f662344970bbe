"""Querysets of the ledger. Balances, states and the rule for overdue invoices are written here only."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from typing import TYPE_CHECKING, Any, Self, TypedDict, cast

from django.db import models
from django.db.models import Case, Exists, F, OuterRef, Q, QuerySet, Subquery, Sum, Value, When
from django.db.models.functions import Cast, Coalesce, Round
from django.db.models.lookups import GreaterThan, LessThan

from association.finance.card.models import Checkout
from association.finance.rules import InvoiceState, Series, Source
from association.finance.successors import get_absorbed
from association.organisations.models import Organisation
from association.organisations.rules.sectors import PUBLIC_SIREN_PREFIXES
from cms.core.dated import today
from cms.core.querysets import BaseQuerySet

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

    from association.finance.models import Invoice
    from association.people.models import User


WHOLE_LEDGER_PERMISSION = "finance.audit_invoice"
#: No payment shows that a credit note was accepted. A public hospital has fifty days to deal with it.
MAX_REJECTION_DELAY = timedelta(days=60)
MONEY_FIELD: models.DecimalField = models.DecimalField(max_digits=11, decimal_places=2)
ZERO = Value(0, output_field=MONEY_FIELD)
#: A refund was made out of a payment that has been cancelled since.
IS_OWED_BACK = Q(cancelled_on=None, refunded_payment__cancelled_on__isnull=False)


def round_sum(expression: Any) -> Round:
    """Round an expression to the cent, because SQLite adds decimals as floating-point numbers."""
    return Round(expression, 2, output_field=MONEY_FIELD)


def sum_related(
    model: type[models.Model], relation: str, column: str, path: str = "", via: str = "", **filters: object
) -> Round:
    """Return an expression that sums a column over the rows of a reverse relation, or gives 0.

    Args:
        path: The lookup that leads from the annotated rows to `model`, such as "invoice__".
        via: Sum instead for the records that point at each one by this lookup, such as "__transferred_to".
    """
    related: Any = model._meta.get_field(relation)
    key = related.field.name + via
    rows = related.related_model.objects.filter(**{key: OuterRef(f"{path}pk")}, **filters).order_by()
    sums = rows.values(key).annotate(sum=Sum(column)).values("sum")
    return round_sum(Coalesce(Subquery(sums, output_field=MONEY_FIELD), ZERO))


def build_awaits_deposit(path: str = "") -> Q:
    """Return the condition that a document is for a public body, and has no accepted deposit on Chorus Pro.

    A customer without a record is known to be public by its SIRET. What was imported went its own way.
    """
    has_public_siret = Q((f"{path}siret__regex", f"^({'|'.join(PUBLIC_SIREN_PREFIXES)})"))
    has_no_record = Q((f"{path}organisation", None))
    is_public = Q((f"{path}organisation__sector", Organisation.Sector.PUBLIC))
    is_imported = Q((f"{path}number__startswith", Series.IMPORTED))
    return Q((f"{path}deposited_on", None)) & (is_public | (has_no_record & has_public_siret)) & ~is_imported


def build_deadline(path: str = "") -> Case:
    """Return an expression for the last day to pay an invoice, which is NULL while it awaits its deposit.

    A public body can pay only what it has received on Chorus Pro. It gets the days that the invoice grants,
    counted from the deposit that was not rejected.
    """
    due_on = F(f"{path}due_on")
    delay = F(f"{path}deposited_on") - F(f"{path}issued_on")
    return Case(
        When(Q((f"{path}deposited_on__isnull", False)), then=Cast(due_on + delay, models.DateField())),
        When(build_awaits_deposit(path), then=None),
        default=due_on,
    )


def build_balance(
    model: type[models.Model], on: date | None, path: str = "", with_earlier: bool = False
) -> dict[str, Any]:
    """Return the annotations of `InvoiceQuerySet.with_balance()`. Each may refer to those before it.

    Args:
        model: The model of invoices.
        path: The lookup that leads from the annotated rows to their invoice, such as "invoice__".
        with_earlier: Add to the sums of each invoice those of the invoices whose balance it took over.
    """

    def add_up(relation: str, column: str, **filters: Any) -> Round:
        own = sum_related(model, relation, column, path, **filters)
        if not with_earlier:
            return own
        return round_sum(own + sum_related(model, relation, column, path, "__transferred_to", **filters))

    until = on or date.max
    total: Any = F(f"{path}total")
    if with_earlier:
        total += sum_related(model, "earlier_invoices", "total", path)
    is_invoice = Q((f"{path}corrected_invoice", None))
    balance = total - F("paid_sum") - F("credited_sum") - F("written_off_sum")
    deadline = build_deadline(path)
    is_asked = Q((f"{path}unexplained_refund", 0)) | Q(outstanding_sum__gt=F(f"{path}unexplained_refund"))
    unpaid_state = Case(
        When(Q(LessThan(deadline, on or today())) & is_asked, then=Value(InvoiceState.LATE.value)),
        When(paid_sum__gt=0, then=Value(InvoiceState.PARTLY.value)),
        default=Value(InvoiceState.TO_PAY.value),
    )
    return {
        "paid_sum": add_up(
            "allocations", "amount", payment__cancelled_on=None, payment__received_on__lte=until
        ),
        "credited_sum": add_up("credit_notes", "total"),
        "written_off_sum": add_up("write_offs", "amount", reversed_on=None, written_off_on__lte=until),
        "outstanding_sum": Case(When(is_invoice, then=round_sum(balance)), default=ZERO),
        "deadline": Coalesce(deadline, Case(When(outstanding_sum__lte=0, then=F(f"{path}due_on")))),
        "state": Case(
            When(~is_invoice, then=Value(InvoiceState.CREDIT_NOTE.value)),
            When(outstanding_sum__gt=0, then=unpaid_state),
            When(written_off_sum__gt=0, then=Value(InvoiceState.WRITTEN_OFF.value)),
            When(paid_sum=0, credited_sum__gt=0, then=Value(InvoiceState.CREDITED.value)),
            default=Value(InvoiceState.PAID.value),
        ),
    }


def build_is_unpaid(model: type[models.Model]) -> Q:
    """Return the condition of `InvoiceQuerySet.unpaid()`, for a query that needs no sum and no state."""
    sums = build_balance(model, None)
    balance = F("total") - sums["paid_sum"] - sums["credited_sum"] - sums["written_off_sum"]
    return Q(GreaterThan(round_sum(balance), 0), corrected_invoice=None)


def build_credit(model: type[models.Model]) -> Case:
    """Return an expression for the part of a payment that is neither allocated nor refunded."""
    allocated = sum_related(model, "allocations", "amount")
    refunded = sum_related(model, "refunds", "amount", cancelled_on=None)
    credit = round_sum(F("amount") - allocated - refunded)
    return Case(When(refunded_payment=None, cancelled_on=None, then=credit), default=ZERO)


class Balance(TypedDict):
    paid_sum: Decimal
    credited_sum: Decimal
    written_off_sum: Decimal
    outstanding_sum: Decimal
    deadline: date | None
    state: str


def _build_is_own(user: User) -> Q:
    organisation_ids = Organisation.objects.visible_to(user).order_by().values("pk")
    return Q(person__user=user) | Q(organisation__in=organisation_ids)


class CustomerRecordQuerySet(BaseQuerySet):
    def for_customer(self, record: Any) -> Self:
        """Return the rows of the customer of an invoice, a payment or a `Customer`."""
        if record.organisation:
            return self.filter(organisation=record.organisation)
        if record.person:
            return self.filter(organisation=None, person=record.person)
        return self.filter(organisation=None, person=None, customer_name=record.customer_name)

    def visible_to(self, user: User) -> Self:
        """Return the user's rows and those of the organisations they represent today, sites included."""
        return self.filter(_build_is_own(user))


class LedgerQuerySet(CustomerRecordQuerySet):
    def visible_to(self, user: User) -> Self:
        """Also return the rows of the bodies that the user's organisations have absorbed."""
        absorbed = get_absorbed(Organisation.objects.represented_by(user))
        return self.filter(_build_is_own(user) | Q(organisation__in=absorbed))

    def may_concern(self, user: User) -> bool:
        """Return in one query whether `visible_to()` may have rows, as it may after any merger."""
        absorbers = Organisation.objects.represented_by(user).filter(absorbed_memberships__isnull=False)
        return self.filter(_build_is_own(user) | Exists(absorbers)).exists()


class InvoiceQuerySet(LedgerQuerySet):
    def for_staff(self, user: User) -> Self:
        """Keep only the invoices of training, unless the user sees the whole ledger."""
        return self if user.has_perm(WHOLE_LEDGER_PERMISSION) else self.filter(source=Source.TRAINING)

    def with_balance(self, on: date | None = None) -> InvoiceQuerySet[WithAnnotations[Invoice, Balance]]:
        """Annotate `paid_sum`, `credited_sum`, `written_off_sum`, `outstanding_sum`, `deadline` and `state`.

        An invoice is overdue from the day after its deadline: see `build_deadline()`. One that was settled
        without a deposit has the date that it prints. A refund is not overdue until staff explain it.

        Args:
            on: Leave out the payments and write-offs after this day. Credit notes count whatever their date,
                because they say that the amount was never owed.
        """
        if on is None and "outstanding_sum" in self.query.annotations:
            return cast("InvoiceQuerySet[WithAnnotations[Invoice, Balance]]", self)
        return self.annotate(**build_balance(self.model, on))

    def unpaid(self, on: date | None = None) -> InvoiceQuerySet[WithAnnotations[Invoice, Balance]]:
        """Return the invoices that have an outstanding balance, overdue or not."""
        issued = self.filter(issued_on__lte=on) if on else self
        return issued.with_balance(on).filter(outstanding_sum__gt=Decimal(0))

    def paid_at_once(self, on: date | None = None) -> Self:
        """Return the invoices that one payment settled. Leaving them out spares most of the sums of a ledger.

        One that took over the balance of another is not among them, since a due adds up both.
        """
        paid = self.filter(
            allocations__amount__gte=F("total"),
            allocations__payment__cancelled_on=None,
            allocations__payment__received_on__lte=on or date.max,
        )
        successors = self.model.objects.exclude(transferred_to=None).values("transferred_to")
        return paid.exclude(pk__in=successors)

    def build_amount_owed(self, organisation: OuterRef, on: date | None = None) -> Round:
        """Return an expression for « Reste dû »: what an organisation is invoiced for and has not paid.

        It covers dues, training, free invoices and the balances taken over in a merger. The invoices of its
        sites are theirs, and money that is not allocated to an invoice is not deducted.
        """
        unpaid = self.filter(organisation=organisation).unpaid(on).order_by()
        sums = unpaid.values("organisation").annotate(sum=Sum("outstanding_sum")).values("sum")
        return round_sum(Coalesce(Subquery(sums, output_field=MONEY_FIELD), ZERO))

    def late(self, on: date | None = None) -> InvoiceQuerySet[WithAnnotations[Invoice, Balance]]:
        """Return the invoices whose `state` is LATE. Filtering on it would repeat its subqueries."""
        past_deadline = self.filter(LessThan(build_deadline(), on or today()))
        return past_deadline.with_balance(on).filter(outstanding_sum__gt=F("unexplained_refund"))

    def disputed(self) -> InvoiceQuerySet[WithAnnotations[Invoice, Balance]]:
        """Return the invoices that are unpaid because the holder of a card has disputed their payment."""
        disputes = (Checkout.Dispute.OPEN, Checkout.Dispute.LOST)
        invoices = self.model.objects.filter(allocations__payment__checkout__dispute__in=disputes)
        return self.filter(
            Q(pk__in=invoices.values("pk")) | Q(pk__in=invoices.values("replaced_by"))
        ).unpaid()

    def with_refund_to_explain(self) -> InvoiceQuerySet[WithAnnotations[Invoice, Balance]]:
        """Return the invoices that have a `refund_to_explain`."""
        return self.filter(unexplained_refund__gt=0).unpaid()

    def to_deposit(self) -> InvoiceQuerySet[WithAnnotations[Invoice, Balance]]:
        """Return what public bodies, which accept invoices only there, await on Chorus Pro.

        These are their unpaid invoices, and the credit notes of an invoice that is or will be there.
        """
        rows = self.filter(build_awaits_deposit()).with_balance()
        unpaid = rows.filter(outstanding_sum__gt=Decimal(0)).order_by().values("pk")
        is_credited = Q(corrected_invoice__deposited_on__isnull=False) | Q(corrected_invoice__in=unpaid)
        return rows.filter(Q(outstanding_sum__gt=0) | is_credited)

    def rejected(self) -> InvoiceQuerySet[WithAnnotations[Invoice, Balance]]:
        """Return the documents that Chorus Pro has sent back and that are still to deposit."""
        return self.to_deposit().filter(rejected_on__isnull=False)

    def deposited(self) -> InvoiceQuerySet[WithAnnotations[Invoice, Balance]]:
        """Return the deposits that may yet be rejected: unpaid invoices, and recent credit notes."""
        first_day = today() - MAX_REJECTION_DELAY
        is_recent_credit_note = Q(corrected_invoice__isnull=False, deposited_on__gte=first_day)
        rows = self.filter(deposited_on__isnull=False).with_balance()
        return rows.filter(Q(outstanding_sum__gt=0) | is_recent_credit_note)


class InvoiceLineQuerySet(QuerySet):
    def with_remainder(self) -> Self:
        """Annotate `remainder_sum`, the part of each line that no credit note cancels."""
        return self.annotate(
            remainder_sum=round_sum(F("total") - sum_related(self.model, "credit_lines", "total"))
        )

    def uncredited(self) -> Self:
        """Return the lines of invoices, except those that credit notes cancel in full."""
        lines = self.filter(credited_line=None).with_remainder()
        return lines.filter(Q(remainder_sum__gt=0) | Q(total=0))


class PaymentQuerySet(LedgerQuerySet):
    def for_staff(self, user: User) -> Self:
        """Leave out what pays dues or a free invoice, and its refunds, unless the user sees them all."""
        if user.has_perm(WHOLE_LEDGER_PERMISSION):
            return self
        hidden = (Source.DUES, Source.OTHER)
        return self.exclude(source__in=hidden).exclude(refunded_payment__source__in=hidden)

    def received(self) -> Self:
        """Return the money received: neither refunds nor cancelled entries."""
        return self.filter(refunded_payment=None, cancelled_on=None)

    def allocated_only_to(self, invoice: models.Model) -> Self:
        """Return the payments of this invoice alone: the receipt of another would reveal other invoices."""
        allocations = self.model._meta.get_field("allocations").related_model.objects
        others = allocations.exclude(invoice=invoice).values("payment")
        return self.filter(allocations__invoice=invoice).exclude(pk__in=others)

    def banked(self) -> Self:
        """Leave out cash and what went through HelloAsso, which statements only show in bulk."""
        return self.exclude(means__in=(self.model.Means.HELLOASSO, self.model.Means.CASH))

    def owed_back(self) -> Self:
        """Return the refunds that were made out of a payment cancelled since."""
        return self.filter(IS_OWED_BACK)

    def with_credit(self) -> Self:
        """Annotate `credit_sum`, the part of each payment that is neither allocated nor refunded."""
        return self.annotate(credit_sum=build_credit(self.model))

    def unallocated(self) -> Self:
        """Return the payments of which a part is still to allocate or to refund."""
        return self.with_credit().filter(credit_sum__gt=0)
