"""Browser tests of the training manager's dashboard and of searchable lists."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from association.people.models import Profession
from cms.backoffice.roles import Role
from tests import factories
from tests.training import making
from tests.training.registration.writing import professional, signed_up

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_dashboard_lists_training_tasks_of_the_week(course, enter, sound):
    signed_up(making.session(course, days=4), professional(), factories.person(last_name="Petit"))
    manager = enter(Role.TRAINING_MANAGER)
    home = reverse("wagtailadmin_home")
    manager.goto(home)
    sound(manager)
    manager.get_by_role("link", name="Envoyer la feuille de présence aux intervenants").click()
    manager.get_by_role("button", name="Envoyer la feuille de présence").click()
    manager.goto(home)
    expect(manager.get_by_role("link", name="Imprimer la feuille à signer (PDF)")).to_be_visible()
    expect(manager.get_by_role("link", name="Envoyer la feuille de présence")).to_have_count(0)
    manager.get_by_role("link", name="Petit").click()
    manager.get_by_role("button", name="Marquer la personne comme prévenue").click()
    expect(manager.get_by_text("la personne est prévenue.")).to_be_visible()
    manager.goto(home)
    expect(manager.get_by_text("Personnes à prévenir par téléphone")).to_have_count(0)


def test_profession_is_found_by_partial_name(course, enter):
    manager = enter(Role.TRAINING_MANAGER)
    manager.goto(reverse("course:edit", args=[course.pk]))
    professions = manager.locator("#id_professions")
    professions.get_by_role("searchbox").fill("infirm")
    expect(professions.get_by_label("Infirmier", exact=True)).to_be_visible()
    expect(professions.get_by_label("Pharmacien", exact=True)).to_be_hidden()
    professions.get_by_label("Infirmier", exact=True).check()
    manager.get_by_role("button", name="Enregistrer").click()
    expect(manager.get_by_role("heading", name=course.title).first).to_be_visible()
    assert course.professions.model.objects.filter(courses=course).get() == Profession.objects.get(code="60")
