"""Tests of account e-mail addresses: a new one must be confirmed, and the former one is notified."""

from contextlib import nullcontext
from datetime import timedelta
from functools import partial
from unittest.mock import patch

import pytest
import time_machine
from allauth.account.adapter import get_adapter
from allauth.account.models import EmailAddress
from allauth.core.context import request_context
from django.core.cache import cache
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from association.people.models import ConsentPurpose, PersonEmail
from association.people.services import account_linking
from association.privacy.services.subjects import build_subject
from cms.backoffice.roles import Role
from cms.core import audit
from tests import factories
from tests.association.people.accounts.helpers import (
    PASSWORD,
    confirm_email,
    is_signed_in,
    reauthenticate,
    sign_in,
)
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.concurrency import run_race, without_locks
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

NEW = "anne.martin@clinique.invalid"


@shared_fixture
def user(site):
    return factories.UserFactory(email="anne.martin@chu.invalid", first_name="Anne", last_name="Martin")


@pytest.fixture
def anne(client, user):
    """Return Anne's client, signed in and just reauthenticated."""
    sign_in(client, user)
    reauthenticate(client)
    return client


def add(client, address=NEW):
    return client.post("/compte/email/", {"email": address, "action_add": ""})


def make_primary(client, address=NEW):
    return client.post("/compte/email/", {"email": address, "action_primary": ""})


@pytest.mark.parametrize(
    "data",
    [
        {"email": NEW, "action_add": ""},
        {"email": "anne.martin@chu.invalid", "action_primary": ""},
        {"email": "anne.martin@chu.invalid", "action_remove": ""},
    ],
)
def test_changing_emails_requires_reauthentication(client, user, data):
    sign_in(client, user)
    assert client.post("/compte/email/", data).headers["Location"].startswith("/compte/reauthenticate/")
    assert not EmailAddress.objects.filter(email=NEW).exists()


def test_reauthentication_expires(client, user):
    sign_in(client, user)
    reauthenticate(client)
    with time_machine.travel(timezone.now() + timedelta(minutes=6)):
        assert add(client).headers["Location"].startswith("/compte/reauthenticate/")


def test_new_email_applies_once_confirmed_and_former_is_notified(anne, user):
    add(anne)
    make_primary(anne)
    user.refresh_from_db()
    assert user.email == "anne.martin@chu.invalid"
    assert not is_signed_in_with(NEW)
    confirm_email(anne, NEW)
    cache.clear()
    assert is_signed_in_with(NEW)
    make_primary(anne)
    user.refresh_from_db()
    assert user.email == NEW
    notification = get_emails_to("anne.martin@chu.invalid")[-1]
    assert "L’adresse de votre compte a changé" in notification.subject
    assert NEW in notification.text


def is_signed_in_with(address):
    client = Client()
    client.post("/compte/login/", {"login": address, "password": PASSWORD})
    return is_signed_in(client)


def test_confirmed_email_is_added_to_person_record(anne, user):
    user.refresh_from_db()
    person = user.person
    add(anne)
    assert person.emails.count() == 1
    confirm_email(anne, NEW)
    assert person.emails.get(address=NEW).verified_at is not None


def test_email_confirmation_requires_post(anne, user):
    """A mail scanner that opens every link must confirm nothing."""
    add(anne)
    link = extract_link(get_emails_to(NEW)[0], "/compte/confirm-email/")
    assert "Confirmer mon adresse" in Client().get(link).text
    assert not EmailAddress.objects.get(email=NEW).verified


def test_confirmation_link_expires(anne, user):
    add(anne)
    with time_machine.travel(timezone.now() + timedelta(days=4)):
        page = Client().get(extract_link(get_emails_to(NEW)[0], "/compte/confirm-email/"))
        confirm_email(anne, NEW)
    assert "Ce lien n’est plus valable" in page.text
    assert not EmailAddress.objects.get(email=NEW).verified


def test_another_users_email_cannot_be_taken(anne, user):
    """The response is the same as for an unused address, and confirming it does not transfer it."""
    owner = factories.UserFactory(email=NEW)
    assert add(anne).status_code == 302
    confirm_email(anne, NEW)
    make_primary(anne)
    assert EmailAddress.objects.get(email=NEW, verified=True).user == owner
    user.refresh_from_db()
    assert user.email != NEW


def test_primary_email_cannot_be_removed(anne, user):
    anne.post("/compte/email/", {"email": user.email, "action_remove": ""})
    assert EmailAddress.objects.filter(user=user).count() == 1


