"""Services for a year's dues: preparation, calls for payment, reminders and exemptions."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from association.membership.documents import render_dues_call
from association.membership.dues.rules import DueState
from association.membership.models import College, Due, DuesRate, DuesSettings, Membership
from association.membership.representatives.services import (
    get_organisation_recipient,
    get_organisation_recipients,
)
from cms.core import audit
from cms.core.errors import BusinessRuleError, apply_to_each
from cms.core.french import ZERO_EUROS, euros, format_count, format_list
from cms.mail.services import AttachmentFile, queue_email
from cms.reminders import can_remind

if TYPE_CHECKING:
    from association.people.models import User
    from cms.mail.models import Message


#: The number of distinct error messages that a bulk action reports in full.
MAX_REPORTED_ERRORS = 5
NO_PAYMENT_INSTRUCTIONS = (
    "Le réseau n’a pas indiqué comment payer. Remplissez « Comment payer » dans "
    "Adhérents › Cotisations › Réglages."
)


@dataclass
class CollegeTotal:
    """The dues that preparing a year would create for one college.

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


@dataclass
class DuesPreparationPlan:
    """The dues that preparing a year creates or updates, and the members that it has to skip."""

    year: int
    colleges: list[CollegeTotal]
    #: A (due, new college id, new amount) tuple for each uncalled, unpaid due that will be updated.
    changed: list[tuple[Due, int, Decimal]]
    #: The memberships that have no college on the reference date.
    without_college: list[Membership]
    existing_count: int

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


@transaction.atomic
def copy_rates(*, year: int, decision: str, user: User | None = None) -> list[DuesRate]:
    """Copy the previous year's rates to a year, for the colleges in use, and return the new rates.

    A college that already has a rate for the year keeps it.

    Args:
        decision: The reference of the general assembly's decision for the new year.

    Raises:
        BusinessRuleError: There is no rate to copy.
    """
    colleges = list(College.objects.select_for_update(of=("self",)).filter(in_use=True))
    colleges_with_rate = set(DuesRate.objects.filter(year=year).values_list("college", flat=True))
    previous_rates = {rate.college_id: rate for rate in DuesRate.objects.filter(year=year - 1)}
    new_rates = [
        DuesRate(college=college, year=year, amount=previous_rates[college.pk].amount, decision=decision)
        for college in colleges
        if college.pk in previous_rates and college.pk not in colleges_with_rate
    ]
    if not new_rates:
        reason = (
            f"{year} a déjà un montant pour chaque collège"
            if previous_rates
            else f"aucun n’est fixé pour {year - 1}"
        )
        raise BusinessRuleError(f"Aucun montant à reprendre : {reason}.")
    for rate in new_rates:
        rate.save()
        changes = {"amount": [None, rate.amount], "decision": [None, decision]}
        audit.record(rate, "membership.copy_rates", user=user, changes=changes)
    return new_rates


def plan_dues_preparation(*, year: int, on: date | None = None) -> DuesPreparationPlan:
    """Compute what prepare_dues() would do, without writing anything.

    Args:
        on: The date on which members and their colleges are read. It defaults to the day of that year that is
            closest to today.
    """
    on = on or min(max(timezone.localdate(), date(year, 1, 1)), date(year, 12, 31))
    rates = dict(DuesRate.objects.filter(year=year).values_list("college", "amount"))
    members = Membership.objects.active(on).with_college(on).select_related("organisation")
    updatable_dues = {
        due.membership_id: due for due in _get_updatable_dues(year).select_related("membership__organisation")
    }
    frozen_ids = (
        set(Due.objects.filter(year=year).values_list("membership", flat=True)) - updatable_dues.keys()
    )
    by_college, without_college, changed, existing_count = defaultdict(list), [], [], len(frozen_ids)
    for membership in members.order_by("organisation__search_text", "pk"):
        if membership.pk in frozen_ids:
            continue
        if due := updatable_dues.get(membership.pk):
            existing_count += 1
            amount = rates.get(membership.college_id)
            if amount is not None and (due.amount, due.college_id) != (amount, membership.college_id):
                changed.append((due, membership.college_id, amount))
        elif membership.college_id is None:
            without_college.append(membership)
        else:
            by_college[membership.college_id].append(membership)
    colleges = College.objects.filter(pk__in=by_college).order_by("order", "name")
    totals = [CollegeTotal(college, rates.get(college.pk), by_college[college.pk]) for college in colleges]
    return DuesPreparationPlan(year, totals, changed, without_college, existing_count)


