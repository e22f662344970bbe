"""The screens of reconciliation: the upload, the confirmation of matches, and the actions on a line."""

from dataclasses import dataclass

from django import forms
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html
from wagtail.admin import messages

from association.finance.bank import services
from association.finance.bank.models import BankLine, BankLineState
from association.finance.bank.rules import Candidate, Match, Suggestion, get_total
from association.finance.models import Payment
from association.people.models import User
from cms.backoffice import dashboard
from cms.backoffice.action_viewsets import ActionViewSet
from cms.backoffice.display import display_value
from cms.backoffice.fields import SearchableCheckboxSelect
from cms.backoffice.transitions import ActionView, TransitionView
from cms.backoffice.views.inspection import CollapsedTableSection
from cms.core.errors import BusinessRuleError, apply_to_each
from cms.core.french import euros, format_count

#: Each row is a form field, and Django accepts a thousand in a request.
MAX_ROWS = 300
IGNORE = "ignore"


def describe_candidate(candidate: Candidate) -> str:
    if candidate.is_payment:
        state = f"{euros(candidate.amount)} déjà saisis le {candidate.on:%d/%m/%Y}"
    else:
        state = f"reste {euros(candidate.amount)}" if candidate.amount else "déjà soldée"
    return f"{candidate.names[0]}, {candidate.number}, {state}"


def get_choice_value(suggestion: Suggestion) -> str:
    """Return the form value of a suggestion. It includes the amounts, so it expires if a balance changes."""
    return " ".join(f"{candidate.number}:{candidate.amount}" for candidate in suggestion)


@dataclass
class Row:
    """A pending line with its match, on the reconciliation page."""

    line: BankLine
    match: Match

    @property
    def field_name(self) -> str:
        return f"line-{self.line.pk}"

    @property
    def amount(self) -> str:
        return euros(self.line.remainder)

    @property
    def choices(self) -> list[tuple[str, str]]:
        return [(get_choice_value(group), self._describe(group)) for group in self.match.suggestions]

    def _describe(self, suggestion: Suggestion) -> str:
        excess = self.line.remainder - get_total(suggestion)
        note = f" (trop-perçu de {euros(excess)})" if excess > 0 else " (paiement partiel)" if excess else ""
        return " + ".join(map(describe_candidate, suggestion)) + note


class StatementForm(forms.Form):
    file = forms.FileField(
        label="Relevé bancaire",
        help_text="Fichier CSV, OFX ou CAMT.053, téléchargé sur le site de votre banque.",
        error_messages={"required": "Choisissez un fichier.", "empty": "Ce fichier est vide."},
    )


class ReconciliationView(ActionView):
    """The upload of a statement and, in a second form, the decisions on the pending lines."""

    label, button_label = "Rapprochement bancaire", "Importer le relevé"
    permission_required = "manage"
    form_class = StatementForm
    template_name = "association/finance/backoffice/reconciliation.html"

    @cached_property
    def rows(self) -> list[Row]:
        lines = list(BankLine.objects.pending().order_by("booked_on", "pk"))
        return [Row(*pair) for pair in zip(lines, services.match_lines(lines), strict=True)]

    def perform(self, data):
        counts = services.import_statement(content=data["file"].read(), user=self.request.user)
        self.success_message = (
            f"{format_count(counts.new, 'encaissement importé')}, {counts.known} déjà "
            f"connu{'s' * (counts.known > 1)}, {format_count(counts.debits, 'débit ignoré')}."
        )

    def post(self, request, *args, **kwargs):
        if "confirm" not in request.POST:
            return super().post(request, *args, **kwargs)
        decided = [row for row in self.rows if request.POST.get(row.field_name)]
        done, refused = apply_to_each(decided, self.apply_decision)
        if done:
            messages.success(request, f"{format_count(len(done), 'encaissement traité')}.")
        if refused:
            messages.error(request, " ".join(f"{row.line}. {error}" for row, error in refused[:5]))
        return redirect(self.get_back_url())

    def apply_decision(self, row: Row) -> None:
        value = self.request.POST[row.field_name]
        suggestions = {get_choice_value(suggestion): suggestion for suggestion in row.match.suggestions}
        if value == IGNORE:
            services.ignore_line(line=row.line, user=self.request.user)
        elif value in suggestions:
            services.reconcile(line=row.line, candidates=suggestions[value], user=self.request.user)
        else:
            raise BusinessRuleError("La facture choisie vient de changer : vérifiez votre choix.")

    def get_context_data(self, **kwargs):
        shown = sorted(self.rows, key=lambda row: not row.match.is_sure)[:MAX_ROWS]
        return super().get_context_data(**kwargs) | {
            "sure_rows": [row for row in shown if row.match.is_sure],
            "other_rows": [row for row in shown if not row.match.is_sure],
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
    slug, label, button_label = "choose", "Choisir les factures", "Rapprocher"
    success_message = "encaissement rapproché."
    consequences = [
        "Un paiement est enregistré pour les factures cochées, en commençant par la plus ancienne échéance.",
        "Un trop-perçu reste au crédit du client. Un paiement déjà saisi n’est pas enregistré de nouveau.",
    ]
    guard = staticmethod(services.check_pending)

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        candidates = {get_choice_value((item,)): item for item in services.get_candidates([self.object])}
        form.fields["candidates"] = forms.TypedMultipleChoiceField(
            label="Factures à régler, ou paiements déjà saisis",
            choices=[(value, describe_candidate(item)) for value, item in candidates.items()],
            coerce=candidates.get,
            widget=SearchableCheckboxSelect,
            error_messages={
                "required": "Cochez au moins une facture ou un paiement.",
                "invalid_choice": "Une facture cochée vient de changer : vérifiez votre choix.",
            },
        )
        return form

    def perform(self, data):
        services.reconcile(line=self.object, user=self.request.user, **data)


class ReopenLineView(BankLineTransition):
    slug, label, icon = "reopen", "Remettre à rapprocher", "rotate"
    service, service_argument = staticmethod(services.reopen_line), "line"
    success_message = "encaissement remis à rapprocher."
    consequences = [
        "Ses paiements restent enregistrés. Si l’un d’eux est une erreur, annulez-le sur sa fiche."
    ]


def link_to_reopening(line: BankLine) -> str:
    url = reverse("bankline:reopen", args=[line.pk])
    return format_html('<a href="{0}" aria-label="{1} : {2}">{1}</a>', url, ReopenLineView.label, line)


def describe_bank_lines(payment: Payment, user: User) -> list[str]:
    """Return the statement lines of a payment, for a user who sees the bank account."""
    lines = payment.bank_lines.all() if user.has_perm("finance.view_bankline") else ()
    return [format_html("{} ({})", line, link_to_reopening(line)) for line in lines]


def build_processed_lines_section() -> CollapsedTableSection:
    lines = BankLine.objects.with_state().exclude(state=BankLineState.PENDING).prefetch_related("payments")
    rows = [
        [
            f"{line.booked_on:%d/%m/%Y}",
            line.label,
            euros(line.amount),
            display_value(line.payments) or line.status_display,
            link_to_reopening(line),
        ]
        for line in lines.order_by("-booked_on", "-pk")[:MAX_ROWS]
    ]
    headings = ["Date", "Libellé", "Montant", "Paiements", "Action"]
    return CollapsedTableSection("Derniers encaissements traités", headings, rows)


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
    url = reverse("bankline:reconciliation")
    return dashboard.DashboardPanel("Encaissements à rapprocher", BankLine.objects.pending().count(), url)
