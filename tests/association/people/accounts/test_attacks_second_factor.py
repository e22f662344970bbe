"""Tests of the second factor: who needs one, what a partial sign-in reaches, and stolen codes."""

import time
from datetime import timedelta

import pytest
import time_machine
from allauth.core.context import request_context
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal import auth as totp
from django.core.cache import cache
from django.test import Client, RequestFactory
from django.utils import timezone

from association.people.models import User
from cms.backoffice.roles import Role
from tests.association.people.accounts.helpers import (
    SECRET,
    activate_totp,
    get_second_factors,
    get_totp_code,
    get_wrong_totp_code,
    give_recovery_codes,
    is_signed_in,
    reauthenticate,
    sign_in,
    sign_in_with_totp,
)
from tests.factories import UserFactory
from tests.project.routes import get_routes

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

AUTHENTICATE = "/compte/second-facteur/authenticate/"
#: The pages where the second factor is provided.
SIGNING_IN = (AUTHENTICATE, "/compte/second-facteur/webauthn/login/")


def asks_to_sign_in(client, path):
    return client.get(path).headers.get("Location", "").startswith("/compte/login/")


def test_password_without_code_gives_no_more_access_than_a_visitor_has(client, site):
    """The account pages know of the pending sign-in. For every other page, the session is anonymous."""
    paths = [
        route.pattern
        for route in get_routes()
        if route.pattern.startswith("/compte/") and not route.parameters
    ]
    protected = {path for path in ("/admin/", "/espace/", *paths) if asks_to_sign_in(Client(), path)}
    assert len(protected) > 15
    user = UserFactory(is_superuser=True)
    activate_totp(user)

    assert sign_in(client, user).headers["Location"] == AUTHENTICATE

    assert "_auth_user_id" not in client.session
    assert [path for path in sorted(protected - set(SIGNING_IN)) if not asks_to_sign_in(client, path)] == []


@pytest.mark.parametrize("role", [Role.TRAINING_MANAGER, None])
def test_back_office_requires_second_factor_setup(
    client, site, create_staff_user, require_second_factor, role
):
    user = create_staff_user(role) if role else UserFactory(is_superuser=True)
    sign_in(client, user)
    for path in ("/admin/", "/admin/pages/", "/admin/equipe/", "/admin/account/", "/admin/nowhere/"):
        assert client.get(path).headers["Location"] == "/compte/second-facteur/requis/"
        assert client.post(path).headers["Location"] == "/compte/second-facteur/requis/"
    page = client.get("/compte/second-facteur/requis/")
    assert "Protégez votre compte" in page.text


def test_header_cannot_disguise_back_office_path(client, site, create_staff_user, require_second_factor):
    """gunicorn takes a `SCRIPT_NAME: /x` header as the URL prefix; /x/admin/ must not skip the check."""
    client.force_login(create_staff_user(Role.NETWORK_ADMINISTRATOR))
    response = client.get("/admin/person/", {"export": "csv"}, SCRIPT_NAME="/x")
    assert response.headers["Location"] == "/compte/second-facteur/requis/"


def test_professional_needs_no_second_factor(client, site, require_second_factor):
    sign_in(client, UserFactory())
    assert is_signed_in(client)


ACTIVATE = "/compte/second-facteur/totp/activate/"


def set_up_totp(client):
    form = client.get(ACTIVATE).context["form"]
    return client.post(ACTIVATE, {"code": get_totp_code(form.secret)})


def test_factor_setup_right_after_sign_in_needs_no_password(
    client, site, create_staff_user, require_second_factor
):
    user = create_staff_user(Role.TRAINING_MANAGER)
    sign_in(client, user)
    codes_url = set_up_totp(client).headers["Location"]
    assert "totp" in get_second_factors(user)
    assert client.get(codes_url).status_code == 200, "the recovery codes are shown at once"
    assert client.get("/admin/").status_code == 200


def test_later_factor_setup_requires_password(client, site, create_staff_user, require_second_factor):
    """Whoever finds an unattended session must not be able to take over the account."""
    user = create_staff_user(Role.TRAINING_MANAGER)
    sign_in(client, user)
    with time_machine.travel(timezone.now() + timedelta(minutes=6), tick=True):
        assert client.get(ACTIVATE).headers["Location"].startswith("/compte/reauthenticate/")
        reauthenticate(client, then=ACTIVATE)
        set_up_totp(client)
    assert "totp" in get_second_factors(user)


def test_adding_another_factor_requires_reauthentication(client, site):
    """A factor was set up from another session; this one has only the password, which may be stolen."""
    user = UserFactory()
    sign_in(client, user)
    activate_totp(user)
    page = client.get("/compte/second-facteur/webauthn/add/")
    assert page.headers["Location"].startswith("/compte/")


