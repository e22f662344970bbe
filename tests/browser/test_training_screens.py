"""Accessibility and scripts of the training screens that no journey goes through."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from association.people.models import Profession
from cms.backoffice.roles import Role
from tests import factories
from tests.browser.conftest import NARROW
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.charter.services.approval import SigningLink
from training.charter.services.content import latest_charter
from training.registration.services.walk_ins import add_past_participant

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_dashboards_are_accessible_and_paper_sheet_is_entered_from_the_quality_one(
    course, open_page_as_role, assert_accessible
):
    register_people(
        training_factories.create_session(course, days=4),
        create_professional(),
        factories.create_person(last_name="Petit"),
    )
    held = training_factories.create_session(course, days=-3, external_seats_taken=2)
    for number in (2, 3):
        add_past_participant(session=held, person=create_professional(number))
    manager = open_page_as_role(Role.TRAINING_MANAGER)
    manager.goto(reverse("wagtailadmin_home"))
    expect(manager.get_by_text("Personnes à prévenir par téléphone")).to_be_visible()
    assert_accessible(manager)
    manager.get_by_role("main").get_by_role("link", name="Qualiopi").first.click()
    assert_accessible(manager)
    manager.get_by_role("link", name="Présences à signer pour 2 créneaux").click()
    manager.get_by_label("Tous présents", exact=True).check()
    manager.locator("[name=signatory]").fill("Dr Anne Martin")
    manager.locator("[name=sheet]").set_input_files(
        {"name": "feuille.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.4 feuille"}
    )
    assert_accessible(manager)
    manager.get_by_role("button", name="Enregistrer et clôturer").click()
    expect(manager.get_by_text("Feuille de présence signée")).to_be_visible()


def test_funding_is_added_and_its_amendment_is_read_accessibly(
    site, open_page, open_page_as_role, assert_accessible
):
    course = training_factories.create_course()
    charter = training_factories.publish_with_charter(
        course, payers=[training_factories.create_funder("Laboratoires Fictiva")]
    )
    training_factories.create_funder()
    page = open_page_as_role(Role.TRAINING_MANAGER)
    page.goto(reverse("fundingcharter:financement", args=[charter.pk]))
    page.get_by_label("Retirer ce financement").check()
    page.get_by_text("Ajouter un financeur").first.click()
    assert_accessible(page)
    row = page.get_by_role("group", name="Financement 2")
    row.get_by_label("Financeur").fill("Laboratoire Exemple")
    row.get_by_label("Montant, en euros").fill("1500")
    row.get_by_label("Objet ou contrepartie").fill("Location de la salle")
    row.get_by_label("Référence de la convention").fill("C-2026-4")
    page.get_by_role("button", name="Envoyer à la signature").click()
    expect(page.get_by_text("le dossier attend la signature")).to_be_visible()

    signer = open_page(NARROW)
    signer.goto(SigningLink(latest_charter(course)).path)
    expect(signer.get_by_text("Financement retiré : Laboratoires Fictiva")).to_be_visible()
    assert_accessible(signer, fits=True)


def test_profession_is_found_by_partial_name(course, open_page_as_role):
    manager = open_page_as_role(Role.TRAINING_MANAGER)
    manager.goto(reverse("course:edit", args=[course.pk], query={"complet": 1}))
    professions = manager.locator("#id_professions")
    professions.get_by_role("searchbox").fill("infirm")
    expect(professions.get_by_label("Infirmier", exact=True)).to_be_visible()
    expect(professions.get_by_label("Pharmacien", exact=True)).to_be_hidden()
    professions.get_by_label("Infirmier", exact=True).check()
    manager.get_by_role("button", name="Enregistrer").click()
    expect(manager.get_by_role("heading", name=course.title).first).to_be_visible()
    assert course.professions.model.objects.filter(courses=course).get() == Profession.objects.get(code="60")
