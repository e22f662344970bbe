"""Read-only services that tell whether a member is in arrears and whether that suspends its vote."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from functools import lru_cache
from typing import TYPE_CHECKING

from django.db.models import F, QuerySet

from association.finance.models import Invoice
from association.finance.querysets import round_sum
from association.membership.dues import rules
from association.membership.models import Due, DuesSettings
from cms.core.dated import today
from cms.core.french import round_to_cents
from cms.core.modules import is_available

if TYPE_CHECKING:
    from association.organisations.models import Organisation


def get_voting_right(*, organisation: Organisation, on: date | None = None) -> rules.VotingRight:
    """Return an organisation's arrears and right to vote on a date (today by default).

    Only the dues called and the payments received up to that date count, including those of its ended
    memberships and those that it took over in a merger. The governance app calls this before a vote. Arrears
    never change a membership's status.
    """
    return get_voting_rights([organisation.pk], on=on)[organisation.pk]


def get_voting_rights(
    organisations: Iterable[int], *, on: date | None = None
) -> dict[int, rules.VotingRight]:
    """Return the VotingRight of several organisations, given and keyed by primary key, in two queries."""
    on = on or today()
    unpaid: dict[int, list[rules.UnpaidDue]] = {pk: [] for pk in organisations}
    rows = _get_unpaid_calls(on).filter(organisation__in=unpaid)
    # Nobody loses a vote over dues that staff cannot see.
    if is_available(Due):
        for pk, year, outstanding, due_on, is_assumed in rows:
            if due_on is None:
                continue  # The call awaits its deposit on Chorus Pro, so it cannot be paid yet.
            # Nobody loses a vote over a deadline that they were never given, while the year runs.
            deadline = max(due_on, date(year, 12, 31)) if is_assumed else due_on
            unpaid[pk].append(rules.UnpaidDue(year, round_to_cents(outstanding), deadline))
    rule = DuesSettings.current().arrears_rule
    return {pk: rules.evaluate_voting_right(unpaid_dues, rule, on) for pk, unpaid_dues in unpaid.items()}


@lru_cache(maxsize=1)
def _get_unpaid_calls(on: date) -> QuerySet[Invoice, tuple]:
    """Return a queryset to filter. It is kept, because building it takes longer than running it."""
    calls = Invoice.objects.filter(due__isnull=False).unpaid(on)
    # Nobody is asked to pay a refund that staff have yet to explain.
    calls = calls.filter(outstanding_sum__gt=F("unexplained_refund"))
    asked = round_sum(F("outstanding_sum") - F("unexplained_refund"))
    return calls.values_list("organisation", "due__year", asked, "deadline", "due__has_assumed_deadline")