@transaction.atomic
def prepare_dues(*, year: int, on: date | None = None, user: User | None = None) -> DuesPreparationPlan:
    """Create each member's due for a year at its college's rate, and return the plan that was applied.

    Running it again adds the members that have joined since, and updates the amount and college of the dues
    that are not called, paid or exempt.

    Raises:
        BusinessRuleError: There is nothing to create or update.
    """
    list(
        College.objects.select_for_update(of=("self",)).order_by("pk")
    )  # This lock lets only one preparation run at a time.
    # Lock the dues, so that a concurrent call, payment or exemption either finishes before the amounts are
    # read or waits until the end.
    list(Due.objects.select_for_update(of=("self",)).filter(year=year).order_by("pk"))
    plan = plan_dues_preparation(year=year, on=on)
    if not plan.new_count and not plan.changed:
        raise BusinessRuleError(f"Rien à préparer pour {year} : {_explain_empty_plan(plan)}.")
    for group in plan.colleges_with_rate:
        for membership in group.members:
            due = Due.objects.create(
                membership=membership, year=year, college=group.college, amount=group.amount
            )
            audit.record(due, "membership.prepare_due", user=user, changes={"amount": [None, due.amount]})
    for due, college, amount in plan.changed:
        changes = {"amount": [due.amount, amount]}
        due.amount, due.college_id = amount, college
        due.save(update_fields=["amount", "college", "updated_at"])
        audit.record(due, "membership.prepare_due", user=user, changes=changes)
    return plan


def _explain_empty_plan(plan: DuesPreparationPlan) -> str:
    reasons = [f"aucun montant n’est fixé pour « {group.college} »" for group in plan.colleges_without_rate]
    if plan.without_college:
        reasons.append(f"{format_count(len(plan.without_college), 'adhérent')} sans collège")
    if plan.existing_count:
        reasons.append(
            "les cotisations des autres adhérents sont prêtes" if reasons else "tout est déjà prêt"
        )
    return format_list(reasons or ["le réseau n’a pas d’adhérent cette année-là"])


def get_dues_to_call(year: int, on: date | None = None) -> QuerySet[Due]:
    """Return a year's dues that are waiting for their call, including partly paid ones.

    Memberships that ended on or before 1 January of that year are excluded.
    """
    ended_before_year = Q(membership__ended_on__lte=date(year, 1, 1))
    return Due.objects.filter(year=year).to_call(on).exclude(ended_before_year)


@transaction.atomic
def set_payment_instructions(*, how_to_pay: str, user: User | None = None) -> None:
    """Save the payment instructions that are printed on calls and reminders, and log the change."""
    settings = DuesSettings.objects.select_for_update().get(pk=DuesSettings.load().pk)
    changes = {"how_to_pay": [settings.how_to_pay, how_to_pay]}
    settings.how_to_pay = how_to_pay
    settings.save(update_fields=["how_to_pay"])
    audit.record(settings, "wagtail.edit", user=user, changes=changes)


def _check_payment_instructions() -> None:
    if not DuesSettings.current().has_payment_instructions:
        raise BusinessRuleError(NO_PAYMENT_INSTRUCTIONS)


