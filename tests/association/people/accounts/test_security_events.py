"""Tests of the security log and of the alerts sent for unusual account activity."""

import json
import logging

import pytest
from django.core.cache import cache
from django.db import transaction
from django.test import Client

from association.people.accounts import second_factors
from association.people.services import staff as team
from association.privacy.services.erasure import erase_person
from cms.backoffice.roles import Role
from cms.mail.models import Message, State
from cms.ops.logs import JSONFormatter
from cms.security import alerts, security_log
from cms.security.models import SecurityEvent
from tests import factories
from tests.association.people.accounts.helpers import (
    CHOSEN,
    activate_totp,
    get_totp_code,
    get_wrong_totp_code,
    give_recovery_codes,
    reauthenticate,
    sign_in,
    sign_in_with_totp,
    sign_up,
)
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db

Kind = SecurityEvent.Kind
AUTHENTICATE = "/compte/second-facteur/authenticate/"
NEW = "une autre phrase de passe"


def get_event_kinds(user):
    return list(SecurityEvent.objects.filter(user=user).order_by("pk").values_list("kind", flat=True))


def bad_password(client, address):
    return client.post("/compte/login/", {"login": address, "password": "un faux mot de passe"})


def test_successful_and_failed_sign_ins_are_logged(client, site):
    user = UserFactory()
    bad_password(client, user.email)
    sign_in(client, user)
    assert get_event_kinds(user) == [Kind.ACCESS_REFUSED, Kind.SIGNED_IN]
    assert set(SecurityEvent.objects.values_list("ip", flat=True)) == {"127.0.0.1"}


def test_unknown_sign_in_identifier_is_not_stored(client, site):
    bad_password(client, "mon-mot-de-passe@exemple.invalid")
    event = SecurityEvent.objects.get()
    assert (event.kind, event.user, event.details) == (Kind.ACCESS_REFUSED, None, {})


def test_lockout_is_logged_once(client, site):
    user = UserFactory()
    for _ in range(8):
        bad_password(client, user.email)
    assert get_event_kinds(user) == [Kind.ACCESS_REFUSED] * 5 + [Kind.LOCKED_OUT]


def test_second_factor_attempts_are_logged(site):
    user = UserFactory()
    activate_totp(user)
    recovery, *_ = give_recovery_codes(user)
    for submitted_code in (get_wrong_totp_code(), get_totp_code(), recovery):
        client = Client()
        sign_in(client, user)
        client.post(AUTHENTICATE, {"code": submitted_code})
    assert get_event_kinds(user) == [
        Kind.FIRST_FACTOR_PASSED, Kind.FACTOR_REFUSED,
        Kind.FIRST_FACTOR_PASSED, Kind.FACTOR_PASSED, Kind.SIGNED_IN,
        Kind.FIRST_FACTOR_PASSED, Kind.RECOVERY_CODE_USED, Kind.SIGNED_IN,
    ]  # fmt: skip


def test_slow_code_guessing_blocks_attacker_but_not_owner(site):
    user = UserFactory()
    thief = Client()
    activate_totp(user)
    owner_client = sign_in_with_totp(user)
    sign_in(thief, user)
    for _ in range(30):
        cache.clear()  # Reset the rate limits, as if hours had passed.
        thief.post(AUTHENTICATE, {"code": get_wrong_totp_code()})
    assert get_emails_to(user.email)[0].subject == "Quelqu’un connaît peut-être votre mot de passe"
    assert (
        owner_client.post("/compte/second-facteur/reauthenticate/", {"code": get_totp_code()}).status_code
        == 302
    )
    assert "Trop de codes incorrects" in thief.post(AUTHENTICATE, {"code": get_totp_code(ahead=1)}).text


