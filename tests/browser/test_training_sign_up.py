"""Course registration on mobile, with and without an account, and for a seat freed the day before."""

import pytest
from playwright.sync_api import expect

from association.people.models import Person
from tests.association.people.accounts.doing import CHOSEN
from tests.browser.conftest import NARROW, PASSWORD
from tests.cms.mail.reading import link_in, mailed
from tests.public_site import make_site, publish
from tests.training import making
from tests.training.registration.writing import professional, signed_up, without_a_worker
from training.catalogue.models import CataloguePage
from training.registration.models import Registration
from training.registration.services import cancelling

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


def test_registration_with_account_takes_three_taps_and_two_fields(session, open_page, sound):
    visitor, person = open_course_page(open_page, session.course), professional()
    visitor.tap("link", "S’inscrire")
    visitor.fill("E-mail", person.user.email)
    visitor.fill("Mot de passe", PASSWORD)
    visitor.tap("button", "Se connecter")
    expect(visitor.page.get_by_text("Gratuit", exact=True)).to_be_visible()
    sound(visitor.page, fits=True)
    visitor.tap("button", "M’inscrire")
    expect(visitor.page.get_by_text("Votre place est réservée")).to_be_visible()
    assert (visitor.taps, visitor.fields) == (3, 2)


def open_account(thumb):
    """Create an account, and return the link of the confirmation e-mail."""
    thumb.tap("link", "S’inscrire")
    thumb.tap("link", "Créez-le")
    thumb.fill("Prénom (facultatif)", "Anne")
    thumb.fill("Nom", "Martin")
    thumb.fill("E-mail", ADDRESS)
    thumb.fill("Mot de passe", CHOSEN)
    thumb.tap("button", "Créer mon compte")
    expect(thumb.page.get_by_role("heading", level=1)).to_have_text("Confirmez votre adresse")
    thumb.taps += 1  # Count the tap on the link in the e-mail.
    return link_in(mailed(ADDRESS)[0], "/compte/confirm-email/")


def sign_up(thumb):
    thumb.fields += 1
    thumb.page.get_by_label("Profession").select_option(index=1)
    thumb.tap("button", "M’inscrire")
    expect(thumb.page.get_by_text("Votre place est réservée")).to_be_visible()
    assert Registration.objects.get().person == Person.objects.get(emails__address=ADDRESS)


def test_registration_without_account_resumes_after_confirmation(session, open_page, sound):
    visitor = open_course_page(open_page, session.course)
    visitor.page.goto(open_account(visitor))
    sound(visitor.page, fits=True)
    visitor.tap("button", "Confirmer mon adresse")
    sign_up(visitor)
    assert (visitor.taps, visitor.fields) == (6, 5)


def test_registration_resumes_after_confirmation_on_another_device(session, open_page):
    link = open_account(open_course_page(open_page, session.course))
    other_device = MobileUser(open_page(NARROW))
    other_device.page.goto(link)
    other_device.tap("button", "Confirmer mon adresse")
    other_device.fill("E-mail", ADDRESS)
    other_device.fill("Mot de passe", CHOSEN)
    other_device.tap("button", "Se connecter")
    sign_up(other_device)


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
