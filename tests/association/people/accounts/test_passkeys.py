"""Tests that a passkey signs in only its owner, on this site, once per challenge."""

import json

import pytest
from allauth.mfa.models import Authenticator
from django.test import Client
from fido2 import cbor
from fido2.utils import websafe_decode, websafe_encode

from cms.backoffice.roles import Role
from tests.association.people.accounts.helpers import is_signed_in, reauthenticate, sign_in
from tests.association.people.accounts.passkeys import (
    ADD,
    Passkey,
    get_registration_challenge,
    get_sign_in_challenge,
    post_credential,
    register_passkey,
)
from tests.factories import UserFactory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def user(site):
    return UserFactory()


@shared_fixture
def passkey(user):
    """Return a passkey registered on the user's account."""
    return added(user)


def added(user, **how):
    client = Client()
    key = Passkey(user, **how)
    sign_in(client, user)
    reauthenticate(client)
    register_passkey(client, key)
    return key


def test_a_passkey_alone_signs_in_and_opens_the_back_office(site, create_staff_user, require_second_factor):
    key = added(create_staff_user(Role.TRAINING_MANAGER))
    client = Client()
    post_credential(client, key.signed(get_sign_in_challenge(client)))
    assert client.get("/admin/").status_code == 200


def test_replayed_assertion_is_refused(passkey):
    client = Client()
    thief = Client()
    assertion = passkey.signed(get_sign_in_challenge(client))
    post_credential(client, assertion)
    assert is_signed_in(client)
    client.post("/compte/logout/")
    get_sign_in_challenge(thief)
    for replaying in (client, thief, Client()):
        post_credential(replaying, assertion)
        assert not is_signed_in(replaying)


@pytest.mark.parametrize(
    "origin",
    [
        "https://ailleurs.invalid",
        "http://testserver",
        "https://blog.testserver",
        "https://testserver:8443",
        "https://[",
    ],
)
def test_assertion_for_another_site_is_refused(passkey, origin):
    client = Client()
    post_credential(client, passkey.signed(get_sign_in_challenge(client), origin=origin))
    assert not is_signed_in(client)


def test_passkey_cannot_sign_in_to_another_account(passkey, user):
    other = UserFactory()
    client = Client()
    other_passkey = added(other)
    other_passkey.holder = passkey.holder
    post_credential(client, other_passkey.signed(get_sign_in_challenge(client)))
    assert not is_signed_in(client)


def test_passkey_without_user_verification_cannot_replace_password(user):
    client = Client()
    key = Passkey(user, verifies=False)
    sign_in(client, user)
    reauthenticate(client)
    credential = json.dumps(key.created(get_registration_challenge(client)))
    client.post(ADD, {"name": "Clé", "credential": credential})
    assert Authenticator.objects.filter(user=user, type="webauthn").exists()
    client = Client()
    post_credential(client, key.signed(get_sign_in_challenge(client)))
    assert not is_signed_in(client)


def test_removed_passkey_is_refused(passkey, user):
    key = Authenticator.objects.get(user=user, type="webauthn")
    url = f"/compte/second-facteur/webauthn/keys/{key.pk}/remove/"
    stranger = Client()
    client = Client()
    sign_in(stranger, UserFactory())
    reauthenticate(stranger)
    assert stranger.post(url).status_code == 404
    post_credential(client, passkey.signed(get_sign_in_challenge(client)))
    reauthenticate(client)
    client.post(url)
    assert not Authenticator.objects.filter(pk=key.pk).exists()
    client = Client()
    post_credential(client, passkey.signed(get_sign_in_challenge(client)))
    assert not is_signed_in(client)


@pytest.mark.parametrize(
    "credential_json",
    [None, 1, "x", [], {}, {"response": 1}, {"response": {}}, {"response": {"userHandle": "AAAA"}},
     {"id": "a", "rawId": "a", "type": "public-key", "response": {"userHandle": 3}}],
)  # fmt: skip
def test_malformed_credential_redirects_without_server_error(site, credential_json):
    client = Client()
    get_sign_in_challenge(client)
    assert post_credential(client, credential_json).status_code == 302


