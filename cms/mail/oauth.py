"""Signing in to the mail servers of Microsoft 365 and Google Workspace with an OAuth 2 token (SASL XOAUTH2).

The password of the server's URL is then the client secret of an application, and the options of the URL name
that application: `client_id`, with `tenant` for Microsoft (client credentials, RFC 6749 §4.4) or
`refresh_token` for Google (§6). Each process keeps its token in memory, because error reports must leave when
the database and the cache are down.
"""

import time
from collections.abc import Mapping
from urllib.parse import quote

from django.conf import settings

MICROSOFT_TOKEN_URL = "https://login.microsoftonline.com/{tenant}/oauth2/v2.0/token"  # noqa: S105 (a URL)
MICROSOFT_SCOPE = "https://outlook.office365.com/.default"
GOOGLE_TOKEN_URL = "https://oauth2.googleapis.com/token"  # noqa: S105 (a URL)
#: A token is renewed this long before it expires, so that it outlives the session that it opens.
RENEWAL_MARGIN_SECONDS = 600

#: Each access token and the Unix time at which to renew it, by the request that obtained it.
_tokens: dict[tuple, tuple[str, float]] = {}


class TokenError(OSError):
    """No access token could be obtained. The text is the provider's own reply, if it gave one."""


def is_oauth(options: Mapping[str, str]) -> bool:
    """Return whether the options of a server's URL ask for OAuth rather than a password."""
    return bool(options.keys() & {"client_id", "tenant", "refresh_token"})


def make_xoauth2_response(user: str, client_secret: str, options: Mapping[str, str]) -> str:
    """Return what the client answers to sign in as `user`, before its encoding in Base64.

    Raises:
        TokenError: The options are incomplete, or the provider refuses or does not answer.
    """
    key = (client_secret, *options.items())
    token, renew_at = _tokens.get(key, ("", 0))
    if time.time() >= renew_at:
        token, lifetime = _fetch_token(client_secret, options)
        _tokens[key] = token, time.time() + lifetime - RENEWAL_MARGIN_SECONDS
    return f"user={user}\x01auth=Bearer {token}\x01\x01"


def forget_tokens() -> None:
    """Drop the tokens after a refusal: one may be revoked, or older than the permission that it lacks."""
    _tokens.clear()


def _fetch_token(client_secret: str, options: Mapping[str, str]) -> tuple[str, int]:
    """Ask the provider for an access token, and return it with its lifetime in seconds."""
    import requests
    from oauthlib.oauth2 import BackendApplicationClient, OAuth2Error

    client = BackendApplicationClient(options.get("client_id"))
    match options:
        case {"client_id": _, "tenant": tenant}:
            url = MICROSOFT_TOKEN_URL.format(tenant=quote(tenant, safe=""))
            body = client.prepare_request_body(
                scope=MICROSOFT_SCOPE, include_client_id=True, client_secret=client_secret
            )
        case {"client_id": client_id, "refresh_token": refresh_token}:
            url = GOOGLE_TOKEN_URL
            body = client.prepare_refresh_body(
                refresh_token=refresh_token, client_id=client_id, client_secret=client_secret
            )
        case _:
            raise TokenError("OAuth : il faut client_id, avec tenant (Microsoft) ou refresh_token (Google).")
    headers = {"Content-Type": "application/x-www-form-urlencoded"}
    try:
        response = requests.post(url, data=body, headers=headers, timeout=settings.SMTP_TIMEOUT)
        token = client.parse_request_body_response(response.text)
    except OAuth2Error as error:
        raise TokenError(f"{error.error}: {error.description}") from None
    except (requests.RequestException, ValueError) as error:
        raise TokenError(f"{url} ne répond pas correctement ({type(error).__name__}).") from None
    return token["access_token"], int(token.get("expires_in", 0))
