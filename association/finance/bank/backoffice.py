"""The screens of reconciliation: the upload, the confirmation of matches, and the actions on a line."""

from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from django import forms
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html
from django.utils.text import Truncator
from wagtail import hooks
from wagtail.admin import messages

from association.finance.bank import returns, services
from association.finance.bank.models import BankLine, BankLineState
from association.finance.bank.rules import (
    Candidate,
    Kind,
    Match,
    Suggestion,
    UninvoicedDebt,
    get_total,
    get_words,
    is_cash_deposit,
)
from association.finance.bank.upload import StatementUploadView
from association.finance.journal.posting import get_booking_date
from association.finance.models import Payment
from association.people.models import User
from cms.backoffice import dashboard
from cms.backoffice.action_viewsets import ActionViewSet
from cms.backoffice.display import display_value
from cms.backoffice.fields import SearchableCheckboxSelect
from cms.backoffice.link_permissions import link_if_allowed
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import CollapsedTableSection
from cms.core.errors import BusinessRuleError, apply_to_each
from cms.core.french import ZERO_EUROS, euros, format_count

#: Each row is a form field, and Django accepts a thousand in a request.
MAX_ROWS = 300
GROUPS = ("return_rows", "sure_rows", "named_rows", "other_rows", "fee_rows")
IGNORE = "ignore"
FEE = "fee"
PAYOUT = "payout"
RETURN_CONSEQUENCES = [
    "Les paiements cochés sont annulés à la date du débit. Leurs factures sont de nouveau dues."
]


def describe_candidate(candidate: Candidate) -> str:
    if candidate.is_payment:
        state = f"{euros(candidate.amount)} déjà saisis le {candidate.on:%d/%m/%Y}"
        if candidate.returned_on:
            state += ", puis revenus impayés"
    else:
        state = f"reste {euros(candidate.amount)}" if candidate.amount else "déjà soldée"
    subject = f" ({Truncator(candidate.subject).chars(60)})" if candidate.subject else ""
    return f"{candidate.names[0]}, {candidate.number}{subject}, {state}"


def describe_origin(origin: Candidate) -> str:
    received = f"{euros(origin.amount)} le {origin.on:%d/%m/%Y}"
    if not origin.is_payment:
        return f"Annuler l’encaissement non rapproché de {received} : {origin.label[:80]}"
    means = "moyen non précisé" if origin.means == Payment.Means.OTHER else Payment.Means(origin.means).label
    details = ", ".join([origin.names[0], means.lower(), received, *sorted(origin.invoice_numbers)])
    return f"Annuler le paiement {origin.number} : {details}"


def get_choice_value(suggestion: Suggestion) -> str:
    """Return the form value of a suggestion. It includes the amounts, so it expires if a balance changes."""
    return " ".join(f"{candidate.number}:{candidate.amount}" for candidate in suggestion)


@dataclass
class Row:
    """A pending line with its match, on the reconciliation page.

    Attributes:
        deposits: For a return, the pending deposits that may include its cheque.
        holds_return: Whether the line is such a deposit.
        uninvoiced: For a credit, what the customers that its label names owe without an invoice.
    """

    line: BankLine
    match: Match
    deposits: list[BankLine]
    holds_return: bool
    uninvoiced: list[UninvoicedDebt]

    @property
    def uninvoiced_links(self) -> list[str]:
        return [link_if_allowed(debt.url, f"{debt.names[0]}, {debt.subject}") for debt in self.uninvoiced]

    @property
    def field_name(self) -> str:
        return f"line-{self.line.pk}"

    @property
    def group(self) -> str:
        """The name of the part of the page that lists the line."""
        if self.line.amount < 0:
            return "return_rows" if self.line.kind == Kind.RETURN else "fee_rows"
        if self.match.is_sure:
            return "sure_rows"
        return "named_rows" if self.match.is_exact else "other_rows"

    @property
    def amount(self) -> str:
        return euros(self.line.remainder)

    @property
    def choices(self) -> list[tuple[str, str]]:
        if payout := self.match.payout:
            if is_cash_deposit(self.line.label):
                text = f"Versement d’espèces : {euros(payout)} de paiements déjà enregistrés en caisse"
            else:
                text = f"Versement de HelloAsso : {euros(payout)} de paiements par carte déjà enregistrés"
            return [(PAYOUT, text)]
        return [(get_choice_value(group), self._describe(group)) for group in self.match.suggestions]

    def get_fee(self, suggestion: Suggestion) -> Decimal:
        """Return the charges by which a return exceeds what it undoes. A credit has none."""
        if self.line.amount > 0:
            return ZERO_EUROS
        return -self.line.remainder - get_total(suggestion)

    def _describe(self, suggestion: Suggestion) -> str:
        if self.line.amount < 0:
            description = describe_origin(suggestion[0])
            if fee := self.get_fee(suggestion):
                description += f" ({'plus' if fee > 0 else 'moins'} {euros(abs(fee))} de frais bancaires)"
            return description
        excess = self.line.remainder - get_total(suggestion)
        description = " + ".join(map(describe_candidate, suggestion))
        if excess > 0:
            description += f" (trop-perçu de {euros(excess)})"
        elif excess < 0:
            description += " (paiement partiel)"
        return description


