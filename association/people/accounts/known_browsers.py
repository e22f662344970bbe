"""Recognises the browsers from which an account was already used, by a signed cookie.

It proves nothing by itself: a password is asked all the same. It tells a new browser from a known one, and
lets a known one sign in while somebody else is trying passwords. Only the pages of accounts receive it.
"""

import secrets

from django.core import signing

from cms import cookie_names

SALT = "maillage.known_browser"
YEAR = 365 * 24 * 3600
#: A shared computer remembers the last accounts opened in it.
ACCOUNTS = 20
COOKIE = "known_browser"


def read(request):
    """(the browser's number, the numbers of the accounts opened in it); ("", []) for an unknown one."""
    try:
        browser, accounts = signing.loads(
            request.COOKIES.get(cookie_names.of_some_pages(COOKIE), ""), salt=SALT, max_age=YEAR
        )
    except signing.BadSignature:
        return "", []
    return browser, accounts


def knows(request, user):
    """Whether the account was already used in this browser."""
    return user.pk in read(request)[1]


def remember(request, response, user):
    """Set the cookie by which the browser will be recognised."""
    browser, accounts = read(request)
    accounts = [user.pk, *(pk for pk in accounts if pk != user.pk)][:ACCOUNTS]
    response.set_cookie(
        cookie_names.of_some_pages(COOKIE),
        signing.dumps([browser or secrets.token_urlsafe(12), accounts], salt=SALT),
        max_age=YEAR,
        path="/compte/",
        **cookie_names.safe_options(),
    )
