"""The tables that no public page shows, so that writing to them does not invalidate the page cache.

A table that is missing here only costs speed, but one that is listed by mistake causes stale pages.
Higher-level apps call register_ignored_tables() in their own ignored_tables.py.
"""

from cms.site.page_cache.sql_statements import register_ignored_column, register_ignored_tables

#: These are written on each request of a signed-in user, or by the sign-in rate limits.
SESSION_TABLES = (
    "django_session",
    "django_cache",
    "usersessions_usersession",
    "wagtailadmin_editingsession",
    "wagtailadmin_formstate",
    "wagtailusers_userprofile",
    "account_emailconfirmation",
)
#: These are written every few seconds by background workers.
BACKGROUND_WORKER_TABLES = (
    "full_export_fullexport",
    "jobs_worker",
    "jobs_periodicjob",
    "jobs_lastresult",
    "django_tasks_database_dbtaskresult",
    "outbox_message",
    "outbox_messageevent",
    "outbox_attachment",
    "wordpress_wordpressimport",
)
#: These are written on each action, and read only in the back office.
LOG_TABLES = ("core_auditentry", "security_securityevent")
#: These are written by visitors, and read only by staff.
SENT_BY_VISITORS = ("wagtailforms_formsubmission",)

register_ignored_tables(*SESSION_TABLES, *BACKGROUND_WORKER_TABLES, *LOG_TABLES, *SENT_BY_VISITORS)
# A rendition is inserted while its page is rendered. Deleting one must invalidate the pages that use its URL.
register_ignored_tables("wagtailimages_rendition", verbs={"INSERT"})
# Signing in updates this column, which no page shows.
register_ignored_column("people_user", "last_login")
