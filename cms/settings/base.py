"""Settings shared by every environment. The environment is read here and in the sibling modules only."""

from email.utils import parseaddr
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import environ

from cms.core.distribution import BASE_DIR, IS_INSTALLED, get_data_root
from cms.core.upload_limits import MAX_FORM_TEXT_BYTES, MAX_IMAGE_BYTES, MAX_VIDEO_BYTES
from cms.settings.accounts import *
from cms.settings.csp import CONTENT_SECURITY_POLICY
from cms.settings.databases import get_database_config, get_shared_cache_config
from cms.settings.identity import add_work_provider, get_psc_providers, get_sign_in_hosts
from cms.settings.local_folder import find_overrides, load_local_settings
from cms.settings.logs import get_logging_config
from cms.settings.rate_limits import *

env = environ.Env()

# Everything the installation writes lives under DATA_DIR: database, media, mail, private files.
# The package's default is the folder of `maillage run --no-demo`.
_default_data_dir = get_data_root() / "site" if IS_INSTALLED else get_data_root()
DATA_DIR = Path(env.str("DATA_DIR", default=str(_default_data_dir))).resolve()
PRIVATE_DIR = DATA_DIR / "private"

DEBUG = False
# The address that gunicorn listens on, for the nginx configuration. gunicorn.conf.py reads the same
# variables. On a server made by deploy/install, maillage-web.service gives it a socket.
if BASE_DIR.is_relative_to(Path("/opt/maillage/releases").resolve()):
    BIND = env.str("BIND", default="unix:/run/maillage/web.sock")
else:
    BIND = env.str("BIND", default=f"127.0.0.1:{env.int('PORT', default=8000)}")
# Previous keys, newest first. What they signed or encrypted stays readable (docs/runbook.md).
SECRET_KEY_FALLBACKS = env.list("SECRET_KEY_FALLBACKS", default=[])
DATA_KEY_FALLBACKS = env.list("DATA_KEY_FALLBACKS", default=[])
SITE_URL = env.str("SITE_URL", default=f"http://localhost:{env.int('PORT', default=8000)}").rstrip("/")
ORIGINAL_HOST = env.str("ORIGINAL_HOST", default="")

INSTALLED_APPS = [
    "cms.ops.installation",  # It precedes staticfiles, whose `collectstatic` command it extends.
    "cms.core",
    "cms.security",
    "cms.forms",
    "cms.imports",
    "cms.documents.apps.DocumentsConfig",
    "cms.backoffice.apps.BackofficeConfig",
    "cms.patches",
    "cms.ops.jobs.apps.JobsConfig",
    "cms.ops.backup.apps.BackupConfig",
    "cms.ops.monitoring",
    "cms.mail.apps.OutboxConfig",
    "cms.links",
    "cms.requests.apps.RequestsConfig",
    "cms.site.pages.apps.PagesConfig",
    "cms.site.search.apps.SearchConfig",
    "cms.site.traffic.apps.TrafficConfig",
    "cms.site.page_cache.apps.PageCacheConfig",
    "cms.site.editorial.apps.EditorialConfig",
    "cms.site.wordpress.apps.WordPressConfig",
    "cms.ops.full_export.apps.FullExportConfig",
    "association.involvements.apps.InvolvementsConfig",
    "association.questions.apps.QuestionsConfig",
    "association.custom_fields.apps.CustomFieldsConfig",
    "association.merging.apps.MergingConfig",
    "association.life_events.apps.LifeEventsConfig",
    "association.organisations.apps.OrganisationsConfig",
    "association.people.apps.PeopleConfig",
    "association.correspondence.apps.CorrespondenceConfig",
    "association.questionnaires.apps.QuestionnairesConfig",
    "association.privacy.apps.PrivacyConfig",
    "association.finance.apps.FinanceConfig",
    "association.membership.apps.MembershipConfig",
    "association.meetings.apps.MeetingsConfig",
    "association.groups.apps.GroupsConfig",
    "association.governance.apps.GovernanceConfig",
    "care.apps.CareConfig",
    "knowledge.apps.KnowledgeConfig",
    "training.catalogue.apps.CatalogueConfig",
    "training.charter.apps.CharterConfig",
    "training.registration.apps.RegistrationConfig",
    "training.billing.apps.BillingConfig",
    "training.quality.apps.QualityConfig",
    "newsletter.issues.apps.IssuesConfig",
    "newsletter.audiences.apps.AudiencesConfig",
    "newsletter.sending.apps.SendingConfig",
    "observatory.apps.ObservatoryConfig",
    "steering.apps.SteeringConfig",
    "demo",
    "wagtail.api.v2",
    "wagtail.contrib.forms",
    "wagtail.contrib.redirects",
    "wagtail.contrib.routable_page",
    "wagtail.contrib.search_promotions",
    "wagtail.contrib.settings",
    "wagtail.embeds",
    "wagtail.sites",
    "cms.backoffice.apps.StaffUsersConfig",
    "wagtail.snippets",
    "wagtail.documents",
    "wagtail.images",
    "wagtail.search",
    "wagtail.admin",
    "wagtail",
    "modelcluster",
    "taggit",
    "django_filters",
    "allauth",
    "allauth.account",
    "allauth.mfa",
    "allauth.socialaccount",
    "allauth.socialaccount.providers.openid_connect",
    "allauth.usersessions",
    "import_export",
    "django_tasks_db",
    "csp",
    "django.contrib.auth",
    "django.contrib.contenttypes",
    "django.contrib.sessions",
    "django.contrib.messages",
    "django.contrib.staticfiles",
    "django.contrib.postgres",
    "django.contrib.sitemaps",
    "django.contrib.humanize",
]