def test_adding_and_removing_second_factor_is_logged(client, site, monkeypatch):
    monkeypatch.setattr(transaction, "on_commit", lambda fn, **options: fn())  # allauth signals on commit.
    user = UserFactory()
    sign_in(client, user)
    assert "reauthenticate" in client.get("/compte/second-facteur/totp/activate/").url
    reauthenticate(client)
    form = client.get("/compte/second-facteur/totp/activate/").context["form"]
    client.post("/compte/second-facteur/totp/activate/", {"code": get_totp_code(form.secret)})
    reauthenticate(client)
    client.post("/compte/second-facteur/totp/deactivate/")
    assert {Kind.FACTOR_ADDED, Kind.FACTOR_REMOVED} <= set(get_event_kinds(user))


def test_password_reset_and_change_are_logged(client, site):
    user = UserFactory()
    client.post("/compte/password/reset/", {"email": user.email})
    path = extract_link(get_emails_to(user.email)[-1], "/compte/password/reset/key/")
    form = client.get(path).headers["Location"]
    client.post(form, {"password1": NEW, "password2": NEW})
    sign_in(client, user, NEW)
    client.post(
        "/compte/password/change/", {"oldpassword": NEW, "password1": NEW + "s", "password2": NEW + "s"}
    )
    kinds = get_event_kinds(user)
    assert kinds[:2] == [Kind.PASSWORD_RESET_REQUESTED, Kind.PASSWORD_RESET_DONE]
    assert Kind.PASSWORD_CHANGED in kinds


def test_role_and_account_events_record_the_actor(client, site, create_staff_user):
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    colleague = UserFactory()
    factories.create_person(user=colleague)
    sign_in(Client(), colleague)
    client.force_login(administrator)
    reauthenticate(client)
    client.post(f"/admin/equipe/{colleague.pk}/role/", {"role": Role.TRAINING_MANAGER, "start_on": ""})
    client.post(f"/admin/equipe/{colleague.pk}/fermer/")
    events = SecurityEvent.objects.filter(user=colleague, actor=administrator)
    grant_event = events.get(kind=Kind.ROLE_GRANTED)
    assert grant_event.details == {"role": Role.TRAINING_MANAGER.label}
    assert {Kind.ROLE_ENDED, Kind.SESSIONS_ENDED, Kind.ACCOUNT_CLOSED} <= set(
        events.values_list("kind", flat=True)
    )
    sign_in(Client(), colleague)
    assert get_event_kinds(colleague)[-1] == Kind.ACCESS_REFUSED


def test_removal_from_role_group_is_logged(create_staff_user):
    user = create_staff_user(Role.TRAINING_MANAGER)
    user.role_assignments.all().delete()
    user.groups.clear()
    assert get_event_kinds(user) == [Kind.ROLE_GRANTED, Kind.ROLE_ENDED]
    assert not team.get_expired_role_groups(user)


def test_only_new_browser_triggers_notification(site):
    user = UserFactory()
    known_browser = Client()
    for _ in range(2):
        sign_in(known_browser, user)
        known_browser.post("/compte/logout/")
    assert get_emails_to(user.email) == []
    windows = "Mozilla/5.0 (Windows NT 10.0; Win64; x64; rv:140.0) Gecko/20100101 Firefox/140.0"
    for _ in range(3):
        sign_in(Client(headers={"user-agent": windows}), user)
    (message,) = get_emails_to(user.email)
    assert message.subject == "Nouvelle connexion à votre compte"
    assert "Firefox sur Windows" in message.text
    assert "Ce n’est pas vous" in message.text
    sign_in(Client(REMOTE_ADDR="203.0.113.9"), user)
    assert len(get_emails_to(user.email)) == 2, "from elsewhere, it is told even within the hour"


def test_personal_data_export_is_logged(client, site):
    """Somebody who stole a session would take that file first."""
    user = UserFactory()
    sign_in(client, user)
    reauthenticate(client)
    assert client.get("/espace/donnees/telecharger/").status_code == 200
    assert get_event_kinds(user)[-1] == Kind.EXPORTED


