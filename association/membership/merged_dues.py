"""The dues that two records of one member owe for the same year, of which a merge leaves one."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import partial
from itertools import product
from typing import TYPE_CHECKING

from association.finance.recipients import get_invoice_recipient
from association.membership.dues.services.dues import cancel_duplicate_due, check_reducible
from association.membership.models import Due, Membership
from association.merging.steps import ServiceResult, ServiceStep
from cms.core.errors import get_refusal
from cms.core.french import euros

if TYPE_CHECKING:
    from association.people.models import User

UNDO_REFUSAL = (
    "La fusion a annulé par un avoir un appel de cotisation {year}. S’il s’agit de deux organisations, créez "
    "de nouveau la seconde, enregistrez son adhésion, puis appelez sa cotisation."
)


def plan_double_dues(first: Sequence[Membership], second: Sequence[Membership]) -> list[ServiceStep]:
    """Return the steps that cancel one of two dues for a year. The paid one stays, or else the called one.

    Memberships that followed one another each keep theirs, as those of one record do.
    """
    dues = Due.objects.filter(membership__in=[*first, *second]).with_balance().order_by("year", "pk")
    by_year: dict[int, list[Due]] = {}
    for due in dues.select_related("membership__organisation", "invoice"):
        if not due.transferred_to and not get_refusal(check_reducible, due):
            by_year.setdefault(due.year, []).append(due)
    steps: dict[Due, ServiceStep] = {}
    for rows in by_year.values():
        for pair in product(rows, repeat=2):
            one, other = (due.membership for due in pair)
            if one in first and other in second and _overlap(one, other) and steps.keys().isdisjoint(pair):
                duplicate, kept = sorted(pair, key=lambda due: (due.paid, bool(due.invoice), -due.pk))
                steps[duplicate] = _build_step(duplicate, kept)
    return list(steps.values())


def _overlap(one: Membership, other: Membership) -> bool:
    last_start = max(row.active_from or date.min for row in (one, other))
    return all(row.ended_on is None or row.ended_on > last_start for row in (one, other))


def _build_step(duplicate: Due, kept: Due) -> ServiceStep:
    apply = partial(_cancel, duplicate, kept)
    intro = f"Les deux fiches doivent la cotisation {kept.year}."
    if duplicate.invoice is None or kept.invoice is None:
        notice = f"{intro} Celle de {euros(duplicate.net_amount)}, qui n’est pas appelée, est annulée."
        return ServiceStep(duplicate, "Annulée", apply, notice)
    notice = (
        f"{intro} L’appel {kept.invoice.number} ({euros(kept.net_amount)}) est conservé. Un avoir annule "
        f"l’appel {duplicate.invoice.number} ({euros(duplicate.net_amount)})."
    )
    if duplicate.paid:
        use = "règle l’autre, et le reste est à rembourser" if kept.outstanding else "est à rembourser"
        notice += f" Ce qui en est payé ({euros(duplicate.paid)}) {use}."
    recipient = get_invoice_recipient(duplicate.invoice)
    told = [recipient.address] if recipient else []
    return ServiceStep(
        duplicate, "Annulée par un avoir", apply, notice, told, credited_invoice=duplicate.invoice
    )


def _cancel(duplicate: Due, kept: Due, user: User | None) -> ServiceResult | None:
    cancel_duplicate_due(due=duplicate, kept=kept, user=user)
    return ServiceResult(undo_refusal=UNDO_REFUSAL.format(year=kept.year)) if duplicate.invoice else None
