"""Staff invitations: a single-use link, sent by e-mail and valid for seven days."""

import hashlib
import secrets
from collections.abc import Collection
from datetime import date, timedelta

from allauth.account.models import EmailAddress
from django.conf import settings
from django.contrib.auth.models import AnonymousUser
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from association.people.accounts.passwords import check_staff_password
from association.people.models import Invitation, PersonEmail, User
from association.people.rules import staff_ranks
from association.people.services import account_linking, account_names, staff
from association.people.services.account_recovery import remove_addresses
from association.people.services.email_verification import get_sign_in_addresses
from cms.backoffice.roles import Role
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record, lock_record_or_none
from cms.mail.rules import to_envelope_address
from cms.mail.services import queue_email
from cms.security import security_log
from cms.security.models import SecurityEvent
from cms.settings.identity import WORK_PROVIDER_ID

INVITATION_LIFETIME = timedelta(days=7)


@transaction.atomic
def invite(
    *,
    email: str,
    first_name: str,
    last_name: str,
    roles: Collection[str],
    by: User,
    roles_end_on: date | None = None,
) -> Invitation:
    """Create and e-mail an invitation to join the staff with the given roles.

    Raises:
        BusinessRuleError: There is no role, a role is above the inviter's rank, or `roles_end_on` is not in
            the future. Also if the e-mail address is invalid, is the inviter's own, or already has a pending
            invitation.
    """
    email = User.objects.normalize_email(email)
    # The lock serialises invitations, so that a duplicate raises BusinessRuleError rather than
    # IntegrityError.
    by, _ = staff.lock_accounts(by, by)
    if not roles:
        raise BusinessRuleError("Choisissez au moins un rôle.")
    if not _can_grant_roles(by, roles):
        raise BusinessRuleError("Vous ne pouvez pas attribuer un rôle plus élevé que le vôtre.")
    if roles_end_on and roles_end_on <= timezone.localdate():
        raise BusinessRuleError("La date de fin des rôles est déjà passée.")
    if to_envelope_address(email) is None:  # Normalisation turns some letters into symbols.
        raise BusinessRuleError("Cette adresse e-mail n’est pas valable.")
    if email == by.email:
        raise BusinessRuleError("Vous ne pouvez pas vous inviter vous-même.")
    if Invitation.objects.filter(email=email, accepted_at=None, revoked_at=None).exists():
        raise BusinessRuleError(
            "Une invitation est déjà en attente pour cette adresse : renvoyez-la ou annulez-la."
        )
    key = secrets.token_urlsafe(32)
    invitation = Invitation.objects.create(
        email=email,
        first_name=first_name.strip(),
        last_name=last_name.strip(),
        roles=sorted(Role(role).value for role in roles),
        roles_end_on=roles_end_on,
        key_hash=_hash_key(key),
        invited_by=by,
        expires_at=timezone.now() + INVITATION_LIFETIME,
    )
    audit.record(by, "people.invite", user=by, data={"invitation": invitation.pk, "roles": invitation.roles})
    _send_invitation(invitation, key)
    return invitation


@transaction.atomic
def resend_invitation(*, invitation: Invitation, by: User) -> Invitation:
    """Send a new invitation link, which invalidates the previous one.

    Raises:
        BusinessRuleError: The invitation is accepted or revoked, or grants a role above the rank of `by`.
    """
    by, _ = staff.lock_accounts(by, by)
    invitation = _lock_pending_invitation(invitation)
    _check_can_grant_roles(invitation, by)
    key = secrets.token_urlsafe(32)
    invitation.key_hash = _hash_key(key)
    invitation.expires_at = timezone.now() + INVITATION_LIFETIME
    invitation.invited_by = by  # This user's rank is checked again on acceptance.
    invitation.save(update_fields=["key_hash", "expires_at", "invited_by"])
    audit.record(by, "people.invite_again", user=by, data={"invitation": invitation.pk})
    _send_invitation(invitation, key)
    return invitation