@transaction.atomic
def call_due(
    *, due: Due, due_on: date | None = None, on: date | None = None, user: User | None = None
) -> Due:
    """Call a due: set its payment deadline and e-mail the call for payment to the member as a PDF.

    If the member has no e-mail address, the due is still marked as called and staff must print the call.

    Args:
        due_on: The payment deadline. It defaults to DuesSettings.payment_days after the call.
        on: The date of the call, today by default.

    Raises:
        BusinessRuleError: The due is already called, exempt, zero or fully paid, the deadline is before the
            call, or the payment instructions are empty.
    """
    on = on or timezone.localdate()
    due = lock_due(due, on)
    if due.state not in (DueState.TO_CALL, DueState.PARTLY) or due.called_on:
        raise BusinessRuleError(f"« {due} » n’est pas à appeler : {DueState(due.state).label.lower()}.")
    _check_payment_instructions()
    due_on = due_on or on + timedelta(days=DuesSettings.current().payment_days)
    if due_on < on:
        raise BusinessRuleError("L’échéance ne peut pas être dans le passé.")
    due.called_on, due.due_on = on, due_on
    due.save(update_fields=["called_on", "due_on", "updated_at"])
    changes = {"called_on": [None, on], "due_on": [None, due_on]}
    audit.record(due, "membership.call_due", user=user, changes=changes)
    _send_due_email(due, "call", f"membership.dues_call:{due.pk}")
    return due


def call_all(*, year: int, due_on: date | None = None, user: User | None = None) -> tuple[int, int, str]:
    """Call all the dues of a year that are waiting for their call.

    Each due has its own transaction, so one that was paid in the meantime does not block the others.

    Returns:
        The number of dues called, the number of e-mails sent, and the error messages of the other dues.

    Raises:
        BusinessRuleError: No due was called. The message gives the reasons.
    """
    waiting = list(get_dues_to_call(year).select_related("membership"))
    if not waiting:
        prepared = Due.objects.filter(year=year).exists()
        raise BusinessRuleError(
            f"Les cotisations de {year} sont toutes appelées, payées ou exonérées."
            if prepared
            else f"Aucune cotisation n’est prête pour {year} : préparez d’abord l’année."
        )
    reachable = get_organisation_recipients(due.membership.organisation_id for due in waiting)
    called, errors = _apply_to_each(waiting, lambda due: call_due(due=due, due_on=due_on, user=user))
    return len(called), sum(due.membership.organisation_id in reachable for due in called), errors


def _apply_to_each(dues: Iterable[Due], action: Callable[[Due], object]) -> tuple[list[Due], str]:
    """Apply an action to each due. Return the dues that succeeded and the distinct errors of the others.

    Raises:
        BusinessRuleError: The action failed for every due.
    """
    done, refused = apply_to_each(dues, action)
    reasons = list(dict.fromkeys(reason for _, reason in refused))
    if len(reasons) > MAX_REPORTED_ERRORS:
        reasons[MAX_REPORTED_ERRORS:] = [f"De même pour {len(reasons) - MAX_REPORTED_ERRORS} autres."]
    if not done:
        raise BusinessRuleError(" ".join(reasons))
    return done, " ".join(reasons)


def get_dues_to_remind(year: int | None = None, on: date | None = None) -> list[Due]:
    """Return the late dues that have had no recent reminder, for one year or by default for all years."""
    on = on or timezone.localdate()
    late = Due.objects.in_state(DueState.LATE, on=on).select_related("membership__organisation", "college")
    late = late.filter(year=year) if year else late
    min_days = DuesSettings.current().reminder_days
    return [due for due in late if can_remind(due.reminded_on, on, min_days=min_days)]


@transaction.atomic
def send_dues_reminder(*, due: Due, on: date | None = None, user: User | None = None) -> Due:
    """E-mail a reminder for a late due, with the call for payment attached as a PDF.

    Raises:
        BusinessRuleError: The due is not late, the last reminder is too recent, the member has no e-mail
            address, or the payment instructions are empty.
    """
    on = on or timezone.localdate()
    due = lock_due(due, on)
    min_days = DuesSettings.current().reminder_days
    if due.state != DueState.LATE:
        raise BusinessRuleError(f"« {due} » n’est pas en retard.")
    if not can_remind(due.reminded_on, on, min_days=min_days):
        raise BusinessRuleError(
            f"« {due} » a été relancée le {due.reminded_on:%d/%m/%Y} : une relance au plus tous les "
            f"{min_days} jours."
        )
    _check_payment_instructions()
    before, due.reminded_on = due.reminded_on, on
    if not _send_due_email(due, "reminder", f"membership.dues_reminder:{due.pk}:{on.isoformat()}"):
        raise BusinessRuleError(f"Aucune adresse e-mail n’est connue pour « {due.membership} ».")
    due.save(update_fields=["reminded_on", "updated_at"])
    audit.record(due, "membership.remind_due", user=user, changes={"reminded_on": [before, on]})
    return due


