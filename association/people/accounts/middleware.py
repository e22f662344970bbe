"""Session expiry, reauthentication, and the role and second factor required to enter the back office."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING, Any, cast
from urllib.parse import urlencode

from allauth.account.adapter import get_adapter
from allauth.account.authentication import AUTHENTICATION_METHODS_SESSION_KEY, get_authentication_records
from allauth.account.models import EmailAddress
from allauth.account.signals import authentication_step_completed
from allauth.core import context
from allauth.mfa.models import Authenticator
from allauth.mfa.signals import authenticator_added
from allauth.socialaccount.models import SocialAccount
from allauth.usersessions.models import UserSession
from django.conf import settings
from django.contrib import messages
from django.contrib.auth import logout
from django.contrib.sessions.backends.base import UpdateError
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.db.models.signals import post_save, pre_save
from django.dispatch import receiver
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from wagtail.admin import auth as admin_auth

from association.people.accounts import known_browsers, second_factors
from association.people.services import staff
from cms.patches.allauth_internals import STATE_SESSION_KEY, is_reauthentication_required
from cms.security import cookies, security_log
from cms.security.denials import log_access_denied
from cms.security.keys import make_signatures, matches_any_signature
from cms.security.models import SecurityEvent
from cms.security.rate_limits import is_rate_limited

if TYPE_CHECKING:
    from association.people.models import User


#: (idle timeout, absolute timeout) in seconds: 12 hours and 7 days for staff, 14 and 30 days for other users
#: (ASVS 7.3).
STAFF_SESSION_TIMEOUTS = (12 * 3600, 7 * 86400)
DEFAULT_SESSION_TIMEOUTS = (14 * 86400, 30 * 86400)
#: The time of last activity is saved at this interval, not on every request.
ACTIVITY_UPDATE_SECONDS = 300

BACK_OFFICE_PATH = "/admin/"
#: The paths where a role grants access. Documents are included because they can be restricted to a group.
ROLE_PROTECTED_PATHS = (BACK_OFFICE_PATH, "/documents/")
#: Wagtail's own views for users and groups.
USER_ADMIN_PATHS = ("/admin/users/", "/admin/groups/", "/admin/bulk/people/user/")
PREFERENCES_PATH = "/admin/account/"

#: The paths at which a signed-in user enters a password or code again. Attempts are limited per session.
REAUTHENTICATION_PATHS_PATTERN = re.compile(
    r"/compte/((second-facteur/(webauthn/)?)?reauthenticate|password/(change|set))/"
)
#: The maximum size in characters, headers included, of a form stored in the session during reauthentication.
MAX_PENDING_FORM_LENGTH = 30_000

SESSION_STARTED_KEY = "session_began"
LAST_ACTIVITY_KEY = "session_seen"
#: Session key: set if the session is valid only while it is listed in « Mes sessions ».
SESSION_LISTED_KEY = "session_listed"
#: Session key: the account whose password or Pro Santé Connect check passed in this session, and when.
RECENT_AUTH_KEY = "proved_account_at"
#: Session key: the address whose confirmation link was opened in this session, and when.
CLAIMED_EMAIL_KEY = "claimed_address"
#: The session keys that hold partial proof of identity before sign-in: the two above, a password reset key,
#: and a pending Pro Santé Connect sign-up.
PARTIAL_AUTH_KEYS = (RECENT_AUTH_KEY, CLAIMED_EMAIL_KEY, "_password_reset_key", "socialaccount_sociallogin")


class SessionAgeMiddleware:
    """Middleware that signs out a session that is too old, idle for too long, or no longer listed."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        # Key rotation is disabled on two paths. After a change of SECRET_KEY Django rotates the key, but the
        # response to nginx's subrequest never reaches the browser. Wagtail's preferences page rotates it
        # without asking for the password, so a stolen copy of the session would survive the owner's sign-out.
        if request.path in ("/peut-envoyer/", "/admin/account/"):
            request.session.cycle_key = lambda: None  # type: ignore[method-assign]
        is_stamped = False
        if request.user.is_authenticated:
            now = int(time.time())
            session = request.session
            started_at = session.get(SESSION_STARTED_KEY, now)
            last_seen_at = session.get(LAST_ACTIVITY_KEY, now)
            has_expired = self.has_expired(request.user, now - last_seen_at, now - started_at)
            if has_expired or not is_session_listed(request):
                logout(request)
            elif LAST_ACTIVITY_KEY not in session or now - last_seen_at > ACTIVITY_UPDATE_SECONDS:
                is_stamped = not session.modified
                session[SESSION_STARTED_KEY] = started_at
                session[LAST_ACTIVITY_KEY] = now
                session.modified = not is_stamped
        former_key = request.session.session_key
        partial_auth = get_partial_auth_values(request)
        response = self.get_response(request)
        # Rotate the key (ASVS 7.2.4), or whoever copied the cookie from a shared computer would gain the new
        # proof too.
        has_same_key = bool(former_key) and request.session.session_key == former_key
        if has_same_key and get_partial_auth_values(request) - partial_auth:
            request.session.cycle_key()
        if is_stamped and not request.session.modified:
            # Only the time has changed. It can wait if an import holds SQLite's lock, and the page is served.
            with suppress(UpdateError):
                request.session.save()
        update_listed_session_key(request, former_key)
        known_browsers.refresh_browser_cookie(request, response)
        return response

    def process_view(self, request: HttpRequest, *view: Any) -> HttpResponseBase | None:
        """Sign out a session that makes too many reauthentication attempts.

        It would otherwise use up the account's attempts, and the owner could then neither reauthenticate nor
        end that session.
        """
        if (
            request.method == "GET"
            or not request.user.is_authenticated
            or not REAUTHENTICATION_PATHS_PATTERN.match(request.path)
        ):
            return None
        records = get_authentication_records(request, request.user)
        authenticated_at = records[-1]["at"] if records else request.session[SESSION_STARTED_KEY]
        limit_key = f"{request.user.pk}:{authenticated_at}"
        if not is_rate_limited(request, "reauthentication_in_session", key=limit_key):
            return None
        security_log.record(SecurityEvent.Kind.SESSIONS_ENDED, user=request.user, sessions=1)
        logout(request)
        messages.warning(request, "Votre session a été fermée après trop de tentatives : reconnectez-vous.")
        return redirect("account_login")

    @staticmethod
    def has_expired(user: User, idle_seconds: int, age_seconds: int) -> bool:
        """Return whether a session is past its timeouts. Permissions cost two queries, so they come last."""

        def exceeds(idle_timeout: int, absolute_timeout: int) -> bool:
            return idle_seconds > idle_timeout or age_seconds > absolute_timeout

        if exceeds(*DEFAULT_SESSION_TIMEOUTS):
            return True
        return exceeds(*STAFF_SESSION_TIMEOUTS) and user.has_perm("wagtailadmin.access_admin")


