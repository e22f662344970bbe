"""The screen of a year's end, and the confirmations that close and reopen a year."""

from dataclasses import astuple
from datetime import date

from django.db.models import Sum
from django.http import Http404, HttpRequest
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail import hooks
from wagtail.admin import messages

from association.finance.backoffice.actions import ReasonForm
from association.finance.backoffice.journal import JournalActionView, build_totals_section
from association.finance.journal import closing
from association.finance.journal.models import FinancialYear, Journal, JournalEntry, JournalLine
from association.finance.models import BankLine, Invoice
from association.finance.rules import Source
from cms.backoffice.display import link
from cms.backoffice.reports import ReportView
from cms.backoffice.views.inspection import TableSection
from cms.core.dated import today
from cms.core.errors import get_refusal
from cms.core.french import ZERO_EUROS, euros, format_count

#: Accounting records are kept for ten years.
YEARS_SHOWN = 10


class YearMixin:
    """A mixin for views of the year in `?annee=`, which defaults to last year."""

    request: HttpRequest

    @cached_property
    def year(self) -> int:
        requested = self.request.GET.get("annee", str(today().year - 1))
        if requested not in map(str, range(today().year - YEARS_SHOWN, today().year + 1)):
            raise Http404
        return int(requested)

    @property
    def last_day(self) -> date:
        return min(today(), date(self.year, 12, 31))

    @cached_property
    def items(self) -> list[closing.OpenItem]:
        return closing.get_open_items(self.last_day)

    @property
    def balance(self) -> str:
        return euros(sum((item.amount for item in self.items), ZERO_EUROS))

    def get_pending_work(self) -> list[tuple[str, str]]:
        """Return what should be done before closing, as (sentence, URL). Other apps add theirs by a hook."""
        line_count = BankLine.objects.pending().filter(booked_on__lte=self.last_day).count()
        entry_count = JournalEntry.objects.to_export(self.last_day).count()
        work = []
        for hook in hooks.get_hooks("get_work_before_closing"):
            work.extend(hook(self.year))
        for label, count, url_name in (
            ("Lignes de relevé à rapprocher", line_count, "bankline:reconciliation"),
            ("Écritures à exporter", entry_count, "finance_journal"),
        ):
            if count:
                work.append((f"{label} : {count}", reverse(url_name)))
        return work