# A request goes down this list, and its response comes back up.
MIDDLEWARE = [
    # First, so that every log line and error page has the reference of its request.
    "cms.security.middleware.RequestReferenceMiddleware",
    # Probes are answered before the host check and the redirect to HTTPS. Timings include all the rest.
    "cms.ops.monitoring.middleware.MonitoringMiddleware",
    # Above everything that streams a file.
    "cms.security.middleware.HeadMiddleware",
    # Above the page cache, which would store the answer to a malformed request under a sound URL.
    "cms.security.middleware.MalformedRequestMiddleware",
    # A cached page skips everything below, and is stored with the headers that were added there.
    "cms.site.page_cache.middleware.PageCacheMiddleware",
    # Security headers come before WhiteNoise, so that static files have them too.
    "csp.middleware.CSPMiddleware",
    "django.middleware.security.SecurityMiddleware",
    "whitenoise.middleware.WhiteNoiseMiddleware",
    # Below CSPMiddleware, which reads what this one adds to the response.
    "cms.backoffice.csp.BackOfficeCSPMiddleware",
    # Below WhiteNoise, so that its page has styles, and above the sessions, which need the database.
    "cms.security.middleware.MaintenanceMiddleware",
    # Above the sessions and the access checks, so that their redirects and refusals get its headers.
    "cms.security.middleware.PersonalPagesMiddleware",
    # A module that is off answers 404 before anybody is asked to sign in.
    "cms.core.modules.ModuleMiddleware",
    # These four are in Django's usual order.
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.common.CommonMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    # An expired session, or a form left by another browser, is dropped before anything below trusts it.
    "association.people.accounts.middleware.SessionAgeMiddleware",
    "association.people.accounts.middleware.PendingFormMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    # Below the messages and the frame header, because it answers a sign-out with a page of its own.
    "association.people.accounts.provider_sessions.ProviderSignOutMiddleware",
    "allauth.account.middleware.AccountMiddleware",
    # The access checks need the user, the messages and allauth's context.
    "association.people.accounts.middleware.StaffAccessMiddleware",
    "association.people.accounts.group_restrictions.GroupRestrictionMiddleware",
    # These two act for a user who has passed the CSRF and access checks.
    "cms.forms.uploads.KeptUploadsMiddleware",
    "cms.backoffice.middleware.ExportLogMiddleware",
    # These two turn an exception of the view into a page, which gets all the headers above.
    "cms.security.middleware.BusyServerMiddleware",
    "cms.core.query_filters.UnknownChoiceMiddleware",
    # Last, to see a 404 first. An editor's redirect is tried before that of a former WordPress URL.
    "cms.site.wordpress.middleware.WordPressRedirectMiddleware",
    "cms.security.middleware.RedirectMiddleware",
]

