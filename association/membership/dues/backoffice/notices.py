"""Sentences with links, about the dues and the members that a year's totals would let one forget."""

from collections.abc import Iterable

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.html import format_html

from association.finance.bank.models import BankLine
from association.finance.bank.rules import UninvoicedDebt, get_words
from association.finance.customer_accounts import Account
from association.finance.services.chorus_pro import get_customers_of_unknown_sector
from association.membership.dues.rules import DueState
from association.membership.dues.services import years
from association.membership.dues.services.dues import DuesPreparationPlan, get_dues_to_call
from association.membership.models import Due, Membership
from association.membership.organisation_page.services import (
    get_members_without_order_number,
    get_request_days,
)
from association.organisations.models import Organisation
from association.people.models import User
from cms.backoffice.display import display_value, link_to_record
from cms.backoffice.link_permissions import link_if_allowed
from cms.core.french import ZERO_EUROS, euros, format_count

MAX_NAMED_MEMBERS = 5


def get_uncalled_work(dues: QuerySet[Due]) -> list[tuple[str, str]]:
    """Return one (sentence, URL of their list) about those of some dues that were never called, if any."""
    if not (uncalled := list(dues.in_state(DueState.TO_CALL))):
        return []
    due_years = sorted({due.year for due in uncalled})
    sentence = (
        f"{format_count(len(uncalled), 'cotisation')} à appeler pour {', '.join(map(str, due_years))} : "
        f"{euros(sum(due.outstanding for due in uncalled))}, hors du compte clients et des relances"
    )
    return [(sentence, reverse("due:index", query={"state": DueState.TO_CALL, "year": due_years}))]


def link_to_members(memberships: Iterable[Membership]) -> str:
    """Return links to the organisations of some memberships, separated by commas."""
    return display_value([link_to_record(row.organisation, f"« {row} »") for row in memberships])


def describe_progress(year: int) -> str:
    """Return a sentence that says who is left to call in a year whose call has begun, or ""."""
    if not years.is_called(year):
        return ""
    waiting = get_dues_to_call(year).select_related("membership__organisation")
    members = [*(due.membership for due in waiting), *years.get_members_to_prepare(year)]
    if not members:
        return f"Toutes les cotisations de {year} sont appelées."
    sentence = (
        f"L’appel de {year} a déjà eu lieu. Il reste {format_count(len(members), 'adhérent')} à appeler"
    )
    if len(members) > MAX_NAMED_MEMBERS:
        return f"{sentence}."
    return format_html("{} : {}.", sentence, link_to_members(members))


def describe_unknown_sectors(back_url: str) -> list[str]:
    """Return a sentence about the members that are not asked for an order number, but may be public."""
    unknown = get_customers_of_unknown_sector().filter(requires_order_number=False)
    count = Organisation.objects.members().filter(pk__in=unknown.values("pk")).count()
    if not count:
        return []
    sentence = format_html(
        "Le secteur de {} est inconnu, faute de n° SIRET. Pour interroger aussi ceux qui sont publics, {}.",
        format_count(count, "adhérent"),
        link_if_allowed(reverse("invoice:sectors", query={"next": back_url}), "précisez les secteurs"),
    )
    return [sentence]


def describe_missing_order_number(organisation: Organisation, year: int, back_url: str) -> list[str]:
    """Return a sentence for the preview of one call, if the member has yet to give its order number."""
    if organisation.sector != Organisation.Sector.PUBLIC and not organisation.requires_order_number:
        return []
    if not get_members_without_order_number(year, only=organisation):
        return []
    if asked_on := get_request_days(year).get(organisation.pk):
        return [f"Son n° d’engagement pour {year} a été demandé le {asked_on:%d/%m/%Y}, sans réponse."]
    query = {"member": str(organisation.pk), "next": back_url}
    sentence = format_html(
        "Cet établissement n’a pas donné son n° d’engagement pour {}, que Chorus Pro peut exiger : {}.",
        str(year),
        link_if_allowed(reverse("due:order_numbers", args=[year], query=query), "demandez-le"),
    )
    return [sentence]