def test_removed_email_cannot_sign_in(anne, user):
    add(anne)
    confirm_email(anne, NEW)
    anne.post("/compte/email/", {"email": NEW, "action_remove": ""})
    assert not is_signed_in_with(NEW)


def test_last_confirmed_email_is_kept_even_without_primary(anne, user):
    add(anne)
    user.emailaddress_set.update(primary=False)
    anne.post("/compte/email/", {"email": user.email, "action_remove": ""})
    assert user.emailaddress_set.filter(verified=True).exists()


def test_data_subject_excludes_unconfirmed_account_email(user):
    user.email = "victime@chu.invalid"
    user.save()
    assert build_subject(user=user).emails == ("anne.martin@chu.invalid",)


def test_member_supplied_email_does_not_override_verified_owner(user):
    PersonEmail.objects.create(
        person=factories.create_person(), address=user.email, source=PersonEmail.THIRD_PARTY_SOURCES[0]
    )
    assert build_subject(user=user).emails == (user.email,)


def test_password_reset_via_unconfirmed_email_removes_other_emails(user, rf):
    user.email = "victime@chu.invalid"
    request = rf.get("/")
    request.session = Client().session
    with request_context(request):
        get_adapter().set_password(user, "un autre mot de passe")
    assert not user.emailaddress_set.exists()


def test_adding_another_persons_email_does_not_use_their_rate_limit(anne, set_rate_limit):
    set_rate_limit("mailbox", "1/d/key")
    add(anne)
    add(anne)
    data = {"email": NEW, "password1": PASSWORD, "first_name": "Odile", "last_name": "Escande"}
    Client().post("/compte/signup/", data)
    assert (get_emails_to(NEW)[-1].kind, get_emails_to(NEW)[-1].state) == ("people.confirm_address", "queued")


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("locks", [True, False])
def test_email_is_not_removed_while_becoming_primary(anne, user, locks):
    EmailAddress.objects.create(user=user, email=NEW, verified=True)
    other = Client()
    writes = []
    as_primary = EmailAddress.set_as_primary
    other.cookies = anne.cookies
    remove = partial(other.post, "/compte/email/", {"email": NEW, "action_remove": ""})
    # The second request is refused or finds no row, so both writes run only without locks.
    with (
        nullcontext() if locks else without_locks(),
        patch.object(EmailAddress, "remove", lambda row: writes.append(row.delete())),
        patch.object(EmailAddress, "set_as_primary", lambda row: writes.append(row) or as_primary(row)),
    ):
        before = [(EmailAddress, "set_as_primary"), (EmailAddress, "remove")]
        run_race(partial(make_primary, anne), remove, before=before)
    assert len(writes) == (1 if locks else 2)


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
def test_concurrent_consent_form_and_sign_in_do_not_deadlock(anne, user):
    account_linking.link_by_verified_address(user=user)
    link_account = partial(account_linking.link_by_verified_address, user=user)
    data = {"purpose": ConsentPurpose.PUBLIC_PROFILE, "given": "yes"}
    post_consent = partial(anne.post, reverse("espace_consents"), data)
    # One request locks the account, the other the person.
    before = [(account_linking, "_lock_linked_person"), (audit, "record")]
    assert run_race(link_account, post_consent, before=before, patience=5) == ["done", "done"]
    assert user.person.consents.get().given


def test_saving_preferences_keeps_session_and_its_key(client, create_staff_user):
    sign_in(client, create_staff_user(Role.EDITOR_IN_CHIEF))
    theme = {"theme-theme": "dark", "theme-contrast": "system", "theme-density": "default"}
    data = {"name_email-first_name": "Anne", "name_email-last_name": "Martin"} | theme
    key = client.session.session_key
    assert client.post("/admin/account/", data).status_code == 302
    assert is_signed_in(client)
    assert client.session.session_key == key, "a copy of the cookie would become a session of its own"


def test_unattended_session_can_change_theme_but_not_name(client, create_staff_user):
    user = create_staff_user(Role.EDITOR_IN_CHIEF, first_name="Anne", last_name="Martin")
    sign_in(client, user)
    theme = {"theme-theme": "dark", "theme-contrast": "system", "theme-density": "default"}
    with time_machine.travel(timezone.now() + timedelta(hours=1)):
        responses = [
            client.post(
                "/admin/account/", theme | {"name_email-first_name": "Anne", "name_email-last_name": name}
            )
            for name in ("Martin", "Delmas")
        ]
    assert ["reauthenticate" in response.url for response in responses] == [False, True]
    user.refresh_from_db()
    assert user.last_name == "Martin"
