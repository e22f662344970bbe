"""Tests of DATA_KEY rotation: second factors are re-encrypted and opt-outs still apply."""

import pytest
from django.core.management import call_command
from django.test import Client

from cms.core.errors import BusinessRuleError
from cms.security.models import SecurityEvent
from newsletter.audiences.models import Suppression
from newsletter.audiences.services.suppression_list import get_suppression_reason, suppress
from tests.association.people.accounts.helpers import (
    activate_totp,
    get_totp_code,
    give_recovery_codes,
    is_signed_in,
    sign_in,
)
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db

AUTHENTICATE = "/compte/second-facteur/authenticate/"
CODES = "/compte/second-facteur/recovery-codes/"
NEW = "the data key drawn after a leak"


@pytest.fixture
def change_key(settings):
    """Return a function that replaces DATA_KEY; with `keeps_old_key=True` the old key becomes a fallback."""

    def change(*, keeps_old_key):
        settings.DATA_KEY, settings.DATA_KEY_FALLBACKS = NEW, [settings.DATA_KEY] if keeps_old_key else []

    return change


def sign_in_with_totp_code(user, given):
    client = Client()
    sign_in(client, user)
    client.post(AUTHENTICATE, {"code": given})
    return is_signed_in(client)


def test_second_factors_are_reencrypted_and_need_only_new_key(site, settings, change_key, capsys):
    user = UserFactory()
    activate_totp(user)
    recovery = give_recovery_codes(user)
    change_key(keeps_old_key=True)
    assert sign_in_with_totp_code(user, recovery[0])
    call_command("rotate_key")
    assert "2 seconds facteurs" in capsys.readouterr().out
    settings.DATA_KEY_FALLBACKS = []
    assert sign_in_with_totp_code(user, recovery[1])
    assert sign_in_with_totp_code(user, get_totp_code())


def test_unreadable_totp_secret_keeps_recovery_codes(site, change_key):
    user = UserFactory()
    activate_totp(user)
    change_key(keeps_old_key=False)
    recovery = give_recovery_codes(user)
    client = Client()
    sign_in(client, user)
    response = client.post(AUTHENTICATE, {"code": get_totp_code()})
    assert response.status_code == 200
    assert "ne peuvent plus être vérifiés" in response.text
    assert sign_in_with_totp_code(user, recovery[0])


def test_unreadable_recovery_codes_are_regenerated(site, change_key):
    user = UserFactory()
    client = Client()
    sign_in(client, user)
    activate_totp(user)
    give_recovery_codes(user)
    change_key(keeps_old_key=False)
    client.post("/compte/reauthenticate/", {"password": "un mot de passe de test", "next": CODES})
    for path in (f"{CODES}download/", CODES):
        assert client.get(path).headers["Location"] == f"{CODES}generate/"
    assert client.get(f"{CODES}generate/").status_code == 200
    assert client.post(f"{CODES}generate/").status_code == 302
    assert client.get(CODES).status_code == 200


def test_undecryptable_factors_are_reported_then_removed_on_request(site, change_key, capsys):
    user = UserFactory()
    activate_totp(user)
    change_key(keeps_old_key=False)
    call_command("rotate_key")
    assert "Aucune clé connue ne permet de lire 1 second facteur." in capsys.readouterr().out
    assert user.authenticator_set.exists()
    call_command("rotate_key", "--forget", "unreadable")
    assert not user.authenticator_set.exists()
    assert SecurityEvent.objects.filter(user=user, kind=SecurityEvent.Kind.FACTOR_REMOVED).exists()


def test_opt_out_survives_key_rotation(change_key):
    suppress(address="non@exemple.invalid", reason="objection")
    change_key(keeps_old_key=True)
    assert get_suppression_reason("non@exemple.invalid") == "objection"
    suppress(address="jamais@exemple.invalid", reason="objection")
    assert get_suppression_reason("jamais@exemple.invalid") == "objection"


def test_unmatchable_opt_outs_raise_an_error(change_key, monkeypatch):
    from cms.ops.jobs import health
    from newsletter.audiences.services.suppression_list import check_suppression_key

    suppress(address="non@exemple.invalid", reason="objection")
    check_suppression_key()
    change_key(keeps_old_key=False)
    with pytest.raises(BusinessRuleError, match="DATA_KEY_FALLBACKS"):
        check_suppression_key()
    with pytest.raises(BusinessRuleError, match="DATA_KEY_FALLBACKS"):
        suppress(address="autre@exemple.invalid", reason="objection")
    assert health.run_health_checks()["checks"]["objections"] == {"ok": False, "unknowable": 1}
    assert Suppression.objects.count() == 1