@receiver(post_save, sender=UserSession)
def mark_session_listed(instance: UserSession, **kwargs: Any) -> None:
    request = context.request
    if request is not None and request.session.session_key == instance.session_key:
        request.session[SESSION_LISTED_KEY] = True


def lock_own_account(request: HttpRequest) -> None:
    """Lock the signed-in user's row until the end of the transaction.

    Raises:
        PermissionDenied: The account's access changed, or the session was ended, after the request began.
    """
    user = cast("User", request.user)
    staff.lock_accounts(user, by=user)
    session = request.session
    if (
        session.get(SESSION_LISTED_KEY)
        and not UserSession.objects.filter(session_key=session.session_key).exists()
    ):
        raise PermissionDenied(staff.ACCESS_CHANGED_MESSAGE)


@receiver(post_save, sender=Authenticator)
@receiver(post_save, sender=SocialAccount)
def reject_credential_added_after_reset(
    instance: Authenticator | SocialAccount, created: bool, **kwargs: Any
) -> None:
    """Delete a factor or Pro Santé Connect link added by a request that began before an access reset."""
    user = getattr(context.request, "user", None)
    if not created or user is None or user.pk != instance.user_id:
        return
    try:
        with transaction.atomic():
            lock_own_account(context.request)
    except PermissionDenied:
        instance.delete()
        raise


@receiver(pre_save, sender=Authenticator)
@receiver(pre_save, sender=EmailAddress)
@receiver(pre_save, sender=SocialAccount)
def mark_existing_instance(instance: Authenticator | EmailAddress | SocialAccount, **kwargs: Any) -> None:
    """Record whether the instance came from the database, which Django no longer shows after saving.

    reject_reinserted_row() reads this flag.
    """
    instance.was_read = not instance._state.adding


@receiver(post_save, sender=Authenticator)
@receiver(post_save, sender=EmailAddress)
@receiver(post_save, sender=SocialAccount)
def reject_reinserted_row(
    instance: Authenticator | EmailAddress | SocialAccount, created: bool, **kwargs: Any
) -> None:
    """Delete a row that save() recreated after a concurrent deletion (a failed UPDATE becomes an INSERT)."""
    if created and instance.was_read:
        type(instance).objects.filter(pk=instance.pk).delete()
        raise PermissionDenied(staff.ACCESS_CHANGED_MESSAGE)


