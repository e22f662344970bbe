"""Browser test of the yearly congress on a telephone, from choosing a workshop to the replay."""

from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from playwright.sync_api import expect

from association.people.models import Profession
from cms.backoffice.roles import Role
from tests import factories
from tests.browser.conftest import NARROW
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.public_site import publish
from tests.training import factories as training_factories
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import create_professional, run_notifications_inline
from training.catalogue.models import CataloguePage
from training.registration.models import Option
from training.registration.services.registering import register

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
ADDRESS = "anne.martin@chu.invalid"


@pytest.fixture
def congress(site, monkeypatch):
    run_notifications_inline(monkeypatch)
    publish(site.home, CataloguePage(title="Formations", slug="formations"))
    course = training_factories.create_course("Congrès annuel", kind="event")
    training_factories.publish_with_charter(course)
    congress = make_congress(course)
    register(session=congress.session, person=create_professional(), options=[congress.pain])
    return congress


def add_workshop(page, congress):
    page.goto(reverse("signupterms:edit", args=[congress.pain.question.terms_id]))
    page.locator("#id_questions-0-options-ADD").click()
    page.locator("#id_questions-0-options-2-label").fill("Sexualité")
    page.locator("#id_questions-0-options-2-capacity").fill("30")
    page.get_by_role("button", name="Enregistrer").click()
    page.wait_for_url("**/inspect/**")
    assert Option.objects.get(label="Sexualité").capacity == 30


def sign_up(page, congress, assert_accessible):
    """Register a member's employee, with eight fields and two buttons."""
    hospital = factories.OrganisationFactory(street="1 rue de l’Essai")
    factories.create_member(hospital)
    page.goto(f"/formations/{congress.session.course.slug}/")
    page.get_by_label("Prénom").fill("Anne")
    page.get_by_label("Nom", exact=True).fill("Martin")
    page.get_by_label("Adresse e-mail", exact=True).fill(ADDRESS)
    page.get_by_label("Profession").select_option(str(Profession.objects.get(code="60").pk))
    page.get_by_label("Lieu d’exercice").fill(str(hospital))
    page.get_by_label("Lieu d’exercice").blur()  # The suggestions would cover the next fields.
    expect(page.get_by_label("Douleur (complet)")).to_be_disabled()
    page.get_by_label("Nutrition (encore 2 places)").check()
    page.get_by_label("Déjeuner").check()
    page.get_by_label("Mon employeur").check()
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="M’inscrire").click()
    expect(page.get_by_text("Consultez votre messagerie")).to_be_visible()
    page.goto(extract_link(get_emails_to(ADDRESS)[0], "/inscription/"))
    expect(page.get_by_text("Total : 75 €")).to_be_visible()
    page.get_by_role("button", name="Confirmer mon inscription").click()
    expect(page.get_by_text("Votre place est réservée")).to_be_visible()
    assert "Nutrition" in get_emails_to(ADDRESS)[-1].text


def test_congress_from_sign_up_to_replay(
    congress, open_page, open_page_as_user, create_staff_user, assert_accessible
):
    session = congress.session
    manager = create_staff_user(Role.TRAINING_MANAGER)
    visitor = open_page(NARROW)
    desk = open_page_as_user(manager, NARROW)
    add_workshop(desk, congress)
    sign_up(visitor, congress, assert_accessible)

    visitor.get_by_text("Modifier mes choix").click()
    visitor.get_by_label("Sexualité").check()
    assert_accessible(visitor, fits=True)
    visitor.get_by_role("button", name="Enregistrer mes choix").click()
    expect(visitor.get_by_role("definition").filter(has_text="Sexualité")).to_be_visible()

    desk.goto(session.get_backoffice_url())
    expect(desk.get_by_role("row", name="Sexualité")).to_contain_text("1 / 30")
    assert_accessible(desk, fits=True)
    with desk.expect_download() as badges:
        desk.get_by_role("link", name="Badges à imprimer").click()
    assert badges.value.path().read_bytes().startswith(b"%PDF")

    with time_machine.travel(session.starts_at + timedelta(minutes=5)):
        desk = open_page_as_user(manager, NARROW)
        desk.goto(reverse("registration:check_in", args=[session.pk]))
        desk.get_by_label("Nom ou établissement").fill("anne martin")
        expect(desk.get_by_role("button", name="Présent")).to_have_count(1)
        desk.get_by_role("button", name="Présent").click()
        expect(desk.locator("#check-in-count")).to_contain_text("1 sur 2")

        desk.goto(reverse("coursesession:materials", args=[session.pk]))
        desk.get_by_label("Lien du replay").fill("https://video.exemple.invalid/congres")
        desk.get_by_role("button", name="Enregistrer").click()
        expect(desk.get_by_text("le replay est partagé")).to_be_visible()
        visitor.goto(extract_link(get_emails_to(ADDRESS)[-1], "/inscription/"))
        expect(visitor.get_by_role("link", name="Voir le replay")).to_be_visible()
