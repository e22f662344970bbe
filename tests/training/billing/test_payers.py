"""Tests that every way of registering for a paid course asks for the payer."""

import pytest
from django.urls import reverse

from association.people.models import Person
from association.privacy.services.erasure import erase_person
from cms.backoffice.roles import Role
from cms.core.french import euros
from tests import factories
from tests.cms.mail.helpers import get_emails_to
from tests.training.billing.helpers import SIRET, create_employer, register_employees
from tests.training.registration.helpers import create_professional
from training.billing.models import Fee
from training.billing.services.payers import get_session_payers
from training.registration.models import Registration
from training.registration.services.registering import register

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]


def sign_up(client, session, person, **answers):
    client.force_login(person.user)
    url = reverse("session_sign_up", args=[session.pk])
    return client.post(url, {"profession": person.professions.get().pk} | answers, follow=True).text


def test_sign_up_stores_payer_and_current_price(client, session):
    person = create_professional()
    assert "Qui paie les 180,00" in sign_up(client, session, person)
    assert "Indiquez votre adresse" in sign_up(client, session, person, payer="person")
    assert "14 chiffres" in sign_up(client, session, person, payer="employer", siret="123")
    assert "nom et l’adresse de l’employeur" in sign_up(
        client, session, person, payer="employer", siret=SIRET
    )
    assert "l’organisme financeur" in sign_up(client, session, person, payer="fund", billed_to="CH\nAlbi")
    assert not Registration.objects.exists()
    sign_up(
        client,
        session,
        person,
        payer="employer",
        siret="732 829 320 00074",
        billed_to="CH d’Albi\n81000 Albi",
        order_number="BC2026000123456789",
    )
    type(session.course).objects.update(price=390)
    fee = Fee.objects.get()
    assert (fee.price, fee.payer, fee.siret) == (180, "employer", SIRET)


def test_known_employer_needs_no_address(client, session):
    organisation, _ = create_employer()
    person = create_professional()
    factories.create_affiliation(person, organisation, main=True)
    sign_up(client, session, person, payer="employer", organisation=organisation.pk, fund="oublié")
    assert Fee.objects.get().fund == ""


def test_seats_sold_leave_out_the_waiting_list(staff_client, session):
    waiting = register_employees(create_employer()[0], session, number=3)[-1]
    Registration.objects.filter(pk=waiting.pk).update(state="waiting", seat=None)
    sections = staff_client(Role.TRAINING_MANAGER).get(session.get_backoffice_url()).context["sections"]
    [payments] = [section for section in sections if section.heading == "Paiements"]
    assert payments.bars[0].title.endswith(euros(360))


def test_hospital_named_by_unverified_account_is_not_preselected(client, session, create_staff_user):
    (registration,) = register_employees(create_employer()[0], session)
    factories.create_affiliation(registration.person, registration.organisation)
    client.force_login(create_staff_user(Role.TRAINING_MANAGER))
    for to_confirm, is_ticked in (("", True), ("identity", False)):
        Person.objects.filter(pk=registration.person_id).update(to_confirm=to_confirm)
        (row,) = client.get(reverse("billingdocument:session", args=[session.pk])).context["rows"]
        assert row["ticked"] is is_ticked
        assert not any(warning for _, _, warning, _ in row["people"])


def test_payer_with_other_billing_name_is_not_linked_to_organisation(session):
    hospital, _ = create_employer()
    register_employees(hospital, session)
    type(hospital).objects.update(siret=None)
    assert get_session_payers(session)[0].organisation == hospital
    Fee.objects.update(billed_to="Clinique Rivale\n81000 Albi")
    assert get_session_payers(session)[0].organisation is None


def test_person_is_notified_when_somebody_registers_them_as_self_payer(session):
    person = create_professional()
    register(session=session, person=person, fee={"payer": "person"}, user=factories.UserFactory())
    (notification,) = get_emails_to(person.preferred_email)
    assert "a indiqué que vous payez vous-même" in " ".join(notification.text.split())


def test_typed_payer_name_must_be_checked_by_staff(client, session, create_staff_user):
    register_employees(create_employer()[0], session)
    Fee.objects.update(siret="", billed_to="CHU de Toulouse\n31000 Toulouse")
    client.force_login(create_staff_user(Role.TRAINING_MANAGER))
    page = client.get(reverse("billingdocument:session", args=[session.pk]))
    assert "Payeur à vérifier" in page.text
    assert [row["ticked"] for row in page.context["rows"]] == [False]


def test_erasing_accountant_keeps_payer_of_other_registrations(session):
    register_employees(create_employer()[0], session)
    Fee.objects.update(billing_email="compta@chu.invalid", order_number="BC 12")
    erase_person(person=factories.create_person(email="compta@chu.invalid"))
    assert list(Fee.objects.values_list("billing_email", "order_number")) == [("", "BC 12")]


def test_order_number_that_looks_like_a_bank_account_is_accepted(client, session):
    order_number = "20041 01005 0500013M026 06"
    sign_up(
        client, session, create_professional(), payer="employer", billed_to="CH", order_number=order_number
    )
    assert Fee.objects.get().order_number == order_number
