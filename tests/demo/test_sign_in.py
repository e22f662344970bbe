"""Tests that a real site offers no demo account."""

import pytest
from allauth.account.models import EmailAddress
from django.contrib.auth import authenticate, get_user
from django.contrib.auth.password_validation import validate_password
from django.core.exceptions import ValidationError

from cms.core.demonstration import DEMO_PASSWORD, check_demonstration_data, check_real_data
from demo.templatetags.demo_accounts import get_demo_accounts
from tests.factories import UserFactory


@pytest.mark.django_db
def test_real_site_neither_shows_nor_accepts_one_click_sign_in(client, settings):
    settings.DEMO = False
    user = UserFactory(email="administration@demo.invalid")
    html = client.get("/compte/login/").text
    assert DEMO_PASSWORD not in html
    assert "demo.invalid" not in html
    assert get_demo_accounts() == {}
    client.post("/compte/login/", {"login": user.email, "password": DEMO_PASSWORD})
    assert not get_user(client).is_authenticated


@pytest.mark.django_db
@pytest.mark.parametrize("is_demo", [True, False])
def test_password_of_the_demonstration_opens_no_account_of_a_real_site(settings, is_demo):
    settings.DEMO = is_demo
    user = UserFactory(email="direction@reseau.example")
    user.set_password(DEMO_PASSWORD)
    user.save()
    EmailAddress.objects.get_or_create(user=user, email=user.email, defaults={"verified": True})
    assert authenticate(email=user.email, password=DEMO_PASSWORD) == (user if is_demo else None)
    with pytest.raises(ValidationError, match="celui de la démonstration"):
        validate_password(DEMO_PASSWORD)


@pytest.mark.django_db
@pytest.mark.parametrize("is_demo", [True, False])
def test_only_the_demonstration_tells_its_password_when_it_asks_for_it_again(client, settings, is_demo):
    settings.DEMO = is_demo
    user = UserFactory()
    user.set_password(DEMO_PASSWORD)
    user.save()
    client.force_login(user)
    html = client.get("/compte/reauthenticate/").text
    assert "Confirmez votre identité" in html
    assert (DEMO_PASSWORD in html) == is_demo


@pytest.mark.django_db
def test_only_a_verified_address_marks_the_data_of_the_demonstration():
    """A stranger can sign up with an address of that domain, but cannot verify it."""
    user = UserFactory(email="medecin@demo.invalid")
    EmailAddress.objects.update_or_create(user=user, email=user.email, defaults={"verified": False})
    assert check_real_data(None) == []
    EmailAddress.objects.update(verified=True)
    assert [error.id for error in check_real_data(None)] == ["core.E001"]


@pytest.mark.django_db
def test_real_site_is_not_run_as_the_demonstration(settings):
    settings.DEMO = True
    assert check_demonstration_data(None) == []
    user = UserFactory(email="direction@reseau.example")
    assert [error.id for error in check_demonstration_data(None)] == ["core.E002"]
    EmailAddress.objects.create(user=user, email="reseau@demo.invalid", verified=True)
    assert check_demonstration_data(None) == []
