"""Tests of what the successor of an absorbed member sees and receives of that member's account."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from association.finance.customer_accounts import Account
from association.finance.links import InvoiceLink
from association.finance.models import Invoice, Payment
from association.finance.services.reminders import prepare_reminders, send_reminders
from association.finance.successors import get_mergers, get_successors
from association.involvements.events import EventKind
from association.life_events.models import LifeEvent
from association.life_events.personal_data import find_expired_events
from association.life_events.undoing import cancel_event
from association.membership.models import Membership
from association.organisations.services.deletion import check_unused
from association.people.organisation_links import OrganisationLink
from cms.backoffice.roles import Role
from cms.core.errors import get_refusal
from cms.core.french import euros
from tests import factories
from tests.association.finance.factories import reload_invoice, set_finance_settings
from tests.association.finance.rows import ago, create_invoice, create_payment
from tests.association.life_events.helpers import enter_event
from tests.association.membership.rows import create_contact, create_membership, create_term
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]
ACCOUNTS = "compta@ch.invalid"
COPY = "daf@ch.invalid"


def absorb(organisation, into, days_ago=10):
    ended = Membership.objects.filter(organisation=organisation)
    ended.update(status="merged", merged_into=into, ended_on=ago(days_ago))


@shared_fixture
def hospital():
    set_finance_settings()
    organisation = create_membership().organisation
    for email in (ACCOUNTS, COPY):
        create_contact(organisation, role="billing", email=email)
    return organisation


@shared_fixture
def clinic(hospital):
    organisation = create_membership(name="Clinique des Tilleuls", sector="private").organisation
    create_contact(organisation, role="billing", email="compta@tilleuls.invalid")
    absorb(organisation, hospital)
    return organisation


@shared_fixture
def invoice(clinic):
    customer = {"organisation": clinic, "customer_name": str(clinic)}
    create_payment(amount=35, **customer)
    return create_invoice(420, email="assistante@tilleuls.invalid", **customer)


def test_successor_is_the_last_absorber_from_the_day_of_the_merger(hospital, clinic):
    group = factories.OrganisationFactory()
    absorb(hospital, group, days_ago=-1)
    assert get_successors() == {clinic: hospital}
    absorb(hospital, group, days_ago=0)
    assert get_successors() == {clinic: group, hospital: group}
    create_membership(organisation=clinic, since=ago(1))
    assert get_successors() == {hospital: group}


def test_organisation_that_is_no_member_has_a_successor_for_as_long_as_its_absorption_stands():
    centre, hospital = factories.OrganisationFactory.create_batch(2)
    event = enter_event(EventKind.ABSORPTION, centre, new_organisation=hospital)
    assert get_successors()[centre] == hospital
    assert not find_expired_events(timezone.now() + timedelta(days=2))
    assert get_refusal(check_unused, hospital)
    cancel_event(event=event, user=None)
    enter_event(EventKind.ABSORPTION, centre, new_organisation=hospital, on=ago(-1))
    assert centre not in get_successors()
    LifeEvent.objects.update(new_organisation=centre)  # As a merge of the two records leaves it.
    assert centre.pk not in [absorbed for absorbed, _, _ in get_mergers()]


def test_reminder_goes_to_the_successor_alone_and_its_link_opens(invoice):
    [reminder] = prepare_reminders([reload_invoice(invoice)])
    assert ACCOUNTS in reminder.recipients and COPY in reminder.recipients
    with record_effects() as effects:
        send_reminders(invoices=[invoice])
    assert [message.address for message in effects.messages] == [ACCOUNTS, COPY]
    assert all("succède à" in " ".join(message.text.split()) for message in effects.messages)
    assert InvoiceLink.load(InvoiceLink(invoice, ACCOUNTS).token).target == invoice


def test_representative_of_the_successor_sees_the_account_and_no_other_does(hospital, invoice):
    own, other = factories.UserFactory.create_batch(2)
    create_term(hospital, person=factories.create_person(user=own))
    create_term(create_membership().organisation, person=factories.create_person(user=other))
    for model in (Invoice, Payment):
        assert [model.objects.visible_to(user).count() for user in (own, other)] == [1, 0]
    assert [Invoice.objects.may_concern(user) for user in (own, other)] == [True, False]


def test_screens_name_the_absorbed_body_and_count_its_sums_once(staff_client, hospital, clinic, invoice):
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    assert Account.of_ledger().for_organisation(hospital).owed == 0
    statement_url = reverse("invoice:organisation_account", args=[clinic.pk])
    assert statement_url in client.get(hospital.get_backoffice_url()).text
    for url in (OrganisationLink(hospital, ACCOUNTS).path, statement_url):
        page = client.get(url, follow=True).text
        assert all(text in page for text in (str(clinic), invoice.number, euros(420), euros(35))), url
    url = reverse("invoice:envoyer", args=[invoice.pk])
    assert "tilleuls.invalid" not in client.get(url).text
    with record_effects() as effects:
        client.post(url)
    assert [message.address for message in effects.messages] == [ACCOUNTS, COPY]
