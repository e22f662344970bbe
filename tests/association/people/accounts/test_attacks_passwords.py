"""Tests that password rate limits hold across processes, spoofed IP addresses and a flooded cache."""

import re
import subprocess

import pytest
import time_machine
from allauth.account.models import EmailAddress
from django.contrib.auth.hashers import make_password
from django.core.cache import cache
from django.test import Client
from django.utils import timezone

from association.people.models import User
from tests.association.people.accounts.helpers import CHOSEN, PASSWORD, is_signed_in, sign_in
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.factories import UserFactory
from tests.scratch import ALIAS, build_environment, copied_database, start_python

pytestmark = pytest.mark.slow

PER_ACCOUNT = 5
PER_ADDRESS = 3


@pytest.fixture
def low_ip_limit(set_rate_limit):
    set_rate_limit("login_failed_from_ip", f"{PER_ADDRESS}/h/key")


def post_wrong_passwords(client, user, times=1, **headers):
    for number in range(times):
        client.post(
            "/compte/login/", {"login": user.email, "password": f"faux mot de passe {number}"}, **headers
        )


@pytest.mark.django_db(transaction=True)
def test_rate_limit_holds_across_processes(tmp_path):
    """Concurrent attempts stay within the limit. With a cache in each process, as a control, they do not."""
    emails = ["cible@exemple.invalid", "temoin@exemple.invalid"]
    with copied_database(tmp_path) as url:
        for email in emails:
            user = User.objects.using(ALIAS).create(email=email, password=make_password(PASSWORD))
            EmailAddress.objects.using(ALIAS).create(user=user, email=email, verified=True, primary=True)
        env = build_environment(tmp_path, url, LOG_LEVEL="ERROR", ALLOWED_HOSTS="testserver")
        arguments = ["-m", "tests.association.people.accounts.drill", *emails]
        process = start_python(*arguments, env=env, text=True, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        output, errors = process.communicate(timeout=300)
    assert process.returncode == 0, errors
    with_shared_cache, with_local_caches = map(int, output.split()[-2:])
    assert 0 < with_shared_cache <= PER_ACCOUNT < with_local_caches


@pytest.mark.django_db
def test_attacker_failures_do_not_lock_out_owner(site):
    user = UserFactory()
    attacker = Client(REMOTE_ADDR="203.0.113.7")
    owner = Client(REMOTE_ADDR="198.51.100.4")
    post_wrong_passwords(attacker, user, PER_ACCOUNT + 1)
    assert "Trop de tentatives" in sign_in(attacker, user).text
    sign_in(owner, user)
    assert is_signed_in(owner)


@pytest.mark.django_db
def test_sustained_attacker_failures_do_not_lock_out_owner(site, set_rate_limit):
    """One IP address is stopped before it uses up the attempts of the account."""
    set_rate_limit("login_failed", "2/5m/key,4/h/key")
    set_rate_limit("login_failed_for_account", "5/h/key")
    user = UserFactory()
    owner = Client(REMOTE_ADDR="198.51.100.4")
    with time_machine.travel(timezone.now(), tick=False) as clock:
        for _ in range(3):
            clock.shift(301)
            post_wrong_passwords(Client(REMOTE_ADDR="203.0.113.7"), user, 2)
        sign_in(owner, user)
        assert is_signed_in(owner)


def test_one_ip_address_has_fewer_attempts_in_an_hour_than_the_account(settings):
    from_one_address, for_account = (
        int(re.search(r"(\d+)/h/key", settings.ACCOUNT_RATE_LIMITS[action])[1])
        for action in ("login_failed", "login_failed_for_account")
    )
    assert from_one_address < for_account


@pytest.mark.django_db
def test_distributed_guessing_is_blocked_except_for_known_browser(site, set_rate_limit):
    set_rate_limit("login_failed_for_account", "3/h/key")
    user = UserFactory()
    known_browser = Client(REMOTE_ADDR="198.51.100.4")
    sign_in(known_browser, user)
    known_browser.post("/compte/logout/")
    for number in range(3):
        post_wrong_passwords(Client(REMOTE_ADDR=f"203.0.113.{number}"), user)
    assert "Trop de tentatives" in sign_in(Client(REMOTE_ADDR="203.0.113.99"), user).text
    sign_in(known_browser, user)
    assert is_signed_in(known_browser)


@pytest.mark.django_db
def test_ongoing_attack_does_not_block_browser_that_reset_password(site, set_rate_limit):
    set_rate_limit("login_failed_for_account", "3/h/key")
    user = UserFactory()
    owner_client = Client(REMOTE_ADDR="198.51.100.4")
    owner_client.post("/compte/password/reset/", {"email": user.email})
    form = owner_client.get(
        extract_link(get_emails_to(user.email)[-1], "/compte/password/reset/key/"), follow=True
    )
    owner_client.post(form.request["PATH_INFO"], {"password1": CHOSEN, "password2": CHOSEN})
    post_wrong_passwords(Client(REMOTE_ADDR="203.0.113.7"), user, 3)
    assert "Trop de tentatives" in sign_in(Client(REMOTE_ADDR="203.0.113.99"), user, CHOSEN).text
    sign_in(owner_client, user, CHOSEN)
    assert is_signed_in(owner_client)


@pytest.mark.django_db
def test_known_browser_is_not_blocked_by_failures_from_same_ip(site, low_ip_limit):
    """Everybody in a hospital or at an assembly shares one IP address."""
    user = UserFactory()
    known_browser = Client()
    sign_in(known_browser, user)
    known_browser.post("/compte/logout/")
    post_wrong_passwords(Client(), UserFactory(), PER_ADDRESS)
    assert "Trop de tentatives" in sign_in(Client(), user).text
    sign_in(known_browser, user)
    assert is_signed_in(known_browser)


@pytest.mark.django_db
def test_known_browser_has_its_own_count_of_wrong_passwords_for_an_account(site):
    user = UserFactory()
    known_browser = Client()
    sign_in(known_browser, user)
    known_browser.post("/compte/logout/")
    post_wrong_passwords(Client(), user, PER_ACCOUNT)
    assert "Trop de tentatives" in sign_in(Client(), user).text
    sign_in(known_browser, user)
    assert is_signed_in(known_browser)


@pytest.mark.django_db
def test_known_browser_is_also_rate_limited(site, set_rate_limit):
    """A stolen known-browser cookie must not allow unlimited guesses."""
    set_rate_limit("login_failed_for_account", "4/h/key")
    user = UserFactory()
    known_browser = Client()
    sign_in(known_browser, user)
    known_browser.post("/compte/logout/")
    for number in range(4):
        post_wrong_passwords(known_browser, user, REMOTE_ADDR=f"203.0.113.{number}")
    assert (
        "Trop de tentatives"
        in known_browser.post(
            "/compte/login/", {"login": user.email, "password": PASSWORD}, REMOTE_ADDR="203.0.113.99"
        ).text
    )


@pytest.mark.django_db
def test_signing_in_elsewhere_does_not_reset_failure_count(client, site):
    """An attacker must not reset their failure count by signing in to their own account (allauth 65.8.1)."""
    target = UserFactory()
    own = UserFactory()
    post_wrong_passwords(client, target, PER_ACCOUNT - 1)
    sign_in(Client(), own)
    post_wrong_passwords(client, target, 1)
    assert "Trop de tentatives" in sign_in(Client(), target).text


@pytest.mark.django_db
@pytest.mark.parametrize("trusted", [0, 1])
def test_spoofed_ip_address_does_not_bypass_limit(site, settings, low_ip_limit, trusted):
    """Each attempt forges another X-Forwarded-For value, yet all count against the real IP address."""
    settings.ALLAUTH_TRUSTED_PROXY_COUNT = trusted
    proxy_suffix = ", 203.0.113.9" if trusted else ""
    for number in range(PER_ADDRESS):
        post_wrong_passwords(
            Client(), UserFactory(), HTTP_X_FORWARDED_FOR=f"198.51.100.{number}{proxy_suffix}"
        )
    user = UserFactory()
    client = Client()
    client.post(
        "/compte/login/",
        {"login": user.email, "password": PASSWORD},
        HTTP_X_FORWARDED_FOR=f"198.51.100.200{proxy_suffix}",
    )
    assert not is_signed_in(client)


@pytest.mark.django_db
def test_visitors_behind_the_same_proxy_do_not_lock_one_another_out(site, settings, low_ip_limit):
    settings.ALLAUTH_TRUSTED_PROXY_COUNT = 1
    for _ in range(PER_ADDRESS + 1):
        post_wrong_passwords(Client(), UserFactory(), HTTP_X_FORWARDED_FOR="203.0.113.9")
    user = UserFactory()
    client = Client()
    data = {"login": user.email, "password": PASSWORD}
    client.post("/compte/login/", data, HTTP_X_FORWARDED_FOR="203.0.113.10")
    assert is_signed_in(client)


@pytest.mark.django_db
def test_lockout_after_five_failures_survives_cache_flooding(client, site):
    """Django's cache keeps 300 entries by default, so flooding it could evict the failure count."""
    user = UserFactory()
    post_wrong_passwords(client, user, PER_ACCOUNT)
    cache.set_many({f"encombrement-{number}": number for number in range(900)})
    assert "Trop de tentatives" in sign_in(client, user).text
    assert not is_signed_in(client)


@pytest.mark.django_db
def test_rate_limit_uses_site_template(client, site, settings):
    settings.ACCOUNT_RATE_LIMITS = {"reset_password": "2/m/ip"}
    responses = [client.post("/compte/password/reset/", {"email": "a@b.invalid"}) for _ in range(3)]
    assert [response.status_code for response in responses] == [302, 302, 429]
    assert "Trop de demandes" in responses[-1].text


@pytest.mark.django_db
def test_browsers_known_under_old_password_share_one_limit(site, set_rate_limit):
    set_rate_limit("login_failed_for_account", "3/h/key")
    user = UserFactory()
    browsers = [Client() for _ in range(3)]
    for browser in browsers:
        sign_in(browser, user)
    owner_client, attacker, second_attacker = browsers
    owner_client.post(
        "/compte/password/change/", {"oldpassword": PASSWORD, "password1": CHOSEN, "password2": CHOSEN}
    )
    post_wrong_passwords(attacker, user, 3)
    assert "Trop de tentatives" in sign_in(second_attacker, user, CHOSEN).text
    owner_client.post("/compte/logout/")
    assert sign_in(owner_client, user, CHOSEN).status_code == 302, "but for the one that chose the new one"


@pytest.mark.django_db
def test_colleagues_who_mistype_once_behind_one_ip_address_all_sign_in(site):
    for _ in range(12):
        user = UserFactory()
        client = Client()
        post_wrong_passwords(client, user)
        sign_in(client, user)
        assert is_signed_in(client)


@pytest.mark.django_db
def test_correct_passwords_count_against_no_limit(site, set_rate_limit):
    for action in ("login_failed", "login_failed_for_account", "login_failed_from_ip"):
        set_rate_limit(action, "1/h/key")
    user = UserFactory()
    assert [sign_in(Client(), user).status_code for _ in range(2)] == [302, 302]


@pytest.mark.django_db
def test_guesses_through_added_email_count_against_account(site):
    user = UserFactory()
    attacker = Client()
    EmailAddress.objects.create(user=user, email="ajoutee@exemple.invalid")
    post_wrong_passwords(attacker, User(email="ajoutee@exemple.invalid"), PER_ACCOUNT)
    assert "Trop de tentatives" in sign_in(attacker, user).text


@pytest.mark.django_db
def test_email_spelling_variant_signs_in_without_adding_email(client, site):
    user = UserFactory(email="ines@exemple.invalid")
    client.post("/compte/login/", {"login": "ines@exemple.invali\uff44", "password": PASSWORD})
    assert is_signed_in(client) and user.emailaddress_set.count() == 1
