"""The signal receivers that record sign-ins and account changes in the security log."""

from contextlib import suppress
from datetime import timedelta
from functools import partial
from typing import Any

from allauth.account import app_settings as account_settings
from allauth.account import signals as account
from allauth.account.adapter import get_adapter
from allauth.account.models import EmailAddress
from allauth.mfa import signals as mfa
from allauth.mfa.models import Authenticator
from allauth.socialaccount import signals as social
from allauth.socialaccount.models import SocialAccount, SocialLogin
from django.contrib.auth.models import Group
from django.core.cache import cache
from django.db.models.signals import m2m_changed
from django.http import HttpRequest, HttpResponseBase
from django.utils import timezone

from association.people.accounts import known_browsers, password_attempts
from association.people.addresses.doors import drop_address
from association.people.models import PersonEmail, User
from association.people.rules.browser_names import describe_device
from association.people.services import account_names, staff
from cms.core.errors import BusinessRuleError
from cms.security import security_log
from cms.security.ip_networks import get_ip_network
from cms.security.models import SecurityEvent

Kind = SecurityEvent.Kind
RECOVERY_CODES_TYPE = Authenticator.Type.RECOVERY_CODES


def on_signed_in(request: HttpRequest, response: HttpResponseBase, user: User, **kwargs: Any) -> None:
    """Log a sign-in, and notify the user if the browser is new and this is not their first sign-in."""
    is_new_browser = not known_browsers.is_known_browser(request, user)
    # The sign-in events of an old account may have been purged.
    is_old = user.date_joined < timezone.now() - timedelta(days=30)
    has_signed_in_before = is_old or SecurityEvent.objects.filter(user=user, kind=Kind.SIGNED_IN).exists()
    event = security_log.record(Kind.SIGNED_IN, user=user, new_browser=is_new_browser)
    known_browsers.set_browser_cookie(request, response, user)
    # Notify at most once an hour per IP network, so that a browser that discards cookies does not flood the
    # mailbox.
    if (
        is_new_browser
        and has_signed_in_before
        and cache.add(f"new-browser:{user.pk}:{get_ip_network(event.ip or '')}", True, 3600)
    ):
        device_label = describe_device(request.headers.get("user-agent", ""))
        get_adapter(request).send_notification_mail(
            "account/email/new_device", user, {"device": device_label}
        )


def on_password_reset(request: HttpRequest, user: User, **kwargs: Any) -> None:
    """Log a password reset, clear the failure counts, and notify the person's preferred address too.

    The account's own address may be a mailbox that they no longer read.
    """
    person = getattr(user, "person", None)
    if person and person.preferred_email not in (None, user.email):
        get_adapter(request).send_notification_mail(
            "account/email/password_reset", user, email=person.preferred_email
        )
    password_attempts.reset_attempts(request, user)
    security_log.record(Kind.PASSWORD_RESET_DONE, user=user)


def on_password_reauthentication(
    user: User, method: str, reauthenticated: bool = False, **kwargs: Any
) -> None:
    """Log a reauthentication by password, once per validity period so as not to flood the security log."""
    seconds = account_settings.REAUTHENTICATION_TIMEOUT
    if method == "password" and reauthenticated and cache.add(f"password-again:{user.pk}", True, seconds):
        security_log.record(Kind.FIRST_FACTOR_PASSED, user=user, again=True)


def on_factor_used(user: User, authenticator: Authenticator, **kwargs: Any) -> None:
    kind = Kind.RECOVERY_CODE_USED if authenticator.type == RECOVERY_CODES_TYPE else Kind.FACTOR_PASSED
    security_log.record(kind, user=user, factor=authenticator.type)


def log_factor_change(kind: str, user: User, authenticator: Authenticator, **kwargs: Any) -> None:
    security_log.record(kind, user=user, factor=authenticator.type)


def on_factor_removed(request: HttpRequest, user: User, authenticator: Authenticator, **kwargs: Any) -> None:
    """Log the removal and end the other sessions, because the factor may have been stolen."""
    log_factor_change(Kind.FACTOR_REMOVED, user, authenticator)
    staff.end_sessions(user=user, but=request.session.session_key)


