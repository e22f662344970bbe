"""Tests that a participant is always shown the price agreed at sign-up, even if the catalogue changes."""

import re

import pytest
from django.urls import reverse

from cms.core.modules import Module
from tests.cms.documents.pdf_parser import parse_pdf
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.training.billing.helpers import create_employer, register_employees
from tests.training.registration.helpers import create_professional, register_people
from training.billing.backoffice.detail_sections import get_billing_statuses, get_fee_section
from training.billing.models import Fee
from training.catalogue.models import Course, CourseSession
from training.quality.session_folder import render_session_document
from training.registration.services import cancelling

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]


def get_last_email(number=1):
    return get_emails_to(f"pro{number}@exemple.invalid")[-1]


def test_own_pages_show_the_agreed_price(session, client):
    person = create_professional()
    [registration] = register_people(session, person)
    Course.objects.update(price=450, price_note="400 € pour les adhérents")
    client.force_login(person.user)
    for url in (
        extract_link(get_last_email(), "/inscription/"),
        reverse("espace_registration", args=[registration.pk]),
    ):
        assert "<dd>180&nbsp;€</dd>" in client.get(url).text


def test_offer_and_confirmation_emails_state_the_price_of_the_sign_up(session):
    CourseSession.objects.update(capacity=1)
    first, second = register_people(session, create_professional(1), create_professional(2))
    Course.objects.update(price=450)
    cancelling.cancel(registration=first, reason="work")
    cancelling.accept(registration=second)
    _, offer, confirmation = get_emails_to("pro2@exemple.invalid")
    assert "180 €" in offer.text and "180 €" in confirmation.text


def test_auditor_files_state_the_agreed_price_and_the_hours_of_the_session(session):
    register_people(session, create_professional())
    Course.objects.update(price=450, hours=14)
    session = CourseSession.objects.get()
    convocations, programme = (
        parse_pdf(render_session_document(session, name)).words for name in ("convocations", "programme")
    )
    assert "180,00" in convocations and "450,00" not in convocations
    assert "7heures" in "".join(programme.split())


def test_sign_up_asks_again_if_the_price_changed_while_the_form_was_open(session, client):
    person = create_professional()
    url = reverse("session_sign_up", args=[session.pk])
    client.force_login(person.user)
    answers = {"profession": person.professions.get().pk, "payer": "person", "billed_to": "1 rue X\nAlbi"}

    def submit(page):
        return client.post(
            url,
            answers | {"displayed_price": re.search(r'name="displayed_price" value="(.+?)"', page.text)[1]},
        )

    page = client.get(url)
    Course.objects.update(price=450)
    page = submit(page)
    assert "Le prix vient de changer" in page.text and not Fee.objects.exists()
    submit(page)
    assert Fee.objects.get().price == 450


def test_staff_see_no_price_while_billing_is_off(session, disable_modules):
    (registration,) = register_employees(create_employer()[0], session)
    assert get_fee_section(registration, registration.person.user).rows and get_billing_statuses(session)
    disable_modules(Module.BILLING)
    assert (get_fee_section(registration, registration.person.user).rows, get_billing_statuses(session)) == (
        [],
        {},
    )


def test_sign_up_does_not_ask_who_pays_while_billing_is_off(session, client, disable_modules):
    disable_modules(Module.BILLING)
    person = create_professional()
    url = reverse("session_sign_up", args=[session.pk])
    client.force_login(person.user)
    assert "Qui paie" not in client.get(url).text
    client.post(url, {"profession": person.professions.get().pk})
    assert Fee.objects.values_list("price", "payer").get() == (180, "")
