"""Staff management: granting and ending roles, closing and reopening accounts, and ending sessions.

A user's groups are derived from their role assignments, and no other code should assign them. Nobody may act
on their own account or on one of higher rank (`rules.staff_ranks`). Staff actions are serialised by a lock,
so two administrators who end each other's role concurrently cannot both succeed.
No action may leave a day, today or later, on which nobody administers the network.

In these functions, `user` is the account acted on and `by` is the account that acts.
"""

from __future__ import annotations

from datetime import date
from itertools import chain

from allauth.account.models import EmailAddress
from allauth.usersessions.models import UserSession
from django.contrib.auth.models import Group
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from association.people.models import Invitation, RoleAssignment, User
from association.people.rules import staff_ranks
from cms.backoffice.roles import Role
from cms.core import audit
from cms.core.dated import ends_after_q, get_last_day, has_ended, today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record, lock_record_or_none
from cms.mail.services import queue_email
from cms.security import alerts, security_log
from cms.security.models import SecurityEvent

ROLE_BY_GROUP = {role.label: role.value for role in Role}
MAX_SESSIONS_PER_USER = 30
ACCESS_CHANGED_MESSAGE = "L’accès à ce compte vient de changer : reconnectez-vous."

#: The user who performs an action. Some actions also accept None, for a management command.


def get_roles(user: User, on: date | None = None) -> set[str]:
    """Return the roles that a user holds on a date, today by default. A closed account has none.

    This includes a role without an assignment, whose group a superuser assigned in Wagtail's user screens.
    """
    if not user.is_active:
        return set()
    roles = set(user.role_assignments.active(on).values_list("role", flat=True))
    return roles | _get_manually_assigned_roles(user)


def get_user_rank(user: User) -> int:
    """Return the user's rank today. A closed account has the rank NOBODY."""
    if not user.is_active:
        return staff_ranks.NOBODY
    return staff_ranks.get_highest_rank(get_roles(user), superuser=user.is_superuser)


def get_rank_if_active(user: User) -> int:
    """Return the user's highest rank from today on. A closed account is ranked as if it were reopened."""
    roles = set(user.role_assignments.filter(ends_after_q(today())).values_list("role", flat=True))
    return staff_ranks.get_highest_rank(roles | get_roles(user), superuser=user.is_superuser)


def is_staff(user: User) -> bool:
    """Return whether the user has back-office access today, through a role or a custom group."""
    custom_groups = user.groups.exclude(name__in=ROLE_BY_GROUP).filter(permissions__codename="access_admin")
    return get_user_rank(user) > staff_ranks.NOBODY or custom_groups.exists()


def check_not_staff(user: User | None) -> None:
    """Raise BusinessRuleError if the user is or will be on the staff: their work is handed over first."""
    if user is not None and (is_staff(user) or (user.is_active and get_rank_if_active(user))):
        raise BusinessRuleError(
            "Cette personne travaille dans l’équipe du réseau : confiez ses tâches à quelqu’un d’autre "
            "et fermez son compte d’abord."
        )


@transaction.atomic
def grant_role(
    *, user: User, role: str, by: User | None, start_on: date | None = None, end_on: date | None = None
) -> RoleAssignment:
    """Grant a role to a user for a period.

    Args:
        by: None when the installation itself grants the role, which skips the rank and name checks.
        start_on: The first day, today by default.
        end_on: The first day without the role. None means until it is ended.

    Raises:
        BusinessRuleError: The role or the user is above the rank of `by`, `by` is the user, the account is
            closed or its name is unverified, the period is empty, the role is already held during it, or
            its dates would leave a day without an administrator.
    """
    start_on = start_on or today()
    user, by = lock_accounts(user, by)
    if by is not None:
        _check_can_manage(by, user)
        if not staff_ranks.can_grant_role(get_user_rank(by), role):
            raise BusinessRuleError("Vous ne pouvez pas attribuer un rôle plus élevé que le vôtre.")
    if not user.is_active:
        raise BusinessRuleError("Ce compte est fermé : rouvrez-le d’abord.")
    if by is not None and user.is_name_unverified:
        raise BusinessRuleError(
            "Personne n’a vérifié le nom de ce compte : confirmez d’abord son identité, ou invitez-le."
        )
    if end_on and end_on <= start_on:
        raise BusinessRuleError("La date de fin du rôle doit être postérieure à sa date de début.")
    overlapping = user.role_assignments.filter(role=role).exclude(end_on__lte=start_on)
    if end_on:
        overlapping = overlapping.filter(start_on__lt=end_on)
    if overlapping.exists():
        raise BusinessRuleError(f"« {Role(role).label} » est déjà attribué à {user}.")
    if role == Role.NETWORK_ADMINISTRATOR and role in _get_manually_assigned_roles(user):
        # The user had the role without dates, and will now have it during this period only.
        _check_administrator_remains(user, end_on=start_on)
        _check_administrator_remains(user, start_on=end_on or date.max)
    assignment = RoleAssignment.objects.create(
        user=user, role=role, start_on=start_on, end_on=end_on, granted_by=by
    )
    audit.record(user, "people.grant_role", user=by, data={"role": role, "assignment": assignment.pk})
    if by is not None and role == Role.NETWORK_ADMINISTRATOR:
        notify_of_new_administrator(user=user, by=by, end_on=end_on)
    sync_groups(user=user)
    return assignment


