"""Attendance taken on paper is recorded as evidence from the quality dashboard."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from tests.public_site import make_site
from tests.training import making
from tests.training.registration.writing import professional
from training.registration.services.walk_ins import add_past_participant

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def session(live_server):
    """A session held three days ago, whose two participants signed a paper sheet not yet entered."""
    make_site()
    course = making.course()
    making.online(course)
    new_session = making.session(course, days=-3, external_seats_taken=2)
    for number in (1, 2):
        add_past_participant(session=new_session, person=professional(number))
    return new_session


def test_signed_attendance_sheet_proves_attendance(session, enter, sound, tmp_path):
    pdf_path = tmp_path / "feuille.pdf"
    pdf_path.write_bytes(b"%PDF-1.4 feuille")
    manager = enter(Role.TRAINING_MANAGER)
    manager.goto(reverse("training_quality"))
    sound(manager)
    manager.get_by_role("link", name="Présences à signer pour 2 créneaux").click()
    manager.get_by_role("button", name="Tous présents", exact=True).click()
    manager.locator("[name=signatory]").fill("Dr Anne Martin")
    manager.locator("[name=sheet]").set_input_files(pdf_path)
    sound(manager)
    manager.get_by_role("button", name="Saisir les présences").click()
    expect(manager.get_by_text("Feuille de présence signée")).to_be_visible()

    manager.goto(reverse("training_quality"))
    expect(manager.locator("#sessions")).to_contain_text("Présences à signer pour 1 créneau")
