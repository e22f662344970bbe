"""Tests of password validation: minimum length and common passwords."""

import pytest
from django.contrib.auth.password_validation import validate_password
from django.core.exceptions import ValidationError

from association.people.models import User
from cms.backoffice.roles import Role
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db

GOOD = [
    "une girafe lit le journal",
    "Qv8!xz3#Lm0$",
    "correct cheval pile agrafe",
    "x7x7-y8y8-z9z9!",
    "Ünïcödé-ça-marche",
    "une phrase " * 6,
]
BAD = [
    "motdepasse2026",
    "Motdepasse-2026!",
    "azertyuiop123",
    "Toulouse-31000",
    "Bonjour2026!!",
    "cancérologie-1",
    "oncologie-toulouse",
    "jetaimejetaime",
    "hopital-montpellier",
    "aaaaaaaaaaaaaaaa",
    "abababababababab",
    "112233112233a",
    "qwertyuiop123456",
    "987654321987654",
]


@pytest.mark.parametrize("password", GOOD)
def test_strong_password_is_accepted(password):
    validate_password(password)


@pytest.mark.parametrize("password", BAD)
def test_common_password_is_refused(password):
    with pytest.raises(ValidationError):
        validate_password(password)


def test_staff_password_must_be_longer(create_staff_user):
    validate_password("girafe-lune-9", UserFactory())
    user = create_staff_user(Role.TRAINING_MANAGER)
    with pytest.raises(ValidationError, match="au moins 15"):
        validate_password("girafe-lune-9", User.objects.get(pk=user.pk))
