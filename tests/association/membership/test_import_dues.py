"""Tests of importing a workbook that has only a year's dues, calls and payments."""

from datetime import date, timedelta
from decimal import Decimal
from importlib import import_module
from io import BytesIO

import pytest
from django.apps import apps
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st
from openpyxl import Workbook

from association.finance.journal.closing import get_open_items
from association.finance.links import InvoiceLink
from association.finance.models import Invoice, Payment
from association.finance.services.chorus_pro import record_deposit
from association.finance.services.files import get_invoice_pdf
from association.finance.services.invoices import issue_credit_note
from association.finance.services.payments import cancel_payment
from association.finance.services.reminders import get_invoices_to_remind, prepare_reminders, send_reminders
from association.finance.services.sending import resend_invoice
from association.membership.dues.imports import DueResource, describe_imported_dues, suggest_year
from association.membership.dues.rules import DueAccount, ImportedDue, compare_imported_due
from association.membership.dues.services import dues
from association.membership.dues.services.arrears import get_voting_right
from association.membership.models import Due, DuesSettings
from cms.core.dated import today
from cms.imports.cell_forms import ColumnMappingForm
from cms.imports.columns import FileLabels
from cms.imports.formats import get_format
from cms.imports.undo import ImportUndoBlockedError, undo
from cms.imports.uploads import save_column_mapping
from cms.mail.models import Attachment, Message
from tests import factories
from tests.association.finance.factories import IBAN, make_invoice, pay, set_finance_settings
from tests.association.membership.dues_factories import (
    create_called_due,
    create_prepared_due,
    create_rate,
    reload_due,
)
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf
from tests.cms.imports.helpers import count_states, join_row_messages, run_import, stage_rows, upload
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
YEAR = 2026


@shared_fixture
def clinic():
    """Return a member organisation whose college's rate is 120 euros."""
    college = factories.CollegeFactory()
    create_rate(college)
    organisation = factories.OrganisationFactory(display_name="Clinique A", email="a@essai.invalid")
    return factories.create_member(organisation=organisation, college=college).organisation


def line(organisation, **cells):
    return {"Référence organisation": organisation.reference, "Année de cotisation": str(YEAR)} | cells


def test_postal_call_and_payment_are_imported_without_email(clinic):
    cells = {
        "Appelée le": "15/01/2026",
        "À payer avant le": "31/03/2026",
        "Payé": "oui",
        "Payé le": "12/02/2026",
    }
    batch = run_import("memberships", line(clinic, **cells))
    due = reload_due(Due.objects.get())
    assert (due.state, due.paid, due.called_on) == ("paid", Decimal("120.00"), date(2026, 1, 15))
    assert Payment.objects.get().received_on == date(2026, 2, 12)
    assert not Message.objects.exists()
    assert due.invoice.is_imported and not Payment.objects.get().has_receipt
    undo(batch=batch, user=None)
    assert not Due.objects.exists()
    assert not Payment.objects.exists()
    assert not Invoice.objects.exists()


def test_payment_dates_the_call_of_a_prepared_due_until_the_import_is_undone():
    due = create_prepared_due()
    batch = run_import(
        "memberships", line(due.membership.organisation, Reçu="20", **{"Reçu le": "12/02/2026"})
    )
    assert (reload_due(due).called_on, reload_due(due).outstanding) == (date(2026, 2, 12), 100)
    undo(batch=batch, user=None)
    assert (reload_due(due).state, reload_due(due).outstanding) == ("to_call", 120)


def test_missing_year_column_is_asked_again_for_each_file(backoffice_client, clinic):
    cells = {
        "Référence organisation": clinic.reference,
        "Montant": "90",
        "Réglé": "oui",
        "Date règlement": "12/02/2025",
    }
    for _ in range(2):
        batch = stage_rows("memberships", cells)
        page = get_html(backoffice_client.get(reverse("imports:batch", args=[batch.pk]), follow=True))
        assert "Il manque la colonne « Année de cotisation »" in page
        assert 'value="2025"' not in page
        batch = save_column_mapping(batch=batch, columns={}, filled={"Année de cotisation": "2025"})
        assert batch.rows.get().title == "Clinique A"
        assert batch.rows.get().values["dues"][0]["year"] == 2025


@pytest.mark.parametrize(
    ("file_name", "sheet_name", "headings", "year"),
    [
        ("liste-2024.xlsx", "Adhérents 2026", ["Adhérent depuis 2019", "Cotisation 2026"], "2026"),
        ("liste.csv", "", ["Payé en 2026"], "2026"),
        ("cotisations-2026.xlsx", "Feuil1", ["Admission"], "2026"),
        ("cotisations-2026.xlsx", "2025", [], "2025"),
        ("cotisations_2026_au_15-01-2027.csv", "", [], "2026"),
        ("export-2027-01-15.csv", "", [], ""),
        ("cotisations-2026.csv", "", ["Cotisation 2025", "Cotisation 2026"], "2026"),
        ("liste.xlsx", "2026", ["Cotisation 2025"], ""),
    ],
)
def test_year_is_suggested_only_if_headings_sheet_or_file_name_give_one(
    file_name, sheet_name, headings, year
):
    assert suggest_year(FileLabels(file_name, sheet_name, headings)) == year