ROOT_URLCONF = "cms.urls"
# The site is always at the root of its host. gunicorn trusts a SCRIPT_NAME header, which some proxies pass on
# from clients. "/admin/" would then become "/x/admin/" and bypass the checks that are based on the path.
FORCE_SCRIPT_NAME = ""
WSGI_APPLICATION = "cms.wsgi.application"

TEMPLATES: list[dict[str, Any]] = [
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "DIRS": [BASE_DIR / "templates"],
        "APP_DIRS": True,
        "OPTIONS": {
            "builtins": ["cms.site.pages.templatetags.french_dates"],
            "context_processors": [
                "django.template.context_processors.request",
                "django.contrib.auth.context_processors.auth",
                "django.contrib.messages.context_processors.messages",
                "wagtail.contrib.settings.context_processors.settings",
                "cms.site.pages.layout.context_processors.site_chrome",
            ],
        },
    }
]

DATABASES = {
    "default": get_database_config(
        env.str("DATABASE_URL", default=""), DATA_DIR, env.int("QUERY_SECONDS", default=0)
    )
}
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
# Whether every command says what the database lacks. Otherwise, only `check --database default` does.
ALWAYS_CHECK_INSTALLATION = False

# Rate limits must be shared between processes, so the default cache is a database table.
CACHES = {
    "default": {
        "BACKEND": "django.core.cache.backends.db.DatabaseCache",
        "LOCATION": "django_cache",
        "OPTIONS": {"MAX_ENTRIES": 100_000},  # Culling a counter would reset its rate limit.
    },
    # Image renditions are not cached: their table is prefetched with the images and is as fast as the cache.
    "renditions": {"BACKEND": "django.core.cache.backends.dummy.DummyCache"},
}
# Valkey or Redis holds the versions of the page cache, and nothing that the site needs in order to work.
if _cache_url := env.str("CACHE_URL", default=""):
    CACHES["shared"] = get_shared_cache_config(_cache_url)
# Only a site of several machines has a use for that cache. They do not see each other's DATA_DIR.
SEVERAL_MACHINES = "shared" in CACHES

# The page cache for visitors without a session. It is in memory and, with PAGE_FILES, on disk for nginx.
PAGE_CACHE = env.bool("PAGE_CACHE", default=True)
PAGE_CACHE_BYTES = env.int("PAGE_CACHE_MB", default=32) * 1024 * 1024
PAGES_DIR = Path(env.str("PAGES_DIR", default=str(DATA_DIR / "pages")))
# Several servers share the page cache version through their common cache. Files only suit a single server.
PAGE_CACHE_STORE = "shared" if SEVERAL_MACHINES else "folder"
PAGE_FILES = env.bool("PAGE_FILES", default=False) and PAGE_CACHE_STORE == "folder"
# gunicorn.conf.py sets this, so that pages cached before a restart, with other code or data, are discarded.
PAGE_CACHE_START = env.str("STARTED_AT", default="")

TASKS = {
    # Wagtail's own index updates run immediately. Our tasks use the second backend, which the worker runs.
    "default": {"BACKEND": "django_tasks.backends.immediate.ImmediateBackend"},
    "background": {"BACKEND": "django_tasks_db.DatabaseBackend", "QUEUES": []},
}

AUTH_USER_MODEL = "people.User"
AUTHENTICATION_BACKENDS = ["association.people.accounts.backend.OneAccountBackend"]
PASSWORD_HASHERS = [
    "association.people.accounts.hasher.SerialArgon2PasswordHasher",
    "django.contrib.auth.hashers.PBKDF2PasswordHasher",
]
AUTH_PASSWORD_VALIDATORS = [
    {"NAME": "django.contrib.auth.password_validation.UserAttributeSimilarityValidator"},
    {
        "NAME": "django.contrib.auth.password_validation.MinimumLengthValidator",
        "OPTIONS": {"min_length": 12},
    },
    {"NAME": "django.contrib.auth.password_validation.CommonPasswordValidator"},
    {"NAME": "django.contrib.auth.password_validation.NumericPasswordValidator"},
    {"NAME": "association.people.accounts.passwords.MaximumLengthValidator"},
    {"NAME": "association.people.accounts.passwords.StaffLengthValidator"},
    {"NAME": "association.people.accounts.passwords.GuessableWordsValidator"},
]

