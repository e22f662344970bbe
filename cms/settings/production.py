"""Production settings: HTTPS behind a proxy. Start-up fails if a required variable is missing."""

import os
from urllib.parse import urlsplit

from django.core.exceptions import ImproperlyConfigured

from cms.settings.base import *
from cms.settings.base import (
    DEMO,
    METRICS_TOKEN,
    NEWSLETTER_WEBHOOK_SECRET,
    SILENCED_SYSTEM_CHECKS,
    STORAGES,
    env,
)


def _get_required(name: str, reason: str) -> str:
    value = env.str(name, default="")
    if not value:
        raise ImproperlyConfigured(
            f"Il manque {name}, {reason} Voyez docs/settings.md. "
            "Pour un essai, lancez « make run » ou « maillage run »."
        )
    return value


SECRET_KEY = _get_required("SECRET_KEY", "qui signe les sessions, les liens et les sauvegardes.")
DATA_KEY = _get_required(
    "DATA_KEY",
    "qui chiffre les seconds facteurs et reconnaît les adresses bloquées. Tirez-la au hasard, comme "
    "SECRET_KEY. Un site qui n’en avait pas met aussi sa SECRET_KEY actuelle dans DATA_KEY_FALLBACKS.",
)
for _name, _key in (("SECRET_KEY", SECRET_KEY), ("DATA_KEY", DATA_KEY)):
    if len(_key) < 50:
        raise ImproperlyConfigured(f"{_name} est trop courte : 50 caractères au hasard, au moins.")
if DATA_KEY == SECRET_KEY:
    raise ImproperlyConfigured("DATA_KEY doit être une autre clé que SECRET_KEY.")
if NEWSLETTER_WEBHOOK_SECRET and len(NEWSLETTER_WEBHOOK_SECRET.rpartition(":")[2]) < 20:
    raise ImproperlyConfigured("NEWSLETTER_WEBHOOK_SECRET est trop court : 20 caractères au hasard.")
if METRICS_TOKEN and len(METRICS_TOKEN) < 20:
    raise ImproperlyConfigured("METRICS_TOKEN est trop court : 20 caractères au hasard, au moins.")
SITE_URL = _get_required("SITE_URL", "l’adresse publique du site, en https://.").rstrip("/")
ALLOWED_HOSTS = [
    host for host in _get_required("ALLOWED_HOSTS", "la liste des noms du site.").split(",") if host
]
if "*" in ALLOWED_HOSTS:
    raise ImproperlyConfigured("ALLOWED_HOSTS doit nommer le site : « * » permettrait de forger des liens.")
if DEMO:
    raise ImproperlyConfigured("DEMO est refusé en production : ses données sont inventées.")

IS_PRODUCTION = True
WAGTAILADMIN_BASE_URL = WAGTAILAPI_BASE_URL = SITE_URL
SECOND_FACTOR_REQUIRED = env.bool("SECOND_FACTOR_REQUIRED", default=True)
CHECK_EXTERNAL_LINKS = env.bool("CHECK_EXTERNAL_LINKS", default=True)
CSRF_TRUSTED_ORIGINS = env.list("CSRF_TRUSTED_ORIGINS", default=[SITE_URL])

SECURE_SSL_REDIRECT = env.bool("SECURE_SSL_REDIRECT", default=True)
SECURE_REDIRECT_EXEMPT = [r"^health/$"]
SECURE_HSTS_SECONDS = env.int("SECURE_HSTS_SECONDS", default=31_536_000)
# Both are off by default: they would cut off any subdomain that has no HTTPS, for a year or more.
SECURE_HSTS_INCLUDE_SUBDOMAINS = env.bool("SECURE_HSTS_INCLUDE_SUBDOMAINS", default=False)
SECURE_HSTS_PRELOAD = env.bool("SECURE_HSTS_PRELOAD", default=False)
if env.bool("BEHIND_PROXY", default=True):
    # The proxy must set this header itself and drop the visitor's: see docs/hosting.md.
    SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")
    # Otherwise every visitor has the proxy's IP address, and one attacker's wrong passwords lock everybody
    # out.
    ALLAUTH_TRUSTED_PROXY_COUNT = env.int("TRUSTED_PROXY_COUNT", default=1)
# X_FRAME_OPTIONS stays SAMEORIGIN: the back office previews pages in a frame of its own origin.
# W005 and W021 ask for the two optional HSTS settings above.
SILENCED_SYSTEM_CHECKS = [*SILENCED_SYSTEM_CHECKS, "security.W005", "security.W019", "security.W021"]
SESSION_COOKIE_SECURE = True
CSRF_COOKIE_SECURE = True
SESSION_COOKIE_NAME = "__Host-sessionid"
CSRF_COOKIE_NAME = "__Host-csrftoken"

# Other users of the server must not read the files that the site writes or receives.
os.umask(0o077)
FILE_UPLOAD_PERMISSIONS = 0o600
FILE_UPLOAD_DIRECTORY_PERMISSIONS = 0o700
# Static files are the exception, because the web server reads them too.
STORAGES["staticfiles"]["OPTIONS"] = {
    "file_permissions_mode": 0o644,
    "directory_permissions_mode": 0o755,
}

# Several machines share their files in an S3-compatible store; one machine keeps them in DATA_DIR.
# The keys are read by the library itself, from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
if S3_BUCKET := env.str("S3_BUCKET", default=""):
    _s3 = {
        "bucket_name": S3_BUCKET,
        "endpoint_url": env.str("S3_ENDPOINT_URL", default=None),
        "region_name": env.str("S3_REGION", default=None),
        "file_overwrite": False,
        "max_memory_size": 5 * 1024 * 1024,  # Larger files are buffered on disk.
    }
    STORAGES = STORAGES | {
        # Media URLs use the site's own host. The site checks permissions, and no page contacts another host.
        "default": {
            "BACKEND": "cms.storage.object_store.ObjectStore",
            "OPTIONS": _s3 | {"location": "media", "custom_domain": urlsplit(SITE_URL).netloc},
        },
        # Only views that check permissions serve these files. With custom_domain, url() never returns a
        # signed S3 URL.
        "private": {
            "BACKEND": "cms.storage.object_store.ObjectStore",
            "OPTIONS": _s3 | {"location": "private", "custom_domain": urlsplit(SITE_URL).netloc},
        },
    }

OUTBOX_TRANSPORT = "smtp"
