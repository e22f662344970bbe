"""Services for a year's dues: preparation, calls for payment, reductions and exemptions."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING, Any, cast

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from association.finance.models import Invoice, InvoiceLine
from association.finance.rules import Source, spread
from association.finance.services.invoices import (
    Customer,
    check_can_invoice,
    issue_credit_note,
    issue_invoice,
    lock_invoices,
)
from association.finance.services.payments import carry_payments_over
from association.finance.services.transfers import transfer_balance
from association.membership.dues.rules import DueState, Price, ProRata, prorate
from association.membership.models import College, Due, DuesRate, Membership
from cms.core import audit
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import ZERO_EUROS, euros
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.membership.querysets import MembershipQuerySet
    from association.organisations.models import Organisation
    from association.people.models import User


@dataclass
class CollegeTotal:
    """The dues that preparing a year would create for one college, or for one of its brackets.

    Attributes:
        amount: Euros per member, or None if the college has no rate for the year.
        members: The memberships that have no due yet.
    """

    college: College
    amount: Decimal | None
    members: list[Membership] = field(default_factory=list)

    @property
    def total(self) -> Decimal:
        return (self.amount or ZERO_EUROS) * len(self.members)


@dataclass(frozen=True)
class DueChange:
    """A due that no longer follows its rate, with its new college and its new amount in euros."""

    due: Due
    college_id: int
    amount: Decimal


@dataclass(frozen=True)
class AdmissionDues:
    """What a new member owes for the current year.

    Attributes:
        amount: Euros for the whole year, or None if they cannot be known.
        refusal: The French sentence that says why no call can be sent. It is empty if one can.
        pro_rata: The smaller amount for the days left in the year, if the member joins after 1 January.
    """

    year: int
    amount: Decimal | None = None
    refusal: str = ""
    pro_rata: ProRata | None = None


@dataclass
class DuesPreparationPlan:
    """The dues that preparing a year creates or updates, and the members that it has to skip."""

    year: int
    colleges: list[CollegeTotal]
    changed: list[DueChange]
    #: The memberships that have no college on the reference date.
    without_college: list[Membership]
    #: Membership id → the sentence about its bracket.
    brackets: dict[int, str]
    #: The memberships whose rate has brackets and whose number is unknown, each with the name of that number.
    without_number: dict[Membership, str]

    @property
    def colleges_with_rate(self) -> list[CollegeTotal]:
        """The colleges that have members to prepare and a rate for the year."""
        return [college_total for college_total in self.colleges if college_total.amount is not None]

    @property
    def colleges_without_rate(self) -> list[CollegeTotal]:
        """The colleges that have members to prepare but no rate for the year."""
        return [college_total for college_total in self.colleges if college_total.amount is None]

    @property
    def new_count(self) -> int:
        """The number of dues to create."""
        return sum(len(college_total.members) for college_total in self.colleges_with_rate)

    @property
    def total(self) -> Decimal:
        return sum((college_total.total for college_total in self.colleges_with_rate), ZERO_EUROS)


def get_rates(year: int) -> dict[int, DuesRate]:
    """Return the rates of a year, by college id."""
    return {
        rate.college_id: rate for rate in DuesRate.objects.filter(year=year).select_related("bracket_field")
    }


def get_reference_day(year: int) -> date:
    """Return the day of a year that is closest to today. Its members are those who owe the dues."""
    return min(max(timezone.localdate(), date(year, 1, 1)), date(year, 12, 31))


def get_members_without_due(year: int) -> MembershipQuerySet:
    """Return the members that have no due for a year, on the day of that year that is closest to today."""
    members = Membership.objects.active(get_reference_day(year)).exclude(dues__year=year)
    return members.select_related("organisation").order_by("organisation__search_text", "pk")


def plan_dues_preparation(*, year: int, on: date | None = None) -> DuesPreparationPlan:
    """Compute what prepare_dues() would do, without writing anything.

    Args:
        on: The date on which members and their colleges are read. It defaults to the day of that year that is
            closest to today.
    """
    on = on or get_reference_day(year)
    rates = get_rates(year)
    members = Membership.objects.active(on).with_college(on).select_related("organisation")
    updatable_dues = {
        due.membership_id: due for due in _get_updatable_dues(year).select_related("membership__organisation")
    }
    prepared_ids = set(Due.objects.filter(year=year).values_list("membership", flat=True))
    frozen_ids = prepared_ids - updatable_dues.keys()
    by_price: dict[tuple[int, Decimal | None], list[Membership]] = defaultdict(list)
    without_college: list[Membership] = []
    changed = []
    brackets = {}
    without_number: dict[Membership, str] = {}
    for membership in members.order_by("organisation__search_text", "pk"):
        if membership.pk in frozen_ids:
            continue
        rate = rates.get(membership.college_id)  # type: ignore[arg-type]  # None finds no key.
        due = updatable_dues.get(membership.pk)
        price = rate.get_price(membership.organisation) if rate else Price(amount=None)
        brackets[membership.pk] = price.bracket
        if rate and price.amount is None:
            without_number[membership] = str(rate.bracket_field)
        elif due:
            has_changed = price != Price(due.amount, due.bracket) or due.college_id != membership.college_id
            if has_changed and price.amount is not None:
                changed.append(DueChange(due, cast(int, membership.college_id), price.amount))
        elif membership.college_id is None:
            without_college.append(membership)
        else:
            by_price[membership.college_id, price.amount].append(membership)
    totals = []
    for college in College.objects.order_by("order", "name"):
        keys = sorted((college_id, amount) for college_id, amount in by_price if college_id == college.pk)
        totals += [CollegeTotal(college, amount, by_price[college_id, amount]) for college_id, amount in keys]
    return DuesPreparationPlan(year, totals, changed, without_college, brackets, without_number)


@transaction.atomic
def prepare_dues(
    *, year: int, on: date | None = None, pro_rata: bool = False, user: User | None = None
) -> DuesPreparationPlan:
    """Create each member's due for a year at its college's rate, and return the plan that was applied.

    Running it again adds the members that have joined since, and updates the amount and college of the dues
    that are neither called nor reduced.

    Args:
        pro_rata: Reduce the new dues of those who are members for only a part of the year.
    """
    lock_preparation()
    # Lock the dues, so that a concurrent call or reduction either finishes before the amounts are
    # read or waits until the end.
    list(Due.objects.select_for_update(of=("self",)).filter(year=year).order_by("pk"))
    plan = plan_dues_preparation(year=year, on=on)
    for group in plan.colleges_with_rate:
        for membership in group.members:
            due = Due.objects.create(
                membership=membership,
                year=year,
                college=group.college,
                amount=cast(Decimal, group.amount),
                bracket=plan.brackets[membership.pk],
            )
            audit.record(due, "membership.prepare_due", user=user, changes={"amount": [None, due.amount]})
            share = get_pro_rata(due)
            if pro_rata and share.amount < due.amount:
                reduce_due(due=due, amount=share.amount, reason=share.reason, user=user)
    for change in plan.changed:
        due = change.due
        changes = {"amount": [due.amount, change.amount]}
        due.amount = change.amount
        due.college_id = change.college_id
        due.bracket = plan.brackets[due.membership_id]
        due.save(update_fields=["amount", "college", "bracket", "updated_at"])
        audit.record(due, "membership.prepare_due", user=user, changes=changes)
    return plan


def get_dues_to_call(year: int) -> QuerySet[Due]:
    """Return a year's dues that are waiting for their call."""
    return Due.objects.filter(year=year).to_call()


