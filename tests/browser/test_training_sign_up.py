"""Course registration on mobile without an account, with the taps and fields counted."""

import re
from datetime import timedelta

import pytest
import time_machine
from playwright.sync_api import expect

from association.people.models import Profession
from tests import factories
from tests.browser.conftest import NARROW
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.public_site import make_site, publish
from tests.training import factories as training_factories
from tests.training.registration.helpers import run_notifications_inline
from training.catalogue.models import CataloguePage
from training.registration.models import AttendanceMark, Registration
from training.registration.services import attendance

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
ADDRESS = "anne.martin@chu.invalid"


class MobileUser:
    """A page wrapper that counts taps and filled fields."""

    def __init__(self, page):
        self.page = page
        self.taps = 0
        self.fields = 0

    def tap(self, role, name):
        self.taps += 1
        self.page.get_by_role(role, name=name, exact=True).click()

    def fill(self, label, text):
        self.fields += 1
        self.page.get_by_label(label, exact=True).fill(text)

    def choose(self, label, record):
        self.fields += 1
        self.page.get_by_label(label, exact=True).select_option(str(record.pk))


@pytest.fixture
def course(live_server, monkeypatch):
    run_notifications_inline(monkeypatch)
    publish(make_site().home, CataloguePage(title="Formations", slug="formations"))
    new_course = training_factories.create_course(price=0)
    training_factories.publish_with_charter(new_course)
    return new_course


def open_sign_up_form(open_page, course):
    page = open_page(NARROW)
    page.goto(f"/formations/{course.slug}/")
    page.get_by_role("link", name=re.compile("S’inscrire|Rejoindre la liste d’attente")).click()
    return MobileUser(page)


def test_nurse_without_account_goes_from_the_link_to_her_certificate(course, open_page, assert_accessible):
    session = training_factories.create_session(course, capacity=20)
    hospital = factories.OrganisationFactory(finess="810000331", display_name="Centre hospitalier d’Albi")
    nurse = open_sign_up_form(open_page, course)
    page = nurse.page
    expect(page.get_by_role("form", name="Inscription")).to_contain_text("Gratuit · 20 places disponibles")
    nurse.fill("Prénom", "Anne")
    nurse.fill("Nom", "Martin")
    nurse.fill("Adresse e-mail", ADDRESS)
    nurse.choose("Profession", Profession.objects.get(code="60"))
    nurse.fill("Lieu d’exercice", "ch alb")
    page.get_by_role("option", name="Centre hospitalier d’Albi").click()
    nurse.tap("button", "M’inscrire")
    expect(page.get_by_text("Votre place est retenue pendant 30 minutes")).to_be_visible()

    [email] = get_emails_to(ADDRESS)
    link = extract_link(email, "/inscription/confirmer/")
    page.goto(link)
    assert_accessible(nurse.page, fits=True)
    nurse.tap("button", "Confirmer mon inscription")
    expect(page.get_by_text("Votre place est réservée")).to_be_visible()
    assert (nurse.taps, nurse.fields) == (2, 5)
    registration = Registration.objects.get()
    assert (registration.organisation, registration.person.user) == (hospital, None)

    for slot in session.slots.all():
        with time_machine.travel(slot.ends_at + timedelta(minutes=5)):
            attendance.record_attendance(
                registration=registration, slot=slot, present=True, method=AttendanceMark.Method.PAPER
            )
            attendance.sign(slot=slot, signatory="Dr Durand")
    with time_machine.travel(session.ends_at + timedelta(hours=1)):
        attendance.close(session=session)
        page.goto(link)
        assert_accessible(nurse.page, fits=True)
        address = page.get_by_role("link", name="Télécharger mon certificat").get_attribute("href")
        assert page.request.get(address).body().startswith(b"%PDF")
