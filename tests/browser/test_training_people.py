"""Browser tests of unknown participants: a walk-in and a replacement colleague."""

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from tests import factories
from tests.browser.conftest import NARROW
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.registration.models import Registration
from training.registration.services import attendance

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_walk_in_participant_is_recorded_and_certified(course, open_page_as_role, assert_accessible):
    yesterday = training_factories.create_session(course, days=-1)
    manager = open_page_as_role(Role.TRAINING_MANAGER)
    manager.goto(yesterday.get_backoffice_url())
    manager.get_by_role("link", name="Ajouter un participant").click()
    manager.get_by_label("Prénom").fill("Noé")
    manager.locator("#id_last_name").fill("Petit")
    manager.get_by_label("Adresse e-mail").fill("noe@exemple.invalid")
    assert_accessible(manager)
    manager.get_by_role("button", name="Inscrire cette personne").click()
    expect(manager.get_by_text("inscription et présence enregistrées")).to_be_visible()
    for slot in yesterday.slots.all():
        attendance.sign(slot=slot, signatory="Dr Anne Martin")
    assert attendance.close(session=yesterday) == 1


def test_participant_transfers_seat_to_colleague(course, open_page, assert_accessible):
    session = training_factories.create_session(course, capacity=1)
    holder, _ = register_people(session, create_professional(1), create_professional(2))
    affiliation = factories.create_affiliation(holder.person, factories.OrganisationFactory())
    Registration.objects.filter(pk=holder.pk).update(organisation=affiliation.organisation)
    phone = open_page(viewport=NARROW)
    phone.goto(extract_link(get_emails_to("pro1@exemple.invalid")[0], "/inscription/"))
    phone.get_by_text("Transférer ma place à un collègue").click()
    phone.locator("#id_last_name").fill("Petit")
    phone.locator("#id_first_name").fill("Noé")
    phone.get_by_label("Adresse e-mail").fill("noe@exemple.invalid")
    phone.get_by_label("Profession", exact=True).select_option(label="Infirmier")
    assert_accessible(phone, fits=True)
    phone.get_by_role("button", name="Transférer ma place").click()
    expect(phone.get_by_text("Votre place a été transférée à Noé Petit")).to_be_visible()
    assert "Votre place est réservée" in get_emails_to("noe@exemple.invalid")[0].subject
