"""Tests that URLs with a token to sign, vote or reply in someone's name never reach a log."""

import json
import logging
import re

import pytest

from cms.ops.logs import JSONFormatter, TextFormatter
from cms.security.token_urls import TOKEN_PATH_PREFIXES, is_token_path, redact_tokens
from tests.project.routes import get_routes

#: Names of the URL parameters that grant access on their own.
KEYS = {"token", "key", "code", "uidb36", "uidb64"}
#: A vocabulary code, and the key of a newsletter's link, which is the same for all readers.
NO_KEY = {"/admin/donnees/durees/<str:code>/", "/lettre/lien/<slug:key>/"}


def get_token_url_prefixes():
    """Yield the prefix before the token of each URL pattern that takes one."""
    for route in get_routes():
        if KEYS & set(route.parameters) and route.pattern not in NO_KEY:
            yield re.split(r"<(?:\w+:)?(?:" + "|".join(KEYS) + ")>", route.pattern)[0]


def test_token_url_list_matches_url_patterns():
    url_prefixes = set(get_token_url_prefixes())
    assert len(url_prefixes) > 15
    assert [prefix for prefix in url_prefixes if not is_token_path(f"{prefix}anything/")] == []
    # The callback from an external service carries a code in the query string.
    unused = {
        prefix
        for prefix in TOKEN_PATH_PREFIXES
        if not any(url_prefix.startswith(f"/{prefix}/") for url_prefix in url_prefixes)
    }
    assert unused == {"compte/oidc"}


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        ("Forbidden: /seances/WzE0:Za-J6VU/", "Forbidden: /seances/***"),
        (
            "GET /compte/login/?next=%2Fseances%2FWzE0%3AZaJ%2F HTTP",
            "GET /compte/login/?next=%2Fseances%2F*** HTTP",
        ),
        ("?u=%252Fseances%252FWzE0%253AZaJ", "?u=%252Fseances%252F***"),
        (f"Forbidden: /lettre/confirme/gAAAAAB{'x' * 90}=/", "Forbidden: /lettre/confirme/***/"),
        ('"/compte/password/reset/key/1-abc/" 404', '"/compte/password/reset/key/***" 404'),
        ("Not Found: /seances/ WzE0:1vXk2a:Za-J6VUq0pLm/ (404)", "Not Found: /seances/*** (404)"),
        ("Not Found: /presentation/equipe/", "Not Found: /presentation/equipe/"),
    ],
)
def test_logs_truncate_url_before_token(message, expected):
    assert redact_tokens(message) == expected
    record = logging.LogRecord("django.request", logging.WARNING, "", 0, "%s", (message,), None)
    assert json.loads(JSONFormatter().format(record))["message"] == expected
    assert TextFormatter().format(record).endswith(f": {expected}")


def test_text_log_has_no_forged_line_or_terminal_command():
    record = logging.makeLogRecord({"msg": "/a\nERROR\x1b[2J"})
    assert TextFormatter().format(record).endswith(": /a ERROR[2J")


@pytest.mark.django_db
def test_token_page_does_not_leak_url_as_referrer(client):
    assert client.get("/seances/damaged/")["Referrer-Policy"] == "strict-origin"
    assert client.get("/compte/login/")["Referrer-Policy"] == "strict-origin-when-cross-origin"