# Require a second factor from everybody who can access the back office (ASVS 6.3.3).
SECOND_FACTOR_REQUIRED = env.bool("SECOND_FACTOR_REQUIRED", default=False)
SOCIALACCOUNT_ADAPTER = "association.people.accounts.psc.adapter.SocialAccountAdapter"
# A provider's e-mail address is not trusted by itself. Only verified addresses and RPPS numbers link
# accounts.
SOCIALACCOUNT_EMAIL_AUTHENTICATION = False
SOCIALACCOUNT_AUTO_SIGNUP = False
SOCIALACCOUNT_STORE_TOKENS = False
_psc = {
    "client_id": env.str("PSC_CLIENT_ID", default=""),
    "sandbox": env.bool("PSC_SANDBOX", default=False),
    "discovery": env.str("PSC_DISCOVERY_URL", default=""),
}
# Staff sign in with their work account at this provider (docs/work-accounts.md).
OIDC_ISSUER = env.str("OIDC_ISSUER", default="")
OIDC_CLIENT_ID = env.str("OIDC_CLIENT_ID", default="")
SOCIALACCOUNT_PROVIDERS = add_work_provider(
    get_psc_providers(secret=env.str("PSC_CLIENT_SECRET", default=""), **_psc),
    issuer=OIDC_ISSUER,
    client_id=OIDC_CLIENT_ID,
    secret=env.str("OIDC_CLIENT_SECRET", default=""),
)
CONTENT_SECURITY_POLICY["DIRECTIVES"]["form-action"] += get_sign_in_hosts(**_psc)
# The maximum lifetime of a session. association.people.accounts.middleware ends most of them sooner.
SESSION_COOKIE_AGE = 30 * 24 * 3600
SESSION_EXPIRE_AT_BROWSER_CLOSE = True
SESSION_ENGINE = "cms.security.sessions"
ALLAUTH_TRUSTED_PROXY_COUNT = env.int("TRUSTED_PROXY_COUNT", default=0)
LOGIN_URL = "/compte/login/"
LOGIN_REDIRECT_URL = "/espace/"
LOGOUT_REDIRECT_URL = "/"

# Payment by card is on when the first three are set (docs/outside-services.md).
HELLOASSO_CLIENT_ID = env.str("HELLOASSO_CLIENT_ID", default="")
HELLOASSO_CLIENT_SECRET = env.str("HELLOASSO_CLIENT_SECRET", default="")
HELLOASSO_SLUG = env.str("HELLOASSO_SLUG", default="")
HELLOASSO_URL = env.str("HELLOASSO_URL", default="https://api.helloasso.com").rstrip("/")

# It is called only once the administrator has switched the reading on (docs/outside-services.md).
TRIAL_REGISTER_URL = env.str("TRIAL_REGISTER_URL", default="https://clinicaltrials.gov/api/v2").rstrip("/")

LANGUAGE_CODE = "fr"
LANGUAGES = [("fr", "Français")]
#: Our corrections to the French translations of third-party libraries.
LOCALE_PATHS = [BASE_DIR / "locale"]
TIME_ZONE = env.str("TIME_ZONE", default="") or "Europe/Paris"
USE_TZ = True
USE_THOUSAND_SEPARATOR = True
FORM_RENDERER = "cms.forms.renderer.FormRenderer"

STATIC_URL = "/static/"
_static_parent = DATA_DIR if IS_INSTALLED else BASE_DIR  # Nothing is written in site-packages.
STATIC_ROOT = env.str("STATIC_ROOT", default=str(_static_parent / "staticfiles"))
STATICFILES_DIRS = [BASE_DIR / "static"]
STATICFILES_FINDERS = [
    "django.contrib.staticfiles.finders.FileSystemFinder",
    "django.contrib.staticfiles.finders.AppDirectoriesFinder",
    "cms.site.pages.layout.stylesheet.LayersFinder",
]
MEDIA_URL = "/media/"
MEDIA_ROOT = DATA_DIR / "media"
STORAGES = {
    "default": {"BACKEND": "django.core.files.storage.FileSystemStorage"},
    "staticfiles": {"BACKEND": "whitenoise.storage.CompressedManifestStaticFilesStorage"},
    # Uploaded imports and signed texts: never served by URL, only by a view that checks who asks.
    "private": {
        "BACKEND": "django.core.files.storage.FileSystemStorage",
        "OPTIONS": {"location": PRIVATE_DIR, "base_url": None},
    },
}