def notify_of_new_administrator(*, user: User, by: User, end_on: date | None = None) -> None:
    """Alert the other administrators, because the new one could be a second account of the granter."""
    others = alerts.get_alert_recipients().exclude(pk__in=[user.pk, by.pk])
    for email in others.values_list("email", flat=True):
        queue_email(
            kind="backoffice.security_alert",
            to=email,
            template="cms/security/emails/new_administrator.html",
            context={"account": user, "by": by, "last_day": get_last_day(end_on) if end_on else None},
        )


@transaction.atomic
def end_role(*, assignment: RoleAssignment, by: User, on: date | None = None) -> User:
    """End a role on a date and return its holder. By default it ends today, with immediate effect.

    Raises:
        BusinessRuleError: The holder is `by` or has a higher rank, the date is in the past, the role has
            ended by then, or a day would be left without an administrator.
    """
    on = on or today()
    user, by = lock_accounts(assignment.user, by)
    assignment = lock_record(assignment)
    _check_can_manage(by, user)
    if on < today():
        raise BusinessRuleError("La date de fin du rôle ne peut pas être dans le passé.")
    if has_ended(assignment, on):
        raise BusinessRuleError("Ce rôle est déjà terminé.")
    if assignment.role == Role.NETWORK_ADMINISTRATOR:
        _check_administrator_remains(user, max(on, assignment.start_on), assignment.end_on)
    if on <= assignment.start_on:
        # The role never took effect, so the assignment is deleted. The group is removed here because, without
        # an assignment, it would look manually assigned.
        assignment.delete()
        user.groups.remove(*Group.objects.filter(name=Role(assignment.role).label))
    else:
        assignment.end_on = on
        assignment.save(update_fields=["end_on"])
    audit.record(user, "people.end_role", user=by, data={"role": assignment.role, "on": on.isoformat()})
    revoke_received_invitations(user=user, role=assignment.role)
    sync_groups(user=user)
    return user


def revoke_received_invitations(*, user: User, role: str | None = None) -> None:
    """Revoke the pending invitations to the user's verified addresses, or only those that grant `role`."""
    pending = Invitation.objects.filter(
        email__in=user.emailaddress_set.filter(verified=True).values("email"),
        accepted_at=None,
        revoked_at=None,
    )
    invitation_ids = [invitation.pk for invitation in pending if role is None or role in invitation.roles]
    pending.filter(pk__in=invitation_ids).update(revoked_at=timezone.now())


@transaction.atomic
def close_account(*, user: User, by: User) -> User:
    """Close an account, end its sessions and notify its owner.

    Raises:
        BusinessRuleError: The account is that of `by`, has a higher rank, is already closed, or is the only
            one to administer the network on some day, today or later.
    """
    user, by = lock_accounts(user, by)
    _check_can_manage(by, user)
    if not user.is_active:
        raise BusinessRuleError("Ce compte est déjà fermé.")
    _check_administrator_remains(user)
    return deactivate_account_and_notify(user, by)


def deactivate_account_and_notify(user: User, by: User | None) -> User:
    """Close an account and notify its owner. The caller must have checked that `by` may do so."""
    queue_email(
        kind="people.account_notice",
        to=user.email,
        template="association/people/accounts/emails/closed.html",
        context={},
        recipient=user,
    )
    return deactivate_account(user, by)


def deactivate_account(user: User, by: User | None) -> User:
    """Close an account without notifying its owner. The caller must have checked that `by` may do so."""
    user.is_active = False
    user.save(update_fields=["is_active"])
    user.groups.clear()
    end_sessions(user=user)
    revoke_sent_invitations(user=user)
    revoke_received_invitations(user=user)
    audit.record(user, "people.close_account", user=by)
    security_log.record(SecurityEvent.Kind.ACCOUNT_CLOSED, user=user)
    return user


@transaction.atomic
def reopen_account(*, user: User, by: User) -> User:
    """Reopen a closed account, with the roles that have not ended in the meantime.

    Raises:
        BusinessRuleError: The account is that of `by`, has a higher rank, or is already open.
    """
    user, by = lock_accounts(user, by)
    _check_can_manage(by, user)
    if user.is_active:
        raise BusinessRuleError("Ce compte est déjà ouvert.")
    return reactivate_account(user, by)


