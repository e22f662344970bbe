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
from tests.browser.test_training_journey import (
    TITLE,
    declare_budget,
    open_charter_detail,
    review_and_sign,
    run_charter_action,
)
from tests.cms.mail.reading import link_in, mailed
from tests.public_site import publish
from tests.training import making
from tests.training.billing.selling import configure_invoicing, employer
from tests.training.registration.writing import professional, without_a_worker
from training.catalogue.models import CataloguePage, Course, CourseSession
from training.registration.models import Certificate

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
TRAINER = "intervenante@exemple.invalid"


@pytest.fixture(autouse=True)
def network(site, monkeypatch):
    """A network that is allowed to sell training and has no course yet."""
    without_a_worker(monkeypatch)
    publish(site.home, CataloguePage(title="Formations", slug="formations"))
    configure_invoicing()
    making.provider()
    making.adopted_text()
    making.president()
    factories.person(first_name="Hélène", last_name="Castan", email=TRAINER)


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
    manager.locator("#id_provider").select_option(label="Réseau d’essai")
    manager.get_by_role("checkbox", name="Soins de support").check()
    manager.locator(".public-DraftEditor-content").press_sequentially("Mises en situation")
    expect(manager.locator("#id_programme")).to_have_value(re.compile("Mises en situation"))
    manager.get_by_role("button", name="Ajouter : intervenant").click()
    choose(manager, "Choisir un intervenant", "Castan")
    manager.locator("#id_team-0-role").select_option("lead")
    manager.get_by_role("button", name="Enregistrer").click()
    return Course.objects.get()


def put_online(manager, reader, officer, trainer):
    """Publish the course after the trainer's declaration and the charter's review and signature."""
    open_charter_detail(manager)
    declare_budget(manager, nothing=True)
    run_charter_action(manager, "Demander les liens d’intérêts")
    trainer.goto(link_in(mailed(TRAINER)[-1], "/interets/"))
    trainer.get_by_label("Je n’ai aucun lien").check()
    trainer.get_by_role("button", name="Déclarer sur l’honneur").click()
    open_charter_detail(manager)
    run_charter_action(manager, "Envoyer en relecture")
    for page, pending_reviews in ((manager, 0), (reader, 1)):
        page.goto(reverse("wagtailadmin_home"))
        expect(page.locator("main a[href*=relire]")).to_have_count(pending_reviews)
    review_and_sign(reader, officer, 1)


def add_two_days(manager, course):
    day = today() + timedelta(days=30)
    while not (is_working_day(day) and is_working_day(day + timedelta(days=1))):
        day += timedelta(days=1)
    manager.goto(reverse("course:inspect", args=[course.pk]))
    manager.get_by_role("link", name="Ajouter une session").click()
    manager.get_by_label("Du", exact=True).fill(f"{day}")
    manager.get_by_label("au", exact=True).fill(f"{day + timedelta(days=1)}")
    manager.get_by_role("button", name="Générer les demi-journées").click()
    expect(manager.locator("#id_slots-3-start")).to_have_value("13:30")
    manager.locator("#id_city").fill("Albi")
    manager.get_by_role("button", name="Enregistrer").click()
    return CourseSession.objects.get()


def sign_up(page, sound):
    page.goto("/formations/")
    page.get_by_role("link", name=TITLE).click()
    page.get_by_label("Mon employeur").check()
    sound(page, fits=True)
    expect(page.get_by_label("N° SIRET de l’employeur")).to_be_hidden()
    page.get_by_role("button", name="M’inscrire").click()
    expect(page.get_by_text("Votre place est réservée")).to_be_visible()


def issue_documents(manager, session, kind):
    """Issue the documents proposed for the session, and check that they are listed."""
    manager.goto(reverse("billingdocument:session", args=[session.pk]))
    manager.get_by_label(f"1 {kind}").check()
    manager.get_by_role("button", name="Établir et envoyer").click()
    expect(manager.get_by_role("link", name=re.compile(f"^{kind.capitalize()} "))).to_be_visible()


def record_attendance(trainer, session):
    """Mark everybody present on the trainer's phone, and sign each half-day at its end."""
    link = link_in(mailed(TRAINER)[-1], "/presence/")
    for slot in session.slots.all():
        with time_machine.travel(slot.starts_at + timedelta(minutes=10)):
            trainer.goto(link)
            trainer.get_by_role("button", name="Tous présents", exact=True).click()
            expect(trainer.get_by_text("Vous signerez ces présences à partir de")).to_be_visible()
        with time_machine.travel(slot.ends_at + timedelta(minutes=10)):
            trainer.goto(f"{link}?demi-journee={slot.pk}")
            trainer.get_by_role("button", name="Je certifie ces présences").click()
            expect(trainer.get_by_text("Ces présences sont signées")).to_be_visible()


def test_two_day_course_from_creation_to_paid_invoice(enter, signed_in, open_page, sound):
    manager, trainer = enter(Role.TRAINING_MANAGER), open_page(NARROW)
    course = record_course(manager)
    put_online(manager, enter(Role.TRAINING_MANAGER), enter(Role.GOVERNANCE_SECRETARY), trainer)
    session = add_two_days(manager, course)

    organisation, representative = employer()
    doctor = professional()
    factories.affiliation(doctor, organisation, main=True)
    sign_up(signed_in(doctor.user), sound)
    issue_documents(manager, session, "convention")
    sound(manager)
    payer = signed_in(representative.user)
    payer.goto(reverse("espace_billing_documents"))
    sound(payer, fits=True)
    payer.get_by_role("button", name="Donner notre accord").click()
    expect(payer.get_by_text("accord reçu")).to_be_visible()

    manager.goto(reverse("registration:send_sheet", args=[session.pk]))
    manager.get_by_role("button", name="Envoyer la feuille de présence").click()
    record_attendance(trainer, session)

    with time_machine.travel(session.ends_at + timedelta(days=1)):
        manager, payer = enter(Role.TRAINING_MANAGER), signed_in(representative.user)
        manager.goto(session.get_backoffice_url())
        manager.get_by_role("link", name="Clôturer les présences et délivrer les certificats").click()
        manager.get_by_role("button", name="Clôturer les présences").click()
        expect(manager.get_by_text("1 certificat délivré")).to_be_visible()
        assert Certificate.objects.get().hours == 14

        issue_documents(manager, session, "facture")
        manager.get_by_role("link", name="Facture F").click()
        sound(manager)
        manager.get_by_role("link", name="Enregistrer un paiement").click()
        manager.get_by_role("button", name="Enregistrer un paiement").click()
        expect(manager.get_by_text("180,00 € · Payée")).to_be_visible()
        payer.goto(reverse("espace_invoices"))
        expect(payer.get_by_text("Vous n’avez rien à payer")).to_be_visible()
        manager.goto(reverse("wagtailadmin_home"))
        expect(manager.get_by_text("Aucune tâche en attente")).to_be_visible()
