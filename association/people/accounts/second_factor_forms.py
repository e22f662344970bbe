"""The second-factor forms, which log failures and prevent a code or challenge from being reused."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from allauth.core import context
from allauth.mfa.adapter import get_adapter
from allauth.mfa.base import forms as codes
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.forms import ActivateTOTPForm
from allauth.mfa.webauthn import forms as keys
from django.core.cache import cache
from django.core.exceptions import ValidationError
from fido2.webauthn import AuthenticationResponse

from association.people.accounts import code_attempts, password_attempts, second_factors
from association.people.accounts.credential_field import CREDENTIAL_PARSE_ERRORS
from association.people.accounts.forms import ValidatedCredentialForm
from cms.patches.allauth_internals import get_state
from cms.security import security_log
from cms.security.models import SecurityEvent
from cms.security.rate_limits import get_ip_key, is_rate_limited

if TYPE_CHECKING:
    from association.people.models import User


def record_rejected_passkey(user: User | None) -> None:
    """Log a rejected passkey. Attempts are free to send, so only enough to trigger alerts are logged."""
    user_id = user.pk if user else None
    key = f"passkey:{user_id}:{get_ip_key(context.request)}"
    if not is_rate_limited(context.request, "log_refused_credential", key=key):
        security_log.record(SecurityEvent.Kind.FACTOR_REFUSED, user=user)


@contextmanager
def log_factor_failures(user: User | None, record_failure: Callable[[Any], None]) -> Iterator[None]:
    """Rate limit a second-factor check, and log the lockout or failure if it raises ValidationError."""
    try:
        with code_attempts.separate_known_browser_limit(user):
            yield
    except ValidationError as error:
        if error.code == "too_many_login_attempts":
            password_attempts.log_lockout(user)
        else:
            record_failure(user)
        raise


def validate_credential_origin(credential: dict) -> None:
    """Raise ValidationError if a credential is malformed or was signed for another host.

    Browsers and fido2 let any subdomain request signatures from this site's passkeys. Whoever controls a
    subdomain could otherwise relay what its visitors sign.
    """
    try:
        origin = urlsplit(AuthenticationResponse.from_dict(credential).response.client_data.origin)
    except CREDENTIAL_PARSE_ERRORS:
        raise get_adapter().validation_error("incorrect_code") from None
    if origin.netloc != context.request.get_host():
        raise get_adapter().validation_error("incorrect_code")


class SingleUseCodeMixin:
    """A form mixin that limits and logs wrong codes, and rejects a TOTP code that was already used."""

    user: User
    authenticator: Authenticator

    def clean_code(self) -> str:
        with log_factor_failures(self.user, code_attempts.record_wrong_code):
            code_attempts.check_wrong_code_limit(self.user)
            code = super().clean_code()  # type: ignore[misc]
            is_totp = self.authenticator.type == Authenticator.Type.TOTP
            if is_totp and second_factors.check_and_mark_code_used(self.user, code):
                raise get_adapter().validation_error("incorrect_code")
            return code


class RecoveryCodeFallbackMixin:
    """A form mixin that accepts recovery codes even if the TOTP secret can no longer be decrypted."""

    user: User
    cleaned_data: dict[str, Any]

    def clean_code(self) -> str:
        try:
            return super().clean_code()  # type: ignore[misc]
        except second_factors.SecretDecryptionError:
            return self._clean_recovery_code()

    def _clean_recovery_code(self) -> str:
        code = self.cleaned_data["code"]
        codes = Authenticator.objects.filter(user=self.user, type=Authenticator.Type.RECOVERY_CODES).first()
        try:
            if codes and codes.wrap().validate_code(code):
                self.authenticator = codes
                return code
        except second_factors.SecretDecryptionError:
            pass
        raise ValidationError(
            "Les codes de votre application d’authentification ne peuvent plus être vérifiés. Utilisez un "
            "code de secours ou une clé d’accès, ou contactez la personne qui administre le site."
        )


class AuthenticateForm(SingleUseCodeMixin, RecoveryCodeFallbackMixin, codes.AuthenticateForm):
    pass


class ReauthenticateForm(SingleUseCodeMixin, RecoveryCodeFallbackMixin, codes.ReauthenticateForm):
    pass


class ActivateAuthenticatorAppForm(ActivateTOTPForm):
    def clean_code(self) -> str:
        """Mark the activation code as used, so that it cannot also be used to sign in."""
        code = super().clean_code()
        second_factors.check_and_mark_code_used(self.user, code)
        return code


class PasskeyCheckMixin(ValidatedCredentialForm):
    """A form mixin that checks a passkey's origin, prevents challenge replay, and logs failures."""

    user: User | None

    def clean_credential(self) -> Authenticator:
        with log_factor_failures(self.user, record_rejected_passkey):
            validate_credential_origin(self.cleaned_data["credential"])
            state = get_state()
            try:
                key = super().clean_credential()  # type: ignore[misc]
            except CREDENTIAL_PARSE_ERRORS:  # Its public key is first parsed here.
                raise ValidationError("Cette clé n’est pas lisible.") from None
            # The challenge leaves the session only when the request ends, so a concurrent request could
            # replay it.
            if not cache.add(f"challenge-served:{state['challenge']}", True, 3600):
                raise get_adapter().validation_error("incorrect_code")
            return key


class AuthenticatePasskeyForm(PasskeyCheckMixin, keys.AuthenticateWebAuthnForm):
    pass


class ReauthenticatePasskeyForm(PasskeyCheckMixin, keys.ReauthenticateWebAuthnForm):
    pass


class PasskeyLoginForm(PasskeyCheckMixin, keys.LoginWebAuthnForm):
    """The form for passwordless sign-in. A failed check is logged without a user, as none is proven."""

    def clean_credential(self) -> Authenticator:
        key = super().clean_credential()
        if key.wrap().is_passwordless is False:
            record_rejected_passkey(key.user)
            raise ValidationError("Cette clé ne peut être utilisée qu’après la saisie de votre mot de passe.")
        return key
