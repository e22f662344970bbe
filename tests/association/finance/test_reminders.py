"""Tests of who is reminded of overdue invoices, and in how many e-mails."""

from datetime import timedelta

import pytest
from django.urls import reverse

from association.finance.rules import Source
from association.finance.services.chorus_pro import record_deposit
from association.finance.services.invoices import Customer
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.mail.models import Message
from tests.association.finance.factories import make_invoice, set_finance_settings
from tests.association.finance.rows import create_line
from tests.factories import OrganisationFactory
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]


@shared_fixture
def clinic():
    set_finance_settings()
    return OrganisationFactory(name="Clinique des Tilleuls", sector="private", email="a@tilleuls.invalid")


@shared_fixture
def hospital():
    return OrganisationFactory(sector="public", email="daf@ch.invalid")


def make_late_invoice(*prices, **options):
    return make_invoice(*prices, on=today() - timedelta(days=90), **options)


def test_every_entry_point_ticks_the_debts_of_a_debtor_but_the_doubtful(clinic, hospital, staff_client):
    call = make_late_invoice(organisation=clinic, source=Source.DUES)
    course = make_late_invoice(organisation=clinic)
    public = make_late_invoice(250, organisation=hospital, source=Source.DUES)
    record_deposit(invoices=[public], deposited_on=public.issued_on)
    create_line(250, "VIR DDFIP MANDAT 1234")
    make_late_invoice(customer=Customer("OPCO", email="a@opco.invalid"))
    client = staff_client(Role.ACCOUNTANT)
    bulk_url = reverse("invoice:relancer_bulk")

    def get_ticks(url):
        rows = [row for group in client.get(url).context["groups"] for row in group["rows"]]
        return {row["reminder"].invoice: row["ticked"] for row in rows}

    assert get_ticks(f"{bulk_url}?source=dues") == {call: True, course: True, public: False}
    assert get_ticks(f"{bulk_url}?selected={public.pk}") == {public: False}
    assert get_ticks(reverse("invoice:relancer", args=[course.pk])) == {call: True, course: True}
    assert "1 encaissement à rapprocher" in client.get(bulk_url).text.replace("\xa0", " ")
    ticked = {"invoices": [call.pk, course.pk, public.pk]}
    assert "3 factures relancées" in client.post(bulk_url, ticked, follow=True).text
    assert "entre deux relances" in client.post(bulk_url, ticked).text
    assert Message.objects.filter(kind="finance.reminder").count() == 2


def test_training_manager_neither_sees_nor_reminds_dues(clinic, staff_client):
    call = make_late_invoice(organisation=clinic, source=Source.DUES)
    course = make_late_invoice(organisation=clinic)
    client = staff_client(Role.TRAINING_MANAGER)
    page = client.post(reverse("invoice:relancer", args=[course.pk]), {"invoices": [call.pk]}).text
    assert course.number in page and call.number not in page
    assert not Message.objects.filter(kind="finance.reminder").exists()
