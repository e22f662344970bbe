"""The conversion of the dues that a merger had transferred."""

from importlib import import_module

import pytest
from django.apps import apps

from association.finance.models import Invoice
from tests import factories
from tests.association.finance.rows import create_credit_note, create_invoice, create_payment
from tests.association.membership.dues_factories import reload_due
from tests.association.membership.rows import create_due, create_membership

pytestmark = pytest.mark.django_db
migration = import_module("association.membership.migrations.0012_dues_in_the_ledger")


@pytest.mark.parametrize(("reduction", "paid"), [(0, 400), (100, 400), (100, 0)])
def test_payment_that_was_stored_as_a_reduction_is_a_payment_again(reduction, paid):
    member = create_membership()
    left = 800 - reduction - paid
    call = create_invoice(
        800 - reduction, organisation=member.organisation, source="dues", subject="Cotisation 2025"
    )
    description = "AG\nTarif de 800,00 €, réduit. Geste" if reduction else "AG"
    call.lines.create(label="Cotisation", description=description, net=call.total, total=call.total)
    if paid:
        create_payment(call, amount=paid)
    credit_note = create_credit_note(call, left, subject=call.subject)
    Invoice.objects.filter(pk=credit_note.pk).update(reason="Solde facturé à « CHU » après la fusion")
    successor = create_invoice(
        left,
        organisation=factories.OrganisationFactory(),
        source="dues",
        subject="Cotisation 2025 : solde repris de « Clinique »",
    )
    reason = f"Payé ou réduit avant la fusion, sur l’appel {call.number}" if paid else "Geste"
    due = create_due(member, 800, 2025, invoice=successor, reduction=800 - left, reduction_reason=reason)
    migration.set_income_years(apps, None)
    migration.link_transferred_calls(apps, None)
    due = reload_due(due)
    assert (due.net_amount, due.paid, due.outstanding) == (800 - reduction, paid, left)
    assert (due.reduction, due.reduction_reason) == (reduction, "Geste" if reduction else "")
    assert set(Invoice.objects.values_list("income_year", flat=True)) == {2025}
