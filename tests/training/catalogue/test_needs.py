"""Tests of training needs: submission in Mon espace, answers and comparison with the catalogue."""

import pytest
from django.urls import reverse
from django.utils import timezone

from association.people.models import Profession
from tests import factories
from tests.training import factories as training_factories
from training.catalogue import services
from training.catalogue.espace import get_own_needs
from training.catalogue.models import TrainingNeed
from training.catalogue.needs_and_offer import get_theme_balances

pytestmark = pytest.mark.django_db


@pytest.fixture
def anne(client):
    person = factories.create_person(first_name="Anne", user=factories.UserFactory())
    person.professions.add(Profession.objects.get(code="60"))
    factories.create_affiliation(person)
    client.force_login(person.user)
    return person


def test_user_submits_need_and_reads_answer(anne, client):
    url = reverse("espace_training_needs")
    client.post(url, {"subject": "Annoncer", "people": "3", "details": "", "theme": ""})
    need = TrainingNeed.objects.get()
    assert (need.person, need.profession.code, need.people) == (anne, "60", 3)
    services.settle_need(need=need, state="declined", answer="Proposé par l’université.")
    services.record_need(person=factories.create_person(), subject="Le secret d’un autre")
    text = client.get(url).text
    assert "Proposé par l’université." in text
    assert "Le secret" not in text


def test_needs_of_other_users_are_hidden():
    own, _ = (services.record_need(person=factories.create_person(), subject="Annoncer") for _ in range(2))
    assert list(get_own_needs(own.person)) == [own]


def test_requested_topics_without_course_come_first(site):
    course = training_factories.create_course()
    training_factories.publish_with_charter(course)
    training_factories.create_session(course)
    theme = course.themes.get()
    services.record_need(person=factories.create_person(), subject="Annoncer", theme=theme, people=4)
    services.record_need(person=factories.create_person(), subject="Prélever", people=2)
    first, second = get_theme_balances(timezone.now())
    assert (first.theme, first.is_unmet, first.people) == ("Sans thème", True, 2)
    assert (second.theme, second.needs, second.sessions) == (theme.name, 1, 1)
