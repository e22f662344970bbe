"""Absolute URLs for content that is produced without a request: e-mails, PDF files and open data."""

from urllib.parse import urlsplit

from django.conf import settings


def absolute_url(url: str) -> str:
    """Prefix a path with SITE_URL. Any other URL is returned unchanged."""
    return f"{settings.SITE_URL}{url}" if url.startswith("/") else url


def get_original_host() -> str:
    """Return the first host name of the site, for the identifiers that calendars and mailboxes remember."""
    return settings.ORIGINAL_HOST or urlsplit(settings.SITE_URL).hostname or "localhost"
