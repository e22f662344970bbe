"""Tests against session fixation and sessions that outlive their account, password or timeout."""

import re
from datetime import timedelta

import pytest
import time_machine
from allauth.usersessions.models import UserSession
from django.conf import settings as project_settings
from django.contrib.sessions.models import Session
from django.test import Client
from django.utils import timezone

from association.people.services import staff as team
from cms.backoffice.roles import Role
from cms.security.models import SecurityEvent
from tests.association.people.accounts.helpers import PASSWORD, is_signed_in, reauthenticate, sign_in
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.factories import UserFactory

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

FIREFOX = "Mozilla/5.0 (Windows NT 10.0; Win64; x64; rv:140.0) Gecko/20100101 Firefox/140.0"
IPHONE = "Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) Version/18.0 Mobile/15E148 Safari/604.1"
NEW = "une autre phrase de passe"


def sign_in_with_browser(user, user_agent=FIREFOX):
    """Return a client signed in with the given User-Agent."""
    client = Client(headers={"user-agent": user_agent})
    sign_in(client, user)
    assert is_signed_in(client)
    return client


def test_sign_in_rotates_session_key(client, site):
    user = UserFactory()
    client.get("/compte/login/")
    before = client.session
    before["placed"] = "by somebody"
    before.save()
    client.cookies[project_settings.SESSION_COOKIE_NAME] = before.session_key
    sign_in(client, user)
    assert client.session.session_key != before.session_key
    thief = Client()
    thief.cookies[project_settings.SESSION_COOKIE_NAME] = before.session_key
    assert not is_signed_in(thief)


def test_reauthentication_rotates_session_key(client, site):
    sign_in(client, UserFactory())
    before = client.session.session_key
    reauthenticate(client)
    assert client.session.session_key != before
    assert not Session.objects.filter(session_key=before).exists()
    assert UserSession.objects.get().session_key == client.session.session_key


def test_user_with_password_cannot_reauthenticate_by_emailed_code(client, site):
    user = UserFactory()
    sign_in(client, user)
    before = len(get_emails_to(user.email))
    response = client.post("/compte/reauthenticate/code/", {"recipient": user.email})
    assert response.headers["Location"] == "/compte/reauthenticate/"
    assert len(get_emails_to(user.email)) == before


def test_user_without_password_reauthenticates_by_emailed_code(client, site):
    """Users who signed up with Pro Santé Connect have no password."""
    user = UserFactory()
    user.set_unusable_password()
    user.save()
    client.force_login(user)
    page = client.post("/compte/email/", {"action_add": "", "email": "autre@chu.invalid"}, follow=True)
    assert f"Envoyer un code à {user.email}" in page.text
    page = client.post("/compte/reauthenticate/code/", {"recipient": user.email}, follow=True)
    assert "Saisissez le code reçu" in page.text
    (code,) = re.findall(r"^[A-Z0-9-]{6,9}$", get_emails_to(user.email)[-1].text, re.MULTILINE)
    client.post("/compte/reauthenticate/code/confirm/", {"code": "FAUX"})
    assert SecurityEvent.objects.filter(user=user, kind="refused").count() == 1
    client.post("/compte/reauthenticate/code/confirm/", {"code": code, "next": "/compte/email/"})
    assert get_emails_to("autre@chu.invalid")


def test_sign_out_requires_post(client, site):
    client.force_login(UserFactory())
    assert "Voulez-vous vous déconnecter" in client.get("/compte/logout/").text
    client.get("/admin/logout/")
    assert is_signed_in(client)
    client.post("/compte/logout/")
    assert not is_signed_in(client)


def test_sign_out_requires_csrf_token(site):
    client = Client(enforce_csrf_checks=True)
    client.force_login(UserFactory())
    assert client.post("/compte/logout/").status_code == 403
    assert is_signed_in(client)


def test_cookies_have_security_attributes(client, site):
    sign_in(client, UserFactory())
    cookie = client.cookies[project_settings.SESSION_COOKIE_NAME]
    assert cookie["httponly"]
    assert cookie["samesite"] == "Lax"


def test_personal_pages_are_not_cacheable(client, site):
    sign_in(client, UserFactory())
    for path in ("/espace/securite/", "/compte/email/", "/compte/second-facteur/", "/compte/sessions/"):
        assert "no-store" in client.get(path).headers["Cache-Control"]


@pytest.mark.parametrize(
    ("role", "hours", "stays"),
    [(None, 13, True), (Role.TRAINING_MANAGER, 11, True), (Role.TRAINING_MANAGER, 13, False)],
)
def test_idle_session_expires(site, create_staff_user, role, hours, stays):
    client = sign_in_with_browser(create_staff_user(role) if role else UserFactory())
    with time_machine.travel(timezone.now() + timedelta(hours=hours)):
        assert is_signed_in(client) is stays