# Every e-mail goes through the outbox, including those of allauth, Wagtail and Django.
MAILERS = {"default": {"BACKEND": "cms.mail.backend.EmailBackend"}}
# The mail server, to which the outbox sends.
_smtp_url = env.str("EMAIL_URL", default="") or "smtp://localhost:25"
_smtp = env.email_url_config(_smtp_url)
SMTP_HOST = _smtp["EMAIL_HOST"]
SMTP_PORT = _smtp["EMAIL_PORT"]
SMTP_USER = _smtp["EMAIL_HOST_USER"]
SMTP_PASSWORD = _smtp["EMAIL_HOST_PASSWORD"]
SMTP_USE_TLS = _smtp.get("EMAIL_USE_TLS", False)
SMTP_USE_SSL = _smtp.get("EMAIL_USE_SSL", False)
# The options of the URL name an OAuth application (cms/mail/oauth.py).
SMTP_OPTIONS = dict(parse_qsl(urlsplit(_smtp_url).query))
SMTP_TIMEOUT = 60
# "smtp" sends to the server of EMAIL_URL. "local" keeps messages on this machine, in the local mailbox.
OUTBOX_TRANSPORT = "local"
OUTBOX_LOCAL_MAILBOX = False
# Seconds to wait for the server's reply after the message body (RFC 5321 §4.5.3.2.6 says ten minutes).
OUTBOX_REPLY_TIMEOUT = env.int("OUTBOX_REPLY_TIMEOUT", default=600)
# After this many seconds of silence a sender is presumed dead, and others take over its unstarted messages.
OUTBOX_CLAIM_LEASE = 120
# The bodies of e-mails that contain a sign-in link or code are erased once sent.
OUTBOX_KEEP_SECRET_BODIES = False
# The hourly limit on membership applications from all visitors. Beyond it, the form asks to try again later.
MAX_APPLICATIONS_PER_HOUR = env.int("MAX_APPLICATIONS_PER_HOUR", default=30)
DEFAULT_FROM_EMAIL = env.str("DEFAULT_FROM_EMAIL", default="reseau@localhost")
# Newsletters have their own sender address, ideally on a separate domain, so that their reputation with
# mailbox providers does not affect the network's other e-mails.
NEWSLETTER_FROM_EMAIL = env.str("NEWSLETTER_FROM_EMAIL", default=DEFAULT_FROM_EMAIL)
# The address that receives bounces. It must also accept "name+…@domain".
NEWSLETTER_BOUNCE_ADDRESS = env.str("NEWSLETTER_BOUNCE_ADDRESS", default=parseaddr(NEWSLETTER_FROM_EMAIL)[1])
# The mailbox of that address, as imaps://name:password@host/INBOX. If it is empty, no bounces are read.
NEWSLETTER_BOUNCE_MAILBOX = env.str("NEWSLETTER_BOUNCE_MAILBOX", default="")
# The relay that reports bounces, at /lettre/avis/: brevo, mailjet (secret: name:password) or
# mailgun (secret: the signing key).
NEWSLETTER_RELAY = env.str("NEWSLETTER_RELAY", default="")
NEWSLETTER_WEBHOOK_SECRET = env.str("NEWSLETTER_WEBHOOK_SECRET", default="")
# The DKIM selector of the relay, used by the page that checks the domain.
NEWSLETTER_DKIM_SELECTOR = env.str("NEWSLETTER_DKIM_SELECTOR", default="")
# The number of simultaneous SMTP connections of a newsletter sender, and how many messages may await the
# server's final reply at once. If the sender is killed, the delivery of that many messages is unknown.
# Microsoft 365 allows a mailbox three connections in all.
NEWSLETTER_SMTP_CONNECTIONS = env.int(
    "NEWSLETTER_SMTP_CONNECTIONS", default=1 if "client_id" in SMTP_OPTIONS else 8
)
NEWSLETTER_MAX_IN_FLIGHT = env.int("NEWSLETTER_MAX_IN_FLIGHT", default=1)

