"""Roles, closed accounts and sessions. See also ../test_last_administrator.py."""

from datetime import timedelta

import pytest
from allauth.usersessions.models import UserSession
from django.contrib.auth.models import Permission
from django.core.exceptions import PermissionDenied
from django.utils import timezone

from association.people.models import Invitation, RoleAssignment, User
from association.people.rules import staff_ranks
from association.people.services import staff
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.security.models import SecurityEvent
from tests.association.people.services.helpers import (
    ADMINISTRATOR,
    MANAGER,
    NOTICE,
    add_to_group,
    create_invitation,
    create_staff,
    get_groups,
    get_security_events,
    has_session,
    open_session,
    reload,
)
from tests.association.row_factories import build_period, days_from_today
from tests.effects import record_effects
from tests.factories import UserFactory

ALERT = "backoffice.security_alert"
EDITOR = Role.EDITOR_IN_CHIEF
Kind = SecurityEvent.Kind


def get_revoked_invitations():
    return set(Invitation.objects.exclude(revoked_at=None))


def test_roles_are_the_current_assignments_and_the_groups_given_by_hand():
    user = add_to_group(create_staff(MANAGER), EDITOR)
    user.role_assignments.create(role=ADMINISTRATOR, **build_period(end=0))
    add_to_group(user, ADMINISTRATOR)
    user.groups.create(name="Stage")

    assert staff.get_roles(user) == {MANAGER, EDITOR}
    assert staff.get_roles(user, on=days_from_today(-1)) == {MANAGER, EDITOR, ADMINISTRATOR}
    assert staff.get_user_rank(user) == staff_ranks.STAFF
    assert staff.get_expired_role_groups(user) == [ADMINISTRATOR.label]


def test_closed_account_has_no_role_and_no_rank():
    closed = create_staff(is_active=False, is_superuser=True)

    assert staff.get_roles(closed) == set()
    assert staff.get_user_rank(closed) == staff_ranks.NOBODY


def test_staff_are_those_whom_a_role_or_a_custom_group_lets_into_the_back_office():
    trainee, reader = UserFactory.create_batch(2)
    trainee.groups.create(name="Stage").permissions.add(Permission.objects.get(codename="access_admin"))
    reader.groups.create(name="Lecture")
    former = add_to_group(create_staff(MANAGER, end=0), MANAGER)
    manager = create_staff(MANAGER)

    assert set(filter(staff.is_staff, [trainee, reader, former, manager])) == {trainee, manager}


def test_granted_role_gives_its_group_at_once_and_alerts_nobody(florence):
    create_staff()
    user = UserFactory()

    with record_effects() as effects:
        staff.grant_role(user=user, role=MANAGER, by=florence, end_on=days_from_today(1))

    assert list(user.role_assignments.values_list("role", "start_on", "end_on", "granted_by")) == [
        (MANAGER, days_from_today(0), days_from_today(1), florence.pk)
    ]
    assert get_groups(user) == {MANAGER.label}
    assert (effects.actions, effects.emails) == (["people.grant_role"], [])


def test_new_administrator_is_announced_to_the_other_administrators(florence):
    colleague = create_staff()
    superuser = UserFactory(is_superuser=True)

    with record_effects() as effects:
        staff.grant_role(user=UserFactory(), role=ADMINISTRATOR, by=superuser)

    assert effects.emails == sorted([(ALERT, florence.email), (ALERT, colleague.email)])


def test_installation_grants_a_role_without_a_verified_name_or_an_alert(florence):
    user = UserFactory(is_name_unverified=True)

    with record_effects() as effects:
        staff.grant_role(user=user, role=ADMINISTRATOR, by=None)

    assert get_groups(user) == {ADMINISTRATOR.label}
    assert effects.emails == []


