"""End-to-end test of a two-day course, from creation to payment by the employer."""

import re
from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from playwright.sync_api import expect

from association.records.working_days import is_working_day
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests import factories
from tests.browser.conftest import NARROW
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.public_site import publish
from tests.training import factories as training_factories
from tests.training.billing.helpers import configure_invoicing, create_employer
from tests.training.registration.helpers import create_professional, run_notifications_inline
from training.catalogue.models import CataloguePage, Course, CourseSession
from training.registration.models import Certificate
from training.registration.services import attendance

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
TITLE = "Annoncer une maladie grave"
TRAINER = "intervenante@exemple.invalid"


@pytest.fixture(autouse=True)
def network(site, monkeypatch):
    """A network that is allowed to sell training and has no course yet."""
    run_notifications_inline(monkeypatch)
    publish(site.home, CataloguePage(title="Formations", slug="formations"))
    configure_invoicing()
    training_factories.create_provider()
    factories.create_person(first_name="Hélène", last_name="Castan", email=TRAINER)


def choose(page, button, name):
    page.get_by_role("button", name=button).click()
    page.get_by_role("dialog").get_by_role("link", name=name).click()
    expect(page.get_by_role("dialog")).to_be_hidden()


def record_course(manager):
    manager.goto(reverse("trainer:add"))
    choose(manager, "Choisir une personne", "Castan")
    manager.locator("#id_qualifications").fill("Oncologue, CH d’essai")
    manager.get_by_role("button", name="Enregistrer").click()

    manager.goto(reverse("course:add"))
    for field, value in {
        "title": TITLE,
        "hours": "14",
        "price": "180",
        "summary": "Deux jours pour s’exercer.",
        "objectives": "Choisir ses mots",
        "contact_email": "formations@exemple.invalid",
        "accessibility_contact": "Référente handicap",
    }.items():
        manager.locator(f"#id_{field}").fill(value)
    manager.locator("#id_teaching_methods").fill("Jeux de rôle")
    manager.locator("#id_evaluation").fill("Quiz final")
    manager.locator("#id_provider").select_option(label="Réseau d’essai")
    manager.get_by_role("checkbox", name="Soins de support").check()
    manager.locator(".public-DraftEditor-content").press_sequentially("Mises en situation")
    expect(manager.locator("#id_programme")).to_have_value(re.compile("Mises en situation"))
    manager.get_by_role("button", name="Ajouter : intervenant").click()
    choose(manager, "Choisir un intervenant", "Castan")
    manager.locator("#id_team-0-role").select_option("lead")
    manager.get_by_role("button", name="Enregistrer").click()
    manager.wait_for_url("**/inspect/**")
    return Course.objects.get()


def put_online(manager, trainer, assert_accessible):
    """Publish the course on the manager's declaration, which asks the trainer for her interests."""
    expect(manager.get_by_text(re.compile("Pas en ligne"))).to_be_visible()
    assert_accessible(manager)
    manager.get_by_role("link", name="Publier sans financement industriel").click()
    manager.get_by_label("Je déclare").check()
    manager.get_by_role("button", name="Publier").click()
    expect(manager.get_by_text("la page est en ligne")).to_be_visible(timeout=30_000)
    trainer.goto(extract_link(get_emails_to(TRAINER)[-1], "/interets/"))
    assert_accessible(trainer)
    trainer.get_by_label("Je n’ai aucun lien").check()
    trainer.get_by_role("button", name="Déclarer sur l’honneur").click()
    expect(trainer.get_by_text("Votre déclaration est enregistrée")).to_be_visible()


