"""Browser tests of registration, the waiting list and the evidence of a training day."""

import re
import zipfile
from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from tests.browser.conftest import NARROW
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.public_site import make_site, publish
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people, run_notifications_inline
from training.catalogue.models import CataloguePage
from training.registration.models import Certificate
from training.registration.services import attendance
from training.registration.services.attendance_sheet_link import AttendanceSheetLink, get_session_trainers
from training.registration.services.links import make_badge_code

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
TITLE = "Annoncer une maladie grave"
ATTACHMENTS = ["rendez-vous.ics", "code-d-entree.png"]


@pytest.fixture
def session(live_server, monkeypatch):
    run_notifications_inline(monkeypatch)
    site = make_site()
    publish(site.home, CataloguePage(title="Formations", slug="formations"))
    course = training_factories.create_course(TITLE)
    training_factories.publish_with_charter(course)
    return training_factories.create_session(course, capacity=1)


def test_cancelled_seat_goes_to_first_on_waiting_list(
    session, open_page_as_user, open_page, assert_accessible
):
    first = create_professional(1)
    second = create_professional(2)
    cancelling_page = open_page_as_user(first.user, NARROW)
    cancelling_page.goto("/formations/")
    cancelling_page.get_by_role("link", name=TITLE).click()
    assert_accessible(cancelling_page, fits=True)
    cancelling_page.get_by_role("link", name="S’inscrire").click()
    cancelling_page.get_by_role("button", name="M’inscrire").click()  # There is nothing to fill in.
    expect(cancelling_page.get_by_text("Votre place est réservée")).to_be_visible()
    [email] = get_emails_to("pro1@exemple.invalid")
    assert [file.name for file in email.attachments.all()] == ATTACHMENTS

    page = open_page_as_user(second.user)
    page.goto(f"/formations/{session.course.slug}/")
    assert_accessible(page, fits=True)
    page.get_by_role("link", name="Rejoindre la liste d’attente").click()
    page.get_by_role("button", name="Rejoindre la liste d’attente").click()
    expect(page.get_by_text("sur la liste d’attente")).to_be_visible()
    assert_accessible(page, fits=True)

    cancelling_page.goto(reverse("espace_trainings"))
    assert_accessible(cancelling_page, fits=True)
    cancelling_page.get_by_role("link", name=TITLE).click()
    cancelling_page.get_by_text("Je ne peux pas venir").click()
    cancelling_page.get_by_label("Motif").select_option(label="Empêchement professionnel")
    cancelling_page.get_by_role("button", name="Annuler mon inscription").click()
    expect(cancelling_page.get_by_text("Votre inscription est annulée")).to_be_visible()

    offer_page = open_page()
    offer_page.goto(extract_link(get_emails_to("pro2@exemple.invalid")[-1], "/inscription/"))
    assert_accessible(offer_page, fits=True)
    offer_page.get_by_role("button", name="Accepter la place").click()
    expect(offer_page.get_by_text("Votre place est réservée")).to_be_visible()
    confirmation_email = get_emails_to("pro2@exemple.invalid")[-1]
    assert [file.name for file in confirmation_email.attachments.all()] == ATTACHMENTS


#: When the URL ends with « lent », the page's first request is answered one second after a form is submitted.
SLOW_FIRST_ANSWER = """
if (location.search.endsWith("lent")) {
  const ask = window.fetch.bind(window);
  const late = new Promise((done) => addEventListener("submit", () => setTimeout(done, 1000)));
  window.fetch = async (...asked) => {
    window.fetch = ask;
    const [answer] = await Promise.all([ask(...asked), late]);
    document.documentElement.dataset.answered = "";
    return answer;
  };
}
"""


def is_attendance_answer(response):
    return response.request.method == "POST" and "/presence/" in response.url


def test_training_day_produces_its_evidence(
    session, open_page_as_role, open_page, assert_accessible, tmp_path
):
    type(session).objects.update(capacity=5)
    attendee, absentee = register_people(session, create_professional(1), create_professional(2))
    trainer = open_page()
    trainer.add_init_script(SLOW_FIRST_ANSWER)
    attendance_path = AttendanceSheetLink(session, *get_session_trainers(session)).path
    morning, afternoon = session.slots.all()
    with time_machine.travel(morning.starts_at + timedelta(minutes=5)):
        trainer.goto(attendance_path)
        trainer.goto(reverse("training_badge", args=[make_badge_code(attendee)]))
        trainer.get_by_role("button", name="Enregistrer sa présence").click()
        expect(trainer.get_by_text("présence enregistrée")).to_be_visible()
        with trainer.expect_response(is_attendance_answer):
            trainer.get_by_role("button", name=re.compile("^Absent")).last.click()
        expect(trainer.get_by_text("Vous signerez ces présences à partir de")).to_be_visible()
    with time_machine.travel(morning.ends_at + timedelta(minutes=5)):
        trainer.goto(f"{attendance_path}?demi-journee={morning.pk}&lent")
        trainer.get_by_role("button", name="Je certifie ces présences").click()
        trainer.wait_for_selector("html[data-answered]")
        trainer.wait_for_timeout(300)  # A late response would show the attendance as unsigned again.
        expect(trainer.get_by_text("Ces présences sont signées")).to_be_visible()
    with time_machine.travel(afternoon.starts_at + timedelta(minutes=5)):
        trainer.goto(attendance_path)
        with trainer.expect_response(is_attendance_answer):
            trainer.get_by_role("button", name="Tous présents", exact=True).click()
    with time_machine.travel(afternoon.ends_at + timedelta(minutes=5)):
        attendance.record_attendance(registration=absentee, slot=afternoon, present=False, method="paper")
        attendance.sign(slot=afternoon, signatory="Dr Durand")

    with time_machine.travel(session.ends_at + timedelta(hours=1)):
        manager = open_page_as_role(Role.TRAINING_MANAGER)
        manager.goto(session.get_backoffice_url())
        assert_accessible(manager)
        manager.get_by_role("link", name="Clôturer les présences et délivrer les certificats").click()
        manager.get_by_role("button", name="Enregistrer et clôturer").click()
        expect(manager.get_by_role("link", name="1 certificat délivré")).to_be_visible()
        with manager.expect_download() as zip_download:
            manager.get_by_role("link", name="Dossier complet (ZIP)").click()
        zip_download.value.save_as(tmp_path / "preuves.zip")
        manager.goto(reverse("training_yearly") + f"?annee={session.starts_at.year}")
        assert_accessible(manager)
        expect(manager.get_by_text("1 personne formée")).to_be_visible()
        with manager.expect_download() as xlsx_download:
            manager.get_by_role("link", name="Télécharger en XLSX").click()
        assert xlsx_download.value.suggested_filename.endswith(".xlsx")
    assert "Feuille de présence.pdf" in zipfile.ZipFile(tmp_path / "preuves.zip").namelist()

    visitor = open_page()
    visitor.goto(reverse("certificates"))
    visitor.get_by_label("Code du certificat").fill(Certificate.objects.get().code)
    visitor.get_by_role("button", name="Vérifier").click()
    expect(visitor.get_by_text("Certificat authentique")).to_be_visible()
    assert_accessible(visitor, fits=True)