def test_session_older_than_second_factor_must_verify_it(
    client, site, create_staff_user, require_second_factor
):
    """A session stolen before the owner set up the second factor must not open the back office."""
    user = create_staff_user(Role.TRAINING_MANAGER)
    older_client = Client()
    sign_in(older_client, user)
    activate_totp(user)
    assert sign_in_with_totp(user).get("/admin/").status_code == 200
    cache.clear()  # Forget the code just used, so that it is accepted again.
    assert (
        older_client.get("/admin/").headers["Location"].startswith("/compte/second-facteur/reauthenticate/")
    )
    older_client.post("/compte/second-facteur/reauthenticate/", {"code": get_totp_code()})
    assert older_client.get("/admin/").status_code == 200


@pytest.mark.django_db(transaction=True)
def test_password_only_session_cannot_read_recovery_codes(client, site):
    user = UserFactory()
    thief = Client()
    sign_in(thief, user)
    sign_in(client, user)
    reauthenticate(client)
    codes_url = set_up_totp(client).headers["Location"]
    reauthenticate(thief)
    assert thief.get(codes_url).headers["Location"].startswith("/compte/login/")
    assert client.get(codes_url).status_code == 200


def test_neighbour_password_failures_do_not_block_valid_code(client, site):
    """A whole hospital shares one IP address."""
    user = UserFactory()
    activate_totp(user)
    sign_in(client, user)
    for number in range(12):
        Client().post("/compte/login/", {"login": f"personne{number}@exemple.invalid", "password": "faux"})
    client.post(AUTHENTICATE, {"code": get_totp_code()})
    assert is_signed_in(client)


def test_removed_factor_no_longer_authenticates(client, site, create_staff_user, require_second_factor):
    """A session verified with a factor since deleted, perhaps an attacker's, must verify the new one."""
    user = create_staff_user(Role.TRAINING_MANAGER)
    sign_in(client, user)
    set_up_totp(client)
    assert client.get("/admin/").status_code == 200
    Authenticator.objects.filter(user=user).delete()
    activate_totp(user)
    assert client.get("/admin/").headers["Location"].startswith("/compte/second-facteur/reauthenticate/")


def test_last_factor_cannot_be_removed_when_required(site, create_staff_user, require_second_factor):
    user = create_staff_user(Role.TRAINING_MANAGER)
    activate_totp(user)
    client = sign_in_with_totp(user)
    reauthenticate(client)
    assert client.post("/compte/second-facteur/totp/deactivate/").status_code == 200
    assert "totp" in get_second_factors(user)


def test_professional_can_remove_second_factor(client, site):
    user = UserFactory()
    sign_in(client, user)
    activate_totp(user)
    reauthenticate(client)
    client.post("/compte/second-facteur/totp/deactivate/")
    assert get_second_factors(user) == set()


@pytest.mark.parametrize(("ahead", "enters"), [(-1, True), (1, True), (-3, False), (3, False)])
def test_totp_code_is_accepted_for_adjacent_periods_only(client, site, ahead, enters):
    user = UserFactory()
    activate_totp(user)
    sign_in(client, user)
    client.post(AUTHENTICATE, {"code": get_totp_code(ahead=ahead)})
    assert is_signed_in(client) is enters


