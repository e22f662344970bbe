"""Tests that a request started before access was revoked does not restore it."""

from unittest.mock import Mock

import pytest
from allauth.account.adapter import get_adapter
from allauth.core.context import request_context
from allauth.core.exceptions import ImmediateHttpResponse
from allauth.mfa.models import Authenticator
from allauth.usersessions.models import UserSession
from django.contrib.auth.models import Group
from django.contrib.auth.signals import user_logged_in
from django.core.exceptions import PermissionDenied

from association.people.accounts import middleware
from association.people.models import User
from association.people.services.account_recovery import recover_account
from association.people.services.invitations import invite
from cms.backoffice.roles import Role
from tests.association.people.accounts.helpers import (
    CHOSEN,
    activate_totp,
    get_totp_code,
    is_signed_in,
    sign_in,
)
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    "meanwhile",
    [{"is_active": False}, {"is_superuser": False}, {"password": "!"}, {"email": "elle@chu.invalid"}],
    ids=lambda change: next(iter(change)),
)
def test_saving_stale_user_does_not_undo_security_changes(meanwhile):
    stale_user = User.objects.get(pk=UserFactory(is_superuser=True).pk)
    User.objects.update(**meanwhile)
    stale_user.first_name = "Anne"
    for _ in range(2):
        stale_user.save()
    assert User.objects.filter(first_name="Anne", **meanwhile).exists()


def test_deliberate_changes_are_always_saved():
    user = User.objects.get(pk=UserFactory().pk)
    for is_active in (False, True):
        user.is_active = is_active
        user.save()
        assert User.objects.get().is_active is is_active
    User.objects.update(is_active=False)
    user.refresh_from_db()
    user.is_active = True
    user.save()
    assert User.objects.get().is_active


def test_attacker_password_change_finishing_after_reset_is_refused(rf):
    stale_user = User.objects.get(pk=UserFactory().pk)
    User.objects.update(password="hers")
    request = rf.post("/")
    request._messages = Mock()
    with request_context(request), pytest.raises(ImmediateHttpResponse):
        get_adapter().set_password(stale_user, CHOSEN)
    assert User.objects.get().password == "hers"


@pytest.fixture
def meanwhile():
    """Return a function that schedules a callback after a sign-in check, before session tracking."""
    callbacks = []

    def run(**signal):
        for callback in callbacks:
            callback()

    user_logged_in.connect(run)
    yield callbacks.append
    user_logged_in.disconnect(run)


def test_password_sign_in_racing_first_factor_setup_is_refused(client, site, meanwhile):
    user = UserFactory()
    meanwhile(lambda: Authenticator.objects.bulk_create([Authenticator(user=user, type="webauthn", data={})]))
    assert sign_in(client, user).url == "/compte/login/"
    assert not is_signed_in(client)


def test_factor_removed_during_sign_in_is_refused(client, site, meanwhile):
    activate_totp(user := UserFactory())
    meanwhile(Authenticator.objects.all().delete)
    sign_in(client, user)
    assert (
        client.post("/compte/second-facteur/authenticate/", {"code": get_totp_code()}).url == "/compte/login/"
    )
    assert not is_signed_in(client)


def test_intruder_adds_no_invitation_passkey_or_card_during_reset(client, rf, create_staff_user, florence):
    request = rf.post("/")
    role = Role.NETWORK_ADMINISTRATOR
    request.user = (victim := create_staff_user(role))
    request.session = client.session
    recover_account(user=victim, confirmed_addresses=[victim.email], by=florence)
    with pytest.raises(PermissionDenied):
        invite(email="intrus@ailleurs.invalid", first_name="", last_name="Intrus", roles=[role], by=victim)
    for rows, values in (
        (victim.authenticator_set, {"type": "webauthn", "data": {}}),
        (victim.socialaccount_set, {"provider": "psc", "uid": "810003456786"}),
    ):
        with request_context(request), pytest.raises(PermissionDenied):
            rows.create(**values)
        assert not rows.exists()


PUT_OUT = {
    "reset": lambda: User.objects.update(password="!"),
    "demoted": lambda: User.objects.update(is_superuser=False),
    "signed out": lambda: UserSession.objects.all().delete(),
}


@pytest.mark.parametrize("how", PUT_OUT)
@pytest.mark.parametrize(
    "path", ["/admin/bulk/people/user/assign_role/", "/admin/groups/new/", "/compte/email/"]
)
def test_in_flight_form_grants_no_role_or_email(client, site, monkeypatch, path, how):
    accomplice = UserFactory()
    sign_in(client, UserFactory(is_superuser=True))
    monkeypatch.setattr(
        middleware, "reauthenticate_for_account_change", lambda request: PUT_OUT[how]() and None
    )
    form = {"role": Group.objects.create(name="Tout").pk, "email": "lui@ailleurs.invalid", "action_add": ""}
    assert client.post(f"{path}?id={accomplice.pk}", form).status_code == 403
    assert not accomplice.groups.exists()
