"""Tests of attacks from a shared computer and of requests made in another person's name."""

from datetime import timedelta
from unittest.mock import Mock

import pytest
import time_machine
from allauth.mfa.models import Authenticator
from django.conf import settings
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from association.people.accounts.adapter import AccountAdapter
from association.people.models import User
from cms.security.models import SecurityEvent
from tests.association.people.accounts.helpers import CHOSEN, PASSWORD, is_signed_in, reauthenticate, sign_in
from tests.association.people.accounts.test_psc import (
    authorize_at_psc,
    create_matching_account,
    link_psc_card,
    sign_in_with_psc,
    submit_email,
)
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db


def copy_of_session(client):
    """Start a session in the client and return another client that holds a copy of its cookie."""
    client.get("/compte/second-facteur/webauthn/login/", headers={"x-requested-with": "XMLHttpRequest"})
    thief = Client()
    thief.cookies[settings.SESSION_COOKIE_NAME] = client.cookies[settings.SESSION_COOKIE_NAME].value
    return thief


def ask_reset(user, **more):
    Client().post("/compte/password/reset/", {"email": user.email, **more})
    return get_emails_to(user.email)[-1]


@pytest.mark.parametrize("lasted_a_day", [False, True])
def test_psc_session_ends_with_browser(client, psc_provider, lasted_a_day):
    link_psc_card(create_matching_account())
    session = client.session
    session.set_expiry(86_400 if lasted_a_day else None)
    session.save()
    sign_in_with_psc(client)
    assert is_signed_in(client)
    assert not client.cookies[settings.SESSION_COOKIE_NAME]["max-age"]


def test_copied_cookie_does_not_gain_later_psc_identity(client, psc_provider):
    thief = copy_of_session(client)
    sign_in_with_psc(client)
    submit_email(thief, "voleur@exemple.invalid")
    submit_email(client, "anne@chu.invalid")
    assert User.objects.get().email == "anne@chu.invalid"


@pytest.mark.parametrize("left_signed_in", [False, True])
def test_copied_cookie_does_not_gain_password_reset_link(client, site, left_signed_in):
    if left_signed_in:
        sign_in(client, UserFactory())
    user = UserFactory()
    thief = copy_of_session(client)
    form = client.get(extract_link(ask_reset(user), "/compte/password/reset/key/")).url
    for browser, is_chosen in ((thief, False), (client, True)):
        browser.post(form, {"password1": CHOSEN, "password2": CHOSEN})
        assert User.objects.get(pk=user.pk).check_password(CHOSEN) is is_chosen


def test_abandoned_psc_form_opens_no_account_for_next_user(client, psc_provider):
    sign_in_with_psc(client)
    with time_machine.travel(timezone.now() + timedelta(minutes=11)):
        assert "reconnectez-vous avec Pro Santé Connect" in submit_email(client).text
    assert not User.objects.exists()


def test_refused_psc_response_is_logged(client, psc_provider):
    callback_url = authorize_at_psc(client)
    Client().get(callback_url)
    assert not SecurityEvent.objects.exists(), "anybody may ask for this address"
    client.get(callback_url.replace("code=", "code=x"))
    assert SecurityEvent.objects.get().kind == SecurityEvent.Kind.ACCESS_REFUSED


def test_attacker_cannot_make_link_too_long_to_open(site):
    user = UserFactory()
    assert "?next=" in extract_link(ask_reset(user, next="/formations/"), "/compte/")
    assert "?" not in extract_link(ask_reset(user, next="/" + "é" * 900), "/compte/")


def test_reset_link_voided_by_sign_in_is_replaced_even_beyond_the_limit(site, set_rate_limit):
    set_rate_limit("mailbox", "1/d/key")
    user = UserFactory()
    links = [ask_reset(user) for _ in range(3)]
    sign_in(Client(), user)
    links += [ask_reset(user) for _ in range(2)]
    assert links[0] != links[1] == links[2] != links[3] == links[4]


@pytest.mark.parametrize("then", ["/espace/" + " " * 17_000, "//[", "/" + "😀" * 2_000], ids=len)
def test_invalid_redirect_target_breaks_neither_reset_nor_sign_in(client, site, then):
    user = UserFactory()
    assert ask_reset(user, next=then).state == "queued"
    response = client.post("/compte/login/", {"login": user.email, "password": PASSWORD, "next": then})
    assert response.url == "/espace/"
    assert SecurityEvent.objects.filter(kind=SecurityEvent.Kind.SIGNED_IN).exists()


