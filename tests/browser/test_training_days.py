"""A two-day course in two towns is entered, shown on the site and added to a calendar."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from icalendar import Calendar
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.public_site import make_site, publish
from tests.training import making
from training.catalogue.models import CataloguePage, CourseSession

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def course(live_server):
    site = make_site()
    publish(site.home, CataloguePage(title="Formations", slug="formations"))
    new_course = making.course()
    making.online(new_course)
    return new_course


def test_two_day_course_in_two_towns_is_published_with_calendar(course, enter, open_page, sound, tmp_path):
    manager = enter(Role.TRAINING_MANAGER)
    manager.goto(reverse("course:inspect", args=[course.pk]))
    manager.get_by_role("link", name="Ajouter une session").click()
    # The course starts on the last Wednesday before 1 May, so neither of its two days is that public holiday.
    holiday = date(today().year + 1, 5, 1)
    wednesday = holiday - timedelta(days=(holiday.weekday() - 2) % 7 or 7)
    manager.get_by_label("Du", exact=True).fill(f"{wednesday:%Y-%m-%d}")
    manager.get_by_label("au", exact=True).fill(f"{wednesday + timedelta(days=1):%Y-%m-%d}")
    manager.get_by_role("button", name="Générer les demi-journées").click()
    expect(manager.locator("#id_slots-3-day")).to_have_value(f"{wednesday + timedelta(days=1)}")
    expect(manager.locator("#id_slots-3-start")).to_have_value("13:30")
    sound(manager)
    for index in (2, 3):
        half_day = manager.locator(f"#inline_child_slots-{index}")
        half_day.get_by_text("Autre lieu").click()
        half_day.get_by_label("Salle ou établissement").fill("Hôpital d’essai")
        half_day.get_by_label("Commune").fill("Rodez")
    manager.locator("#id_city").fill("Albi")
    manager.get_by_role("button", name="Enregistrer").click()
    expect(manager.get_by_text("Albi, Rodez")).to_be_visible()
    sound(manager)

    visitor = open_page()
    visitor.goto(f"/formations/{course.slug}/")
    expect(visitor.get_by_text("Hôpital d’essai, Rodez")).to_be_visible()
    sound(visitor, fits=True)
    with visitor.expect_download() as download:
        visitor.get_by_role("link", name="Ajouter à mon calendrier").click()
    download.value.save_as(tmp_path / "session.ics")
    events = Calendar.from_ical((tmp_path / "session.ics").read_bytes()).walk("VEVENT")
    assert [str(event["location"]) for event in events] == ["Albi", "Hôpital d’essai, Rodez"]
    assert CourseSession.objects.get().slots.count() == 4