X_FRAME_OPTIONS = "SAMEORIGIN"  # The back office previews pages in a same-origin frame.
SECURE_REFERRER_POLICY = "strict-origin-when-cross-origin"
SESSION_COOKIE_HTTPONLY = True
MESSAGE_STORAGE = "cms.security.cookies.MessageStorage"
CSRF_FAILURE_VIEW = "cms.site.views.csrf_failure"
# Django's default of 100 files applies.
DATA_UPLOAD_MAX_MEMORY_SIZE = MAX_FORM_TEXT_BYTES
# Each block of a page is 5 to 9 fields, and a long guideline has several hundred blocks.
DATA_UPLOAD_MAX_NUMBER_FIELDS = 10_000

WAGTAIL_SITE_NAME = "Maillage"
WAGTAILADMIN_BASE_URL = SITE_URL
WAGTAILADMIN_LOGIN_URL = LOGIN_URL
WAGTAIL_FRONTEND_LOGIN_URL = LOGIN_URL
# A page or document restricted to a group opens only if this function also accepts the request.
GROUP_RESTRICTION_CHECK = "association.people.accounts.middleware.can_use_roles"
WAGTAIL_PASSWORD_MANAGEMENT_ENABLED = False
WAGTAIL_EMAIL_MANAGEMENT_ENABLED = False
WAGTAIL_GRAVATAR_PROVIDER_URL = None
WAGTAIL_ENABLE_UPDATE_CHECK = False
WAGTAIL_ENABLE_WHATS_NEW_BANNER = False
WAGTAIL_CONTENT_LANGUAGES = LANGUAGES
WAGTAILADMIN_RICH_TEXT_EDITORS = {
    "default": {"WIDGET": "cms.site.pages.editing.rich_text_editor.RichTextEditor"}
}
WAGTAILADMIN_PERMITTED_LANGUAGES = LANGUAGES
WAGTAIL_USER_TIME_ZONES: list[str] = []  # Everybody reads and types the time of TIME_ZONE.
WAGTAIL_DATE_FORMAT = "%d/%m/%Y"
WAGTAIL_DATETIME_FORMAT = "%d/%m/%Y %H:%M"
WAGTAIL_ALLOW_UNICODE_SLUGS = False
WAGTAIL_WORKFLOW_REQUIRE_REAPPROVAL_ON_EDIT = True
# Workflow notifications go to the approvers, not to the technical administrators.
WAGTAILADMIN_NOTIFICATION_INCLUDE_SUPERUSERS = False
WAGTAILADMIN_NOTIFICATION_USE_HTML = True
# Lets the worker contact other sites, to check our links and to read what other networks publish. It is off
# in development and in tests.
CHECK_EXTERNAL_LINKS = env.bool("CHECK_EXTERNAL_LINKS", default=False)
WAGTAILEMBEDS_FINDERS: list[dict] = []  # An embed would contact another host.
WAGTAILSEARCH_BACKENDS = {
    "default": {"BACKEND": "cms.site.pages.search_backend.build_backend", "SEARCH_CONFIG": "french_unaccent"}
}
# Photographs are downscaled first (cms/backoffice/image_encoding.py), so these two only limit other images.
WAGTAILIMAGES_MAX_UPLOAD_SIZE = MAX_IMAGE_BYTES
WAGTAILIMAGES_MAX_IMAGE_PIXELS = 25_000_000
WAGTAILIMAGES_IMAGE_FORM_BASE = "knowledge.validated_files.ValidatedImageForm"
WAGTAILIMAGES_EXTENSIONS = ["avif", "gif", "heic", "heif", "jpg", "jpeg", "png", "webp"]
# Other documents than videos have a lower limit (knowledge/library/upload_validation.py).
WAGTAILDOCS_MAX_UPLOAD_SIZE = MAX_VIDEO_BYTES
WAGTAILDOCS_DOCUMENT_FORM_BASE = "knowledge.library.document_form.DocumentForm"
WAGTAILDOCS_SERVE_METHOD = "serve_view"
# The site's videos and their subtitles are stored as documents too.
WAGTAILDOCS_EXTENSIONS = ["csv", "docx", "ics", "odt", "ods", "pdf", "pptx", "txt", "xlsx", "zip"]
WAGTAILDOCS_EXTENSIONS += ["mp4", "vtt", "webm"]
# The Content-Type of served documents must not depend on the server's MIME database.
WAGTAILDOCS_CONTENT_TYPES = {
    "docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    "pptx": "application/vnd.openxmlformats-officedocument.presentationml.presentation",
    "odt": "application/vnd.oasis.opendocument.text",
    "ods": "application/vnd.oasis.opendocument.spreadsheet",
    "odp": "application/vnd.oasis.opendocument.presentation",
    "ics": "text/calendar",
    "mp4": "video/mp4",
    "vtt": "text/vtt",
    "webm": "video/webm",
}