@transaction.atomic
def call_due(
    *,
    due: Due,
    due_on: date | None = None,
    send: bool = True,
    in_background: bool = False,
    on: date | None = None,
    user: User | None = None,
) -> Due:
    """Call a due: issue its invoice, and e-mail it. Staff must print it if the member has no address.

    Args:
        due_on: The payment deadline. It defaults to the payment terms of dues.
        send: False issues the invoice without an e-mail, as for a member that has already paid.
        in_background: The worker makes the PDF and the e-mail.
        on: The date of the call, today by default.

    Raises:
        BusinessRuleError: The due is already called, exempt or zero, the deadline is before the call, or the
            network has not said how to pay.
    """
    due = lock_due(due)
    check_to_call(due)
    check_can_invoice()
    invoice = issue_call(due, on=on, due_on=due_on, send=send, in_background=in_background, user=user)
    due.save(update_fields=["invoice", "updated_at"])
    changes = {"called_on": [None, invoice.issued_on], "due_on": [None, invoice.due_on]}
    audit.record(due, "membership.call_due", user=user, changes=changes)
    return due


@transaction.atomic
def reissue_call(
    *, due: Due, order_number: str, service_code: str, due_on: date | None = None, user: User | None = None
) -> Due:
    """Replace a rejected or imported call by a new one, for the same amount, and e-mail it.

    Chorus Pro never takes again a number that the buyer has rejected. The credit note is not e-mailed:
    the buyer has not booked the first call. What had settled a part of it goes to the new one.

    Raises:
        BusinessRuleError: `check_can_reissue()` refuses the call.
    """
    due = lock_due(due)
    check_can_reissue(due)
    check_can_invoice()
    rejected = cast(Invoice, due.invoice)
    former = "l’appel antérieur" if rejected.is_imported else f"l’appel {rejected.number}"
    reason = (
        "Appel importé, et remplacé" if rejected.is_imported else "Appel rejeté sur Chorus Pro, et remplacé"
    )
    customer = replace(
        Customer.from_organisation(due.debtor), order_number=order_number, service_code=service_code
    )
    if due.transferred_to:
        invoice = transfer_balance(
            invoice=rejected,
            customer=customer,
            subject=rejected.subject,
            reason=reason,
            due_on=due_on,
            sends_credit_note=False,
            user=user,
        )
    else:
        if due.net_amount < due.amount - due.reduction:
            due.reduction = due.amount - due.net_amount
            due.reduction_reason = f"Réduction accordée sur {former}"
        issue_credit_note(invoice=rejected, reason=reason, send=False, user=user)
        invoice = issue_call(
            due, customer=customer, due_on=due_on, notes=f"Annule et remplace {former}.", user=user
        )
    due.invoice = invoice
    due.has_assumed_deadline = False
    due.save(update_fields=["invoice", "reduction", "reduction_reason", "has_assumed_deadline", "updated_at"])
    audit.record(
        due, "membership.call_due", user=user, changes={"invoice": [rejected.number, invoice.number]}
    )
    return due