def test_year_comes_from_the_sheet_name_and_not_from_admission_columns(clinic):
    workbook = Workbook()
    content = BytesIO()
    workbook.active.title = "Adhérents 2026"
    workbook.active.append(["Référence organisation", "Admission", "Année d’adhésion"])
    workbook.active.append([clinic.reference, "12/03/2019", "2019"])
    workbook.save(content)
    form = ColumnMappingForm(
        get_format("memberships"), upload("memberships", content.getvalue(), name="liste.xlsx")
    )
    assert {field.label: field.initial for field in form.needed_constant_fields}.get(
        "Année de cotisation"
    ) == "2026"


def test_preview_shows_the_year_on_the_button_and_warns_of_undated_payments(backoffice_client, clinic):
    batch = stage_rows("memberships", line(clinic, Payé="oui"))
    page = get_html(backoffice_client.get(reverse("imports:batch", args=[batch.pk])))
    assert "avec 1 cotisation pour 2026" in page
    assert "La date d’aujourd’hui sera enregistrée pour 1 paiement" in page


def test_preview_questions_a_payment_dated_years_before_its_dues():
    due = {"year": 2026, "amount": "1", "received": "1", "called_on": "2016-01-02", "is_new_call": False}
    for day, count in (("2016-01-02", 1), ("2025-12-15", 0)):
        assert "".join(describe_imported_dues([due | {"paid_on": day}])).count("Vérifiez") == count


def test_undone_import_leaves_nothing_owed_in_the_journal(clinic):
    batch = run_import("memberships", line(clinic, **{"Appelée le": "15/01/2026", "Reçu": "10"}))
    assert get_open_items(today())
    undo(batch=batch, user=None)
    assert get_open_items(today()) == []


@pytest.mark.parametrize(
    ("offset", "cells", "is_called"),
    [
        (-1, {}, True),
        (-1, {"Appelée le": ""}, False),
        (0, {"Payé le": ""}, True),
        (0, {}, False),
        (1, {"Payé le": ""}, False),
    ],
)
def test_unpaid_dues_of_a_year_already_begun_count_as_called(clinic, offset, cells, is_called):
    year = today().year + offset
    batch = run_import(
        "memberships", line(clinic, Montant="90", **cells, **{"Année de cotisation": str(year)})
    )
    assert reload_due(Due.objects.get()).called_on == (date(year, 1, 1) if is_called else None)
    sentences = describe_imported_dues(batch.rows.get().values["dues"])
    assert ("réputé envoyé" in "".join(sentences)) == is_called


def test_imported_call_is_never_handed_out_as_an_invoice(clinic):
    set_finance_settings()
    run_import("memberships", line(clinic, **{"Appelée le": "15/01/2026", "À payer avant le": "31/03/2026"}))
    invoice = Invoice.objects.get()
    send_reminders(invoices=[invoice])
    resend_invoice(invoice=invoice)
    assert Message.objects.count() == 2 and not Attachment.objects.exists()
    for message in Message.objects.all():
        text = " ".join(message.text.split())
        assert all(words in text for words in ("Cotisation 2026", "120,00 €", IBAN))
        assert "joint" not in text
    statement = get_invoice_pdf(invoice)
    assert "pas une facture" in parse_pdf(statement).words and b"factur-x.xml" not in statement


@pytest.fixture
def imported_call(clinic):
    """The unpaid call of a public hospital, from a file that gives neither a date nor a number."""
    set_finance_settings()
    clinic.sector = "public"
    clinic.save()
    run_import("memberships", line(clinic, Montant="250", **{"Reçu le": ""}))
    return Invoice.objects.with_balance().get()


def test_imported_call_is_set_apart_and_can_be_issued_for_chorus_pro(imported_call):
    [reminder] = prepare_reminders([imported_call])
    assert "Appel importé" in reminder.doubt
    assert "Chorus Pro" in reminder.doubt
    due = dues.reissue_call(due=Due.objects.get(), order_number="EJ-1", service_code="")
    assert list(Invoice.objects.to_deposit()) == [due.invoice]
    assert imported_call.number not in due.invoice.notes + Message.objects.get().text
    assert reload_due(due).outstanding == 250


def test_member_never_reads_the_number_or_the_dates_given_to_an_imported_call(imported_call, clinic, client):
    resend_invoice(invoice=imported_call)
    send_reminders(invoices=[imported_call])
    late = make_invoice(organisation=clinic, on=today() - timedelta(days=90))
    record_deposit(invoices=[late], deposited_on=late.issued_on)
    send_reminders(invoices=[imported_call, late], on=today() + timedelta(days=60))
    credit_note = issue_credit_note(invoice=imported_call, amount=Decimal(10), reason="Geste")
    account = {"unpaid": [(imported_call, "/")], "others": [(imported_call, "/")], "credit": 0}
    texts = [
        *Message.objects.values_list("text", flat=True),
        get_html(client.get(InvoiceLink(imported_call).path)),
        render_to_string("association/membership/organisation_page/account.html", {"account": account}),
        parse_pdf(get_invoice_pdf(imported_call)).words,
        parse_pdf(get_invoice_pdf(credit_note)).words,
    ]
    text = " ".join(" ".join(texts).split())
    assert "Cotisation 2026, " in text
    for unseen in (imported_call.number, "janvier 2026", "mars 2026"):
        assert unseen not in text