def reactivate_account(user: User, by: User | None) -> User:
    """Reopen a closed account. The caller must have checked that `by` may do so."""
    user.is_active = True
    user.save(update_fields=["is_active"])
    sync_groups(user=user)
    audit.record(user, "people.reopen_account", user=by)
    security_log.record(SecurityEvent.Kind.ACCOUNT_REOPENED, user=user)
    if by is not None and alerts.get_alert_recipients().contains(user):
        assignment = user.role_assignments.active().filter(role=Role.NETWORK_ADMINISTRATOR).first()
        notify_of_new_administrator(user=user, by=by, end_on=assignment.end_on if assignment else None)
    return user


def end_sessions(*, user: User, but: str | None = None) -> int:
    """End the user's sessions, except the one whose key is `but`, and return their number.

    Unverified secondary e-mail addresses are deleted too, because an intruder could use one to get back in.
    """
    unverified = EmailAddress.objects.filter(user=user, verified=False, primary=False)
    unverified.exclude(email=user.email).delete()
    return _end_and_log_sessions(user, UserSession.objects.filter(user=user).exclude(session_key=but))


def revoke_access(*, user: User, kept_provider: str = "") -> None:
    """Remove an intruder's ways back in: sessions, links with identity providers and sent invitations."""
    user.socialaccount_set.exclude(provider=kept_provider).delete()
    revoke_sent_invitations(user=user)
    end_sessions(user=user)


def revoke_sent_invitations(*, user: User) -> int:
    """Revoke the pending invitations that the user sent, and return their number."""
    sent = Invitation.objects.filter(invited_by=user, accepted_at=None, revoked_at=None)
    return sent.update(revoked_at=timezone.now())


def end_session(*, user: User, pk: int | None) -> bool:
    """End one of the user's sessions, and return whether it existed."""
    return _end_and_log_sessions(user, UserSession.objects.filter(user=user, pk=pk)) > 0


def end_oldest_sessions(*, user: User) -> None:
    """End all but the user's MAX_SESSIONS_PER_USER most recent sessions."""
    newest_first = UserSession.objects.filter(user=user).order_by("-created_at")
    _end_and_log_sessions(user, newest_first[MAX_SESSIONS_PER_USER:])


def _end_and_log_sessions(user: User, sessions: QuerySet[UserSession]) -> int:
    for session in sessions:
        session.end()
    if sessions:
        security_log.record(SecurityEvent.Kind.SESSIONS_ENDED, user=user, sessions=len(sessions))
    return len(sessions)


@transaction.atomic
def sync_groups(*, user: User) -> bool:
    """Align the user's groups with the roles they hold today, and return whether the groups changed.

    Groups that a superuser assigned manually, and that match no role assignment, are left alone.
    """
    # The lock prevents a role that is being ended concurrently from getting its group back.
    user = lock_record_or_none(user) or user
    expected = {Role(role).label for role in get_roles(user)}
    current = set(user.groups.filter(name__in=ROLE_BY_GROUP).values_list("name", flat=True))
    user.groups.remove(*Group.objects.filter(name__in=current - expected))
    user.groups.add(*Group.objects.filter(name__in=expected - current))
    if Role.NETWORK_ADMINISTRATOR.label not in expected and not user.is_superuser:
        revoke_sent_invitations(user=user)  # Regaining the role would make them valid again.
    return expected != current


def sync_all_groups() -> int:
    """Align every user's groups with today's role assignments, and return the number of users changed."""
    in_role_group = User.objects.filter(groups__name__in=ROLE_BY_GROUP)
    with_active_role = User.objects.filter(role_assignments__in=RoleAssignment.objects.active())
    changed_count = 0
    for user in (in_role_group | with_active_role).distinct():
        if sync_groups(user=user):
            changed_count += 1
    return changed_count


def get_expired_role_groups(user: User) -> list[str]:
    """Return the names of the role groups that the user is still in although the role has ended."""
    names = _get_role_group_names(user)
    if not names:
        return []
    assignments = list(user.role_assignments.all())
    active = {assignment.role for assignment in assignments if assignment.is_active()}
    ended = {assignment.role for assignment in assignments} - active
    return [name for name in names if ROLE_BY_GROUP[name] in ended]