@pytest.mark.parametrize(
    ("account", "end", "refusal"),
    [
        ({"is_superuser": True}, None, "plus élevés"),
        ({"is_active": False}, None, "est fermé"),
        ({"is_name_unverified": True}, None, "confirmez d’abord"),
        ({}, 0, "doit être postérieure"),
    ],
)
def test_role_is_refused(florence, account, end, refusal):
    user = UserFactory(**account)

    with pytest.raises(BusinessRuleError, match=refusal):
        staff.grant_role(user=user, role=MANAGER, by=florence, end_on=days_from_today(end))

    assert not user.role_assignments.exists()


def test_periods_of_one_role_may_touch_but_not_overlap(florence):
    user = create_staff(MANAGER, start=10, end=20)

    for start, end in ((0, 11), (19, None)):
        with pytest.raises(BusinessRuleError, match="déjà attribué"):
            staff.grant_role(user=user, role=MANAGER, by=florence, **build_period(start, end))
    for role, start, end in ((MANAGER, 0, 10), (MANAGER, 20, None), (EDITOR, 10, 20)):
        staff.grant_role(user=user, role=role, by=florence, **build_period(start, end))

    assert user.role_assignments.count() == 4


def test_lesser_role_of_the_last_administrator_can_be_given_dates_and_ended():
    user = add_to_group(create_staff(), MANAGER)
    by = create_staff(end=30)

    assignment = staff.grant_role(user=user, role=MANAGER, by=by, end_on=days_from_today(60))
    staff.end_role(assignment=assignment, by=by)

    assert get_groups(user) == {ADMINISTRATOR.label}


def test_ended_role_keeps_its_history_and_cancels_only_an_invitation_to_it(florence):
    user = create_staff(MANAGER)
    other_address = user.emailaddress_set.create(email="autre@reseau.invalid", verified=True)
    to_the_role = create_invitation(email=user.email)
    create_invitation(email=other_address.email, roles=[EDITOR])

    with record_effects() as effects:
        staff.end_role(assignment=user.role_assignments.get(), by=florence)

    assert user.role_assignments.get().end_on == days_from_today(0)
    assert get_groups(user) == set()
    assert get_revoked_invitations() == {to_the_role}
    assert (effects.actions, effects.emails) == (["people.end_role"], [])


def test_role_ended_on_its_first_day_leaves_no_trace_and_spares_the_other_roles(florence):
    user = add_to_group(create_staff(MANAGER, start=0), EDITOR)

    staff.end_role(assignment=user.role_assignments.get(), by=florence)

    assert not user.role_assignments.exists()
    assert get_groups(user) == {EDITOR.label}


def test_role_is_not_ended_in_the_past(florence):
    assignment = create_staff(MANAGER).role_assignments.get()

    with pytest.raises(BusinessRuleError, match="dans le passé"):
        staff.end_role(assignment=assignment, by=florence, on=days_from_today(-1))


def test_only_pending_invitations_to_verified_addresses_of_the_account_are_revoked():
    user = UserFactory()
    earlier = timezone.now() - timedelta(days=1)
    unverified = user.emailaddress_set.create(email="ajoutee@reseau.invalid")
    create_invitation(email=unverified.email)
    create_invitation(email=user.email, accepted_at=earlier)
    revoked = create_invitation(email=user.email, revoked_at=earlier)
    pending = create_invitation(email=user.email)

    staff.revoke_received_invitations(user=user)

    assert get_revoked_invitations() == {revoked, pending}
    assert reload(revoked).revoked_at == earlier


def test_only_pending_invitations_sent_by_the_account_are_revoked(florence):
    create_invitation(by=UserFactory())
    create_invitation(by=florence, accepted_at=timezone.now())
    revoked = create_invitation(by=florence, revoked_at=timezone.now())
    pending = create_invitation(by=florence)

    assert staff.revoke_sent_invitations(user=florence) == 1
    assert get_revoked_invitations() == {revoked, pending}


