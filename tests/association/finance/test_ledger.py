"""Tests of the rules and services of the ledger."""

from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError

from association.finance.models import FinanceSettings, Payment
from association.finance.rules import InvoiceState
from association.finance.services.invoices import Customer, issue_credit_note
from association.finance.services.payments import cancel_payment, refund_payment
from association.finance.services.sending import resend_invoice
from association.merging.services.merging import merge
from association.merging.services.undoing import get_undo_blockers
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests.association.finance.factories import (
    IBAN,
    make_invoice,
    pay,
    reload_invoice,
)
from tests.factories import OrganisationFactory

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]


def get_credit(payment):
    return Payment.objects.with_credit().get(pk=payment.pk).credit


def test_partial_credit_note_on_a_paid_invoice_can_be_refunded():
    invoice = make_invoice(100, 100, 100)
    payment = pay(invoice)
    issue_credit_note(invoice=invoice, amount=Decimal(140), reason="Absence", send=False)
    assert [line.remainder for line in invoice.lines.uncredited()] == [60, 100]
    assert (reload_invoice(invoice).state, get_credit(payment)) == (InvoiceState.PAID, 140)
    with pytest.raises(BusinessRuleError, match="dépasser 140"):
        refund_payment(payment=payment, amount=Decimal(141), received_on=today())
    refund = refund_payment(payment=payment, amount=Decimal(140), received_on=today())
    cancel_payment(payment=refund, reason="Erreur")
    cancel_payment(payment=payment, reason="Rejet")
    assert reload_invoice(invoice).outstanding == 160
    issue_credit_note(invoice=invoice, reason="Annulation", send=False)
    assert reload_invoice(invoice).state == InvoiceState.CREDITED


def test_corrected_address_receives_the_invoice_and_its_credit_note():
    invoice = make_invoice(customer=Customer("ANFH", email="faux@anfh.invalid"))
    resend_invoice(invoice=invoice, email="compta@anfh.invalid")
    issue_credit_note(invoice=invoice, reason="Doublon")
    assert [message.address for message in Message.objects.all()] == ["compta@anfh.invalid"] * 2


def test_settings_check_and_format_the_iban():
    settings = FinanceSettings(iban=IBAN.replace(" ", "").lower(), bic="agrifrpp")
    settings.full_clean()
    assert f"IBAN {IBAN}, BIC AGRIFRPP" in settings.payment_instructions
    with pytest.raises(ValidationError, match="IBAN"):
        FinanceSettings(iban=IBAN[:-1] + "0").full_clean()


def test_merge_cannot_be_undone_once_a_moved_invoice_is_paid():
    survivor = OrganisationFactory()
    duplicate = OrganisationFactory(finess=None, siret=None)
    invoice = make_invoice(organisation=duplicate)
    done = merge(model=type(survivor), survivor_id=survivor.pk, absorbed_id=duplicate.pk, user=None)
    assert get_undo_blockers(done) == []
    pay(invoice)
    assert "relie les comptes" in get_undo_blockers(done)[0]
