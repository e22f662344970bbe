"""Tests of the services that import statements and reconcile their lines."""

from contextlib import nullcontext
from datetime import timedelta
from functools import partial

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import TransactionTestCase
from django.urls import reverse

from association.finance.bank import services
from association.finance.bank.models import BankLine
from association.finance.bank.statement_import import ImportCounts, import_statement
from association.finance.models import Payment
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.finance.factories import (
    make_archive,
    make_bank_line,
    make_invoice,
    make_statement,
    pay,
    set_finance_settings,
)
from tests.cms.imports.helpers import xlsx_bytes
from tests.concurrency import run_race, without_locks

pytestmark = pytest.mark.django_db


def reconcile(line, *records):
    numbers = [record.number for record in records]
    chosen = [item for item in services.get_candidates([line]) if item.number in numbers]
    services.reconcile(line=line, candidates=chosen)


def test_statement_stores_new_credits_only():
    make_bank_line("VIR A", 100)
    content = make_statement(("VIR A", 100), ("VIR A", 100), ("LOYER", -5))
    assert import_statement(content=content) == ImportCounts(new=1, known=1, debits=1)


@pytest.mark.parametrize(
    ("content", "doubt"),
    [
        (lambda: make_statement(("VIR A", 100), ("VIR B", "cent")), "Ligne 3.*cent"),
        (lambda: make_statement(("VIR A", 100), on=today() - timedelta(600)), "dates sont inattendues"),
        (lambda: make_statement(("VIR A", 100), on=today() + timedelta(9)), "dates sont inattendues"),
        (lambda: b"Compte;98765432100\n" + make_statement(("VIR A", 100)), "98765432100.*FR76"),
        (lambda: f"{today()};VIR A;100".encode(), "colonnes"),
        (
            lambda: (
                f"Date;Label;Amount;AccountNum\n{today()};A;1;12345678901\n{today()};B;2;987654321".encode()
            ),
            "autres comptes",
        ),
    ],
)
def test_doubtful_statement_is_stored_only_once_confirmed(content, doubt):
    set_finance_settings()
    with pytest.raises(BusinessRuleError, match=doubt):
        import_statement(content=content())
    assert not BankLine.objects.exists()
    assert import_statement(content=content(), is_confirmed=True) == ImportCounts(new=1)


def test_statements_of_an_archive_may_overlap_and_an_unreadable_file_is_named():
    yesterday = today() - timedelta(1)
    content = make_archive(
        {
            "mars/retour.csv": make_statement(("VIR CLINIQUE DU PARC", -100)),
            "a.csv": make_statement(("VIR CLINIQUE DU PARC", 100), on=yesterday),
            "a.xlsx": xlsx_bytes([["Date", "Libellé", "Montant"], [yesterday, "CLINIQUE DU PARC", 100]]),
            "__MACOSX/._a.csv": b"\x00\x05",
            "a.pdf": b"%PDF-1.7",
        }
    )
    with pytest.raises(BusinessRuleError, match=r"^Fichier «.a\.pdf.»"):
        import_statement(content=content)
    assert import_statement(content=content, is_confirmed=True) == ImportCounts(new=1, known=1, returns=1)


def test_statement_without_transactions_is_refused():
    with pytest.raises(BusinessRuleError, match="aucune opération"):
        import_statement(content=make_statement())


def test_unknown_columns_are_imported_only_as_they_were_previewed(staff_client):
    client = staff_client(Role.ACCOUNTANT)
    url = reverse("bankline:reconciliation")
    file = SimpleUploadedFile(
        "a.csv", f"Quand;Quoi;Sortie;Entrée\n{today()};A;5,00;\n{today()};B;;7,00".encode()
    )
    page = client.post(url, {"file": file}).context
    data = {"statement": page["statement"], "day": 0, "labels": 1, "debit": 2, "amount": 3}
    response = client.post(url, data | {"layout": page["layout"]})
    assert "dont 1 crédit pour 7,00" in response.text
    assert not BankLine.objects.exists()
    client.post(url, data | {"layout": response.context["layout"]})
    assert [(line.label, line.amount) for line in BankLine.objects.all()] == [("B", 7)]
    assert "a expiré" in client.post(url, data | {"statement": "forged"}).text


def test_reopened_line_matches_its_payment_instead_of_recording_another():
    invoice = make_invoice(200)
    line = make_bank_line(invoice.number, 100)
    reconcile(line, invoice)
    services.reopen_line(line=line)
    [match] = services.match_lines(BankLine.objects.pending())
    services.reconcile(line=line, candidates=match.suggestions[0])
    assert Payment.objects.get().bank_lines.get() == line


def test_matching_takes_a_constant_number_of_queries(django_assert_num_queries):
    for _ in range(3):
        make_bank_line(pay(make_invoice(), amount=10).number, 10)
    lines = list(BankLine.objects.pending())
    with django_assert_num_queries(7):
        services.match_lines(lines)


def test_invoice_paid_since_the_page_was_shown_is_not_paid_again(staff_client):
    invoice = make_invoice(100)
    line = make_bank_line(invoice.number, 100)
    client = staff_client(Role.ACCOUNTANT)
    url = reverse("bankline:reconciliation")
    [(choice, _)] = client.get(url).context["sure_rows"][0].choices
    pay(invoice)
    response = client.post(url, {"confirm": "", f"line-{line.pk}": choice}, follow=True)
    assert "vient de changer" in response.text
    assert Payment.objects.count() == 1


def test_ignored_line_is_reopened_from_the_reconciliation_page(staff_client):
    line = make_bank_line("SUBVENTION", 100)
    client = staff_client(Role.ACCOUNTANT)
    url = reverse("bankline:reconciliation")
    reopen_url = reverse("bankline:reopen", args=[line.pk])
    assert reopen_url in client.post(url, {"confirm": "", f"line-{line.pk}": "ignore"}, follow=True).text
    assert client.post(reopen_url).url == url
    assert BankLine.objects.pending().get() == line


@pytest.mark.postgresql
class BankRaces(TransactionTestCase):
    def test_concurrent_uploads_store_a_line_once(self):
        set_finance_settings()
        for label, locks, count in (("A", without_locks, 2), ("B", nullcontext, 1)):
            upload = partial(import_statement, content=make_statement((label, 100)))
            with locks():
                run_race(upload, upload, before=[(BankLine.objects, "bulk_create")])
            assert BankLine.objects.filter(label=label).count() == count

    def test_concurrent_confirmations_record_a_line_once(self):
        for label, locks, count in (("A", without_locks, 2), ("B", nullcontext, 1)):
            line = make_bank_line(label, 100)
            actions = [partial(reconcile, line, make_invoice(100)) for _ in range(2)]
            with locks():
                run_race(*actions, before=[(services, "_pay_invoices")])
            assert line.payments.count() == count