@pytest.mark.parametrize(("role", "days", "hours"), [(None, 30, 9 * 24 + 23), (Role.TRAINING_MANAGER, 7, 11)])
def test_active_session_expires_at_maximum_age(site, create_staff_user, role, days, hours):
    client = sign_in_with_browser(create_staff_user(role) if role else UserFactory())
    started_at = timezone.now()
    step = timedelta(hours=hours)
    elapsed = step
    while elapsed < timedelta(days=days):
        with time_machine.travel(started_at + elapsed):
            assert is_signed_in(client)
        elapsed += step
    with time_machine.travel(started_at + timedelta(days=days, minutes=1)):
        assert not is_signed_in(client)


def test_user_can_list_sessions_and_close_one(site):
    user = UserFactory()
    computer = sign_in_with_browser(user)
    telephone = sign_in_with_browser(user, IPHONE)
    page = computer.get("/compte/sessions/")
    assert "Firefox sur Windows" in page.text
    assert "Safari sur iPhone" in page.text
    (other,) = [session for session, _, is_current in page.context["sessions"] if not is_current]
    reauthenticate(computer)
    computer.post("/compte/sessions/", {"session": other.pk})
    assert not is_signed_in(telephone)
    assert is_signed_in(computer)


def test_user_can_close_all_other_sessions(site):
    user = UserFactory()
    current, *others = [sign_in_with_browser(user) for _ in range(7)]
    assert len(current.get("/compte/sessions/").context["sessions"]) == 7
    reauthenticate(current)
    current.post("/compte/sessions/")
    assert [is_signed_in(client) for client in (current, *others)] == [True] + [False] * 6


def test_untracked_session_is_ended(site):
    """Concurrent requests can each rotate the key, leaving an untracked session nobody could close."""
    thief = sign_in_with_browser(UserFactory())
    UserSession.objects.update(session_key="that of the other request")
    assert not is_signed_in(thief)


def test_session_can_be_closed_after_secret_key_rotation(site, settings):
    user = UserFactory()
    client = sign_in_with_browser(user)
    settings.SECRET_KEY, settings.SECRET_KEY_FALLBACKS = "another key " * 5, [settings.SECRET_KEY]
    client.post("/espace/")  # Django rotates the session key.
    assert is_signed_in(client)
    assert team.end_sessions(user=user) == 1 and not is_signed_in(client)


def test_nginx_subrequest_after_key_rotation_signs_nobody_out(site, settings):
    client = sign_in_with_browser(UserFactory())
    settings.SECRET_KEY, settings.SECRET_KEY_FALLBACKS = "another key " * 5, [settings.SECRET_KEY]
    key = client.cookies[settings.SESSION_COOKIE_NAME].value
    client.get("/peut-envoyer/")
    client.cookies[settings.SESSION_COOKIE_NAME] = key  # nginx does not forward the subrequest's cookie.
    assert is_signed_in(client)


def test_closing_session_requires_reauthentication(site):
    user = UserFactory()
    current = sign_in_with_browser(user)
    other = sign_in_with_browser(user)
    assert current.post("/compte/sessions/").headers["Location"].startswith("/compte/reauthenticate/")
    assert is_signed_in(other)


def test_another_users_session_cannot_be_closed(site):
    attacker = sign_in_with_browser(UserFactory())
    victim = sign_in_with_browser(UserFactory())
    session = victim.get("/compte/sessions/").context["sessions"][0][0]
    reauthenticate(attacker)
    assert attacker.post("/compte/sessions/", {"session": session.pk}).status_code == 404
    assert is_signed_in(victim)


def test_reopening_account_does_not_restore_sessions(site, create_staff_user):
    user = UserFactory()
    by = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    client = sign_in_with_browser(user)
    team.close_account(user=user, by=by)
    team.reopen_account(user=user, by=by)
    assert not is_signed_in(client)


def test_password_change_ends_other_sessions_and_notifies_owner(site):
    user = UserFactory()
    current = sign_in_with_browser(user)
    other = sign_in_with_browser(user)
    current.post("/compte/password/change/", {"oldpassword": PASSWORD, "password1": NEW, "password2": NEW})
    assert is_signed_in(current)
    assert not is_signed_in(other)
    assert len(current.get("/compte/sessions/").context["sessions"]) == 1
    assert get_emails_to(user.email)[-1].kind == "people.account_notice"


def test_password_change_requires_old_password(site):
    user = UserFactory()
    client = sign_in_with_browser(user)
    client.post("/compte/password/change/", {"oldpassword": "au hasard", "password1": NEW, "password2": NEW})
    user.refresh_from_db()
    assert user.check_password(PASSWORD)


