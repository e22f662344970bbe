"""Tests of the notification sent when staff record a declaration of interests for a person."""

import pytest

from association.people.services.declarations import declare_interests
from tests import factories
from tests.cms.mail.helpers import get_emails_to

pytestmark = pytest.mark.django_db


def test_person_is_notified_only_of_declaration_recorded_by_staff(site):
    person = factories.create_person(email="eva@chu.invalid", user=factories.UserFactory())
    declare_interests(person=person, nothing_to_declare=True, source="space", user=person.user)
    declare_interests(person=person, nothing_to_declare=True, source="link")
    assert not get_emails_to("eva@chu.invalid")
    declare_interests(person=person, nothing_to_declare=True, source="paper", user=factories.UserFactory())
    [notification] = get_emails_to("eva@chu.invalid")
    assert notification.subject == "Une déclaration d’intérêts est enregistrée à votre nom"