def test_closed_account_loses_its_groups_sessions_and_invitations_and_is_told(florence):
    user = create_staff()
    open_session(user)
    invitations = {create_invitation(by=user), create_invitation(email=user.email)}

    with record_effects() as effects:
        staff.close_account(user=user, by=florence)

    assert (reload(user).is_active, get_groups(user), has_session(user)) == (False, set(), False)
    assert get_revoked_invitations() == invitations
    assert Kind.ACCOUNT_CLOSED in get_security_events(user)
    assert (effects.actions, effects.emails) == (["people.close_account"], [(NOTICE, user.email)])
    with pytest.raises(BusinessRuleError, match="déjà fermé"):
        staff.close_account(user=user, by=florence)


@pytest.mark.parametrize(
    ("deactivate", "is_told"),
    [(staff.deactivate_account, False), (staff.deactivate_account_and_notify, True)],
)
def test_account_closed_by_another_service_is_told_only_on_request(deactivate, is_told):
    user = UserFactory()

    with record_effects() as effects:
        deactivate(user, None)

    assert not reload(user).is_active
    assert effects.actions == ["people.close_account"]
    assert effects.emails == ([(NOTICE, user.email)] if is_told else [])


def test_reopened_account_gets_back_the_roles_that_have_not_ended(florence):
    create_staff()
    user = create_staff(MANAGER, is_active=False)
    user.role_assignments.create(role=ADMINISTRATOR, **build_period(end=0))

    with record_effects() as effects:
        staff.reopen_account(user=user, by=florence)

    assert reload(user).is_active
    assert get_groups(user) == {MANAGER.label}
    assert Kind.ACCOUNT_REOPENED in get_security_events(user)
    assert (effects.actions, effects.emails) == (["people.reopen_account"], [])
    with pytest.raises(BusinessRuleError, match="déjà ouvert"):
        staff.reopen_account(user=user, by=florence)


def test_reopened_administrator_is_announced_with_the_end_of_that_role(florence):
    colleague = create_staff()
    user = create_staff(Role.ACCOUNTANT, end=30, is_active=False)
    user.role_assignments.create(role=ADMINISTRATOR, **build_period())

    with record_effects() as effects:
        staff.reopen_account(user=user, by=florence)

    assert effects.emails == [(ALERT, colleague.email)]
    assert "sans date de fin" in " ".join(effects.messages[0].text.split())


def test_administrator_reopened_by_another_service_is_not_announced(florence):
    user = create_staff(is_active=False)

    with record_effects() as effects:
        staff.reactivate_account(user, None)

    assert reload(user).is_active
    assert (effects.actions, effects.emails) == (["people.reopen_account"], [])


def test_ending_sessions_spares_the_current_one_and_drops_added_unverified_addresses():
    user = UserFactory(verified=False)
    other = UserFactory()
    current, _, of_other = (open_session(account) for account in (user, user, other))
    user.emailaddress_set.create(email=user.email)
    user.emailaddress_set.create(email="principale@chu.invalid", primary=True)
    user.emailaddress_set.create(email="verifiee@chu.invalid", verified=True)
    for account in (user, other):
        account.emailaddress_set.create(email="intrus@ailleurs.invalid")

    assert staff.end_sessions(user=user, but=current.session_key) == 1

    assert set(UserSession.objects.all()) == {current, of_other}
    assert {row.email for row in user.emailaddress_set.all()} == {
        user.email,
        "principale@chu.invalid",
        "verifiee@chu.invalid",
    }
    assert other.emailaddress_set.count() == 2
    assert Kind.SESSIONS_ENDED in get_security_events(user)


def test_one_session_is_ended_only_by_its_owner():
    user, other = UserFactory.create_batch(2)
    ended, kept = open_session(user), open_session(user)

    assert not staff.end_session(user=other, pk=kept.pk)
    assert staff.end_session(user=user, pk=ended.pk)

    assert list(UserSession.objects.all()) == [kept]
    assert get_security_events(other) == set()


def test_oldest_sessions_of_an_account_end_beyond_the_limit(monkeypatch):
    monkeypatch.setattr(staff, "MAX_SESSIONS_PER_USER", 2)
    user, other = UserFactory.create_batch(2)
    of_other, _, *recent = (open_session(account) for account in (other, user, user, user))

    staff.end_oldest_sessions(user=user)

    assert set(UserSession.objects.all()) == {of_other, *recent}


