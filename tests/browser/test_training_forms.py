"""Browser tests of the scripts of the training forms."""

from datetime import timedelta

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from association.people.models import Profession
from association.records.working_days import is_working_day
from cms.backoffice.roles import Role
from cms.core.dated import today
from training.catalogue.models import CourseSession

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_profession_is_found_by_partial_name(course, open_page_as_role):
    manager = open_page_as_role(Role.TRAINING_MANAGER)
    manager.goto(reverse("course:edit", args=[course.pk], query={"complet": 1}))
    professions = manager.locator("#id_professions")
    professions.get_by_role("searchbox").fill("infirm")
    expect(professions.get_by_label("Infirmier", exact=True)).to_be_visible()
    expect(professions.get_by_label("Pharmacien", exact=True)).to_be_hidden()
    professions.get_by_label("Infirmier", exact=True).check()
    manager.get_by_role("button", name="Enregistrer").click()
    expect(manager.get_by_role("heading", name=course.title).first).to_be_visible()
    assert course.professions.model.objects.filter(courses=course).get() == Profession.objects.get(code="60")


def test_half_days_are_generated_for_each_working_day(course, open_page_as_role, assert_accessible):
    day = today() + timedelta(days=30)
    while not (is_working_day(day) and is_working_day(day + timedelta(days=1))):
        day += timedelta(days=1)
    manager = open_page_as_role(Role.TRAINING_MANAGER)
    manager.goto(reverse("course:inspect", args=[course.pk]))
    manager.get_by_role("link", name="Ajouter une session").click()
    manager.get_by_label("Du", exact=True).fill(f"{day}")
    manager.get_by_label("au", exact=True).fill(f"{day + timedelta(days=1)}")
    manager.get_by_role("button", name="Générer les demi-journées").click()
    expect(manager.locator("#id_slots-3-day")).to_have_value(f"{day + timedelta(days=1)}")
    expect(manager.locator("#id_slots-3-start")).to_have_value("13:30")
    assert_accessible(manager)
    manager.locator("#id_city").fill("Albi")
    with manager.expect_navigation():
        manager.get_by_role("button", name="Enregistrer").click()
    assert CourseSession.objects.get().slots.count() == 4