def on_recovery_codes_renewed(
    request: HttpRequest, user: User, authenticator: Authenticator, **kwargs: Any
) -> None:
    """Log the renewal and end the other sessions, because the former codes may have been stolen."""
    log_factor_change(Kind.RECOVERY_CODES_RENEWED, user, authenticator)
    staff.end_sessions(user=user, but=request.session.session_key)


def log_account_event(kind: str, user: User, **kwargs: Any) -> None:
    security_log.record(kind, user=user)


def on_email_removed(user: User, email_address: EmailAddress, **kwargs: Any) -> None:
    """Log the removal, and remove a verified address from the person too so that it gets no more links."""
    security_log.record(Kind.EMAIL_CHANGED, user=user)
    person_email = PersonEmail.objects.filter(person__user=user, address=email_address.email).first()
    if person_email and email_address.verified:
        with suppress(BusinessRuleError):  # Raised if it is the person's only address.
            drop_address(email=person_email, user=user)


def on_provider_added(sociallogin: SocialLogin, **kwargs: Any) -> None:
    security_log.record(Kind.PROVIDER_CHANGED, user=sociallogin.user)


def on_provider_removed(request: HttpRequest, socialaccount: SocialAccount, **kwargs: Any) -> None:
    security_log.record(Kind.PROVIDER_CHANGED, user=socialaccount.user)
    staff.end_sessions(user=socialaccount.user, but=request.session.session_key)


def on_groups_changed(instance: Any, action: str, reverse: bool, pk_set: set[int], **kwargs: Any) -> None:
    """Log each role granted or ended, whether by the staff pages, Wagtail's views or the periodic job."""
    kinds = {"post_add": Kind.ROLE_GRANTED, "post_remove": Kind.ROLE_ENDED, "pre_clear": Kind.ROLE_ENDED}
    kind = kinds.get(action)
    if kind is None:
        return
    if action == "pre_clear":
        cleared = instance.user_set if reverse else instance.groups
        pk_set = set(cleared.values_list("pk", flat=True))
    users = User.objects.filter(pk__in=pk_set) if reverse else [instance]
    groups = [instance] if reverse else Group.objects.filter(pk__in=pk_set)
    for user in users:
        if kind == Kind.ROLE_GRANTED:
            account_names.mark_as_staff(user=user)
        for group in groups:
            security_log.record(kind, user=user, role=group.name)


SIGNAL_RECEIVERS = [
    (account.user_logged_in, on_signed_in),
    (account.authentication_step_completed, on_password_reauthentication),
    (account.login_code_rejected, partial(log_account_event, Kind.ACCESS_REFUSED)),
    (account.password_reset, on_password_reset),
    (account.password_changed, partial(log_account_event, Kind.PASSWORD_CHANGED)),
    (account.password_set, partial(log_account_event, Kind.PASSWORD_CHANGED)),
    (account.email_changed, partial(log_account_event, Kind.EMAIL_CHANGED)),
    (account.email_added, partial(log_account_event, Kind.EMAIL_CHANGED)),
    (account.email_removed, on_email_removed),
    (mfa.authenticator_used, on_factor_used),
    (mfa.authenticator_added, partial(log_factor_change, Kind.FACTOR_ADDED)),
    (mfa.authenticator_removed, on_factor_removed),
    (mfa.authenticator_reset, on_recovery_codes_renewed),
    (account.password_reset, known_browsers.keep_known_after_password_change),
    (account.password_changed, known_browsers.keep_known_after_password_change),
    (account.password_set, known_browsers.keep_known_after_password_change),
    (mfa.authenticator_added, known_browsers.keep_browser_known),
    (mfa.authenticator_removed, known_browsers.keep_browser_known),
    (social.social_account_added, on_provider_added),
    (social.social_account_removed, on_provider_removed),
]

for signal, listener in SIGNAL_RECEIVERS:
    signal.connect(listener)
m2m_changed.connect(on_groups_changed, sender=User.groups.through)
