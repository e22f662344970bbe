"""Tests of the dues page that representatives see in Mon espace."""

from datetime import date
from decimal import Decimal

import pytest
from django.urls import reverse

from association.membership.dues.services.payments import cancel_payment, record_payment
from association.membership.models import Receipt
from tests import factories
from tests.association.membership.dues import called, owing
from tests.association.membership.test_proposals_services import make_representative
from tests.cms.backoffice.forms import shown

pytestmark = pytest.mark.django_db


@pytest.fixture
def clinic():
    return factories.OrganisationFactory(display_name="Clinique des Essais")


@pytest.fixture
def theirs(client, clinic):
    client.force_login(make_representative(clinic))
    return client


def page(client):
    return shown(client.get(reverse("espace_dues")))


def test_called_due_shows_deadline_and_payment_request(theirs, clinic):
    due = called(organisation=clinic, due_on=date(2100, 1, 31))
    text = page(theirs)
    assert "120,00 €, au plus tard le 31 janvier 2100" in text
    assert reverse("espace_dues_call", args=[due.pk]) in text


def test_due_paid_before_call_shows_receipt_only(theirs, clinic):
    due = owing(organisation=clinic)
    assert "Aucune cotisation" in page(theirs)
    payment = record_payment(due=due, amount=Decimal("20.00"), received_on=date(2026, 1, 3))
    text = page(theirs)
    for fragment in ("20,00 €", "100,00 €", payment.receipt.full_number):
        assert fragment in text, fragment
    for fragment in ("Appelée le", "au plus tard", "Télécharger l’appel"):
        assert fragment not in text, fragment
    assert theirs.get(reverse("espace_receipt", args=[Receipt.objects.get().pk])).status_code == 200
    assert theirs.get(reverse("espace_dues_call", args=[due.pk])).status_code == 404
    cancel_payment(payment=payment, reason="Virement d’un autre")
    assert "Aucune cotisation" in page(theirs)


def test_representative_cannot_see_dues_of_another_organisation(client, clinic):
    due = called(organisation=clinic)
    record_payment(due=due, amount=Decimal("20.00"), received_on=date(2026, 1, 3))
    client.force_login(make_representative(factories.OrganisationFactory()))
    assert "120,00" not in page(client)
    assert client.get(reverse("espace_dues_call", args=[due.pk])).status_code == 404
    assert client.get(reverse("espace_receipt", args=[Receipt.objects.get().pk])).status_code == 404
