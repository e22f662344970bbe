"""Course registration on mobile, with and without an account, and for a seat freed the day before."""

from datetime import timedelta

import pytest
import time_machine
from playwright.sync_api import expect

from association.people.models import Profession
from tests import factories
from tests.browser.conftest import NARROW, sign_in
from tests.cms.mail.reading import link_in, mailed
from tests.public_site import make_site, publish
from tests.training import making
from tests.training.registration.writing import professional, signed_up, without_a_worker
from training.catalogue.models import CataloguePage
from training.registration.models import AttendanceMark, Registration
from training.registration.services import attendance, cancelling

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
ADDRESS = "anne.martin@chu.invalid"


class MobileUser:
    """A page wrapper that counts taps and filled fields."""

    def __init__(self, page):
        self.page, self.taps, self.fields = page, 0, 0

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
    without_a_worker(monkeypatch)
    publish(make_site().home, CataloguePage(title="Formations", slug="formations"))
    new_course = making.course(price=0)
    making.online(new_course)
    return new_course


@pytest.fixture
def session(course):
    return making.session(course)


def open_course_page(open_page, course):
    page = open_page(NARROW)
    page.goto(f"/formations/{course.slug}/")
    return MobileUser(page)


def test_signed_in_professional_registers_in_one_tap(session, open_page, sound):
    page = sign_in(open_page(NARROW), professional().user, "/espace/")
    page.goto(f"/formations/{session.course.slug}/")
    sound(page, fits=True)
    page.get_by_role("button", name="M’inscrire").click()
    expect(page.get_by_text("Votre place est réservée")).to_be_visible()


def test_nurse_without_account_goes_from_the_link_to_her_certificate(course, open_page, sound):
    session = making.session(course, capacity=20)
    hospital = factories.OrganisationFactory(finess="810000331", display_name="Centre hospitalier d’Albi")
    nurse = open_course_page(open_page, course)
    page = nurse.page
    sound(nurse.page, fits=True)
    expect(page.get_by_role("form", name="Inscription")).to_contain_text("Gratuit · 20 places disponibles")
    nurse.fill("Prénom (facultatif)", "Anne")
    nurse.fill("Nom", "Martin")
    nurse.fill("Adresse e-mail", ADDRESS)
    nurse.choose("Profession", Profession.objects.get(code="60"))
    nurse.fill("Lieu d’exercice", page.locator("datalist option[value*=Albi]").get_attribute("value"))
    nurse.tap("button", "M’inscrire")
    expect(page.get_by_text("Votre place est retenue pendant 30 minutes")).to_be_visible()

    [email] = mailed(ADDRESS)
    link = link_in(email, "/inscription/confirmer/")
    page.goto(link)
    sound(nurse.page, fits=True)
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
        sound(nurse.page, fits=True)
        address = page.get_by_role("link", name="Télécharger mon certificat").get_attribute("href")
        assert page.request.get(address).body().startswith(b"%PDF")


def test_seat_freed_the_day_before_goes_to_first_to_accept(course, open_page, sound):
    session = making.session(course, days=1, capacity=1)
    seat_registration, *_ = signed_up(session, *map(professional, (1, 2, 3)))
    cancelling.cancel(registration=seat_registration, reason="work", by_staff=True)
    pages = [open_page(NARROW) for _ in (2, 3)]
    for number, page in zip((2, 3), pages, strict=True):
        page.goto(link_in(mailed(f"pro{number}@exemple.invalid")[-1], "/inscription/"))
    sound(pages[0], fits=True)
    for page in pages:
        page.get_by_role("button", name="Accepter la place").click()
    expect(pages[0].get_by_text("Votre place est réservée")).to_be_visible()
    expect(pages[1].get_by_text("Cette place vient d’être attribuée")).to_be_visible()
