"""Limits wrong passwords, so that guessing is stopped without locking out the owner of the account.

Wrong passwords are counted three ways: by account and IP address together, by account, and by IP address.
A browser that has signed in to the account before has a count of its own instead, which others cannot fill.
"""

from allauth.account.models import EmailAddress
from allauth.core import context, ratelimit
from django.core.cache import cache
from django.db.models import Exists, OuterRef, Q
from django.http import HttpRequest

from association.people.accounts import known_browsers
from association.people.models import User
from cms.core.cleaners import canonical_email
from cms.security import security_log
from cms.security.models import SecurityEvent
from cms.security.rate_limits import get_ip_key, is_rate_limited

#: Session key: a hash of the password that was set in this session through a reset link.
RESET_PASSWORD_HASH_KEY = "password_reset_of"  # noqa: S105


def find_account_by_email(email: str) -> User | None:
    """Return the account that an e-mail address signs in to, or None.

    An account that verified the address comes first, then one whose primary address it is, then one that only
    added it.
    """
    email = User.objects.normalize_email(email)
    added = EmailAddress.objects.filter(user=OuterRef("pk"), email=email)
    accounts = User.objects.alias(proved=Exists(added.filter(verified=True)), main=Q(email=email))
    return accounts.filter(Q(email=email) | Exists(added)).order_by("-proved", "-main", "pk").first()


class PasswordAttempt:
    """One password typed for an e-mail address, whether or not an account has that address."""

    def __init__(self, request: HttpRequest, email: str) -> None:
        self.request = request
        email = canonical_email(email)
        self.user = find_account_by_email(email)
        account = f"account:{self.user.pk}" if self.user else f"nobody:{email}"
        ip_key = get_ip_key(request)
        browser = get_trusted_counter_key(request, self.user) if self.user else None
        if browser:
            self.failure_keys = {"login_failed_for_account": browser}
        else:
            self.failure_keys = {"login_failed_for_account": account, "login_failed_from_ip": ip_key}
        self.key = f"{browser or account}:{ip_key}"

    def start(self) -> bool:
        """Return whether the password may be checked.

        The strictest limit counts the attempt before its result is known, so that parallel requests cannot
        exceed it. The wider limits count failures only.
        """
        for action, key in self.failure_keys.items():
            if is_rate_limited(self.request, action, key=key, dry_run=True):
                return False
        return not is_rate_limited(self.request, "login_failed", key=self.key)

    def record_success(self) -> None:
        ratelimit.clear(self.request, action="login_failed", key=self.key)

    def record_failure(self) -> None:
        for action, key in self.failure_keys.items():
            ratelimit.consume(self.request, action=action, key=key)


def reset_attempts(request: HttpRequest, user: User) -> None:
    """Clear an account's failure counts after its owner has reset the password.

    This session then gets its own count, because an attacker could refill the shared one in seconds.
    """
    request.session[RESET_PASSWORD_HASH_KEY] = user.get_session_auth_hash()
    cookie = known_browsers.read_browser_cookie(request)
    for counter in ("account", f"browser:{cookie.browser_id}"):
        ratelimit.clear(request, action="login_failed_for_account", key=f"{counter}:{user.pk}")


def log_lockout(user: User | None) -> None:
    """Log a lockout, at most once every five minutes per account and IP address."""
    user_id = user.pk if user else None
    cache_key = f"locked-out:{user_id}:{get_ip_key(context.request)}"
    # Read before writing, so that a burst of attempts does not queue up on the cache write.
    if not cache.get(cache_key) and cache.add(cache_key, True, 300):
        security_log.record(SecurityEvent.Kind.LOCKED_OUT, user=user)


def get_trusted_counter_key(request: HttpRequest, user: User) -> str | None:
    """Return the key of a failure count that strangers cannot fill, or None if the browser has none.

    A browser has one if it has signed in to the account or has just reset its password. Browsers that only
    used a former password share a single count, because an attacker may have registered hundreds of them.
    """
    cookie = known_browsers.read_browser_cookie(request)
    if known_browsers.has_used_current_password(request, user):
        return f"browser:{cookie.browser_id}:{user.pk}"
    if request.session.get(RESET_PASSWORD_HASH_KEY) == user.get_session_auth_hash():
        return f"reset:{user.pk}"
    return f"former-browsers:{user.pk}" if user.pk in cookie.sign_ins else None
