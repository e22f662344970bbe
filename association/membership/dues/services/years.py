"""Services for a whole year of dues: its rates, who is left to call, and the call of all its members."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Exists, OuterRef, QuerySet

from association.finance.journal.closing import get_working_year
from association.finance.rules import Series
from association.finance.services.invoices import check_can_invoice
from association.membership.dues.services import dues
from association.membership.models import Due, DuesRate, Membership
from association.membership.representatives.services import get_billing_addresses
from association.membership.year_statement.services import get_year_sent_with_call, send_statements_later
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, apply_to_each
from cms.site.pages.models import NetworkSettings

if TYPE_CHECKING:
    from association.people.models import User

#: The number of distinct error messages that a bulk action reports in full.
MAX_REPORTED_ERRORS = 5
#: Above this number of calls, the worker makes the PDFs and the e-mails.
MAX_IMMEDIATE_CALLS = 20


@dataclass(frozen=True)
class CallResult:
    """The numbers of dues called and of e-mails queued, and the error messages of the other dues."""

    called_count: int
    email_count: int
    errors: str


@transaction.atomic
def set_rates(*, rates: Iterable[DuesRate], user: User | None = None) -> None:
    """Save unsaved rates. Each one replaces that of its college and year, if there is one."""
    dues.lock_preparation()
    for rate in rates:
        stored = DuesRate.objects.filter(college=rate.college, year=rate.year).first()
        changes = {}
        for name in ("amount", "bracket_field", "brackets", "decision"):
            before = stored.serializable_value(name) if stored else None
            after = rate.serializable_value(name)
            if before != after:
                changes[name] = [before, after]
        if changes:
            rate.pk = stored.pk if stored else None
            rate.save()
            audit.record(rate, "wagtail.edit" if stored else "wagtail.create", user=user, changes=changes)


def get_members_to_prepare(year: int) -> QuerySet[Membership]:
    """Return the members that have no due for a year, except those whose college pays nothing."""
    free_rates = DuesRate.objects.filter(
        year=year, college=OuterRef("college_id"), amount=0, bracket_field=None
    )
    members = dues.get_members_without_due(year).with_college(dues.get_reference_day(year))
    return members.filter(~Exists(free_rates))


def get_open_years() -> list[int]:
    """Return this year, then last year while it is being closed, then next year if its call has begun."""
    this_year = today().year
    years = list(dict.fromkeys([this_year, get_working_year()]))
    if Due.objects.filter(year=this_year + 1).exists():
        years.append(this_year + 1)
    return years


def get_year_to_call() -> int:
    """Return the first open year that has members to call, or else this year."""
    this_year = today().year
    for year in get_open_years():
        if dues.get_dues_to_call(year).exists():
            return year
        if (year == this_year or is_called(year)) and get_members_to_prepare(year).exists():
            return year
    return this_year


def is_called(year: int) -> bool:
    """Return whether at least one call was issued for a year.

    The imported calls of a past year do not count: they are often only those left unpaid.
    """
    called = Due.objects.filter(year=year).exclude(invoice=None)
    if year < today().year:
        called = called.exclude(invoice__number__startswith=Series.IMPORTED)
    return called.exists()


def get_members_missed_by_call() -> list[tuple[int, Membership]]:
    """Return a (year, membership) pair for each member that has no due although that year was called."""
    called_years = filter(is_called, get_open_years())
    return [(year, membership) for year in called_years for membership in get_members_to_prepare(year)]


def call_all(
    *,
    year: int,
    only: Collection[int] | None = None,
    due_on: date | None = None,
    opening: str | None = None,
    with_statements: bool = False,
    user: User | None = None,
) -> CallResult:
    """Call the dues of a year that are waiting for their call.

    Each due has its own transaction, so one that was called in the meantime does not block the others.

    Args:
        only: The primary keys of the dues to call. By default, all of them are.
        opening: The network's words in these e-mails and the later ones. None keeps the saved ones.
        with_statements: The worker also sends « Votre année avec le réseau » to each member that is called.

    Raises:
        BusinessRuleError: No due was called. The message gives the reasons.
    """
    waiting = dues.get_dues_to_call(year).select_related("membership__organisation")
    chosen = [due for due in waiting if only is None or due.pk in only]
    if not chosen:
        raise BusinessRuleError(f"Aucune cotisation de {year} n’est à appeler.")
    check_can_invoice()
    if due_on and due_on < today():
        raise BusinessRuleError("L’échéance ne peut pas précéder la date de l’appel.")
    if opening is not None:
        _set_opening(opening, user)
    reachable = get_billing_addresses(due.membership.organisation for due in chosen)
    is_large = len(chosen) > MAX_IMMEDIATE_CALLS
    called, errors = _apply_to_each(
        chosen, lambda due: dues.call_due(due=due, due_on=due_on, in_background=is_large, user=user)
    )
    if with_statements:
        members = {due.membership.organisation_id for due in called}
        send_statements_later(organisations=members, year=get_year_sent_with_call(year))
    emailed = [due for due in called if due.membership.organisation_id in reachable]
    return CallResult(called_count=len(called), email_count=len(emailed), errors=errors)


@transaction.atomic
def _set_opening(text: str, user: User | None) -> None:
    network = NetworkSettings.load()
    if text != network.dues_call_opening:
        changes = {"dues_call_opening": [network.dues_call_opening, text]}
        network.dues_call_opening = text
        network.save(update_fields=["dues_call_opening"])
        audit.record(network, "wagtail.edit", user=user, changes=changes)


def _apply_to_each(dues: Iterable[Due], action: Callable[[Due], object]) -> tuple[list[Due], str]:
    """Apply an action to each due. Return the dues that succeeded and the distinct errors of the others.

    Raises:
        BusinessRuleError: The action failed for every due.
    """
    outcome = apply_to_each(dues, action)
    reasons = list(dict.fromkeys(reason for _, reason in outcome.refused))
    if len(reasons) > MAX_REPORTED_ERRORS:
        reasons[MAX_REPORTED_ERRORS:] = [f"De même pour {len(reasons) - MAX_REPORTED_ERRORS} autres."]
    if not outcome.done:
        raise BusinessRuleError(" ".join(reasons))
    return outcome.done, " ".join(reasons)
