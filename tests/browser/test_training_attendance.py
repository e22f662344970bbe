"""Attendance is saved at once, and a save that fails is shown."""

from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from tests import factories
from tests.browser.conftest import NARROW
from tests.public_site import make_site
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people, run_notifications_inline
from training.registration.models import AttendanceMark
from training.registration.services import attendance
from training.registration.services.attendance_sheet_link import AttendanceSheetLink, get_session_trainers

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def session(live_server, monkeypatch):
    """A session with three participants whose morning has just begun."""
    run_notifications_inline(monkeypatch)
    make_site()
    course = training_factories.create_course("Annoncer une maladie grave")
    training_factories.publish_with_charter(course)
    new_session = training_factories.create_session(course)
    register_people(new_session, *(create_professional(number) for number in (1, 2, 3)))
    with time_machine.travel(new_session.slots.first().starts_at + timedelta(minutes=5)):
        yield new_session


def test_tap_is_saved_in_place_or_reported_as_not_saved(session, open_page, assert_accessible):
    first, second, third = attendance.get_expected_registrations(session)
    phone = open_page(NARROW)

    def button(presences, row):
        return phone.get_by_role("button", name=f"{presences} , {row.person}", exact=True)

    phone.goto(AttendanceSheetLink(session, *get_session_trainers(session)).path)
    phone.context.set_offline(True)
    button("Présent", first).click()
    failure = phone.get_by_role("alert").filter(has_text="Saisie non enregistrée")
    expect(failure).to_contain_text(str(first.person))
    expect(button("Présent", first)).to_have_attribute("aria-pressed", "false")

    phone.context.set_offline(False)
    slot = session.slots.first()
    user = factories.UserFactory()
    attendance.record_attendance(registration=second, slot=slot, present=False, method="paper", user=user)
    button("Présent", second).click()
    expect(phone.get_by_text("a été enregistré entre-temps par le réseau")).to_be_visible()
    expect(failure).to_be_visible()
    assert_accessible(phone, fits=True)

    button("Présent", third).click()
    button("Absent", third).click()
    button("Présent", first).click()
    expect(failure).to_be_hidden()
    presences = attendance.get_presences(session)
    assert [presences[row.pk, slot.pk] for row in (first, second, third)] == [True, False, False]


def test_staff_roll_call_stays_on_screen_without_a_connection(session, open_page_as_role, assert_accessible):
    manager = open_page_as_role(Role.TRAINING_MANAGER)
    manager.goto(reverse("registration:roll", args=[session.pk]))
    column = manager.get_by_label(f"Tous présents, {session.slots.first()}")
    cells = manager.locator("[name=present]:enabled")
    cells.first.check()
    column.check()
    column.uncheck()
    expect(cells.first).to_be_checked()
    expect(cells.last).not_to_be_checked()
    column.check()
    cells.last.uncheck()
    assert_accessible(manager, fits=True)

    manager.context.set_offline(True)
    manager.get_by_role("button", name="Enregistrer", exact=True).click()
    expect(manager.get_by_role("dialog", name="Le site ne répond pas")).to_be_visible()
    assert not AttendanceMark.objects.exists()
    manager.context.set_offline(False)
    manager.get_by_role("button", name="Continuer").click()
    expect(manager.get_by_text("2 présences enregistrées")).to_be_visible()
    assert sorted(attendance.get_presences(session).values()) == [True, True]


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


def test_late_answer_does_not_show_signed_attendance_as_unsigned(session, open_page):
    morning = session.slots.first()
    for registration in session.registrations.all():
        attendance.record_attendance(registration=registration, slot=morning, present=True, method="paper")
    trainer = open_page()
    trainer.add_init_script(SLOW_FIRST_ANSWER)
    path = AttendanceSheetLink(session, *get_session_trainers(session)).path
    with time_machine.travel(morning.ends_at + timedelta(minutes=5)):
        trainer.goto(f"{path}?demi-journee={morning.pk}&lent")
        trainer.get_by_role("button", name="Je certifie ces présences").click()
        trainer.wait_for_selector("html[data-answered]")
        trainer.wait_for_timeout(300)  # A late response would show the attendance as unsigned again.
        expect(trainer.get_by_text("Ces présences sont signées")).to_be_visible()
