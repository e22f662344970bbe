"""Tests of password validation: minimum length and common passwords."""

import pytest
from django.contrib.auth.password_validation import validate_password
from django.core.exceptions import ValidationError

from association.people.models import User
from association.people.rules.browser_names import describe_device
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


@pytest.mark.parametrize(
    ("user_agent", "expected_name"),
    [
        (
            "Mozilla/5.0 (Windows NT 10.0) AppleWebKit/537.36 Chrome/140 Safari/537.36 Edg/140",
            "Edge sur Windows",
        ),
        ("Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0", "Firefox sur Linux"),
        (
            "Mozilla/5.0 (Linux; Android 15) AppleWebKit/537.36 Chrome/140 Mobile Safari/537.36",
            "Chrome sur Android",
        ),
        ("Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15) Version/18 Safari/605.1", "Safari sur Mac"),
        ("curl/8", "Appareil inconnu"),
        ("", "Appareil inconnu"),
    ],
)
def test_browser_names_are_recognised(user_agent, expected_name):
    assert describe_device(user_agent) == expected_name