@transaction.atomic
def revoke_invitation(*, invitation: Invitation, by: User) -> Invitation:
    """Revoke an invitation, which invalidates its link.

    Raises:
        BusinessRuleError: The invitation is accepted or revoked, or grants a role above the rank of `by`.
    """
    invitation = _lock_pending_invitation(invitation)
    _check_can_grant_roles(invitation, by)
    invitation.revoked_at = timezone.now()
    invitation.save(update_fields=["revoked_at"])
    audit.record(by, "people.revoke_invitation", user=by, data={"invitation": invitation.pk})
    return invitation


def find_invitation(key: str) -> Invitation | None:
    """Return the invitation for a link's key, or None if it is unknown, accepted, revoked or expired."""
    return Invitation.objects.filter(
        key_hash=_hash_key(key), accepted_at=None, revoked_at=None, expires_at__gt=timezone.now()
    ).first()


def has_account(email: str) -> bool:
    """Return whether the e-mail address is the primary address of an account, or is verified by one."""
    return is_primary_account_email(email) or EmailAddress.objects.filter(email=email, verified=True).exists()


def is_primary_account_email(email: str) -> bool:
    return User.objects.filter(email=email).exists()


def is_addressed_to(invitation: Invitation, user: User | AnonymousUser) -> bool:
    """Return whether the invitation was sent to a verified e-mail address of this account."""
    confirmed = EmailAddress.objects.filter(user_id=user.pk, email=invitation.email, verified=True)
    return user.is_authenticated and confirmed.exists()


@transaction.atomic
def accept_invitation(*, key: str, password: str) -> User:
    """Create the invited person's account and grant it the invitation's roles.

    The link came by e-mail, so the address counts as verified. It is removed from any account that had it as
    a secondary address.

    Raises:
        BusinessRuleError: The link is no longer valid, the password is too weak, or the inviter may no longer
            grant the roles. Also if the address is the primary one of an account, whose owner must sign in
            and use `join_with_account`.
    """
    invitation = _lock_invitation_by_key(key)
    for holder in User.objects.filter(emailaddress__email=invitation.email, emailaddress__verified=True):
        holder, _ = staff.lock_accounts(holder, None)
        if holder.email != invitation.email:
            remove_addresses(holder, [invitation.email], main=holder.email, by=invitation.invited_by)
            _send_account_notice(
                holder,
                holder.email,
                "association/people/accounts/emails/address_taken_by_invitation.html",
                invitation,
            )
    if is_primary_account_email(invitation.email):
        raise BusinessRuleError("Un compte existe déjà à cette adresse : connectez-vous pour accepter.")
    user = User(email=invitation.email, first_name=invitation.first_name, last_name=invitation.last_name)
    _set_password(user, password)
    user.save()
    EmailAddress.objects.create(user=user, email=user.email, verified=True, primary=True)
    return _complete_invitation(invitation, user)


@transaction.atomic
def join_with_account(*, key: str, user: User, password: str) -> User:
    """Grant the invitation's roles to the existing account that has the invited e-mail address.

    Somebody who could read that mailbox earlier may have kept a way to sign in, so every credential is reset.
    Only the invited address and the new password remain. Second factors are deleted, all sessions end, and
    the removed addresses are notified.

    Raises:
        BusinessRuleError: The link is no longer valid, the password is too weak, or the inviter may no longer
            grant the roles. Also if this account has not verified the address, or it is the primary address
            of another.
    """
    invitation = _lock_invitation_by_key(key)
    user, _ = staff.lock_accounts(user, user)
    if not is_addressed_to(invitation, user):
        raise BusinessRuleError(
            "Cette invitation a été envoyée à une autre adresse que celle de votre compte."
        )
    if user.email != invitation.email and is_primary_account_email(invitation.email):
        raise BusinessRuleError(
            "Un autre compte est en cours de création avec cette adresse : demandez une invitation à "
            "l’adresse de votre compte."
        )
    if other_emails := sorted(_get_account_emails(user) - {invitation.email}):
        remove_addresses(user, other_emails, main=invitation.email, by=user)
    for email in other_emails:
        _send_account_notice(
            user, email, "association/people/accounts/emails/address_left_by_invitation.html", invitation
        )
    _set_password(user, password)
    user.save(update_fields=["password"])
    security_log.record(SecurityEvent.Kind.PASSWORD_CHANGED, user=user)
    deleted_count, _ = user.authenticator_set.all().delete()
    if deleted_count:
        security_log.record(SecurityEvent.Kind.FACTOR_REMOVED, user=user)
    # A colleague who gets another role must still be cut off when their work account is.
    staff.revoke_access(user=user, kept_provider=WORK_PROVIDER_ID if user.works_in_back_office else "")
    return _complete_invitation(invitation, user)


