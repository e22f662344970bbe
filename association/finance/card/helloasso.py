"""The client of HelloAsso's API, version 5. Never call it inside a transaction: an answer may take seconds.

The messages follow HelloAsso's OpenAPI description (github.com/HelloAsso/helloasso-open-api, February 2026).
They were tested against a local server only: the real service was not reached.
"""

from __future__ import annotations

import logging
import re
from typing import TYPE_CHECKING, Any

from django.conf import settings
from django.core.cache import cache

from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from requests import Response

logger = logging.getLogger(__name__)

TIMEOUT_SECONDS = 10
RENEWAL_MARGIN_SECONDS = 60
TOKEN_CACHE_KEY = "finance.helloasso"  # noqa: S105 (not a secret)
#: HelloAsso allows 50 requests for a token an hour, refused ones included. These two make 36.
MAX_TOKEN_REQUESTS = 3
TOKEN_REQUEST_WINDOW_SECONDS = 300
MAX_EXPLANATION_LENGTH = 500
#: What an explanation may repeat of a request: a URL, which holds a personal link, an address, or a token.
PRIVATE_WORD_PATTERN = re.compile(r"\S*(://|@)\S*|[\w.:-]{60,}")
UNAVAILABLE_MESSAGE = (
    "Le paiement par carte est indisponible pour le moment. Si vous avez déjà payé, ne recommencez pas : "
    "votre paiement sera enregistré dès que HelloAsso répondra. Sinon, réessayez plus tard."
)


def is_configured() -> bool:
    """Return whether the settings switch payment by card on."""
    return all((settings.HELLOASSO_CLIENT_ID, settings.HELLOASSO_CLIENT_SECRET, settings.HELLOASSO_SLUG))


def call_checkouts(method: str, path: str = "", body: dict | None = None) -> dict[str, Any]:
    """Send a request under the network's `checkout-intents`, and return the JSON answer.

    It is empty for a checkout that HelloAsso does not know, which is reported too.

    Raises:
        BusinessRuleError: HelloAsso refuses or does not answer. The system administrator is told why.
    """
    path = f"/v5/organizations/{settings.HELLOASSO_SLUG}/checkout-intents{path}"
    return _send(method, path, json=body, headers={"Authorization": f"Bearer {_get_token()}"})


def get_payment(number: int) -> dict[str, Any]:
    """Return a payment with its state and refunds, which a checkout only shows while it is authorised.

    It is empty for a payment that HelloAsso does not know, which is reported too.

    Raises:
        BusinessRuleError: HelloAsso refuses or does not answer. The system administrator is told why.
    """
    return _send("GET", f"/v5/payments/{number}", headers={"Authorization": f"Bearer {_get_token()}"})


def _get_token() -> str:
    """Return an access token. All the processes share it, because HelloAsso limits how many it issues."""
    if not (token := cache.get(TOKEN_CACHE_KEY)):
        _count_token_request()
        keys = {"client_id": settings.HELLOASSO_CLIENT_ID, "client_secret": settings.HELLOASSO_CLIENT_SECRET}
        answer = _send("POST", "/oauth2/token", data=keys | {"grant_type": "client_credentials"})
        token = answer["access_token"]
        cache.set(TOKEN_CACHE_KEY, token, int(answer["expires_in"]) - RENEWAL_MARGIN_SECONDS)
    return token


def _count_token_request() -> None:
    """Take one of the requests that the window allows, or raise BusinessRuleError."""
    for number in range(MAX_TOKEN_REQUESTS):
        if cache.add(f"{TOKEN_CACHE_KEY}.request.{number}", True, TOKEN_REQUEST_WINDOW_SECONDS):
            return
    raise BusinessRuleError(UNAVAILABLE_MESSAGE)


def _send(method: str, path: str, **options: Any) -> dict[str, Any]:
    import requests

    try:
        response = requests.request(method, settings.HELLOASSO_URL + path, timeout=TIMEOUT_SECONDS, **options)
        if response.status_code == 401:
            cache.delete(TOKEN_CACHE_KEY)
        response.raise_for_status()
        return response.json()
    except requests.RequestException as error:
        logger.error(
            "HelloAsso ne répond pas, ou refuse les réglages du site (HELLOASSO_…) : %s %s",
            error,
            _get_explanation(error.response),
        )
        if method == "GET" and error.response is not None and error.response.status_code == 404:
            return {}
        raise BusinessRuleError(UNAVAILABLE_MESSAGE) from None


def _get_explanation(response: Response | None) -> str:
    """Return why HelloAsso refuses a request, on one line and without links, addresses or keys.

    The API lists `errors`, or gives one `message`. The token endpoint answers as OAuth 2.0 does.
    """
    if response is None:
        return ""
    try:
        answer = response.json()
        errors = answer.get("errors")
        if isinstance(errors, dict):  # The messages of a validation, by field.
            parts = [f"{field} {messages}" for field, messages in errors.items()]
        else:
            names = ("code", "message", "error", "error_description")
            parts = [error[name] for error in errors or [answer] for name in names if error.get(name)]
    except ValueError, AttributeError, TypeError:
        return ""
    text = " ".join(map(str, parts))
    for key in (settings.HELLOASSO_CLIENT_SECRET, settings.HELLOASSO_CLIENT_ID):
        text = text.replace(key, "…")
    words = PRIVATE_WORD_PATTERN.sub("…", text[: 4 * MAX_EXPLANATION_LENGTH]).split()
    return " ".join(words)[:MAX_EXPLANATION_LENGTH]
