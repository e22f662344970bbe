"""The screen from which the accountant downloads the journal of a period."""

from django import forms
from django.http import HttpResponse
from django.utils.functional import cached_property

from association.finance.journal import fec
from association.finance.journal.models import JournalEntry, JournalLine
from association.finance.models import Invoice
from cms.backoffice.fields import DateField
from cms.backoffice.reports import ReportView
from cms.core.dated import today
from cms.core.french import ZERO_EUROS, euros
from cms.documents import exports


class PeriodForm(forms.Form):
    start = DateField(label="Du", widget=forms.DateInput({"type": "date"}, "%Y-%m-%d"))
    end = DateField(label="Au", widget=forms.DateInput({"type": "date"}, "%Y-%m-%d"))

    def clean(self):
        data = super().clean()
        if not self.errors and data["end"] < data["start"]:
            self.add_error("end", "La fin de la période précède son début.")


class JournalView(ReportView):
    """The totals of a period by account, and its entries as a FEC text file or a spreadsheet."""

    model = Invoice
    permission_required = "audit"
    url_name = "finance_journal"
    page_title = "Export comptable"
    header_icon = "download"
    template_name = "association/finance/backoffice/journal.html"

    @cached_property
    def form(self) -> PeriodForm:
        this_year = {"start": today().replace(month=1, day=1), "end": today()}
        return PeriodForm(this_year | self.request.GET.dict(), label_suffix="")

    def get(self, request, *args, **kwargs):
        if not self.form.is_valid():
            return self.render_to_response(self.get_context_data())
        if request.GET.get("export") != "fec":
            return super().get(request, *args, **kwargs)
        name, headings, rows = self.get_export_table()
        return HttpResponse(
            exports.write_tab_separated(headings, rows),
            content_type="text/plain; charset=utf-8",
            headers={"Content-Disposition": exports.attachment_header(f"{name}.txt")},
        )

    def get_entries(self):
        period = self.form.cleaned_data
        return JournalEntry.objects.exportable().filter(booked_on__range=(period["start"], period["end"]))

    def get_export_table(self):
        period = self.form.cleaned_data
        rows = fec.iter_fec_rows(self.get_entries())
        return f"Journal {period['start']} {period['end']}", fec.FEC_COLUMNS, rows

    def get_context_data(self, **kwargs):
        lines = JournalLine.objects.filter(entry__in=self.get_entries()) if self.form.is_valid() else []
        by_account = {}
        for line in sorted(lines, key=lambda line: line.account):
            by_account.setdefault(f"{line.account} {line.account_label}", []).append(line)
        rows = [(account, format_totals(account_lines)) for account, account_lines in by_account.items()]
        context = {"form": self.form, "rows": rows, "totals": format_totals(lines)}
        return super().get_context_data(**kwargs) | context


def format_totals(lines: list[JournalLine]) -> list[str]:
    return [euros(sum((max(0, sign * line.amount) for line in lines), ZERO_EUROS)) for sign in (1, -1)]