class ClosingView(YearMixin, ReportView):
    """The debtors, deferred income and totals of a year, as they stood on its last day."""

    model = Invoice
    permission_required = "audit"
    url_name = "finance_closing"
    page_title = "Clôture de l’exercice"
    header_icon = "lock"
    template_name = "association/finance/backoffice/closing.html"

    def get_export_table(self):
        headings = ["Client", "Compte auxiliaire", "Pièce", "Échéance", "Retard", "Solde"]
        return f"Balance âgée au {self.last_day}", headings, map(astuple, self.items)

    def build_debtor_sections(self) -> list[TableSection]:
        ages = []
        for age in closing.ALL_AGES:
            amounts = [item.amount for item in self.items if item.age == age]
            if amounts:
                ages.append([age, euros(sum(amounts))])
        rows = [[f"{item.customer_name}, {item.number}", item.age, euros(item.amount)] for item in self.items]
        return [
            TableSection(
                f"Balance âgée au {self.last_day:%d/%m/%Y}",
                ["Retard", "Montant"],
                [*ages, ["Solde du compte clients (411)", self.balance]],
            ),
            TableSection(
                "Détail par client",
                ["Client et pièce", "Retard", "Solde"],
                rows,
                "Aucune facture n’était due.",
            ),
        ]

    def build_movements_section(self) -> TableSection:
        """Build the table that leads from the customers' opening balance to their closing one."""
        first_day = date(self.year, 1, 1)
        lines = JournalLine.objects.filter(role="customer", entry__booked_on__lte=self.last_day)
        of_year = lines.filter(entry__booked_on__gte=first_day)
        posted = of_year.exclude(entry__journal=Journal.HISTORY)
        selections = {
            f"Solde d’ouverture au {first_day:%d/%m/%Y}": lines.filter(entry__booked_on__lt=first_day),
            f"Historique importé de {self.year}, hors journal": of_year.filter(
                entry__journal=Journal.HISTORY
            ),
            "Débits de l’exercice": posted.filter(amount__gt=0),
            "Crédits de l’exercice": posted.filter(amount__lt=0),
            f"Solde au {self.last_day:%d/%m/%Y}": lines,
        }
        rows = [
            [label, euros(sum(selection.values_list("amount", flat=True), ZERO_EUROS))]
            for label, selection in selections.items()
        ]
        return TableSection("Mouvements du compte clients (411)", ["Libellé", "Montant"], rows)

    def get_sums(self) -> dict[str, str]:
        """Return the amounts that the screen explains, or "" for those that are nil."""
        lines = JournalLine.objects.filter(entry__booked_on__lte=self.last_day)
        in_advance = Invoice.objects.filter(income_year__gt=self.year)
        selections = {
            "deferred": lines.filter(role="deferred_income"),
            # The entries of imported history and of earlier versions may have booked it as income.
            "undeferred": lines.filter(
                role__in=[*Source.values, "grant"], entry__reference__in=in_advance.values("number")
            ),
            "imported": lines.exclude(role="customer").filter(entry__journal=Journal.HISTORY),
        }
        sums = {}
        for name, rows in selections.items():
            credit = -rows.aggregate(sum=Sum("amount", default=0))["sum"]
            sums[name] = euros(credit) if round(credit, 2) else ""
        return sums

    def get_context_data(self, **kwargs):
        entries = JournalEntry.objects.exportable().filter(
            booked_on__range=(date(self.year, 1, 1), self.last_day)
        )
        return super().get_context_data(**kwargs) | {
            "year": str(self.year),
            "next_year": str(self.year + 1),
            "years": map(str, range(today().year, today().year - 4, -1)),
            "last_day": self.last_day,
            "is_closed": self.year <= FinancialYear.get_last_closed(),
            "can_close": not get_refusal(closing.check_closable, self.year),
            "can_reopen": not get_refusal(closing.check_reopenable, self.year),
            "pending": [link(*work) for work in self.get_pending_work()],
            "sums": self.get_sums(),
            "sections": [
                *self.build_debtor_sections(),
                self.build_movements_section(),
                build_totals_section(entries),
            ],
        }


class YearActionView(YearMixin, JournalActionView):
    def get(self, request, *args, **kwargs):
        if refusal := get_refusal(self.guard, self.year):
            messages.warning(request, refusal)
            return redirect(self.get_back_url())
        return super().get(request, *args, **kwargs)

    def perform(self, data):
        self.service(year=self.year, user=self.request.user, **data)

    def get_page_subtitle(self):
        return f"Exercice {self.year}"

    def get_back_url(self):
        return reverse("finance_closing", query={"annee": self.year})


class CloseYearView(YearActionView):
    url_name = "finance_close_year"
    label = "Clôturer l’exercice"
    service = staticmethod(closing.close_year)
    guard = staticmethod(closing.check_closable)
    reject_stale_preview = True
    success_message = "l’exercice est clôturé."

    def get_consequences(self):
        count = JournalEntry.objects.exportable().filter(booked_on__year=self.year).count()
        return [
            f"Le journal de {self.year} ({format_count(count, 'écriture')}) et ceux des années précédentes "
            f"ne changeront plus. Le solde du compte clients est arrêté à {self.balance}.",
            f"Une opération de {self.year} saisie plus tard sera passée le 1er janvier {self.year + 1}.",
            "Les factures impayées restent dues : vous pourrez toujours les relancer et les encaisser.",
            *(link(f"{sentence}.", url) for sentence, url in self.get_pending_work()),
        ]


class ReopenYearView(YearActionView):
    url_name = "finance_reopen_year"
    label = "Rouvrir l’exercice"
    service = staticmethod(closing.reopen_year)
    guard = staticmethod(closing.check_reopenable)
    form_class = ReasonForm
    is_destructive = True
    success_message = "l’exercice est rouvert."
    consequences = [
        "Son journal et sa balance âgée pourront de nouveau changer : prévenez votre comptable. Ne rouvrez "
        "pas un exercice dont les comptes sont approuvés.",
        "Les écritures passées depuis la clôture gardent leur date et leur numéro.",
    ]