# The licence and the page size of the API that other networks read (docs/api.md).
CONTENT_LICENCE = env.str("CONTENT_LICENCE", default="Reproduction autorisée avec mention de la source")
WAGTAILAPI_BASE_URL = SITE_URL
WAGTAILAPI_LIMIT_MAX = 50

# Only the demo sets this. It adds noindex and a banner to every page, and is refused in production.
DEMO = env.bool("DEMO", default=False)
DEMO_SIZE = env.str("DEMO_SIZE", default="small")

# Each daily backup is also copied there: s3://… or sftp://… (docs/backups.md).
BACKUP_OFFSITE_URL = env.str("BACKUP_OFFSITE_URL", default="")
# The worker writes a nightly backup here, and keeps BACKUP_KEEP days of them. An empty value disables it.
BACKUP_DIR = env.str("BACKUP_DIR", default="" if DEMO else str(DATA_DIR / "backups"))
if BACKUP_OFFSITE_URL and not BACKUP_DIR:
    BACKUP_DIR = str(DATA_DIR / "backups")
BACKUP_BEFORE_MIGRATING = env.bool("BACKUP_BEFORE_MIGRATING", default=True)
# The public key (age1…) that encrypts backups. Without one, they are not encrypted.
BACKUP_PUBLIC_KEY = env.str("BACKUP_PUBLIC_KEY", default="")
BACKUP_KEEP = max(1, env.int("BACKUP_KEEP", default=14))

# Estimating unique visitors briefly processes IP addresses, so a network may turn it off.
TRAFFIC_COUNTS_VISITORS = env.bool("COUNT_VISITORS", default=True)

MAINTENANCE = env.bool("MAINTENANCE", default=False)
IS_PRODUCTION = False

# Errors and failing health checks are reported to these addresses, and to Sentry or GlitchTip.
ADMIN_EMAILS = [email.strip() for email in env.list("ADMIN_EMAILS", default=[])]
SENTRY_DSN = env.str("SENTRY_DSN", default="")
# The bearer token with which Prometheus reads /metrics. Without one, nothing is measured.
METRICS_TOKEN = env.str("METRICS_TOKEN", default="")

# SECURITY_SYSLOG also sends the security log to a SIEM: udp://host:514 or tcp://host:514.
LOGGING = get_logging_config(
    level=env.str("LOG_LEVEL", default="INFO"),
    security_syslog=env.str("SECURITY_SYSLOG", default=""),
    has_admin_emails=bool(ADMIN_EMAILS),
    sentry_dsn=SENTRY_DSN,
)

# Any other installed app was added by the network (cms/core/discovery.py).
SHIPPED_APPS = [*INSTALLED_APPS, "debug_toolbar"]
SILENCED_SYSTEM_CHECKS: list[str] = []

# The network's own folder is read last, so that its settings.py can import and change any setting above.
LOCAL_DIR: Path | None = None
if _local_dir := env.str("LOCAL_DIR", default=""):
    LOCAL_DIR = Path(_local_dir).expanduser().resolve()
    globals().update(load_local_settings(LOCAL_DIR))
    TEMPLATES[0]["DIRS"] = [*find_overrides(LOCAL_DIR, "templates", INSTALLED_APPS), *TEMPLATES[0]["DIRS"]]
    STATICFILES_DIRS = [*find_overrides(LOCAL_DIR, "static", INSTALLED_APPS), *STATICFILES_DIRS]