def check_can_reissue(due: Due) -> None:
    """Raise BusinessRuleError unless a call is owed, and is rejected on Chorus Pro or imported and unpaid."""
    call = due.invoice
    is_replaceable = call is not None and (call.is_imported or (call.rejected_on and not call.deposited_on))
    if not is_replaceable:
        raise BusinessRuleError(f"L’appel de « {due} » n’est pas rejeté sur Chorus Pro.")
    is_partly_paid_import = call is not None and call.is_imported and due.paid
    if is_partly_paid_import or not due.outstanding:
        raise BusinessRuleError(f"« {due} » est soldée ou a déjà reçu un paiement.")


def _get_amount_and_bracket(
    college: College, organisation: Organisation | None, year: int
) -> tuple[Decimal, str]:
    """Return the euros that a member of a college owes for a year, and the sentence about its bracket.

    Raises:
        BusinessRuleError: The college has no rate, or the number that gives the bracket is unknown.
    """
    rate = DuesRate.objects.filter(college=college, year=year).first()
    if rate is None:
        raise BusinessRuleError(f"Aucun tarif de cotisation n’est fixé en {year} pour « {college} ».")
    if not rate.bracket_field:
        return rate.amount, ""
    price = rate.get_price(organisation) if organisation else Price(amount=None)
    if price.amount is None:
        raise BusinessRuleError(f"La cotisation dépend de « {rate.bracket_field} », qui n’est pas renseigné.")
    return price.amount, price.bracket


def get_admission_dues(
    *, college: College, organisation: Organisation | None = None, joined_on: date | None = None
) -> AdmissionDues:
    """Return what a new member of a college would owe for the current year, or why it cannot be called.

    Args:
        organisation: It gives the bracket. None stands for one that is not recorded yet.
        joined_on: The first day of the membership, today by default.
    """
    today = timezone.localdate()
    year = today.year
    try:
        amount, _ = _get_amount_and_bracket(college, organisation, year)
    except BusinessRuleError as error:
        return AdmissionDues(year, refusal=str(error))
    if not amount:
        return AdmissionDues(year, amount, f"« {college} » ne paie pas de cotisation en {year}.")
    share = prorate(amount, year, joined_on or today, None)
    pro_rata = share if share.amount < amount else None
    return AdmissionDues(year, amount, get_refusal(check_can_invoice), pro_rata)


@transaction.atomic
def prepare_member_due(*, membership: Membership, year: int, user: User | None = None) -> Due:
    """Return one member's due for a year, locked. If it has none, create it at the rate of its college.

    Raises:
        BusinessRuleError: The member has no college, or its amount is unknown.
    """
    lock_preparation()
    due = Due.objects.filter(membership=membership, year=year).first()
    if due:
        return lock_due(due)
    due = build_member_due(membership, year)
    due.save()
    audit.record(due, "membership.prepare_due", user=user, changes={"amount": [None, due.amount]})
    return lock_due(due)