def test_code_cannot_be_replayed(site):
    """allauth forgets a used code after 30 seconds; the clock tolerance would then allow a replay."""
    user = UserFactory()
    activate_totp(user)
    with time_machine.travel(timezone.now(), tick=False) as clock:
        totp_code = totp.format_hotp_value(totp.hotp_value(SECRET, int(time.time()) // 30 + 1))
        owner_client = Client()
        thief = Client()
        sign_in(owner_client, user)
        sign_in(thief, user)
        owner_client.post(AUTHENTICATE, {"code": totp_code})
        assert is_signed_in(owner_client)
        clock.shift(timedelta(seconds=35))
        thief.post(AUTHENTICATE, {"code": f"{totp_code[:3]} {totp_code[3:]}"})
        assert not is_signed_in(thief)


def test_code_guessing_is_rate_limited(site):
    """After five failures no code is checked, even the correct one, even from a new session."""
    user = UserFactory()
    activate_totp(user)
    client = Client()
    sign_in(client, user)
    for _ in range(5):
        client.post(AUTHENTICATE, {"code": get_wrong_totp_code()})
    response = client.post(
        AUTHENTICATE, {"code": get_totp_code()}
    )  # The correct code, sent after the lockout.
    assert response.status_code == 200
    assert not is_signed_in(client)
    second_client = Client()
    sign_in(second_client, user)
    second_client.post(AUTHENTICATE, {"code": get_totp_code()})
    assert not is_signed_in(second_client), "another session does not start the count again"


def test_recovery_code_is_single_use(site):
    user = UserFactory()
    activate_totp(user)
    first_code, second_code, *_ = give_recovery_codes(user)
    first = Client()
    second = Client()
    third = Client()
    for client, recovery_code, is_accepted in (
        (first, first_code, True),
        (second, first_code, False),
        (third, second_code, True),
    ):
        sign_in(client, user)
        client.post(AUTHENTICATE, {"code": recovery_code})
        assert is_signed_in(client) is is_accepted


def test_recovery_codes_alone_are_no_second_factor(client, site, create_staff_user, require_second_factor):
    user = create_staff_user(Role.TRAINING_MANAGER)
    sign_in(client, user)
    give_recovery_codes(user)
    assert client.get("/admin/").headers["Location"] == "/compte/second-facteur/requis/"


def test_recovery_codes_predating_first_factor_are_invalid(client, site):
    old_codes = give_recovery_codes(user := UserFactory())
    sign_in(client, user)
    reauthenticate(client)
    set_up_totp(client)
    new_codes = user.authenticator_set.get(type="recovery_codes").wrap().get_unused_codes()
    assert new_codes and not set(new_codes) & set(old_codes)


def test_secrets_are_not_stored_in_plain_text(site):
    user = UserFactory()
    stored = str(activate_totp(user).data)
    codes = give_recovery_codes(user)
    stored += str([value.data for value in user.authenticator_set.all()])
    assert SECRET not in stored
    assert not any(value in stored for value in codes)


def test_abandoned_sign_in_does_not_authenticate_next_one(site, create_staff_user, require_second_factor):
    """Factors verified for one account must not count for another account (allauth 65.20)."""
    attacker = UserFactory()
    victim = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    for user in (attacker, victim):
        activate_totp(user)
    client = sign_in_with_totp(attacker)
    client.post("/compte/logout/")
    sign_in(client, victim)
    assert not is_signed_in(client)
    assert client.get("/admin/").status_code == 302
    assert User.objects.filter(last_login__isnull=False).count() == 1


@pytest.mark.parametrize("has_another", [True, False])
def test_passkey_removal_ends_other_sessions_but_last_factor_is_kept(
    site, create_staff_user, require_second_factor, has_another
):
    user = create_staff_user(Role.TRAINING_MANAGER)
    activate_totp(user)
    other_client = sign_in_with_totp(user)
    cache.clear()
    client = sign_in_with_totp(user)
    reauthenticate(client)
    key = Authenticator.objects.create(user=user, type="webauthn", data={"name": "Clé", "credential": {}})
    if not has_another:
        Authenticator.objects.filter(type="totp").delete()
    response = client.post(f"/compte/second-facteur/webauthn/keys/{key.pk}/remove/")
    assert response.headers["Location"] == "/compte/second-facteur/webauthn/"
    assert ("webauthn" in get_second_factors(user), is_signed_in(other_client)) == (not has_another,) * 2


def test_cookie_or_code_stolen_during_setup_gives_no_access(client, site):
    user = UserFactory()
    thief = Client()
    sign_in(client, user)
    reauthenticate(client)
    cookie = client.session.session_key
    setup_code = get_totp_code(client.get(ACTIVATE).context["form"].secret)
    client.post(ACTIVATE, {"code": setup_code})
    assert is_signed_in(client) and client.session.session_key != cookie
    thief.post(sign_in(thief, user).url, {"code": setup_code})
    assert not is_signed_in(thief)


def test_attacker_with_password_cannot_exhaust_known_browser_attempts(site):
    user = UserFactory()
    owner_client = Client()
    attacker = Client()
    sign_in(owner_client, user)
    owner_client.post("/compte/logout/")
    activate_totp(user)
    sign_in(attacker, user)
    for _ in range(6):
        attacker.post(AUTHENTICATE, {"code": get_wrong_totp_code()})
    sign_in(owner_client, user)
    owner_client.post(AUTHENTICATE, {"code": get_totp_code()})
    assert is_signed_in(owner_client)


def test_new_recovery_codes_end_sessions_opened_with_old_ones(site, django_capture_on_commit_callbacks):
    user = UserFactory()
    activate_totp(user)
    thief = Client()
    owner_client = Client()
    for client, recovery_code in zip((thief, owner_client), give_recovery_codes(user), strict=False):
        sign_in(client, user)
        client.post(AUTHENTICATE, {"code": recovery_code})
    reauthenticate(owner_client)
    with request_context(RequestFactory().get("/")), django_capture_on_commit_callbacks(execute=True):
        owner_client.post("/compte/second-facteur/recovery-codes/generate/")
    assert (is_signed_in(thief), is_signed_in(owner_client)) == (False, True)
