"""Invitations to join the staff, from their sending to their acceptance."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import AnonymousUser
from django.utils import timezone

from association.people.models import Invitation, PersonEmail, User
from association.people.services import invitations, staff
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.security.models import SecurityEvent
from tests.association.people.accounts.helpers import CHOSEN
from tests.association.people.services.helpers import (
    MANAGER,
    NOTICE,
    add_address,
    create_account_holder,
    create_invitation,
    create_staff,
    get_addresses,
    get_security_events,
    has_session,
    open_session,
    reload,
)
from tests.association.row_factories import days_from_today
from tests.clock import advance_clock
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.effects import record_effects
from tests.factories import UserFactory, create_person
from tests.shared_fixtures import shared_fixture

EMAIL = "lea@reseau.invalid"
FORMER = "ancien@ailleurs.invalid"
LEA = {"email": EMAIL, "first_name": "Léa", "last_name": "Fabre", "roles": [MANAGER]}
Kind = SecurityEvent.Kind


def read_key(message):
    return extract_link(message, "/compte/invitation/").split("/")[-2]


@shared_fixture
def invitation(florence):
    return invitations.invite(by=florence, roles_end_on=days_from_today(30), **LEA)


@shared_fixture
def key(invitation):
    return read_key(get_emails_to(EMAIL)[-1])


def test_invitation_is_sent_to_the_colleague_alone_and_stores_no_key(florence):
    create_invitation(florence)
    create_invitation(florence, EMAIL, accepted_at=timezone.now())
    create_invitation(florence, EMAIL, revoked_at=timezone.now())

    with record_effects() as effects:
        invitation = invitations.invite(by=florence, **LEA | {"email": EMAIL.upper()})

    assert (effects.actions, effects.emails) == (["people.invite"], [("people.invitation", EMAIL)])
    key = read_key(effects.messages[0])
    assert invitations.find_invitation(key) == invitation
    assert key not in str(Invitation.objects.values().get(pk=invitation.pk))
    assert EMAIL not in str(effects.entries[0].data)
    assert Kind.INVITED in get_security_events(florence)


@pytest.mark.parametrize(
    ("values", "refusal"),
    [
        ({"roles": []}, "au moins un rôle"),
        ({"roles_end_on": days_from_today(0)}, "déjà passée"),
        ({"email": "max@\uff08a\uff09chu.invalid"}, "pas valable"),
        ({"email": "florence@reseau.invalid"}, "vous-même"),
        ({"email": EMAIL.upper()}, "déjà en attente"),
    ],
)
def test_invitation_is_refused(florence, invitation, values, refusal):
    with pytest.raises(BusinessRuleError, match=refusal):
        invitations.invite(by=florence, **LEA | values)


def test_only_an_administrator_sends_resends_or_revokes(invitation):
    manager = create_staff(MANAGER)

    with pytest.raises(BusinessRuleError, match="rôle plus élevé"):
        invitations.invite(by=manager, **LEA | {"email": FORMER})
    for act in (invitations.resend_invitation, invitations.revoke_invitation):
        with pytest.raises(BusinessRuleError, match="rôle plus élevé"):
            act(invitation=invitation, by=manager)


def test_link_opens_its_own_invitation_for_seven_days(invitation, key):
    advance_clock(timedelta(days=7, minutes=-1))
    assert invitations.find_invitation(key) == invitation
    assert invitations.find_invitation("une autre") is None

    advance_clock(timedelta(minutes=2))
    assert invitations.find_invitation(key) is None


@pytest.mark.parametrize(("column", "refusal"), [("accepted_at", "acceptée"), ("revoked_at", "annulée")])
def test_settled_invitation_allows_nothing_more(florence, invitation, key, column, refusal):
    Invitation.objects.update(**{column: timezone.now()})

    assert invitations.find_invitation(key) is None
    with pytest.raises(BusinessRuleError, match="plus valable"):
        invitations.accept_invitation(key=key, password=CHOSEN)
    for act in (invitations.resend_invitation, invitations.revoke_invitation):
        with pytest.raises(BusinessRuleError, match=refusal):
            act(invitation=invitation, by=florence)


@pytest.mark.parametrize("column", ["accepted_at", "revoked_at", "key_hash"])
def test_invitation_settled_or_resent_while_waiting_for_the_lock_is_refused(key, monkeypatch, column):
    monkeypatch.setattr(staff, "lock_staff", lambda: Invitation.objects.update(**{column: timezone.now()}))

    with pytest.raises(BusinessRuleError, match="plus valable"):
        invitations.accept_invitation(key=key, password=CHOSEN)


def test_resent_invitation_has_a_new_link_and_answers_to_its_new_sender(invitation, key):
    colleague = create_staff()

    with record_effects() as effects:
        invitations.resend_invitation(invitation=invitation, by=colleague)

    assert (effects.actions, effects.emails) == (["people.invite_again"], [("people.invitation", EMAIL)])
    assert invitations.find_invitation(key) is None
    assert invitations.find_invitation(read_key(effects.messages[0])).invited_by == colleague


def test_revoked_invitation_opens_nothing(florence, invitation, key):
    with record_effects() as effects:
        invitations.revoke_invitation(invitation=invitation, by=florence)

    assert invitations.find_invitation(key) is None
    assert (effects.actions, effects.emails) == (["people.revoke_invitation"], [])


def test_address_belongs_to_the_account_that_signs_in_with_it_or_has_verified_it(invitation):
    user = UserFactory(verified=False)
    added = user.emailaddress_set.create(email=EMAIL)
    other = UserFactory()

    assert invitations.has_account(user.email)
    assert not invitations.has_account(EMAIL)
    assert not invitations.is_addressed_to(invitation, user)

    added.verified = True
    added.save()

    assert invitations.has_account(EMAIL)
    visitors = [user, other, AnonymousUser()]
    assert [invitations.is_addressed_to(invitation, visitor) for visitor in visitors] == [True, False, False]


def test_accepted_invitation_opens_an_account_with_its_roles_and_a_record(invitation, key):
    stranger = UserFactory()
    stranger.emailaddress_set.create(email=EMAIL)

    with record_effects() as effects:
        user = reload(invitations.accept_invitation(key=key, password=CHOSEN))

    assert (user.email, user.check_password(CHOSEN), str(user)) == (EMAIL, True, "Léa Fabre")
    assert user.emailaddress_set.get().verified
    assert list(user.role_assignments.values_list("role", "end_on")) == [(MANAGER, days_from_today(30))]
    assert user.person.preferred_email == EMAIL
    assert reload(invitation).accepted_by == user
    assert Kind.INVITATION_ACCEPTED in get_security_events(user)
    assert (effects.actions, effects.emails) == (["people.grant_role", "people.link_account"], [])


def test_predecessor_loses_the_invited_address_and_is_told(key):
    predecessor = UserFactory(email=FORMER)
    predecessor.emailaddress_set.create(email=EMAIL, verified=True)

    with record_effects() as effects:
        user = invitations.accept_invitation(key=key, password=CHOSEN)

    assert (staff.get_roles(user), staff.get_roles(predecessor)) == ({MANAGER}, set())
    assert predecessor.emailaddress_set.get().email == FORMER
    assert effects.emails == [(NOTICE, FORMER)]


def test_invitation_opens_no_second_account_at_one_address(key):
    UserFactory(email=EMAIL)

    with pytest.raises(BusinessRuleError, match="existe déjà"):
        invitations.accept_invitation(key=key, password=CHOSEN)


def test_staff_password_must_be_long(key):
    with pytest.raises(BusinessRuleError, match="au moins 15"):
        invitations.accept_invitation(key=key, password="quatorzelettre")


@pytest.mark.parametrize("is_deleted", [False, True])
def test_invitation_is_void_once_its_sender_cannot_grant_its_roles(florence, key, is_deleted):
    if is_deleted:
        florence.delete()
    else:
        florence.role_assignments.update(end_on=days_from_today(0))

    with pytest.raises(BusinessRuleError, match="ne peut plus attribuer"):
        invitations.accept_invitation(key=key, password=CHOSEN)

    assert not User.objects.filter(email=EMAIL).exists()


def test_joining_with_an_account_removes_every_other_way_into_it(key):
    person = create_account_holder(FORMER)
    user = person.user
    user.emailaddress_set.create(email=EMAIL, verified=True)
    user.authenticator_set.create(type="totp", data={})
    user.socialaccount_set.create(provider="equipe", uid="1")
    open_session(user)
    verified = {"verified_at": timezone.now()}
    add_address(person, "ajoutee@ailleurs.invalid", PersonEmail.FROM_SPACE, **verified)
    add_address(person, "en-attente@ailleurs.invalid", PersonEmail.FROM_SPACE)
    add_address(person, "secretariat@chu.invalid", **verified)
    add_address(create_person(), "autre@chu.invalid", PersonEmail.FROM_SPACE, **verified)

    with record_effects() as effects:
        invitations.join_with_account(key=key, user=user, password=CHOSEN)

    user = reload(user)
    assert (user.email, user.emailaddress_set.get().primary, user.check_password(CHOSEN)) == (
        EMAIL,
        True,
        True,
    )
    assert not (user.authenticator_set.exists() or user.socialaccount_set.exists() or has_session(user))
    assert get_addresses(person) == {
        EMAIL: True,
        "en-attente@ailleurs.invalid": False,
        "secretariat@chu.invalid": False,
    }
    assert {Kind.PASSWORD_CHANGED, Kind.FACTOR_REMOVED} <= get_security_events(user)
    assert effects.actions == ["people.remove_email", "people.grant_role"]
    assert effects.emails == [(NOTICE, "ajoutee@ailleurs.invalid"), (NOTICE, FORMER)]


def test_colleague_who_joins_keeps_their_work_account_and_gets_the_missing_roles(key):
    Invitation.objects.update(roles=[MANAGER, Role.ACCOUNTANT])
    user = create_staff(MANAGER, email=EMAIL)
    user.socialaccount_set.create(provider="equipe", uid="1")

    invitations.join_with_account(key=key, user=user, password=CHOSEN)

    assert staff.get_roles(user) == {MANAGER, Role.ACCOUNTANT}
    assert user.socialaccount_set.exists()
    assert Kind.FACTOR_REMOVED not in get_security_events(user)


def test_account_joins_only_by_an_address_that_it_alone_has(key):
    user = UserFactory()
    with pytest.raises(BusinessRuleError, match="une autre adresse"):
        invitations.join_with_account(key=key, user=user, password=CHOSEN)

    user.emailaddress_set.create(email=EMAIL, verified=True)
    UserFactory(email=EMAIL, verified=False)
    with pytest.raises(BusinessRuleError, match="en cours de création"):
        invitations.join_with_account(key=key, user=user, password=CHOSEN)


def test_invitation_may_give_roles_that_end_tomorrow(florence):
    tomorrow = days_from_today(1)

    assert invitations.invite(by=florence, **LEA | {"roles_end_on": tomorrow}).roles_end_on == tomorrow