def remind_all(*, year: int | None = None, user: User | None = None) -> tuple[int, str]:
    """Send a reminder for every late due that has had no recent one.

    Returns:
        The number of reminders sent, and the error messages of the other dues.

    Raises:
        BusinessRuleError: No reminder was sent. The message gives the reasons.
    """
    waiting = get_dues_to_remind(year)
    if not waiting:
        late = Due.objects.in_state(DueState.LATE)
        raise BusinessRuleError(
            "Toutes les cotisations en retard ont été relancées il y a moins de "
            f"{DuesSettings.current().reminder_days} jours."
            if (late.filter(year=year) if year else late).exists()
            else "Aucune cotisation n’est en retard."
        )
    reminded, errors = _apply_to_each(waiting, lambda due: send_dues_reminder(due=due, user=user))
    return len(reminded), errors


@transaction.atomic
def exempt_due(*, due: Due, reason: str, on: date | None = None, user: User | None = None) -> Due:
    """Exempt a member from paying a due, and record the reason.

    Raises:
        BusinessRuleError: The due is already exempt, is zero, or has an uncancelled payment.
    """
    due = lock_due(due)
    if due.state in (DueState.EXEMPT, DueState.NOTHING, DueState.PAID):
        raise BusinessRuleError(f"« {due} » : {DueState(due.state).label.lower()}, rien à exonérer.")
    if due.paid:
        raise BusinessRuleError(
            f"{euros(due.paid)} ont déjà été reçus : annulez d’abord ce paiement, puis exonérez."
        )
    due.exempt_on, due.exempt_reason = on or timezone.localdate(), reason
    due.save(update_fields=["exempt_on", "exempt_reason", "updated_at"])
    changes: dict[str, list] = {"exempt_on": [None, due.exempt_on], "exempt_reason": ["", reason]}
    audit.record(due, "membership.exempt_due", user=user, changes=changes)
    return due


@transaction.atomic
def lift_exemption(*, due: Due, user: User | None = None) -> Due:
    """Revoke an exemption, so that the due is owed again with its previous dates.

    Raises:
        BusinessRuleError: The due is not exempt.
    """
    due = lock_due(due)
    if due.exempt_on is None:
        raise BusinessRuleError(f"« {due} » n’est pas exonérée.")
    changes: dict[str, list] = {"exempt_on": [due.exempt_on, None], "exempt_reason": [due.exempt_reason, ""]}
    due.exempt_on, due.exempt_reason = None, ""
    due.save(update_fields=["exempt_on", "exempt_reason", "updated_at"])
    audit.record(due, "membership.lift_exemption", user=user, changes=changes)
    return due


def _send_due_email(due: Due, template: str, key: str) -> Message | None:
    """Queue an e-mail about a due, with the call attached. Return None if the member has no address."""
    recipient = get_organisation_recipient(due.membership.organisation)
    if recipient is None:
        return None
    return queue_email(
        kind=f"membership.dues_{template}",
        to=recipient.address,
        template=f"members/dues_{template}",
        context={"due": due, "name": recipient.name, "outstanding": euros(due.outstanding)},
        recipient=recipient.record,
        related_record=due,
        attachments=[
            AttachmentFile(f"appel-{due.call_number}.pdf", "application/pdf", render_dues_call(due))
        ],
        key=key,
    )


def _get_updatable_dues(year: int) -> QuerySet[Due]:
    """Return a year's dues whose amount still follows the rate: those not called, paid or exempt.

    A due whose payments have all been cancelled counts as unpaid.
    """
    return Due.objects.filter(year=year, called_on=None, exempt_on=None).with_account().filter(paid_sum=0)


def lock_due(due: Due, on: date | None = None) -> Due:
    """Lock a due until the end of the transaction and return it reloaded through with_account()."""
    Due.objects.select_for_update(of=("self",)).get(pk=due.pk)
    return Due.objects.with_account(on).select_related("membership__organisation", "college").get(pk=due.pk)