def test_interrupted_sign_in_gives_no_access(client, site, monkeypatch):
    monkeypatch.setattr(AccountAdapter, "get_login_redirect_url", lambda *_: "/" + "a" * 17_000)
    assert (
        client.post("/compte/login/", {"login": UserFactory().email, "password": PASSWORD}).status_code == 400
    )
    assert not is_signed_in(client)


@pytest.mark.parametrize(
    ("typed", "warnings"),
    [({}, 0), ({"email": "moi@exemple.invalid"}, 1), ({"password1": CHOSEN, "password2": CHOSEN}, 1)],
)
def test_owner_is_notified_when_superuser_changes_email_or_password(client, site, typed, warnings):
    user = UserFactory()
    client.force_login(UserFactory(is_superuser=True))
    reauthenticate(client)
    form = {"email": user.email, "first_name": "Anne", "last_name": "Martin", "is_active": "on"}
    assert client.post(reverse("wagtailusers_users:edit", args=[user.pk]), form | typed).status_code == 302
    assert [message.subject for message in get_emails_to(user.email)] == [
        "L’accès à votre compte a été modifié"
    ] * warnings


@pytest.mark.parametrize(
    ("query", "accept"),
    [("&" * (settings.DATA_UPLOAD_MAX_NUMBER_FIELDS + 1), "*/*"), ("", "text/html;a*=unknown''b")],
    ids=len,
)
def test_unparsable_query_or_accept_header_gets_400_and_no_effect(client, site, query, accept):
    user = UserFactory()
    response = client.post(
        f"/compte/password/reset/?{query}", {"email": user.email}, headers={"accept": accept}
    )
    assert response.status_code == 400 and not SecurityEvent.objects.exists()


def test_manual_account_change_is_cancelled_if_notification_fails(client, site, monkeypatch):
    user = UserFactory()
    client.force_login(UserFactory(is_superuser=True))
    reauthenticate(client)
    monkeypatch.setattr(
        "association.people.accounts.wagtail_hooks.queue_email", Mock(side_effect=RuntimeError)
    )
    form = {"email": "moi@exemple.invalid", "first_name": "Anne", "last_name": "Martin", "is_active": "on"}
    with pytest.raises(RuntimeError):
        client.post(reverse("wagtailusers_users:edit", args=[user.pk]), form)
    assert User.objects.get(pk=user.pk).email == user.email


def test_copied_cookie_does_not_gain_email_confirmation(client, site):
    data = {"email": "anne@chu.invalid", "password1": CHOSEN, "first_name": "Anne", "last_name": "Martin"}
    Client().post("/compte/signup/", data)
    thief = copy_of_session(client)
    client.post(extract_link(get_emails_to("anne@chu.invalid")[-1], "/compte/confirm-email/"))
    thief.post("/compte/login/", {"login": "anne@chu.invalid", "password": CHOSEN})
    assert not is_signed_in(thief)


def test_browser_that_set_password_is_not_locked_out_by_neighbours(client, site, set_rate_limit):
    user = UserFactory()
    form = client.get(extract_link(ask_reset(user), "/compte/password/reset/key/")).url
    client.post(form, {"password1": CHOSEN, "password2": CHOSEN})
    set_rate_limit("login_failed_from_ip", "1/h/key")
    for number in range(2):
        Client().post("/compte/login/", {"login": f"{number}@exemple.invalid", "password": PASSWORD})
    client.post("/compte/login/", {"login": user.email, "password": CHOSEN})
    assert is_signed_in(client)


def test_password_set_by_superuser_removes_attacker_passkey(client, site):
    user = UserFactory()
    for kind in (Authenticator.Type.WEBAUTHN, Authenticator.Type.RECOVERY_CODES):
        Authenticator.objects.create(user=user, type=kind, data={})
    client.force_login(UserFactory(is_superuser=True))
    reauthenticate(client)
    form = {"email": user.email, "first_name": "Anne", "last_name": "Martin", "is_active": "on"}
    edit = reverse("wagtailusers_users:edit", args=[user.pk])
    client.post(edit, form)
    assert user.authenticator_set.count() == 2
    client.post(edit, form | {"password1": CHOSEN, "password2": CHOSEN})
    assert not user.authenticator_set.exists()


def test_user_is_notified_when_superuser_takes_their_name(client, site):
    namesake = UserFactory(first_name="Florence", last_name="Delmas")
    client.force_login(UserFactory(is_superuser=True))
    reauthenticate(client)
    name = {"name_email-first_name": "Florence", "name_email-last_name": "Delmas"}
    theme = {"theme-theme": "system", "theme-density": "default", "theme-contrast": "system"}
    client.post("/admin/account/", name | theme)
    assert len(get_emails_to(namesake.email)) == 1