def test_revoked_access_keeps_only_the_named_provider(florence):
    for provider in ("psc", "equipe"):
        florence.socialaccount_set.create(provider=provider, uid="1")
    invitation = create_invitation(by=florence)
    open_session(florence)

    staff.revoke_access(user=florence, kept_provider="equipe")

    assert florence.socialaccount_set.get().provider == "equipe"
    assert get_revoked_invitations() == {invitation}
    assert not has_session(florence)


def test_groups_follow_the_roles_that_start_or_end_today(florence):
    starting = create_staff(MANAGER, start=1)
    ending = add_to_group(create_staff(MANAGER), EDITOR)
    ending.groups.create(name="Stage")
    RoleAssignment.objects.filter(user=starting).update(start_on=days_from_today(0))
    RoleAssignment.objects.filter(user=ending).update(end_on=days_from_today(0))
    leaving = add_to_group(create_staff(MANAGER, end=0), MANAGER)

    assert [staff.sync_all_groups(), staff.sync_all_groups()] == [3, 0]

    assert get_groups(starting) == {MANAGER.label}
    assert get_groups(ending) == {EDITOR.label, "Stage"}
    assert get_groups(leaving) == set()
    assert get_groups(florence) == {ADMINISTRATOR.label}


def test_invitations_lapse_once_their_sender_no_longer_administers(florence):
    former = add_to_group(create_staff(end=0), ADMINISTRATOR)
    senders = [former, florence, UserFactory(is_superuser=True)]
    lapsing, *_ = [create_invitation(by=sender) for sender in senders]

    assert [staff.sync_groups(user=sender) for sender in senders] == [True, False, False]
    assert get_revoked_invitations() == {lapsing}


def test_colleague_who_removes_second_factors_also_voids_the_password(florence):
    user = UserFactory()
    user.authenticator_set.create(type="totp", data={})
    open_session(user)

    with record_effects() as effects:
        staff.remove_second_factors(user=user, by=florence)

    assert not user.authenticator_set.exists()
    assert not reload(user).has_usable_password()
    assert not has_session(user)
    assert Kind.FACTOR_REMOVED in get_security_events(user)
    assert (effects.actions, effects.emails) == (["people.remove_second_factors"], [(NOTICE, user.email)])


def test_server_administrator_removes_a_factor_or_a_card_but_keeps_the_password():
    with_factor, with_card = UserFactory.create_batch(2)
    with_factor.authenticator_set.create(type="totp", data={})
    with_card.socialaccount_set.create(provider="psc", uid="1")

    for user in (with_factor, with_card):
        staff.remove_second_factors(user=user, by=None)

        assert reload(user).has_usable_password()
        with pytest.raises(BusinessRuleError, match="pas de second facteur"):
            staff.remove_second_factors(user=user, by=None)


def test_nobody_acts_on_their_own_account_or_on_a_higher_one(florence):
    superuser = create_staff(MANAGER, is_superuser=True)

    for user, refusal in ((florence, "vos propres droits"), (superuser, "plus élevés")):
        for act in (staff.close_account, staff.reopen_account, staff.remove_second_factors):
            with pytest.raises(BusinessRuleError, match=refusal):
                act(user=user, by=florence)
        with pytest.raises(BusinessRuleError, match=refusal):
            staff.grant_role(user=user, role=EDITOR, by=florence)
        with pytest.raises(BusinessRuleError, match=refusal):
            staff.end_role(assignment=user.role_assignments.get(), by=florence)


@pytest.mark.parametrize("meanwhile", [{"password": "!"}, {"is_superuser": True}])
def test_request_is_denied_if_the_access_of_its_author_has_just_changed(florence, meanwhile):
    User.objects.filter(pk=florence.pk).update(**meanwhile)

    with pytest.raises(PermissionDenied):
        staff.close_account(user=UserFactory(), by=florence)
