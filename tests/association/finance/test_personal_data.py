"""Tests of what the ledger forgets at the end of its retention period."""

from datetime import date

import pytest

from association.finance.journal.models import JournalEntry
from association.finance.personal_data import find_expired_entries, find_expired_invoices
from cms.privacy.retention import get_retention_rules
from tests.association.finance.rows import create_credit_note, create_invoice, create_line, create_payment

pytestmark = pytest.mark.django_db
CUTOFF = date(2015, 6, 1)
EVE = date(2015, 5, 31)


def find_expired(code):
    [rule] = [rule for rule in get_retention_rules() if rule.code == code]
    return list(rule.find_expired(CUTOFF))


def test_invoice_expires_once_nothing_that_touches_it_is_recent():
    expired, credited, lost, paid, refunded, shared = (create_invoice(issued_on=EVE) for _ in range(6))
    for invoice, day in ((expired, EVE), (credited, CUTOFF)):
        create_credit_note(invoice, issued_on=day)
    for invoice, day in ((expired, EVE), (lost, CUTOFF)):
        invoice.write_offs.create(amount=1, written_off_on=day, reason="Perte")
    for invoice, day in ((expired, EVE), (refunded, CUTOFF)):
        create_payment(refunded_payment=create_payment(invoice, received_on=EVE), received_on=day)
    create_payment(paid, received_on=CUTOFF)
    create_payment(shared, create_invoice(issued_on=CUTOFF), received_on=EVE)
    assert list(find_expired_invoices(CUTOFF)) == [expired]


def test_payment_without_an_invoice_expires_unless_it_was_refunded_recently():
    expired = create_payment(received_on=EVE)
    create_payment(refunded_payment=expired, received_on=EVE)
    create_payment(refunded_payment=create_payment(received_on=EVE), received_on=CUTOFF)
    create_payment(received_on=CUTOFF)
    create_payment(create_invoice(), received_on=EVE)
    assert find_expired("finance.payments") == [expired]


def test_bank_line_expires_by_its_day():
    expired = create_line(10, booked_on=EVE)
    create_line(10, booked_on=CUTOFF)
    assert find_expired("finance.bank_lines") == [expired]


def test_entry_of_an_earlier_year_expires_unless_a_kept_entry_shares_one_of_its_items():
    def create_entry(year, *items):
        day = date(year, 1, 1)
        entry = JournalEntry.objects.create(journal="VE", booked_on=day, validated_on=day, dated_on=day)
        for item in items:
            entry.lines.create(amount=1, item=item)
        return entry

    expired = create_entry(2014, "F1", "")
    create_entry(2013, "F2")
    create_entry(2014, "F2", "F3")
    create_entry(2015, "F3", "")
    create_entry(2015, "F4")
    assert list(find_expired_entries(CUTOFF)) == [expired]
