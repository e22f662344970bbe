"""The dues of the members' workbook: a member's amount, call and payment for a year."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db.models import F, OuterRef, Subquery
from django.utils import timezone
from import_export import resources

from association.finance.journal.posting import reverse_documents
from association.finance.models import MAX_AMOUNT, Allocation, FinanceSettings, Invoice, Payment
from association.finance.services.deletion import delete_invoices, delete_payments
from association.finance.services.payments import record_payment
from association.membership.dues.models import FIRST_YEAR, LAST_YEAR
from association.membership.dues.rules import DueAccount, DueImportResult, ImportedDue, compare_imported_due
from association.membership.dues.services.dues import issue_call
from association.membership.models import Due, DuesRate, Membership
from association.organisations.imports.organisation_matching import OrganisationMatcher
from association.people.imports.shared_columns import organisation_columns
from cms.core.french import euros, format_count, format_list
from cms.imports.column_mapping import YEAR_PATTERN
from cms.imports.columns import Column, FileLabels, normalise_label
from cms.imports.formats import LineReader, LineResult
from cms.imports.records import RecordFormat, State, to_json_value
from cms.imports.widgets import (
    CHECK_MARKS,
    NO_WORDS,
    YES_WORDS,
    ChoiceCellWidget,
    DateCellWidget,
    DecimalCellWidget,
    EuroCellWidget,
    TextCellWidget,
)

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import User
    from cms.imports.models import ImportEffect


SETTLED = "settled"
EXEMPT = "exempt"
EXEMPT_PATTERN = re.compile(r"exo|(?:exonere|exempte?|dispense)e?|exoneration")
EXEMPTION_REASON = "Exonération reprise d’un tableur"
#: The words and abbreviations that spreadsheets commonly use for each payment method.
PAYMENT_METHOD_SYNONYMS = {
    **dict.fromkeys(("virt", "vrt", "mandat", "mandat administratif"), Payment.Means.TRANSFER),
    **dict.fromkeys(("chq", "ch", "cq"), Payment.Means.CHEQUE),
    **dict.fromkeys(("CB", "carte"), Payment.Means.CARD),
    "liquide": Payment.Means.CASH,
    "prélèvement": Payment.Means.OTHER,
}
#: These patterns are matched against folded text, in which punctuation is a space.
FULL_DATE_PATTERN = re.compile(r"(?<!\d)(?:\d\d? \d\d? 20\d\d|20\d\d \d\d \d\d)(?!\d)")
DUES_HEADING_PATTERN = re.compile(r"\b(?:cotis|montant|appel|paye|paiement|regle|recu)|^20\d\d$")


class DueAmountWidget(EuroCellWidget):
    """The widget for the amount of a due: a sum in euros, or « exonéré » (EXEMPT)."""

    is_essential = True

    def clean(self, value, row=None, **kwargs):
        return EXEMPT if EXEMPT_PATTERN.fullmatch(normalise_label(value)) else super().clean(value)


class PaidAmountWidget(DueAmountWidget):
    """The widget for the amount received: a sum in euros, or « oui » for the whole amount (SETTLED)."""

    def clean(self, value, row=None, **kwargs):
        word = normalise_label(value)
        if word in YES_WORDS - {"1"} or value in CHECK_MARKS:
            return SETTLED
        return super().clean("0" if word in NO_WORDS else value)


def find_years(text: str) -> set[int]:
    """Return the years that a text names. A full date, such as the day of an export, is ignored."""
    return set(map(int, YEAR_PATTERN.findall(FULL_DATE_PATTERN.sub("", normalise_label(text)))))


def find_heading_years(headings: Iterable[str]) -> dict[str, int]:
    """Return heading → year, for the headings about the dues of one year, such as « Payé en 2026 »."""
    year_by_heading = {}
    for heading in headings:
        if DUES_HEADING_PATTERN.search(normalise_label(heading)):
            years = find_years(heading)
            if len(years) == 1:
                year_by_heading[heading] = years.pop()
    return year_by_heading


def suggest_year(labels: FileLabels) -> str:
    """Return the latest year of the dues headings, else the year of the sheet, else that of the file name.

    Nothing is suggested if the sheet disagrees with the headings.
    """
    years = find_years(labels.sheet_name)
    if year_by_heading := find_heading_years(labels.headings):
        years.add(max(year_by_heading.values()))
    if not years:
        years = find_years(labels.file_name)
    return str(years.pop()) if len(years) == 1 else ""


class DueResource(resources.Resource):
    reference = organisation_columns()[0]
    year = Column(
        "Année de cotisation",
        "year",
        widget=DecimalCellWidget(0, FIRST_YEAR, LAST_YEAR),
        ask_if_missing=True,
        suggest_value=suggest_year,
        exact_heading_only=True,  # « Année d’adhésion » is not the year of the dues.
        help="Nécessaire seulement si le fichier contient des cotisations.",
        example="2024",
        aliases=("année", "exercice"),
    )
    amount = Column(
        "Montant",
        "amount",
        widget=DueAmountWidget(int(MAX_AMOUNT)),
        help="En euros, ou « exonéré ». Par défaut, le montant du collège pour cette année.",
        example="250,00",
        aliases=("cotisation", "montant dû"),
    )
    called_on = Column(
        "Appelée le",
        "called_on",
        widget=DateCellWidget(),
        help="jj/mm/aaaa. Date d’envoi de l’appel, par courrier ou par e-mail. Il ne sera pas renvoyé. "
        "Par défaut, la date du paiement. Sans cette colonne, un impayé est réputé appelé le 1er janvier.",
        example="15/01/2024",
        aliases=("date d’appel", "appel"),
    )
    due_on = Column(
        "À payer avant le",
        "due_on",
        widget=DateCellWidget(),
        help="jj/mm/aaaa. Par défaut, calculée d’après le délai de paiement des cotisations.",
        example="31/03/2024",
        aliases=("échéance",),
    )
    paid = Column(
        "Reçu",
        "paid",
        widget=PaidAmountWidget(int(MAX_AMOUNT)),
        help="Total reçu pour l’année, en euros, ou « oui » si tout est payé.",
        example="250,00",
        aliases=("payé", "réglé", "montant reçu", "montant payé"),
    )
    paid_on = Column(
        "Reçu le",
        "paid_on",
        widget=DateCellWidget(),
        help="jj/mm/aaaa. Par défaut, la date de l’import.",
        example="12/02/2024",
        aliases=("payé le", "réglé le", "date de paiement", "date de règlement", "date règlement"),
    )
    means = Column(
        "Moyen",
        "means",
        widget=ChoiceCellWidget(Payment.Means, synonyms=PAYMENT_METHOD_SYNONYMS, ask_if_unknown=True),
        help="Virement, Chèque, Carte bancaire ou Autre.",
        aliases=("mode", "mode de paiement", "mode de règlement", "moyen de paiement"),
    )
    payment_reference = Column(
        "Référence du paiement",
        "payment_reference",
        widget=TextCellWidget(100),
        help="Référence du virement ou numéro du chèque.",
    )


DUE_FIELDS = ("amount", "called_on", "due_on")


class DuesFormat(RecordFormat):
    """The part of the workbook that takes over a year already under way, with its calls and payments.

    Imported calls and payments are numbered apart, with no e-mail and no receipt.
    """

    name = "dues"
    model = Due
    resource_class = DueResource
    record_noun = "la cotisation"
    locked_relations = ("membership",)
    prefetched_relations = ("membership__organisation",)
    non_field_names = frozenset({"received", "is_new_call", "is_assumed_call", "is_assumed_deadline"})
    related_fields = frozenset({"called_on", "due_on", "paid", "paid_on", "means", "payment_reference"})

    def can_import(self, user):
        return user.is_active and user.has_perm("membership.manage_due")

    def get_reader(self, headings):
        return DueReader(DueResource(), headings)

    def record_columns(self):
        return super().record_columns() | {"reduction_reason": Column("Motif", widget=TextCellWidget())}

    def write(self, rows, audit_builder):
        written = super().write(rows, audit_builder)
        dues = Due.objects.select_related("membership__organisation", "college", "invoice")
        dues = dues.in_bulk([effect.object_id for effect in written.effects])
        for row, effect in zip(rows, written.effects, strict=True):
            effect.undo_data = write_to_ledger(dues[effect.object_id], row.values, audit_builder.user)
        balances = get_balances(written.effects)
        for effect in written.effects:
            effect.undo_data["balance"] = balances[effect.object_id]
        return written

    def get_related_changes(self, effects):
        balances = get_balances(effects)
        return {
            effect.object_id: "« {} » a été payée, corrigée ou relancée depuis."
            for effect in effects
            if effect.undo_data["balance"] != balances[effect.object_id]
        }

    def restore_related(self, back, effects, user):
        payments = Payment.objects.filter(pk__in=[effect.undo_data["payment"] for effect in effects])
        invoices = Invoice.objects.filter(pk__in=[effect.undo_data["invoice"] for effect in effects])
        reverse_documents([record.number for record in (*payments, *invoices)], date.min)
        delete_payments(payments)
        Due.objects.filter(invoice__in=invoices).update(invoice=None, has_assumed_deadline=False)
        delete_invoices(invoices)


def describe_imported_dues(dues: list[dict]) -> list[str]:
    """Return French sentences about what staged dues add to the ledger, and the dates that they lack."""
    sentences = []
    calls = [Decimal(due["amount"]) for due in dues if due["is_new_call"]]
    payments = [Decimal(due["received"]) for due in dues if due["received"]]
    created = [
        f"{format_count(len(amounts), noun)} ({euros(sum(amounts))})"
        for noun, amounts in (("facture", calls), ("paiement", payments))
        if amounts
    ]
    if created:
        sentences.append(
            f"Pour les cotisations, cet import crée {format_list(created)}, avec une numérotation à part. "
            "Aucun e-mail n’est envoyé."
        )
    if assumed := [Decimal(due["amount"]) for due in dues if due.get("is_assumed_call")]:
        sentences.append(
            f"{format_count(len(assumed), 'cotisation impayée')} ({euros(sum(assumed))}) : l’appel est "
            "réputé envoyé le 1er janvier de l’année, ou à l’admission. Aucune relance ne citera cette date. "
            "S’il reste à envoyer, ajoutez au fichier une colonne « Appelée le » vide."
        )
    uncalled = [due for due in dues if not due["called_on"] and Decimal(due["amount"]) > 0]
    if count := len(uncalled):
        sentences.append(
            f"{format_count(count, 'cotisation')} {'restent' if count > 1 else 'reste'} à appeler : si "
            "l’appel a déjà été envoyé, remplissez la colonne « Appelée le » sur toutes les lignes."
        )
    paid_today = [due for due in dues if due.get("paid_on") == timezone.localdate().isoformat()]
    if undated := len(paid_today):
        sentences.append(
            f"La date d’aujourd’hui sera enregistrée pour {format_count(undated, 'paiement')}. Pour une "
            "autre date, remplissez la colonne « Reçu le »."
        )
    paid = [due for due in dues if due.get("paid_on")]
    paid_early = [due for due in paid if date.fromisoformat(due["paid_on"]).year < due["year"] - 1]
    if early := len(paid_early):
        sentences.append(
            f"Vérifiez la colonne « Reçu le » : pour {format_count(early, 'paiement')}, la date précède de "
            "plus d’un an l’année de la cotisation."
        )
    return sentences


def write_to_ledger(due: Due, values: dict, user: User | None) -> dict[str, object]:
    """Record the call and the payment that a staged row adds, and return their primary keys."""
    created: dict[str, object] = {"invoice": None, "payment": None}
    if values["called_on"] and due.invoice is None:
        on = date.fromisoformat(values["called_on"])
        due_on = date.fromisoformat(values["due_on"])
        created["invoice"] = issue_call(due, on=on, due_on=due_on, imported=True, user=user).pk
        Due.objects.filter(pk=due.pk).update(
            invoice=due.invoice, has_assumed_deadline=values["is_assumed_deadline"]
        )
    if values["received"]:
        created["payment"] = record_payment(
            invoices=[due.invoice],
            amount=Decimal(values["received"]),
            received_on=date.fromisoformat(values["paid_on"]),
            means=values["means"],
            reference=values["payment_reference"],
            imported=True,
            user=user,
        ).pk
    return created


def get_balances(effects: Iterable[ImportEffect]) -> dict[int, str]:
    """Return a text that changes whenever the ledger changes for an imported due, by its primary key."""
    dues = Due.objects.filter(pk__in=[effect.object_id for effect in effects]).with_balance()
    allocations = Allocation.objects.filter(invoice=OuterRef("invoice")).order_by("-pk").values("pk")
    dues = dues.annotate(last_allocation=Subquery(allocations[:1]), reminded_on=F("invoice__reminded_on"))
    return {due.pk: f"{due.paid} {due.outstanding} {due.last_allocation} {due.reminded_on}" for due in dues}


def get_account(due: Due) -> DueAccount:
    written_off = due.net_amount - due.paid - due.outstanding
    return DueAccount(
        due.net_amount,
        due.paid,
        due.called_on,
        due.due_on,
        written_off,
        bool(due.reduction_reason),
        due.deadline,
    )


class DueReader(LineReader):
    """The reader that matches each row to a membership and compares it with the recorded due."""

    def __init__(self, resource, headings):
        super().__init__(resource, headings)
        self.today = timezone.localdate()
        self.payment_days = FinanceSettings.current().dues_payment_days
        self.rates = {
            (rate.college_id, rate.year): rate for rate in DuesRate.objects.select_related("bracket_field")
        }

    def compare(self, line_results, cells_list):
        matcher = OrganisationMatcher(cells_list, self.columns)
        organisations = [matcher.find(*line) for line in zip(cells_list, line_results, strict=True)]
        memberships = defaultdict(list)
        all_memberships = Membership.objects.filter(
            organisation__in=[record for record in organisations if record]
        )
        for record in (
            all_memberships.select_related("organisation").prefetch_related("college_periods").order_by("pk")
        ):
            memberships[record.organisation_id].append(record)
        recorded = Due.objects.filter(membership__in=all_memberships.order_by()).with_balance()
        dues = {(due.membership_id, due.year): due for due in recorded}
        for line_result, cells, organisation in zip(line_results, cells_list, organisations, strict=True):
            if not cells.get("year"):
                line_result.add_error("Indiquez l’année.", self.columns["year"].column_name)
            elif organisation:
                self._read(line_result, cells, organisation, memberships[organisation.pk], dues)

    def _read(
        self,
        line_result: LineResult,
        cells: dict,
        organisation: Organisation,
        memberships: list[Membership],
        dues: dict[tuple[int, int], Due],
    ) -> None:
        year = int(cells["year"])
        line_result.title = f"{organisation}, {year}"[:250]
        membership = next(
            (row for row in memberships if overlaps_year(row.active_from, row.ended_on, year)), None
        )
        if membership is None:
            line_result.add_error(f"« {organisation} » n’était pas membre en {year}.")
            return
        periods = [
            row for row in membership.college_periods.all() if overlaps_year(row.start_on, row.end_on, year)
        ]
        if not periods:
            line_result.add_error(f"« {organisation} » n’avait pas de collège en {year}.")
            return
        if line_result.is_rejected:
            return
        due = dues.get((membership.pk, year))
        college = periods[-1].college_id
        rate = self.rates.get((college, year))
        is_assumed = due is None and self._is_assumed_called(cells, year)
        if is_assumed:
            cells["called_on"] = min(max(date(year, 1, 1), membership.active_from), self.today)
        outcome = compare_imported_due(
            get_account(due) if due else None,
            parse_imported_due(cells),
            college_rate=rate.get_price(organisation).amount if rate else None,
            payment_days=self.payment_days,
            today=self.today,
        )
        for reason in outcome.errors:
            line_result.add_error(reason)
        if not line_result.is_rejected:
            line_result.keys = [f"due:{membership.pk}/{year}"]
            line_result.values = {"membership": membership.pk, "year": year, "college": college}
            line_result.values |= {name: to_json_value(getattr(outcome, name)) for name in DUE_FIELDS}
            line_result.values |= self._get_payment_values(cells, outcome)
            line_result.values["is_new_call"] = bool(outcome.called_on and not (due and due.called_on))
            line_result.values["is_assumed_call"] = bool(is_assumed and outcome.called_on)
            line_result.values["is_assumed_deadline"] = not cells.get("due_on")
            if is_exempt(cells):
                line_result.values["reduction_reason"] = EXEMPTION_REASON
            self._set_state(line_result, due, outcome)

    def _is_assumed_called(self, cells: dict, year: int) -> bool:
        """Return whether an unpaid due counts as called, in a file that has no column for the calls.

        Those of a past year do. So do those of this year, if the file keeps track of payments.
        """
        tracks_payments = "paid" in self.present_columns or "paid_on" in self.present_columns
        return (
            "called_on" not in self.present_columns
            and not (cells.get("paid") or cells.get("paid_on"))
            and (year < self.today.year or (year == self.today.year and tracks_payments))
        )

    def _get_payment_values(self, cells: dict, outcome: DueImportResult) -> dict[str, object]:
        if not outcome.received:
            return {"received": ""}
        return {
            "received": to_json_value(outcome.received),
            "paid": to_json_value(outcome.received),
            "paid_on": to_json_value(outcome.received_on),
            "means": cells.get("means") or Payment.Means.OTHER.value,
            "payment_reference": cells.get("payment_reference") or "",
        }

    def _set_state(self, line_result: LineResult, due: Due | None, outcome: DueImportResult) -> None:
        if due is None:
            line_result.state = State.NEW
            return
        line_result.object_id = due.pk
        pairs = {
            name: [to_json_value(getattr(get_account(due), name)), to_json_value(getattr(outcome, name))]
            for name in DUE_FIELDS
        }
        if "reduction_reason" in line_result.values and due.net_amount:
            pairs["reduction_reason"] = [due.reduction_reason, EXEMPTION_REASON]
        if outcome.received:
            pairs["paid"] = [to_json_value(due.paid), to_json_value(due.paid + outcome.received)]
            pairs["paid_on"] = [None, to_json_value(outcome.received_on)]
        line_result.changes = {name: pair for name, pair in pairs.items() if pair[0] != pair[1]}
        line_result.state = State.CHANGED if line_result.changes else State.UNCHANGED


def is_exempt(cells: dict) -> bool:
    return EXEMPT in (cells.get("amount"), cells.get("paid"))


def parse_imported_due(cells: dict) -> ImportedDue:
    paid = cells.get("paid")
    return ImportedDue(
        amount=Decimal("0.00") if is_exempt(cells) else cells.get("amount"),
        called_on=cells.get("called_on"),
        due_on=cells.get("due_on"),
        paid=None if paid in (SETTLED, EXEMPT) else paid,
        paid_on=cells.get("paid_on"),
        settled=paid == SETTLED,
    )


def overlaps_year(start: date | None, end: date | None, year: int) -> bool:
    """Return whether a period overlaps a year. A period with no start never began.

    The end date is exclusive, so a member that leaves on 1 January owes nothing for that year.
    """
    return start is not None and start.year <= year and (end is None or end > date(year, 1, 1))