def find_deposits(debit: BankLine, lines: list[BankLine]) -> list[BankLine]:
    """Return the lines whose remainder may include the cheque that a debit returns."""
    returned = debit.as_transaction()
    return [line for line in lines if returns.may_include(line.as_transaction(line.remainder), returned)]


def find_uninvoiced(line: BankLine, match: Match, debts: list[UninvoicedDebt]) -> list[UninvoicedDebt]:
    """Return the debts that a credit may pay in advance, unless it matches an invoice exactly."""
    if line.amount < 0 or match.is_exact:
        return []
    words = get_words(line.label)
    return [debt for debt in debts if debt.is_named_in(words)]


class ReconciliationView(StatementUploadView):
    """The upload of a statement and, in a second form, the decisions on the pending lines."""

    label = "Rapprochement bancaire"
    button_label = "Importer le relevé"
    permission_required = "manage"
    template_name = "association/finance/backoffice/reconciliation.html"

    @cached_property
    def rows(self) -> list[Row]:
        lines = list(
            BankLine.objects.pending().prefetch_related("possible_original").order_by("booked_on", "pk")
        )
        deposits = {debit: find_deposits(debit, lines) for debit in lines if debit.kind == Kind.RETURN}
        debts = [debt for find in hooks.get_hooks("get_uninvoiced_debts") for debt in find()]
        rows = []
        for line, match in zip(lines, services.match_lines(lines), strict=True):
            holds_return = any(line in candidates for candidates in deposits.values())
            uninvoiced = find_uninvoiced(line, match, debts)
            rows.append(Row(line, match, deposits.get(line, []), holds_return, uninvoiced))
        return rows

    def post(self, request, *args, **kwargs):
        if "confirm" not in request.POST:
            return super().post(request, *args, **kwargs)
        decided = [row for row in self.rows if request.POST.get(row.field_name)]
        decided.sort(key=lambda row: row.line.amount > 0)  # A credit that came back must not pay first.
        outcome = apply_to_each(decided, self.apply_decision)
        if outcome.done:
            messages.success(request, f"{format_count(len(outcome.done), 'opération traitée')}.")
        if outcome.refused:
            messages.error(request, " ".join(f"{row.line}. {error}" for row, error in outcome.refused[:5]))
        return redirect(self.get_back_url())

    def apply_decision(self, row: Row) -> None:
        value = self.request.POST[row.field_name]
        suggestions = {get_choice_value(suggestion): suggestion for suggestion in row.match.suggestions}
        if value == IGNORE:
            services.ignore_line(line=row.line, user=self.request.user)
        elif value == FEE:
            services.reconcile(line=row.line, candidates=(), fee=-row.line.remainder, user=self.request.user)
        elif value == PAYOUT:
            services.reconcile_payout(line=row.line, user=self.request.user)
        elif value in suggestions:
            chosen = suggestions[value]
            services.reconcile(
                line=row.line, candidates=chosen, fee=row.get_fee(chosen), user=self.request.user
            )
        else:
            raise BusinessRuleError("La facture choisie vient de changer : vérifiez votre choix.")

    def get_context_data(self, **kwargs):
        shown = sorted(self.rows, key=lambda row: GROUPS.index(row.group))[:MAX_ROWS]
        return super().get_context_data(**kwargs) | {
            **{group: [row for row in shown if row.group == group] for group in GROUPS},
            "first_open_day": get_booking_date(date.min),
            "has_rows": bool(shown),
            "hidden_count": len(self.rows) - len(shown),
            "section": build_processed_lines_section(),
        }


class BankLineTransition(TransitionView):
    permission_required = "manage"

    def get_page_subtitle(self):
        return f"{self.object} · {self.object.label}"

    def get_detail_url(self, record):
        return reverse(self.index_url_name)


