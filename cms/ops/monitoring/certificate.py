"""The expiry of the TLS certificate. It is read as a visitor would, since only root can read its files."""

import socket
import ssl
from contextlib import suppress
from datetime import datetime, timedelta
from urllib.parse import urlsplit

from cryptography import x509
from django.conf import settings
from django.utils import timezone

from cms.core.french import french_date
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import record_result

MAX_NOTICE = timedelta(days=30)
TIMEOUT_SECONDS = 10


def is_expiring(*, valid_from: datetime, valid_until: datetime, now: datetime) -> bool:
    """Return whether a certificate is in its last 30 days, or in the last sixth of its life if that is less.

    Let's Encrypt's clients renew when a third is left. A sixth thus means that renewal keeps failing.
    """
    return valid_until - now < min(MAX_NOTICE, (valid_until - valid_from) / 6)


def fetch_certificate() -> x509.Certificate | None:
    """Return the certificate that SITE_URL serves, valid or not, or None if it cannot be reached."""
    url = urlsplit(settings.SITE_URL)
    context = ssl.create_default_context()
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    # Behind some routers, a server cannot reach its own public address.
    for host in (url.hostname, "localhost"):
        with (
            suppress(OSError),
            socket.create_connection((host, url.port or 443), TIMEOUT_SECONDS) as plain,
            context.wrap_socket(plain, server_hostname=url.hostname) as secure,
        ):
            return x509.load_der_x509_certificate(secure.getpeercert(binary_form=True) or b"")
    return None


def record_certificate_expiry() -> None:
    """Record until when the certificate is valid. Record nothing if it cannot be read."""
    if not settings.SITE_URL.startswith("https://") or not (certificate := fetch_certificate()):
        return
    valid_until = certificate.not_valid_after_utc
    day = french_date(valid_until)
    if is_expiring(valid_from=certificate.not_valid_before_utc, valid_until=valid_until, now=timezone.now()):
        record_result(Operation.CERTIFICATE, f"à renouveler, fin de validité le {day}")
    else:
        record_result(Operation.CERTIFICATE, summary=f"valable jusqu’au {day}")
