"""Second factors: who needs one, whether a session has used one, and the encryption of their secrets."""

from __future__ import annotations

import time
from typing import Any, cast

from allauth.account import app_settings as account_settings
from allauth.account.authentication import get_authentication_records
from allauth.core import context
from allauth.mfa import app_settings
from allauth.mfa.adapter import DefaultMFAAdapter
from allauth.mfa.models import Authenticator
from allauth.socialaccount.models import SocialAccount
from cryptography.fernet import InvalidToken, MultiFernet
from django.conf import settings
from django.core.cache import cache
from django.db import transaction
from django.db.models import QuerySet
from django.db.models.signals import post_save
from django.dispatch import receiver
from django.http import HttpRequest

from association.people.models import User
from cms.backoffice.views.base import AuthenticatedRequest
from cms.core.locks import lock_record_or_none
from cms.patches.allauth_internals import normalize_user_code, record_authentication
from cms.security.keys import get_data_keys, make_cipher

#: Recovery codes do not count as a second factor. They only stand in for a lost one.
SECOND_FACTOR_TYPES = (Authenticator.Type.TOTP, Authenticator.Type.WEBAUTHN)


#: The keys of Authenticator.data that hold secrets.
ENCRYPTED_DATA_KEYS = ("secret", "seed", "migrated_codes")


class SecretDecryptionError(Exception):
    """The error raised for a secret that was encrypted with a key the installation no longer has."""


class MFAAdapter(DefaultMFAAdapter):
    def encrypt(self, text: str) -> str:
        """Encrypt a secret, so that a copy of the database is not enough to generate codes."""
        return _get_cipher().encrypt(text.encode()).decode()

    def decrypt(self, encrypted_text: str) -> str:
        try:
            return _get_cipher().decrypt(encrypted_text.encode()).decode()
        except InvalidToken:
            raise SecretDecryptionError from None

    def can_delete_authenticator(self, authenticator: Authenticator) -> bool:
        """Protect the last second factor of a user who needs one, unless it cannot be decrypted."""
        if authenticator.type not in SECOND_FACTOR_TYPES or not needs_second_factor(authenticator.user):
            return True
        if not can_decrypt_authenticator(authenticator):
            return True
        return get_second_factors(authenticator.user).exclude(pk=authenticator.pk).exists()


def needs_second_factor(user: User) -> bool:
    """Return whether SECOND_FACTOR_REQUIRED is set and the user has access to the back office."""
    return settings.SECOND_FACTOR_REQUIRED and user.has_perm("wagtailadmin.access_admin")


def get_second_factors(user: User) -> QuerySet[Authenticator]:
    """Return the TOTP authenticators and passkeys of an account."""
    return Authenticator.objects.filter(user=user, type__in=SECOND_FACTOR_TYPES)


def has_passed_second_factor(request: HttpRequest) -> bool:
    """Return whether this session has used a factor that the account still has, or set up its first one."""
    records = get_authentication_records(request, request.user)
    used_ids = {record.get("id") for record in records if record.get("method") == "mfa"}
    if not used_ids:
        return False
    return Authenticator.objects.filter(user=request.user, pk__in=used_ids - {None}).exists()


@transaction.atomic
def is_sign_in_still_valid(request: AuthenticatedRequest) -> bool:
    """Return whether the Pro Santé Connect link or factors used for this sign-in are still sufficient.

    Call this once the session is listed. Removing a credential or adding a first factor ends the listed
    sessions, but misses a sign-in that was still in progress.
    """
    # The lock waits for any concurrent removal of a credential.
    user = lock_record_or_none(request.user.pk, User.objects, full=True)
    if user is None or not user.is_active:  # None means that the account has just been erased.
        return False
    records = get_authentication_records(request, user)
    psc_uids = [record["uid"] for record in records if record["method"] == "socialaccount"]
    if psc_uids and not SocialAccount.objects.filter(user=user, uid__in=psc_uids).exists():
        return False
    needs_factor = any(record["method"] == "mfa" for record in records) or get_second_factors(user).exists()
    return not needs_factor or has_passed_second_factor(request)


@receiver(post_save, sender=Authenticator)
def trust_first_factor_in_session(instance: Authenticator, created: bool, **kwargs: Any) -> None:
    """Treat an account's first second factor as passed in the session that sets it up.

    An additional factor proves nothing, because an attacker with the password may have added it. Recovery
    codes older than the first factor may be known to that attacker, so they are deleted and allauth generates
    new ones.
    """
    request = context.request
    if not created or request is None or request.user != instance.user:
        return
    if list(get_second_factors(instance.user)) == [instance]:
        instance.user.authenticator_set.filter(type=Authenticator.Type.RECOVERY_CODES).delete()
        record_authentication(request, instance.user, "mfa", type="set_up", id=instance.pk)


def can_decrypt_authenticator(authenticator: Authenticator) -> bool:
    """Return whether an authenticator's secrets can still be decrypted. A passkey has no secrets."""
    try:
        reencrypt_authenticator_data(authenticator.data)
    except SecretDecryptionError:
        return False
    return True


def reencrypt_authenticator_data(data: dict) -> dict:
    """Return Authenticator.data with its secrets re-encrypted with the current DATA_KEY.

    Raises:
        SecretDecryptionError: No available key decrypts one of the secrets.
    """
    try:
        return data | {name: _reencrypt(data[name]) for name in ENCRYPTED_DATA_KEYS if name in data}
    except InvalidToken:
        raise SecretDecryptionError from None


def _reencrypt(secret: str | list[str]) -> str | list[str]:
    if isinstance(secret, list):
        return [cast(str, _reencrypt(item)) for item in secret]
    return _get_cipher().rotate(secret.encode()).decode()


def can_set_up_without_reauthentication(request: AuthenticatedRequest) -> bool:
    """Return whether the user can set up a first second factor without entering the password again.

    The account must need a second factor, its password must have been entered recently in this session, and
    no factor may have been set up in another session.
    """
    if not needs_second_factor(request.user):
        return False
    records = get_authentication_records(request, request.user)
    cutoff = time.time() - account_settings.REAUTHENTICATION_TIMEOUT
    has_recent_password = any(
        record.get("method") == "password" and record["at"] > cutoff for record in records
    )
    was_set_up_here = any(record.get("type") == "set_up" for record in records)
    return has_recent_password and (was_set_up_here or not get_second_factors(request.user).exists())


def check_and_mark_code_used(user: User, code: str) -> bool:
    """Mark a TOTP code as used, and return whether it had already been used.

    allauth remembers a code for only one period, but accepts it for longer (MFA_TOTP_TOLERANCE).
    """
    seconds = app_settings.TOTP_PERIOD * (2 * app_settings.TOTP_TOLERANCE + 1)
    return not cache.add(f"code-served:{user.pk}:{normalize_user_code(code)}", True, seconds)


def _get_cipher() -> MultiFernet:
    return make_cipher(b"maillage second factor", get_data_keys())