@transaction.atomic
def remove_second_factors(*, user: User, by: User | None) -> User:
    """Remove the second factors of a user who lost them, or to whom an intruder added one, and notify them.

    Recovery codes are removed too, as is the Pro Santé Connect link, which may be the intruder's. When a
    colleague does this, the password is also made unusable, because anybody who knows it could set up the
    next factor. The user is signed out everywhere and sets up a new factor on their next visit to the back
    office.

    Args:
        by: The colleague who verified the user's identity, or None for the server's administrator.

    Raises:
        BusinessRuleError: The user is `by` or has a higher rank, or `by` is None and there is nothing to
            remove.
    """
    user, by = lock_accounts(user, by)
    if by is not None:
        _check_can_manage(by, user)
    elif not (user.authenticator_set.exists() or user.socialaccount_set.exists()):
        raise BusinessRuleError("Ce compte n’a pas de second facteur.")
    user.authenticator_set.all().delete()
    if by is not None:  # From the server, the password may be the only way in while e-mail is down.
        user.set_unusable_password()
        user.save(update_fields=["password"])
    revoke_access(user=user)
    audit.record(user, "people.remove_second_factors", user=by)
    security_log.record(SecurityEvent.Kind.FACTOR_REMOVED, user=user)
    queue_email(
        kind="people.account_notice",
        to=user.email,
        template="association/people/accounts/emails/second_factors_removed.html",
        context={"by": by},
    )
    return user


def get_roles_from_groups(user: User) -> set[str]:
    """Return the roles whose group the user belongs to."""
    return {ROLE_BY_GROUP[name] for name in _get_role_group_names(user)}


def _get_manually_assigned_roles(user: User) -> set[str]:
    groups = get_roles_from_groups(user)
    if not groups:
        return set()
    return groups - set(user.role_assignments.values_list("role", flat=True))


def _get_role_group_names(user: User) -> list[str]:
    return [name for name in user.groups.values_list("name", flat=True) if name in ROLE_BY_GROUP]


def lock_staff() -> None:
    """Take the lock that serialises staff actions, until the end of the transaction."""
    list(Group.objects.select_for_update().filter(name=Role.NETWORK_ADMINISTRATOR.label))


def lock_accounts[Actor: (User, User | None)](user: User, by: Actor) -> tuple[User, Actor]:
    """Take the staff lock, then lock and return fresh copies of both accounts.

    Raises:
        PermissionDenied: The password or superuser status of `by` has changed since it was loaded, so the
            request may be an intruder's.
    """
    lock_staff()
    pks = [account.pk for account in (user, by) if account]
    accounts = User.objects.select_for_update().order_by("pk").in_bulk(pks)
    if not by:
        return accounts[user.pk], by
    actor = accounts[by.pk]
    if actor.password != by.password or actor.is_superuser != by.is_superuser:
        raise PermissionDenied(ACCESS_CHANGED_MESSAGE)
    return accounts[user.pk], actor


def _check_can_manage(by: User, user: User) -> None:
    """Raise BusinessRuleError if `by` acts on their own account or on one of higher rank."""
    if by.pk == user.pk:
        raise BusinessRuleError("Vous ne pouvez pas modifier vos propres droits : demandez à un collègue.")
    check_rank_allows_action(by, user)


def check_rank_allows_action(by: User, user: User) -> None:
    """Raise BusinessRuleError unless `by` manages the staff and ranks at least as high as the user."""
    if not staff_ranks.can_manage_account(get_user_rank(by), get_rank_if_active(user)):
        raise BusinessRuleError(
            "Vous ne pouvez pas modifier ce compte : ses droits sont plus élevés que les vôtres."
        )


def _check_administrator_remains(user: User, start_on: date = date.min, end_on: date | None = None) -> None:
    """Raise BusinessRuleError if only this user administers the network on a day of a period, from today on.

    Args:
        start_on: The first day on which the user would stop administering.
        end_on: The first day after the period. None means for good.
    """
    periods = _get_administrator_periods()
    day = staff_ranks.get_first_day_alone(
        own=periods.pop(user.pk, []),
        others=list(chain(*periods.values())),
        during=(max(start_on, today()), end_on or date.max),
    )
    if day:
        raise BusinessRuleError(
            f"Plus personne n’administrerait le réseau le {day:%d/%m/%Y} : attribuez d’abord le rôle "
            f"« {Role.NETWORK_ADMINISTRATOR.label} » à une autre personne, sans date de fin."
        )


def _get_administrator_periods() -> dict[int, list[staff_ranks.Period]]:
    """Return the periods during which each open account administers the network, by primary key."""
    assignments = RoleAssignment.objects.filter(role=Role.NETWORK_ADMINISTRATOR, user__is_active=True)
    in_group = Q(groups__name=Role.NETWORK_ADMINISTRATOR.label)
    manually_assigned = in_group & ~Q(pk__in=assignments.values("user"))
    undated = User.objects.filter(Q(is_superuser=True) | manually_assigned, is_active=True)
    periods = {pk: [(date.min, date.max)] for pk in undated.values_list("pk", flat=True)}
    for row in assignments:
        periods.setdefault(row.user_id, []).append((row.start_on, row.end_on or date.max))
    return periods