def build_member_due(membership: Membership, year: int) -> Due:
    """Return an unsaved due at the rate of the college that a member has in a year.

    Raises:
        BusinessRuleError: The member has no college, or its amount is unknown.
    """
    periods = membership.college_periods.all()
    # The period of a member that is admitted for a later date has not begun.
    period = periods.active(get_reference_day(year)).first() or periods.order_by("pk").last()
    if period is None:
        raise BusinessRuleError(f"« {membership} » n’a pas de collège : sa cotisation est inconnue.")
    amount, bracket = _get_amount_and_bracket(period.college, membership.organisation, year)
    return Due(membership=membership, year=year, college=period.college, amount=amount, bracket=bracket)


@transaction.atomic
def call_member_dues(
    *,
    membership: Membership,
    year: int,
    amount: Decimal | None = None,
    reason: str = "",
    user: User | None = None,
) -> Due:
    """Prepare and call one member's due for a year. One that is called, exempt or zero is left as it is.

    Args:
        amount: Euros to ask instead of the rate, as of a late arrival. Zero exempts the member.
        reason: Why the amount is reduced. It is printed on the call.

    Raises:
        BusinessRuleError: The rate is unknown or below `amount`, or the network cannot invoice yet.
    """
    due = prepare_member_due(membership=membership, year=year, user=user)
    if due.state != DueState.TO_CALL:
        return due
    if amount is not None and amount != due.net_amount:
        reduce_due(due=due, amount=amount, reason=reason or "Adhésion en cours d’année", user=user)
    if amount != 0:
        call_due(due=due, user=user)
    return lock_due(due)


def issue_call(due: Due, customer: Customer | None = None, **options: Any) -> Invoice:
    """Issue the invoice of a due and set `due.invoice`, unsaved. The options are those of issue_invoice()."""
    rate = DuesRate.objects.filter(college=due.college_id, year=due.year).first()
    details = []
    if rate and rate.decision:
        details.append(rate.decision)
    if due.bracket:
        details.append(due.bracket)
    if due.reduction:
        details.append(f"Tarif de {euros(due.amount)}, réduit. {due.reduction_reason}")
    line = InvoiceLine(
        label=f"Cotisation {due.year} : {due.college}",
        description="\n".join(details),
        total=due.amount - due.reduction,
    )
    invoice = issue_invoice(
        customer=customer or Customer.from_organisation(due.membership.organisation, dues_year=due.year),
        source=Source.DUES,
        subject=f"Cotisation {due.year}",
        lines=[line],
        income_year=due.year,
        **options,
    )
    due.invoice = invoice
    return invoice


def describe_advance_call(year: int) -> list[str]:
    """Return the sentence that says where the dues of a later year are booked, or none for other years."""
    sentence = (
        f"Cet appel pour {year} sera comptabilisé en produits constatés d’avance (487), puis en produits le "
        f"1er janvier {year}."
    )
    return [sentence] if year > timezone.localdate().year else []


def get_pro_rata(due: Due) -> ProRata:
    """Return the amount of a due in proportion to the days of membership in its year, and the reason."""
    return prorate(due.amount, due.year, due.membership.active_from, due.membership.ended_on)


@transaction.atomic
def reduce_due(*, due: Due, amount: Decimal, reason: str, user: User | None = None) -> Due:
    """Set what a member owes for a year. Zero exempts it.

    If the due is called, a credit note is e-mailed, and what was paid in excess becomes the member's credit.
    Until then, an earlier partial reduction can also be lessened.

    Args:
        amount: The new amount in euros, payments included.
        reason: It is printed on the call or on the credit note.

    Raises:
        BusinessRuleError: The due is zero or written off, or the amount is negative, unchanged or too high.
    """
    due = lock_due(due)
    check_reducible(due)
    maximum = due.net_amount if due.invoice else due.amount
    if amount == due.net_amount:
        raise BusinessRuleError(f"« {due} » est déjà de {euros(amount)}.")
    if not 0 <= amount <= maximum:
        raise BusinessRuleError(f"Saisissez un montant entre 0 et {euros(maximum)}.")
    changes: dict[str, list] = {"amount": [due.net_amount, amount], "reason": [None, reason]}
    if due.invoice:
        _credit_calls(due.invoice, maximum - amount, reason, user)
    else:
        due.reduction = maximum - amount
        due.reduction_reason = reason if due.reduction else ""
    due.save(update_fields=["reduction", "reduction_reason", "updated_at"])
    action = "membership.reduce_due" if amount else "membership.exempt_due"
    audit.record(due, action, user=user, changes=changes)
    return due


