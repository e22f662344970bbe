"""Accessibility and scripts of the training screens that no journey goes through."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from association.people.models import Profession
from cms.backoffice.roles import Role
from tests import factories
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.charter.models import FundingLine
from training.charter.services import funding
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


def test_funding_is_added_and_its_amendment_is_reviewed_accessibly(
    site, open_page_as_role, assert_accessible
):
    course = training_factories.create_course()
    charter = training_factories.publish_with_charter(
        course, payers=[training_factories.create_funder("Laboratoires Fictiva")]
    )
    training_factories.create_funder()
    page = open_page_as_role(Role.TRAINING_MANAGER)
    page.goto(reverse("fundingcharter:inspect", args=[charter.pk]))
    page.get_by_role("link", name="Ajouter un financement").first.click()
    assert_accessible(page)
    page.get_by_role("button", name="Choisir un financeur").click()
    page.get_by_role("dialog").get_by_role("link", name="Laboratoire Exemple").click()
    page.get_by_label("Catégorie").select_option("grant")
    page.get_by_label("Montant ou valeur").fill("1500")
    page.get_by_label("Objet").fill("Location de la salle")
    page.get_by_label("Référence de la convention").fill("C-2026-4")
    page.get_by_role("button", name="Ajouter un financement").click()
    expect(page.get_by_text("version 2").first).to_be_visible()

    funding.remove_line(line=FundingLine.objects.get(charter__version=2, funder__name="Laboratoires Fictiva"))
    reviewer = open_page_as_role(Role.TRAINING_MANAGER)
    reviewer.goto(
        reverse("fundingcharter:relire", args=[training_factories.complete_next_charter(course).pk])
    )
    expect(reviewer.get_by_text("Financement retiré : Laboratoires Fictiva")).to_be_visible()
    assert_accessible(reviewer)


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
