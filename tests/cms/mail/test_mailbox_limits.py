"""Tests that a stranger can neither flood a mailbox nor lock its owner out."""

from datetime import timedelta

import pytest
import time_machine
from allauth.core.context import request_context
from django.test import Client, RequestFactory
from django.urls import reverse
from django.utils import timezone

from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.mail.mailbox_limits import check_mailbox_limit
from newsletter.issues.models import Newsletter
from tests.cms.mail.helpers import get_emails_to
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db
STRANGER = "203.0.113.9"
OWNER = "198.51.100.7"


def ask(ip=STRANGER, address="eva@chu.invalid", purpose="code"):
    """Return the refusal, or "" if the e-mail may be sent."""
    with request_context(RequestFactory().post("/", REMOTE_ADDR=ip)):
        try:
            check_mailbox_limit(purpose=purpose, address=address)
        except BusinessRuleError as error:
            return str(error)
    return ""


def test_owner_waits_five_minutes_at_most_while_a_stranger_keeps_asking():
    with time_machine.travel(timezone.now(), tick=False) as clock:
        assert [ask() for _ in range(11)] == [""] * 11
        assert "dans cinq minutes" in ask(OWNER)
        answers = []
        for _ in range(8):
            clock.shift(timedelta(seconds=301))
            answers.append(ask())
        assert answers.count("") == 4
        assert "autre connexion" in answers[-1]
        assert ask(OWNER) == ""


def test_tags_share_a_count_that_spares_the_plain_address_and_other_forms():
    answers = [ask(address=f"Eva+{number}@chu.invalid") for number in range(20)]
    assert answers.count("") == 11
    assert ask() == ask(address="eva+1@chu.invalid", purpose="reset") == ""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("url", "field", "data"),
    [
        ("/compte/login/", "login", {"by_code": "1"}),
        ("/compte/password/reset/", "email", {}),
        ("/compte/signup/", "email", {"first_name": "Odile", "last_name": "Escande"}),
    ],
)
def test_withheld_email_is_announced_alike_whoever_has_the_address(
    site, create_staff_user, set_rate_limit, url, field, data
):
    set_rate_limit("mailbox", "1/d/key")
    for email in (
        UserFactory().email,
        create_staff_user(Role.TRAINING_MANAGER).email,
        "personne@chu.invalid",
    ):
        pages = [Client().post(url, data | {field: email}, follow=True).text for _ in range(3)]
        assert ["l’envoi est suspendu" in page for page in pages] == [False, False, True]
        assert "Saisissez le code" not in pages[-1] and "Consultez votre messagerie" not in pages[-1]
        assert [message.state for message in get_emails_to(email)] == ["queued", "queued"]


@pytest.mark.slow
def test_public_form_says_that_the_email_is_withheld(site, set_rate_limit):
    set_rate_limit("mailbox", "1/d/key")
    Newsletter.objects.create(name="Essai", slug="essai", has_public_form=True)
    for url in (reverse("newsletter_subscribe", args=["essai"]), reverse("care_link")):
        pages = [Client().post(url, {"email": "eva@chu.invalid"}, follow=True).text for _ in range(3)]
        assert ["l’envoi est suspendu" in page for page in pages] == [False, False, True]