def add_two_days(manager, course, assert_accessible):
    day = today() + timedelta(days=30)
    while not (is_working_day(day) and is_working_day(day + timedelta(days=1))):
        day += timedelta(days=1)
    manager.goto(reverse("course:inspect", args=[course.pk]))
    manager.get_by_role("link", name="Ajouter une session").click()
    manager.get_by_label("Du", exact=True).fill(f"{day}")
    manager.get_by_label("au", exact=True).fill(f"{day + timedelta(days=1)}")
    manager.get_by_role("button", name="Générer les demi-journées").click()
    expect(manager.locator("#id_slots-3-day")).to_have_value(f"{day + timedelta(days=1)}")
    expect(manager.locator("#id_slots-3-start")).to_have_value("13:30")
    assert_accessible(manager)
    for index in (2, 3):
        half_day = manager.locator(f"#inline_child_slots-{index}")
        half_day.get_by_text("Autre lieu").click()
        half_day.get_by_label("Salle ou établissement").fill("Hôpital d’essai")
        half_day.get_by_label("Commune").fill("Rodez")
    manager.locator("#id_city").fill("Albi")
    manager.get_by_role("button", name="Enregistrer").click()
    expect(manager.get_by_text("Albi, Rodez")).to_be_visible()
    return CourseSession.objects.get()


def sign_up(page, assert_accessible):
    page.goto("/formations/")
    page.get_by_label("Thème").select_option("soins-de-support")
    with page.expect_navigation():
        page.get_by_role("button", name="Chercher").last.click()
    page.get_by_role("link", name=TITLE).click()
    page.get_by_role("link", name="S’inscrire").first.click()
    page.get_by_label("Mon employeur").check()
    assert_accessible(page, fits=True)
    expect(page.get_by_label("N° SIRET de l’employeur")).to_be_hidden()
    page.get_by_role("button", name="M’inscrire").click()
    expect(page.get_by_text("Votre place est réservée")).to_be_visible()


def issue_documents(manager, session, kind):
    """Issue the documents proposed for the session, and check that they are listed."""
    manager.goto(reverse("billingdocument:session", args=[session.pk]))
    manager.get_by_label(f"1 {kind}").check()
    manager.get_by_role("button", name="Établir et envoyer").click()
    expect(manager.get_by_role("link", name=re.compile(f"^{kind.capitalize()} "))).to_be_visible()


def record_attendance(session):
    registration = session.registrations.get()
    for slot in session.slots.all():
        with time_machine.travel(slot.ends_at + timedelta(minutes=5)):
            attendance.record_attendance(registration=registration, slot=slot, present=True, method="paper")
            attendance.sign(slot=slot, signatory="Hélène Castan")


def test_two_day_course_from_creation_to_paid_invoice(
    open_page_as_role, open_page_as_user, open_page, assert_accessible
):
    manager = open_page_as_role(Role.TRAINING_MANAGER)
    trainer = open_page(NARROW)
    course = record_course(manager)
    put_online(manager, trainer, assert_accessible)
    session = add_two_days(manager, course, assert_accessible)

    organisation, representative = create_employer()
    doctor = create_professional()
    factories.create_affiliation(doctor, organisation, main=True)
    sign_up(open_page_as_user(doctor.user), assert_accessible)
    issue_documents(manager, session, "convention")
    assert_accessible(manager)
    payer = open_page_as_user(representative.user)
    payer.goto(reverse("espace_billing_documents"))
    assert_accessible(payer, fits=True)
    payer.get_by_role("button", name="Donner notre accord").click()
    expect(payer.get_by_text("accord reçu")).to_be_visible()

    record_attendance(session)

    with time_machine.travel(session.ends_at + timedelta(days=1)):
        attendance.close(session=session)
        manager = open_page_as_role(Role.TRAINING_MANAGER)
        assert Certificate.objects.get().hours == 14

        issue_documents(manager, session, "facture")
        manager.get_by_role("link", name="Facture F").click()
        manager.get_by_role("link", name="Enregistrer un paiement").click()
        manager.get_by_role("button", name="Enregistrer un paiement").click()
        expect(manager.get_by_text("180,00 € · Payée")).to_be_visible()
        manager.goto(reverse("wagtailadmin_home"))
        expect(manager.get_by_text("Aucune tâche en attente")).to_be_visible()
