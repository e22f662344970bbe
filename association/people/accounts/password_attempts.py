"""Limits wrong passwords, so that guessing is stopped without locking out the owner of the account.

allauth counts them by account and visitor's address together (AccountAdapter gives it both) and allows few.
Here they are counted by account, from all addresses, and more are allowed: this stops who has many addresses.
A browser the account was opened in before has a count of its own, which others cannot fill.
"""

from allauth.account.models import EmailAddress
from allauth.core import context
from allauth.core.internal import ratelimit
from django.core.cache import cache
from django.db.models import Exists, OuterRef, Q

from association.people.accounts import known_browsers
from association.people.models import User
from cms.backoffice.models import SecurityEvent
from cms.backoffice.security import journal
from cms.visitor_networks import WIDEST_PREFIX, network_of

LIMIT = {"app": "allauth.account", "action": "login_failed_anywhere"}
#: In a session: a print of the password that was chosen there by a link.
RESET_HERE = "password_reset_of"


def account_of(email):
    """The account somebody signs in to with this address, or None.

    One that proved it comes first, then the one whose main address it is, then one that only added it.
    """
    email = User.objects.normalize_email(email)
    added = EmailAddress.objects.filter(user=OuterRef("pk"), email=email)
    accounts = User.objects.alias(proved=Exists(added.filter(verified=True)), main=Q(email=email))
    return accounts.filter(Q(email=email) | Exists(added)).order_by("-proved", "-main", "pk").first()


def count_attempt(request, email):
    """Count an attempt. Returns its usage, to roll back if the password is right; None beyond the limit."""
    return ratelimit.consume(request, key=_counted_as(request, email), **LIMIT)


def count_from_address(request):
    """Count an attempt of the visitor's address, whatever the account. Returns the same."""
    return ratelimit.consume(request, app="allauth.account", action="login_failed_from_address")


def may_be_checked(request, user, own):
    """Count a password, right or wrong. own: what own_count() says of the browser.

    Known browsers count together, as one may make hundreds known, but apart from those of a former password.
    """
    if not own:
        return ratelimit.consume(request, app="allauth.account", action="password_checked")
    key = f"{own.partition(':')[0]}:{user.pk}:{_network(request)}"
    return ratelimit.consume(request, app="allauth.account", action="password_checked_known", key=key)


def _network(request):
    return network_of(journal.address_of(request) or "", WIDEST_PREFIX)


def reset_attempts(request, user):
    """Restart the count of an account, once its owner has chosen a new password by the link.

    Their session counts apart from then on: whoever kept them out would fill the count again in seconds.
    """
    request.session[RESET_HERE] = user.get_session_auth_hash()
    for count in ("account", f"browser:{known_browsers.read(request)[0]}"):
        ratelimit.clear(request, key=f"{count}:{user.pk}", **LIMIT)


def note_locked_out(user):
    """Log a locked account, at most once every five minutes for an account and an address."""
    noted = f"locked-out:{user and user.pk}:{_network(context.request)}"
    # Read first: many tries at once would otherwise all wait to write.
    if not cache.get(noted) and cache.add(noted, True, 300):
        journal.record(SecurityEvent.Kind.LOCKED_OUT, user=user)


def _counted_as(request, email):
    user = account_of(email)
    if user is None:
        return f"nobody:{User.objects.normalize_email(email)}"
    return own_count(request, user) or f"account:{user.pk}"


def own_count(request, user):
    """The name of a count that others cannot fill, or None: for a browser that the account was opened in, or
    that has just chosen its password.

    Those of a former password share one: a thief may have made hundreds known.
    """
    browser, accounts = known_browsers.read(request)
    if known_browsers.knows_present_password(request, user):
        return f"browser:{browser}:{user.pk}"
    if request.session.get(RESET_HERE) == user.get_session_auth_hash():
        return f"reset:{user.pk}"
    return f"former-browsers:{user.pk}" if user.pk in accounts else None
