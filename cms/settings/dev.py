"""Settings for `manage.py` and `maillage run`: the full application on a local machine, without HTTPS."""

import os
import secrets
import tempfile
from contextlib import suppress
from pathlib import Path

from cms.settings.base import *
from cms.settings.base import DATA_DIR, LOGGING, STORAGES, env
from cms.settings.csp import CONTENT_SECURITY_POLICY

DEBUG = env.bool("DEBUG", default=False)
# A cached page would hide a changed template.
PAGE_CACHE = env.bool("PAGE_CACHE", default=not DEBUG)
ALWAYS_CHECK_INSTALLATION = True


def _get_local_secret_key() -> str:
    """Return a URL-safe key that is generated once per DATA_DIR, so that sessions survive a restart.

    The web server and the worker start together. Whichever comes second uses the key of the first.
    """
    path = DATA_DIR / "secret_key"
    if not path.exists():
        path.parent.mkdir(parents=True, exist_ok=True)
        descriptor, temporary_path = tempfile.mkstemp(dir=path.parent, prefix="secret_key.")
        with os.fdopen(descriptor, "w") as file:
            file.write(secrets.token_urlsafe(60))
        with suppress(FileExistsError):
            os.link(temporary_path, path)
        Path(temporary_path).unlink()
    return path.read_text()


SECRET_KEY = env.str("SECRET_KEY", default="") or _get_local_secret_key()
# A local installation can use the same key for both purposes.
DATA_KEY = env.str("DATA_KEY", default="") or SECRET_KEY
ALLOWED_HOSTS = env.list("ALLOWED_HOSTS", default=["localhost", "127.0.0.1", "[::1]"])

# Static files are served from the sources, so that a change needs no collectstatic.
STORAGES = STORAGES | {"staticfiles": {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}}
STATIC_ROOT = None
WHITENOISE_USE_FINDERS = True

# The terminal shows warnings and the requests of runserver, as plain text.
LOGGING["formatters"]["text"] = {"()": "cms.ops.logs.TextFormatter"}
LOGGING["handlers"]["stderr"] |= {"formatter": "text", "level": env.str("LOG_LEVEL", default="WARNING")}
LOGGING["handlers"]["requests"] = {"class": "logging.StreamHandler", "formatter": "text"}
LOGGING["loggers"]["django.server"]["handlers"] = ["requests"]
LOGGING["loggers"]["gunicorn.error"] = {"handlers": ["stderr"], "propagate": False}

# E-mails stay on this machine, at /boite-locale/, unless EMAIL_URL is set.
OUTBOX_LOCAL_MAILBOX = True
OUTBOX_KEEP_SECRET_BODIES = True
if env.str("EMAIL_URL", default=""):
    OUTBOX_TRANSPORT = "smtp"

# Passkeys normally require HTTPS, which `maillage run` does not provide.
MFA_WEBAUTHN_ALLOW_INSECURE_ORIGIN = True

if DEBUG:
    # Django's error pages need inline styles.
    CONTENT_SECURITY_POLICY["DIRECTIVES"]["style-src"] += ["'unsafe-inline'"]