class ChooseInvoicesView(BankLineTransition):
    slug = "choose"
    label = "Choisir les factures"
    button_label = "Rapprocher"
    success_message = "opération rapprochée."
    consequences = [
        "Un paiement est enregistré pour les factures cochées, en commençant par la plus ancienne échéance.",
        "Un trop-perçu reste au crédit du client. Un paiement déjà saisi n’est pas enregistré de nouveau.",
    ]
    guard = staticmethod(services.check_pending)

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        line = self.object
        if line.amount > 0:
            items = services.get_candidates([line])
            describe = describe_candidate
            label = "Factures à régler, ou paiements déjà saisis"
            fee_help = (
                "Si la banque ou le service de paiement a gardé une part de ce que les clients ont payé."
            )
        else:
            self.label = "Choisir les paiements revenus impayés"
            self.consequences = RETURN_CONSEQUENCES
            items = services.get_origin_choices(line)
            describe = describe_origin
            label = f"Paiements à annuler, reçus jusqu’au {line.booked_on:%d/%m/%Y}"
            fee_help = "Si ce débit comprend aussi des frais de rejet."
        if original := line.possible_original:
            doubt = f"Cette opération est peut-être déjà importée : {original}, « {original.label} »."
            self.consequences = [doubt, *self.consequences]
        candidates = {get_choice_value((item,)): item for item in items}
        form.fields["candidates"] = forms.TypedMultipleChoiceField(
            label=label,
            choices=[(value, describe(item)) for value, item in candidates.items()],
            coerce=candidates.get,
            widget=SearchableCheckboxSelect,
            error_messages={
                "required": "Cochez au moins une facture ou un paiement.",
                "invalid_choice": "Une facture cochée vient de changer : vérifiez votre choix.",
            },
        )
        form.fields["fee"] = forms.DecimalField(
            label="Frais bancaires (€)",
            help_text=fee_help,
            required=False,
            localize=True,
            min_value=0,
            max_digits=9,
            decimal_places=2,
        )
        return form

    def perform(self, data):
        fee = data["fee"] or ZERO_EUROS
        services.reconcile(line=self.object, candidates=data["candidates"], fee=fee, user=self.request.user)


class ReopenLineView(BankLineTransition):
    slug = "reopen"
    label = "Remettre à rapprocher"
    icon = "rotate"
    service = staticmethod(services.reopen_line)
    service_argument = "line"
    success_message = "opération remise à rapprocher."
    consequences = [
        "Ses paiements restent enregistrés. Si l’un d’eux est une erreur, annulez-le sur sa fiche.",
        "Un paiement annulé pour impayé reste annulé. Les écritures de frais sont annulées.",
    ]


def link_to_reopening(line: BankLine) -> str:
    url = reverse("bankline:reopen", args=[line.pk])
    return format_html('<a href="{0}" aria-label="{1} : {2}">{1}</a>', url, ReopenLineView.label, line)


def describe_bank_lines(payment: Payment, user: User) -> list[str]:
    """Return the statement lines of a payment, for a user who sees the bank account."""
    lines = payment.bank_lines.all() if user.has_perm("finance.view_bankline") else ()
    return [format_html("{} ({})", line, link_to_reopening(line)) for line in lines]


def describe_outcome(line: BankLine) -> str:
    if line.payments.all():
        return display_value(line.payments)
    if line.payout:
        origin = "d’espèces" if line.is_cash_payout else "de HelloAsso"
        return f"Versement {origin} : {euros(line.payout)}"
    if line.state == BankLineState.IGNORED:
        return line.status_display
    if line.fee == -line.amount:
        return "Frais bancaires"
    return "Annulé par un retour" if line.amount > 0 else "Retour"


def build_processed_lines_section() -> CollapsedTableSection:
    lines = BankLine.objects.with_state().exclude(state=BankLineState.PENDING).prefetch_related("payments")
    rows = [
        [
            f"{line.booked_on:%d/%m/%Y}",
            line.label,
            euros(line.amount),
            describe_outcome(line),
            link_to_reopening(line),
        ]
        for line in lines.order_by("-booked_on", "-pk")[:MAX_ROWS]
    ]
    headings = ["Date", "Libellé", "Montant", "Paiements", "Action"]
    return CollapsedTableSection("Dernières opérations traitées", headings, rows)


class BankLineViewSet(ActionViewSet):
    name = "bankline"
    model = BankLine
    index_url_name = "bankline:reconciliation"
    transitions = (ChooseInvoicesView, ReopenLineView)
    extra_views = [("rapprochement/", ReconciliationView, "reconciliation")]

    def get_queryset(self, request):
        return BankLine.objects.with_state()


bank_line_viewset = BankLineViewSet()


@dashboard.register(permission="finance.manage_bankline")
def pending_bank_lines(user):
    count = BankLine.objects.exclude(pk__in=BankLine.objects.returns()).pending().count()
    return dashboard.DashboardPanel(
        "Opérations bancaires à rapprocher", count, reverse("bankline:reconciliation")
    )


@dashboard.register(permission="finance.manage_bankline")
def pending_returns(user):
    count = BankLine.objects.returns().pending().count()
    url = reverse("bankline:reconciliation")
    return dashboard.DashboardPanel("Impayés et retours bancaires à traiter", count, url, is_urgent=True)