def is_session_listed(request: HttpRequest) -> bool:
    """Return whether the session still has the UserSession row through which it can be ended.

    Nobody could end a session that has none. That can happen when two concurrent requests each rotate the
    key. Django also rotates it after a change of SECRET_KEY, in which case the row is updated here.
    """
    if not request.session.get(SESSION_LISTED_KEY):
        return True
    cookie_key = request.COOKIES.get(settings.SESSION_COOKIE_NAME)
    key = request.session.session_key
    user_sessions = UserSession.objects.filter(session_key=cookie_key)
    if cookie_key == key:
        return user_sessions.exists()
    updated_count = user_sessions.update(session_key=key)
    return updated_count > 0


def get_partial_auth_values(request: HttpRequest) -> set[str]:
    """Return the session's PARTIAL_AUTH_KEYS values as strings, or an empty set outside the account pages."""
    if not request.path.startswith("/compte/"):
        return set()
    return {str(request.session[name]) for name in PARTIAL_AUTH_KEYS if name in request.session}


def update_listed_session_key(request: HttpRequest, former_key: str | None) -> None:
    """Update the UserSession row after the session key has been rotated, so that the session stays listed."""
    key = request.session.session_key
    is_new = former_key and key and key != former_key and request.user.is_authenticated
    if is_new and not UserSession.objects.filter(session_key=key).exists():
        UserSession.objects.filter(session_key=former_key, user=request.user.pk).update(session_key=key)


@receiver(authentication_step_completed)
def prune_authentication_records(request: HttpRequest, **kwargs: Any) -> None:
    """Keep only the latest record of each authentication method. allauth would append them without limit."""
    records = request.session[AUTHENTICATION_METHODS_SESSION_KEY]
    latest = {(record["method"], record.get("type"), record.get("id")): record for record in records}
    request.session[AUTHENTICATION_METHODS_SESSION_KEY] = sorted(
        latest.values(), key=lambda record: record["at"]
    )


@receiver(authentication_step_completed)
def renew_session_key(request: HttpRequest, reauthenticated: bool = False, **kwargs: Any) -> None:
    """Rotate the session key after the user reauthenticates or sets up a factor (ASVS 7.2.4)."""
    former_key = request.session.session_key
    if former_key and (reauthenticated or kwargs.get("type") == "set_up"):
        request.session.cycle_key()
        update_listed_session_key(request, former_key)


@receiver(authenticator_added)
def end_password_only_sessions(
    request: HttpRequest, user: User, authenticator: Authenticator, **kwargs: Any
) -> None:
    """End an account's other sessions when its first second factor is added.

    A session opened with the password alone may be an attacker's, who could read the recovery codes in it.
    """
    if list(second_factors.get_second_factors(user)) == [authenticator]:
        staff.end_sessions(user=user, but=request.session.session_key)


def can_use_roles(request: HttpRequest) -> bool:
    """Return whether the user's roles grant access to restricted content outside the back office.

    As for the back office, no role may have expired, and any required second factor must have been used.
    """
    user = cast("User", request.user)
    if not user.is_superuser and staff.get_expired_role_groups(user):
        return False
    return not second_factors.needs_second_factor(user) or second_factors.has_passed_second_factor(request)


def get_reauthentication_redirect(request: HttpRequest, next_url: str | None = None) -> HttpResponse | None:
    """Return a redirect to reauthentication, or None if the user has authenticated recently.

    Submitted data is discarded, not stored in the session. It may contain a password, and anybody who shares
    the session could replace it with another form.

    Args:
        next_url: The page to show afterwards. It defaults to the current page.
    """
    if not is_reauthentication_required(request, app=""):
        # The page then holds its form back if the sign-in is no longer recent when it is sent.
        request.needs_recent_sign_in = True  # type: ignore[attr-defined]
        return None
    if request.method not in ("GET", "HEAD"):
        messages.warning(
            request, "Votre action n’a pas été enregistrée : confirmez votre identité, puis recommencez."
        )
    method_url = get_adapter().get_reauthentication_methods(request.user)[0]["url"]
    return redirect(f"{method_url}?{urlencode({'next': next_url or request.get_full_path()})}")