def test_repeated_failures_alert_owner_and_administrators_once(site, create_staff_user, monkeypatch):
    monkeypatch.setattr(alerts, "ACCOUNT_FAILURE_THRESHOLD", 3)
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    user = UserFactory()
    for number in range(alerts.ACCOUNT_FAILURE_THRESHOLD + 1):
        bad_password(Client(REMOTE_ADDR=f"203.0.113.{number}"), user.email)
    (owner_alert,) = get_emails_to(user.email)
    assert owner_alert.subject == "Quelqu’un essaie de se connecter à votre compte"
    (administrator_alert,) = get_emails_to(administrator.email)
    assert str(user) in administrator_alert.subject


def test_repeated_failures_from_one_ip_alert_administrators(site, create_staff_user, monkeypatch):
    monkeypatch.setattr(alerts, "IP_FAILURE_THRESHOLD", 3)
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    for number in range(alerts.IP_FAILURE_THRESHOLD + 2):
        bad_password(Client(REMOTE_ADDR="203.0.113.9"), f"inconnu{number}@exemple.invalid")
    (alert,) = get_emails_to(administrator.email)
    assert "203.0.113.9" in alert.text


def test_log_has_one_line_per_event_without_name_or_email(
    client, site, caplog, django_capture_on_commit_callbacks
):
    user = UserFactory()
    caplog.set_level(logging.INFO, logger="maillage.security")
    with django_capture_on_commit_callbacks(execute=True):
        bad_password(client, user.email)
    (record,) = (record for record in caplog.records if record.name == "maillage.security")
    text = JSONFormatter().format(record)
    line = json.loads(text)
    assert (line["event"], line["account"], line["ip"]) == ("refused", user.pk, "127.0.0.1")
    assert user.email not in text
    assert user.last_name not in text


def test_export_event_keeps_account_id_after_erasure(db):
    user = UserFactory()
    security_log.record(Kind.EXPORTED, user=user, people=500, path="/admin/person/")
    Message.objects.update(state=State.ACCEPTED)  # The alert has been sent.
    user_id = user.pk
    erase_person(user=user)
    event = SecurityEvent.objects.get(kind=Kind.EXPORTED)
    assert (event.person_count, event.user) == (500, None)
    assert event.details == {"path": "/admin/person/", "account": user_id, "told": 500}


def test_failures_from_one_ipv6_network_are_counted_together(site, create_staff_user, rf):
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    for host in range(alerts.IP_FAILURE_THRESHOLD):
        security_log.record(Kind.ACCESS_REFUSED, request=rf.get("/", REMOTE_ADDR=f"2001:db8:1:2::{host + 1}"))
    assert "100 connexions refusées" in get_emails_to(administrator.email)[-1].subject


def test_reauthentication_is_logged_once(client):
    user = UserFactory()
    client.force_login(user)
    for _ in range(3):
        reauthenticate(client)
    assert SecurityEvent.objects.get(user=user, kind=Kind.FIRST_FACTOR_PASSED).details == {"again": True}


def test_correct_password_of_unconfirmed_account_is_logged(client):
    sign_up(Client(), "anne@essai.invalid")
    client.post("/compte/login/", {"login": "anne@essai.invalid", "password": CHOSEN})
    assert SecurityEvent.objects.get().kind == Kind.FIRST_FACTOR_PASSED


@pytest.mark.parametrize("by", ["", "/compte/reauthenticate/%3Fnext="])
def test_reset_email_to_unknown_address_does_not_leak_invitation_key(client, site, by):
    page = f"/compte/password/reset/?next={by}/compte/invitation/SECRET/"
    client.post(page, {"email": "autre@essai.invalid"})
    (message,) = get_emails_to("autre@essai.invalid")
    assert "SECRET" not in extract_link(message, "/compte/signup/")


def test_user_erased_during_sign_in_is_refused_and_logged_anonymously(client, site, monkeypatch):
    user = UserFactory()
    still_opens = second_factors.is_sign_in_still_valid

    def erased_meanwhile(request):
        erase_person(user=user)
        return still_opens(request)

    monkeypatch.setattr(second_factors, "is_sign_in_still_valid", erased_meanwhile)
    assert sign_in(client, user).url == "/compte/login/"
    assert SecurityEvent.objects.get(kind=Kind.ACCESS_REFUSED).user_id is None