def _credit_calls(latest: Invoice, amount: Decimal, reason: str, user: User | None) -> None:
    """Cancel some euros of a call and, past what is left of it, of those whose balance it took over."""
    calls = Invoice.objects.filter(Q(pk=latest.pk) | Q(transferred_to=latest)).with_balance().order_by("-pk")
    shares = spread(amount, (call.total - call.credited for call in calls))
    for call, share in zip(calls, shares, strict=True):
        if share:
            issue_credit_note(invoice=call, amount=share, reason=reason, user=user)


@transaction.atomic
def cancel_duplicate_due(*, due: Due, kept: Due, user: User | None = None) -> None:
    """Cancel a due that repeats another of the same member. What was paid of it settles the other."""
    due = lock_due(due)
    paid_ids = list(due.invoice.allocations.values_list("payment", flat=True)) if due.invoice else []
    reduce_due(due=due, amount=ZERO_EUROS, reason="Cotisation en double", user=user)
    if kept.invoice:
        carry_payments_over(payment_ids=paid_ids, invoice=kept.invoice, user=user)


@transaction.atomic
def exempt_due(*, due: Due, reason: str, user: User | None = None) -> Due:
    """Exempt a member from a due of which it has paid nothing. See reduce_due()."""
    check_exemptible(lock_due(due))
    return reduce_due(due=due, amount=ZERO_EUROS, reason=reason, user=user)


@transaction.atomic
def lift_exemption(*, due: Due, user: User | None = None) -> Due:
    """Revoke an exemption, so that the full amount is to call. A cancelled call stays in the ledger.

    Raises:
        BusinessRuleError: `check_exempt()` refuses.
    """
    due = lock_due(due)
    check_exempt(due)
    due.invoice = None
    due.reduction = ZERO_EUROS
    due.reduction_reason = ""
    due.has_assumed_deadline = False
    due.save(update_fields=["invoice", "reduction", "reduction_reason", "has_assumed_deadline", "updated_at"])
    audit.record(due, "membership.lift_exemption", user=user, changes={"amount": [ZERO_EUROS, due.amount]})
    return due


def check_to_call(due: Due) -> None:
    """Raise BusinessRuleError if a due is called, exempt or zero. It needs `with_balance()`."""
    if due.state != DueState.TO_CALL:
        raise BusinessRuleError(f"« {due} » n’est pas à appeler : {DueState(due.state).label.lower()}.")


def check_reducible(due: Due) -> None:
    """Raise BusinessRuleError if a due is zero or written off. It needs `with_balance()`."""
    if not due.net_amount or due.state == DueState.WRITTEN_OFF:
        raise BusinessRuleError(f"« {due} » ne peut pas être réduite : {DueState(due.state).label.lower()}.")


def check_exemptible(due: Due) -> None:
    """Raise BusinessRuleError if a due cannot be reduced, or has received a payment."""
    check_reducible(due)
    if due.paid:
        raise BusinessRuleError(f"« {due} » a déjà reçu un paiement : réduisez plutôt son montant.")


def check_exempt(due: Due) -> None:
    """Raise BusinessRuleError if a due is not exempt, or was transferred in a merger that still stands."""
    if due.state != DueState.EXEMPT:
        raise BusinessRuleError(f"« {due} » n’est pas exonérée.")
    if due.transferred_to and due.membership.merged_into_id:
        raise BusinessRuleError(f"« {due} » a été facturée à « {due.transferred_to} » après la fusion.")


def _get_updatable_dues(year: int) -> QuerySet[Due]:
    """Return a year's dues whose amount still follows the rate: those neither called nor reduced."""
    return Due.objects.filter(year=year, invoice=None, reduction_reason="")


def lock_preparation() -> None:
    """Let only one transaction at a time set rates or create dues."""
    list(College.objects.select_for_update(of=("self",)).order_by("pk"))


def lock_due(due: Due) -> Due:
    """Lock a due and its invoice until the end of the transaction, and reload it through with_balance()."""
    if invoice := lock_record(due, full=True).invoice:
        lock_invoices([invoice])
    return Due.objects.with_balance().select_related("membership__organisation", "college").get(pk=due.pk)