def _get_account_emails(user: User) -> set[str]:
    """Return the user's sign-in addresses and those they added and verified in Mon espace."""
    added = PersonEmail.objects.filter(person__user=user, source=PersonEmail.FROM_SPACE)
    return {*get_sign_in_addresses(user), *added.exclude(verified_at=None).values_list("address", flat=True)}


def _set_password(user: User, password: str) -> None:
    check_staff_password(password, user)
    user.set_password(password)


def _send_account_notice(user: User, address: str, template: str, invitation: Invitation) -> None:
    context = {"invited": invitation.email}
    queue_email(kind="people.account_notice", to=address, template=template, context=context, recipient=user)


def _complete_invitation(invitation: Invitation, user: User) -> User:
    inviter = invitation.invited_by
    # An inviter whose account was closed or whose rank was lowered can no longer grant the roles.
    if inviter is None or not _can_grant_roles(inviter, invitation.roles):
        raise BusinessRuleError(
            "L’auteur de l’invitation ne peut plus attribuer ces rôles : demandez au réseau."
        )
    account_names.set_verified_name(user=user, named=invitation)
    current_roles = staff.get_roles(user)
    for role in invitation.roles:
        if role not in current_roles:
            staff.grant_role(user=user, role=role, by=inviter, end_on=invitation.roles_end_on)
    invitation.accepted_at = timezone.now()
    invitation.accepted_by = user
    invitation.save(update_fields=["accepted_at", "accepted_by"])
    security_log.record(SecurityEvent.Kind.INVITATION_ACCEPTED, user=user, invitation=invitation.pk)
    account_linking.link_by_verified_address(user=user)
    return user


def _lock_invitation_by_key(key: str) -> Invitation:
    """Lock and return the invitation for a key, so that two concurrent requests cannot both use it."""
    invitation = find_invitation(key)
    if invitation:
        staff.lock_staff()  # Every staff action takes this lock first.
        # The key is checked again because resending the invitation in the meantime changes it.
        invitation = lock_record_or_none(invitation, Invitation.objects.filter(key_hash=invitation.key_hash))
    if not invitation or invitation.accepted_at or invitation.revoked_at:
        raise BusinessRuleError(
            "Cette invitation n’est plus valable : demandez au réseau de vous en envoyer une autre."
        )
    return invitation


def _lock_pending_invitation(invitation: Invitation) -> Invitation:
    """Lock and return the invitation, unless it is accepted or revoked. An expired one is still pending."""
    invitation = lock_record(invitation)
    if invitation.accepted_at:
        raise BusinessRuleError("Cette invitation a déjà été acceptée.")
    if invitation.revoked_at:
        raise BusinessRuleError("Cette invitation est déjà annulée.")
    return invitation


def _can_grant_roles(user: User, roles: Collection[str]) -> bool:
    return all(staff_ranks.can_grant_role(staff.get_user_rank(user), role) for role in roles)


def _check_can_grant_roles(invitation: Invitation, by: User) -> None:
    if not _can_grant_roles(by, invitation.roles):
        raise BusinessRuleError("Cette invitation attribue un rôle plus élevé que le vôtre.")


def _hash_key(key: str) -> str:
    return hashlib.sha256(key.encode()).hexdigest()


def _send_invitation(invitation: Invitation, key: str) -> None:
    roles = [Role(role).label for role in invitation.roles]
    security_log.record(
        SecurityEvent.Kind.INVITED,
        user=invitation.invited_by,
        invitation=invitation.pk,
        role=", ".join(roles),
    )
    queue_email(
        kind="people.invitation",
        to=invitation.email,
        template="association/people/emails/invitation.html",
        context={
            "invitation": invitation,
            "roles": roles,
            "link": settings.SITE_URL + reverse("accept_invitation", args=[key]),
        },
        key=f"people.invitation:{invitation.pk}:{invitation.key_hash[:16]}",
    )