class ReauthenticationRequiredMixin:
    """A mixin that protects views that grant access or erase a person from stolen or unattended sessions."""

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return get_reauthentication_redirect(request) or super().get(request, *args, **kwargs)  # type: ignore[misc]

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return get_reauthentication_redirect(request) or super().post(request, *args, **kwargs)  # type: ignore[misc]


def reauthenticate_for_account_change(request: HttpRequest) -> HttpResponse | None:
    """Require reauthentication before a superuser edits accounts or a staff member changes their own name.

    The name is protected because it is printed on the documents that the account signs.
    """
    if request.method in ("GET", "HEAD") or not request.path.startswith(BACK_OFFICE_PATH):
        return None
    if is_user_admin_write(request) or is_renaming_own_account(request):
        return get_reauthentication_redirect(request)
    return None


def is_user_admin_write(request: HttpRequest) -> bool:
    is_form = request.method not in ("GET", "HEAD")
    return is_form and request.path.startswith(USER_ADMIN_PATHS) and request.user.is_superuser


def is_renaming_own_account(request: HttpRequest) -> bool:
    is_staff = request.user.has_perm("wagtailadmin.access_admin")
    if not is_staff or request.path != PREFERENCES_PATH:
        return False
    for name in ("first_name", "last_name"):
        current = getattr(request.user, name)
        if request.POST.get(f"name_email-{name}", current) != current:
            return True
    return False


def can_store_pending_form(form: object) -> bool:
    """Return whether a form may stay in the unencrypted session: it is short and has no new password."""
    text = str(form)
    return len(text) <= MAX_PENDING_FORM_LENGTH and "password1" not in text


class PendingFormMiddleware:
    """Middleware that ties a form awaiting reauthentication to the browser that submitted it.

    allauth stores the form in the session and replays it once the password is entered. An attacker with a
    stolen session could otherwise leave a form there for the owner's password to confirm.
    """

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response
        self.cookie = f"{settings.SESSION_COOKIE_NAME}-form"

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        before = self.sign_pending_form(request)
        if before and not matches_any_signature(request.COOKIES.get(self.cookie, ""), [before]):
            del request.session[STATE_SESSION_KEY]
            before = None
        response = self.get_response(request)
        if request.method == "POST" and not can_store_pending_form(request.session.get(STATE_SESSION_KEY)):
            del request.session[STATE_SESSION_KEY]
        after = self.sign_pending_form(request)
        if after is not None and after != before:
            response.set_cookie(self.cookie, after, **cookies.get_secure_options())
        return response

    @staticmethod
    def sign_pending_form(request: HttpRequest) -> str | None:
        """Return the signature of the form stored in the session, or None if there is none."""
        if not request.user.is_authenticated:
            return None
        pending = request.session.get(STATE_SESSION_KEY)
        if not pending:
            return None
        return make_signatures("accounts.waiting", json.dumps(pending, sort_keys=True))[0]


class StaffAccessMiddleware:
    """Middleware that requires a current role, and a second factor if configured, for the back office."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        if response := self.get_denial_response(request) or reauthenticate_for_account_change(request):
            return response
        if not is_user_admin_write(request):
            return self.get_response(request)
        with transaction.atomic():
            lock_own_account(request)
            return self.get_response(request)

    def get_denial_response(self, request: HttpRequest) -> HttpResponse | None:
        """Return the response that denies or redirects the request, or None to let it continue.

        Raises:
            PermissionDenied: One of the user's roles has expired, but its group has not been removed yet.
        """
        user = request.user
        if not request.path.startswith(ROLE_PROTECTED_PATHS) or not user.is_authenticated:
            return None
        if not user.is_superuser and staff.get_expired_role_groups(user):
            # The periodic job removes the group within a minute, but access must end immediately.
            raise PermissionDenied("Un rôle de ce compte a pris fin.")
        if request.path.startswith(BACK_OFFICE_PATH) and not user.has_perm("wagtailadmin.access_admin"):
            log_access_denied(request)  # Wagtail redirects to the sign-in page without raising an error.
            return None
        if request.path.startswith(USER_ADMIN_PATHS) and not user.is_superuser:
            return admin_auth.permission_denied(request)  # Editing accounts allows creating a superuser.
        if not request.path.startswith(BACK_OFFICE_PATH) or not second_factors.needs_second_factor(user):
            return None
        if second_factors.has_passed_second_factor(request):
            return None
        if not second_factors.get_second_factors(user).exists():
            return redirect("second_factor_required")
        return redirect(f"{reverse('mfa_reauthenticate')}?{urlencode({'next': request.get_full_path()})}")