def test_real_call_after_a_lifted_exemption_has_a_real_deadline(imported_call):
    dues.exempt_due(due=Due.objects.get(), reason="Erreur")
    dues.lift_exemption(due=Due.objects.get())
    assert not Due.objects.get().has_assumed_deadline


@pytest.mark.parametrize(("deadline", "may_vote"), [("", True), ("31/03/2026", False)])
def test_only_a_deadline_from_the_file_suspends_a_vote_during_the_year(clinic, deadline, may_vote):
    DuesSettings.objects.update_or_create(defaults={"arrears_suspend_vote": True})
    run_import("memberships", line(clinic, **{"Appelée le": "15/01/2026", "À payer avant le": deadline}))
    assert get_voting_right(organisation=clinic, on=date(YEAR, 12, 31)).may_vote == may_vote
    assert not get_voting_right(organisation=clinic, on=date(YEAR + 1, 6, 1)).may_vote
    Due.objects.update(has_assumed_deadline=False)
    import_module("association.membership.migrations.0009_assumed_deadlines").mark_assumed_deadlines(
        apps, None
    )
    assert Due.objects.get().has_assumed_deadline == may_vote


def test_due_overdue_since_postal_call_can_be_reminded(clinic):
    run_import("memberships", line(clinic, **{"Appelée le": "15/01/2026", "À payer avant le": "31/03/2026"}))
    assert get_invoices_to_remind() == [Due.objects.get().invoice]
    assert not dues.get_dues_to_call(YEAR).exists()


def test_row_adds_data_and_never_overwrites(clinic):
    due = create_called_due(organisation=factories.OrganisationFactory(), college=factories.CollegeFactory())
    pay(due.invoice, amount=20)
    organisation = due.membership.organisation
    batch = run_import("memberships", line(organisation, Reçu="50 €"))
    assert reload_due(due).paid == Decimal("50.00")
    assert count_states(stage_rows("memberships", line(organisation, Reçu="50"))) == {"unchanged": 1}
    for cells, expected in (
        ({"Reçu": "30"}, "50,00 € ont déjà été reçus"),
        ({"Reçu": "500"}, "Le paiement dépasse les 120,00 € dus"),
        ({"Montant": "80"}, "enregistrée à 120,00 €, et déjà appelée ou réduite"),
        ({"À payer avant le": "31/03/2026"}, "L’échéance est enregistrée au 01/01/2100"),
        ({"Année de cotisation": "2019", "Reçu": "50"}, "n’était pas membre en 2019"),
    ):
        assert expected in join_row_messages(
            stage_rows("memberships", line(organisation, **cells)).rows.get()
        )
    cancel_payment(payment=Payment.objects.latest("pk"), reason="Chèque sans provision")
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé depuis"):
        undo(batch=batch, user=None)


def test_reimporting_a_file_changes_nothing(clinic):
    cells = line(clinic, Montant="99,50", Reçu="20", Moyen="Chèque", **{"Appelée le": "15/01/2026"})
    run_import("memberships", cells)
    assert count_states(stage_rows("memberships", cells)) == {"unchanged": 1}


euros = st.decimals(0, 500, places=2)
days = st.integers(-400, 30).map(lambda n: timezone.localdate() + timedelta(days=n))


@given(
    st.none() | st.builds(DueAccount, amount=euros, paid=euros, called_on=st.none()),
    st.builds(
        ImportedDue,
        amount=st.none() | euros,
        called_on=st.none() | days,
        due_on=st.none() | days,
        paid=st.none() | euros,
        paid_on=st.none() | days,
        settled=st.booleans(),
    ),
)
def test_imported_payments_never_exceed_amount_due(present, claim):
    today = timezone.localdate()
    if present and present.paid > present.amount:
        return
    result = compare_imported_due(
        present, claim, college_rate=Decimal("120.00"), payment_days=60, today=today
    )
    if result.errors:
        return
    already = present.paid if present else 0
    assert 0 <= result.received <= result.amount - already
    assert result.called_on or not result.received
    assert (result.called_on is None) == (result.due_on is None)
    assert result.called_on is None or result.called_on <= min(result.due_on, today)


@pytest.mark.parametrize(
    ("word", "means"), [("vir.", "transfer"), ("chq", "cheque"), ("Chèq.", "cheque"), ("espèces", "cash")]
)
def test_payment_method_spellings_are_recognised(word, means):
    assert DueResource().fields["means"].widget.clean(word) == means
