"""Tests that a real site offers no demo account."""

import pytest
from django.contrib.auth import get_user

from demo.staff import DEMO_PASSWORD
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