class TestForgottenPassword:
    def asked(self, user):
        Client().post("/compte/password/reset/", {"email": user.email})
        return extract_link(get_emails_to(user.email)[-1], "/compte/password/reset/key/")

    def choose(self, link, password=NEW):
        client = Client()
        form = client.get(link, follow=True).request["PATH_INFO"]
        client.post(form, {"password1": password, "password2": password})
        return client

    def test_reset_link_is_single_use_and_ends_all_sessions(self, site):
        user = UserFactory()
        thief = sign_in_with_browser(user)
        link = self.asked(user)
        assert Client().get(link).headers["Location"].endswith("-set-password/"), "the key leaves the address"
        assert not is_signed_in(self.choose(link)), "one signs in again"
        user.refresh_from_db()
        assert user.check_password(NEW)
        assert not is_signed_in(thief)
        self.choose(link, "la phrase de quelqu’un d’autre")
        user.refresh_from_db()
        assert user.check_password(NEW)

    def test_the_link_expires(self, site):
        user = UserFactory()
        link = self.asked(user)
        later = timezone.now() + timedelta(hours=26)
        with time_machine.travel(later):
            assert "Ce lien n’est plus valable" in Client().get(link, follow=True).text
            self.choose(link)
        user.refresh_from_db()
        assert user.check_password(PASSWORD)

    def test_reset_link_of_closed_account_is_refused(self, site, create_staff_user):
        user = UserFactory()
        link = self.asked(user)
        team.close_account(user=user, by=create_staff_user(Role.NETWORK_ADMINISTRATOR))
        self.choose(link)
        client = Client()
        sign_in(client, user, NEW)
        assert not is_signed_in(client)


@pytest.mark.parametrize("path", ["reauthenticate", "password/change", "second-facteur/reauthenticate"])
def test_exhausting_password_attempts_ends_session(site, path, set_rate_limit, settings):
    assert settings.ACCOUNT_RATE_LIMITS["reauthentication_in_session"] == "20/d/key"
    set_rate_limit("reauthentication_in_session", "2/d/key")
    user = UserFactory()
    thief = sign_in_with_browser(user)
    owner = sign_in_with_browser(user, IPHONE)
    for _ in range(3):
        assert is_signed_in(thief)
        thief.post(f"/compte/{path}/")
    assert (is_signed_in(thief), is_signed_in(owner)) == (False, True)


def test_long_form_is_not_stored_in_session_for_reauthentication(site):
    client = sign_in_with_browser(UserFactory())
    client.post("/espace/donnees/effacement/", {"a": "b" * 100_000})
    assert len(str(dict(client.session))) < 5_000


def test_sessions_and_daily_sign_ins_are_capped(site, monkeypatch, set_rate_limit):
    monkeypatch.setattr(team, "MAX_SESSIONS_PER_USER", 2)
    set_rate_limit("sign_in", "4/d/key")
    user = UserFactory()
    assert [is_signed_in(browser) for browser in [sign_in_with_browser(user) for _ in range(4)]] == [
        False,
        False,
        True,
        True,
    ]
    assert sign_in(Client(), user).status_code == 429
    user.set_password(NEW)
    user.save()
    assert Client().post("/compte/login/", {"login": user.email, "password": NEW}).status_code == 302


def test_wrong_password_on_change_form_is_logged(site):
    user = UserFactory()
    sign_in_with_browser(user).post(
        "/compte/password/change/", {"oldpassword": "au hasard", "password1": NEW, "password2": NEW}
    )
    assert SecurityEvent.objects.filter(user=user, kind=SecurityEvent.Kind.ACCESS_REFUSED).count() == 1


def test_bulk_account_closure_is_logged_and_ends_sessions(client, site):
    user = UserFactory()
    browser = sign_in_with_browser(user)
    sign_in(client, UserFactory(is_superuser=True))
    reauthenticate(client)
    for active in ("False", "True"):
        client.post(f"/admin/bulk/people/user/set_active_state/?id={user.pk}", {"mark_as_active": active})
    logged_kinds = set(SecurityEvent.objects.filter(user=user).values_list("kind", flat=True))
    assert {SecurityEvent.Kind.ACCOUNT_CLOSED, SecurityEvent.Kind.ACCOUNT_REOPENED} <= logged_kinds
    assert not is_signed_in(browser)


def test_user_edit_form_cannot_deactivate_account(client, site):
    user = UserFactory()
    sign_in(client, UserFactory(is_superuser=True))
    reauthenticate(client)
    client.post(f"/admin/users/edit/{user.pk}/", {"email": user.email, "first_name": "A", "last_name": "B"})
    user.refresh_from_db()
    assert user.is_active and user.last_name == "B"


def test_first_password_is_not_stored_in_session(client, site):
    user = UserFactory()
    user.set_unusable_password()
    user.save()
    client.force_login(user)
    response = client.post(
        "/compte/password/set/", {"password1": "secret-du-soir", "password2": "secret-du-soir"}
    )
    assert response.status_code == 302
    assert "secret-du-soir" not in str(dict(client.session))
    user.refresh_from_db()
    assert not user.has_usable_password()
