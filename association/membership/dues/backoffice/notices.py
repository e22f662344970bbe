"""Sentences with links, about the dues and the members that a year's totals would let one forget."""

from collections.abc import Iterable

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.html import format_html

from association.membership.dues.rules import DueState
from association.membership.dues.services.dues import DuesPreparationPlan
from association.membership.models import Due, Membership
from cms.backoffice.display import display_value, link_to_record
from cms.core.french import euros, format_count


def get_uncalled_work(dues: QuerySet[Due]) -> list[tuple[str, str]]:
    """Return one (sentence, URL of their list) about those of some dues that were never called, if any."""
    if not (uncalled := list(dues.in_state(DueState.TO_CALL))):
        return []
    years = sorted({due.year for due in uncalled})
    sentence = (
        f"{format_count(len(uncalled), 'cotisation')} à appeler pour {', '.join(map(str, years))} : "
        f"{euros(sum(due.outstanding for due in uncalled))}, hors du compte clients et des relances"
    )
    return [(sentence, reverse("due:index", query={"state": DueState.TO_CALL, "year": years}))]


def link_to_members(memberships: Iterable[Membership]) -> str:
    """Return links to the organisations of some memberships, separated by commas."""
    return display_value([link_to_record(row.organisation, f"« {row} »") for row in memberships])


def describe_former_reductions(year: int, memberships: Iterable[Membership] = ()) -> list[str]:
    """Return a sentence about the members that paid less last year, and are about to be asked in full.

    Each name leads to this year's due, or to last year's until this one is prepared.

    Args:
        memberships: Those whose due is about to be prepared. The dues left to call are always looked at.
    """
    coming = {due.membership_id: due for due in Due.objects.filter(year=year, reduction=0).to_call()}
    reduced = (
        Due.objects.filter(year=year - 1, membership__in=[*coming, *(row.pk for row in memberships)])
        .with_balance()
        .filter(~Q(reduction_reason="") | Q(credited_sum__gt=0))
    )
    links = [
        link_to_record(coming.get(due.membership_id, due), f"« {due.membership} » ({euros(due.net_amount)})")
        for due in reduced.select_related("membership__organisation")
    ]
    sentence = (
        "Exonération ou réduction en {}, non reconduite : {}. Pour la reconduire, ouvrez la cotisation de {} "
        "une fois préparée, avant de l’appeler."
    )
    return [format_html(sentence, str(year - 1), display_value(links), str(year))] if links else []


def describe_missing_numbers(plan: DuesPreparationPlan) -> list[str]:
    """Return French sentences that name the members whose bracket cannot be found."""
    prepared = set(Due.objects.filter(year=plan.year).values_list("membership", flat=True))
    members: dict[tuple[str, str], list[Membership]] = {}
    for membership, name in plan.without_number.items():
        if membership.pk in prepared:
            outcome = "Montant déjà préparé conservé"
        else:
            outcome = "Pas de cotisation ni d’appel"
        members.setdefault((outcome, name), []).append(membership)
    return [
        format_html(
            "{}, faute de « {} » : {}. Complétez ce champ, puis préparez de nouveau l’année.",
            *key,
            link_to_members(memberships),
        )
        for key, memberships in members.items()
    ]