def describe_advance_payers(waiting: Iterable[Due]) -> list[str]:
    """Return a sentence about the members to call whose name is on a credit that is not reconciled."""
    labels = [get_words(line.label) for line in BankLine.objects.credits().pending()]
    payers = [due for due in waiting if any(map(as_uninvoiced_debt(due).is_named_in, labels))]
    if not payers:
        return []
    sentence = (
        "Un paiement à leur nom attend dans le rapprochement bancaire : {}. Pour ne pas leur demander de "
        "payer, décochez-les, puis émettez leur appel sans e-mail depuis leur cotisation."
    )
    links = [link_to_record(due, f"« {due.membership} »") for due in payers]
    return [format_html(sentence, display_value(links))]


def describe_credit_use(waiting: Iterable[Due], user: User) -> list[str]:
    """Return sentences about the members to call that have a credit: what is deducted, and what is not."""
    of_dues = Account.of_dues().get_credits()
    credits = Account.for_membership_staff(user).get_credits()
    deducted = []
    kept = []
    for due in waiting:
        key = due.membership.organisation_id
        amount = due.amount - due.reduction
        deduction = min(of_dues.get(key, ZERO_EUROS), amount)
        rest = credits.get(key, ZERO_EUROS) - deduction
        if deduction:
            deducted.append(link_to_record(due.debtor, f"« {due.debtor} » ({euros(deduction)})"))
        if rest and deduction < amount:
            kept.append(link_to_record(due.debtor, f"« {due.debtor} » ({euros(rest)})"))
    sentences = {
        "Trop-perçu de cotisation, déduit de l’appel : {}.": deducted,
        "Trop-perçu sur une autre facture, que l’e-mail signale sans le déduire : {}.": kept,
    }
    return [format_html(sentence, display_value(links)) for sentence, links in sentences.items() if links]


def as_uninvoiced_debt(due: Due) -> UninvoicedDebt:
    """Return dues that wait for their call, as the bank reconciliation knows them."""
    organisation = due.membership.organisation
    names = (str(organisation), organisation.name)
    return UninvoicedDebt(names, f"cotisation {due.year}", due.get_backoffice_url())


def describe_former_reductions(year: int) -> list[str]:
    """Return a sentence about the members that paid less last year, and are about to be asked in full."""
    coming = {due.membership_id: due for due in Due.objects.filter(year=year, reduction=0).to_call()}
    reduced = (
        Due.objects.filter(year=year - 1, membership__in=coming)
        .with_balance()
        .filter(~Q(reduction_reason="") | Q(credited_sum__gt=0))
    )
    links = [
        link_to_record(coming[due.membership_id], f"« {due.membership} » ({euros(due.net_amount)})")
        for due in reduced.select_related("membership__organisation")
    ]
    sentence = (
        "Exonération ou réduction en {}, non reconduite : {}. Pour la reconduire, cliquez sur « Réduire » ou "
        "« Exonérer » dans sa ligne."
    )
    return [format_html(sentence, str(year - 1), display_value(links))] if links else []


def describe_skipped_members(plan: DuesPreparationPlan) -> list[str]:
    """Return French sentences about the members that a call would leave out, or ask an outdated amount."""
    sentences = describe_missing_numbers(plan)
    if plan.without_college:
        members = link_to_members(plan.without_college)
        sentences.append(format_html("Pas de cotisation ni d’appel, faute de collège : {}.", members))
    if (
        outdated := plan.new_count
        + len(plan.changed)
        + sum(len(row.members) for row in plan.colleges_without_rate)
    ):
        sentences.append(
            f"{format_count(outdated, 'cotisation')} à ajouter ou à mettre à jour : revenez aux tarifs, puis "
            "continuez."
        )
    return sentences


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
            "{}, faute de « {} » : {}. Complétez ce champ, puis revenez aux tarifs et continuez.",
            *key,
            link_to_members(memberships),
        )
        for key, memberships in members.items()
    ]
