"""Absolute URLs for content that is produced without a request: e-mails, PDF files and open data."""

import re
from urllib.parse import urlsplit

from django.conf import settings

LOCAL_SITE_PATTERN = re.compile(r"http://localhost:\d+")


def absolute_url(url: str) -> str:
    """Prefix a path with SITE_URL. Any other URL is returned unchanged."""
    return f"{settings.SITE_URL}{url}" if url.startswith("/") else url


def update_local_links(body: str) -> str:
    """Point the links of an e-mail at the port on which a local site now runs. Any other site keeps them."""
    if not LOCAL_SITE_PATTERN.fullmatch(settings.SITE_URL):
        return body
    return LOCAL_SITE_PATTERN.sub(settings.SITE_URL, body)


def get_original_host() -> str:
    """Return the first host name of the site, for the identifiers that calendars and mailboxes remember."""
    return settings.ORIGINAL_HOST or urlsplit(settings.SITE_URL).hostname or "localhost"
