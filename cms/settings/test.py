"""Test settings, with a fast password hasher and static files served from the sources."""

import os

# The tests are those of Maillage as it is shipped, whatever the shell has set for a network.
os.environ.pop("LOCAL_DIR", None)
os.environ.pop("TIME_ZONE", None)

from cms.settings.base import *
from cms.settings.base import DATA_DIR, DATABASES, LOGGING, MIDDLEWARE, STORAGES, TEMPLATES, env
from tests import creation_counters  # noqa: F401 (it must come before the models)
from tests.guards import UndefinedVariable

SECRET_KEY = "only-for-the-tests-only-for-the-tests-only-for-the-tests"  # noqa: S105
DATA_KEY = "only-for-the-tests-too"
ALLOWED_HOSTS = ["*"]
SITE_URL = WAGTAILADMIN_BASE_URL = WAGTAILAPI_BASE_URL = "http://testserver"
PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]
OUTBOX_LOCAL_MAILBOX = True
OUTBOX_KEEP_SECRET_BODIES = True
# Each parallel process has its own database, so it needs its own files: uploads, mail journals, cached pages.
DATA_DIR = DATA_DIR / env.str("PYTEST_XDIST_WORKER", default="main")
MEDIA_ROOT = DATA_DIR / "media"
PRIVATE_DIR = DATA_DIR / "private"
PAGES_DIR = DATA_DIR / "pages"
STORAGES = STORAGES | {
    "private": {
        "BACKEND": "django.core.files.storage.FileSystemStorage",
        "OPTIONS": {"location": PRIVATE_DIR, "base_url": None},
    },
    "staticfiles": {"BACKEND": "tests.guards.CheckedStaticFilesStorage"},
}
BACKUP_DIR = ""
BACKUP_BEFORE_MIGRATING = False
WHITENOISE_AUTOREFRESH = True
if DATABASES["default"]["ENGINE"].endswith("sqlite3"):
    # One connection runs the statements of the whole product, and would prepare each of them again and again.
    DATABASES["default"]["OPTIONS"]["cached_statements"] = 4000
    DATABASES["default"]["OPTIONS"]["timeout"] = 20  # A test that deadlocks fails soon.

# The guards of tests/guards.py see every request of the suite.
MIDDLEWARE = ["tests.guards.RequestGuardMiddleware", *MIDDLEWARE]
# An assertion on `response.text` does not depend on where a template's lines are wrapped.
MIDDLEWARE = ["tests.whitespace.CollapsedTextMiddleware", *MIDDLEWARE]
TEMPLATES[0]["OPTIONS"]["string_if_invalid"] = UndefinedVariable("undefined: %s")

# Crawl tests cause thousands of deliberate 4xx responses. Tests of the log read it through caplog.
# A server error stays in the log, since a browser test has no other way to show its traceback.
LOGGING["root"]["level"] = "WARNING"
LOGGING["loggers"]["django.request"]["level"] = "ERROR"
# With autosave, whether a draft is saved before the form is submitted would depend on the machine's speed.
WAGTAIL_AUTOSAVE_INTERVAL = 0
# No test may call a real service, whatever the code does. Those that need one start a stand-in.
HELLOASSO_URL = ""
TRIAL_REGISTER_URL = ""