@pytest.mark.parametrize("field", ["userHandle", "authenticatorData", "signature", "clientDataJSON"])
@pytest.mark.slow
def test_credential_with_invalid_field_is_refused(passkey, settings, field):
    settings.ACCOUNT_RATE_LIMITS = False  # A limit reached would refuse the next values unread.
    for value in (None, 1, "", "AAAA", "é", "A" * 400):
        client = Client()
        credential = passkey.signed(get_sign_in_challenge(client))
        credential["response"][field] = value
        assert post_credential(client, credential).status_code == 302, value
        assert not is_signed_in(client), value


@pytest.mark.parametrize("field", ["userHandle", "authenticatorData", "signature", "clientDataJSON"])
def test_integer_is_not_allocated_as_bytes(passkey, field):
    client = Client()
    credential = passkey.signed(get_sign_in_challenge(client))
    credential["response"][field] = 10**17
    assert post_credential(client, credential).status_code == 302


@pytest.mark.parametrize("field", ["challenge", "origin", "type"])
def test_integer_in_client_data_is_not_allocated_as_bytes(passkey, field):
    client = Client()
    credential = passkey.signed(get_sign_in_challenge(client))
    client_data = json.loads(websafe_decode(credential["response"]["clientDataJSON"])) | {field: 10**17}
    credential["response"]["clientDataJSON"] = websafe_encode(json.dumps(client_data).encode())
    assert post_credential(client, credential).status_code == 302


@pytest.mark.parametrize(
    "attestation", [10**17, websafe_encode(cbor.encode({"fmt": "none", "attStmt": {}, "authData": 10**17}))]
)
def test_integer_in_registration_is_not_allocated_as_bytes(user, attestation):
    client = Client()
    sign_in(client, user)
    reauthenticate(client)
    credential = Passkey(user).created(get_registration_challenge(client))
    credential["response"]["attestationObject"] = attestation
    page = client.post(ADD, {"name": "Clé", "credential": json.dumps(credential)})
    assert page.context["form"].errors["credential"] == ["Cette clé n’est pas lisible."]


def test_deeply_nested_payload_is_refused(client, site):
    response = client.post("/compte/second-facteur/webauthn/login/", {"credential": "[" * 5000})
    assert response.status_code < 500
    assert not is_signed_in(client)


def test_passkeys_per_account_are_capped(user, passkey, monkeypatch):
    monkeypatch.setattr("association.people.accounts.forms.MAX_PASSKEYS", 2)
    client = Client()
    post_credential(client, passkey.signed(get_sign_in_challenge(client)))
    reauthenticate(client)
    for _ in range(2):
        register_passkey(client, Passkey(user))
    assert Authenticator.objects.filter(user=user, type="webauthn").count() == 2


def test_second_factor_key_cannot_sign_in_alone(user):
    client = Client()
    key = Passkey(user)
    other_client = Client()
    sign_in(client, user)
    reauthenticate(client)
    client.post(
        ADD, {"name": "Clé", "credential": json.dumps(key.created(get_registration_challenge(client)))}
    )
    assert Authenticator.objects.filter(type="webauthn").exists()
    post_credential(other_client, key.signed(get_sign_in_challenge(other_client)))
    assert not is_signed_in(other_client)


@pytest.mark.parametrize("odd", ["\x00", "\ud800", float("nan")], ids=ascii)
def test_passkey_with_unstorable_data_is_refused(client, user, odd):
    sign_in(client, user)
    reauthenticate(client)
    credential = Passkey(user).created(get_registration_challenge(client)) | {"more": odd}
    assert client.post(ADD, {"name": "Clé", "credential": json.dumps(credential)}).status_code == 200
    assert not Authenticator.objects.exists()


def test_concurrent_replay_opens_one_session(passkey):
    client = Client()
    thief = Client()
    assertion = passkey.signed(get_sign_in_challenge(client))
    copy = thief.session  # The session as the second request read it, before the first one ended.
    copy.update(dict(client.session))
    copy.save()
    post_credential(client, assertion)
    post_credential(thief, assertion)
    assert (is_signed_in(client), is_signed_in(thief)) == (True, False)
