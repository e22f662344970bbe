"""Autodiscovery of the modules through which one app extends another.

When Django starts, every module with one of the names below is imported, at any depth in the project's apps
and in those of LOCAL_DIR. Importing it registers what it adds. For example, `git ls-files '*/search.py'`
lists the search sources.
"""

import os
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path

from django.apps import AppConfig, apps
from django.conf import settings
from django.utils.module_loading import module_has_submodule

from cms.core.distribution import is_own_code

#: Each module name, with what such a module registers and the package that uses it.
DISCOVERED_MODULES = {
    "agenda_source": "dates of the agenda of the site (cms.site.pages.agenda)",
    "api_rights": "the credit and licence the API gives with a file (cms.site.pages.api)",
    "audit_actions": "what the audit log may say of a record (cms.core.audit)",
    "calendar_source": "the dates of one person, in « Mon agenda » (association.people.personal_calendar)",
    "calendar_answers": "how an answer sent from a calendar is recorded (cms.mail.calendar_replies)",
    "carry_over": "what a restore keeps of the database that it replaces (cms.ops.backup.replaced_data)",
    "confirmed_parts": "what members read on their page (association.membership.confirmations)",
    "crisis_part": "what begins and ends with a crisis (cms.site.editorial.crisis_kit)",
    "criteria": "the fields by which people and organisations are listed (association.questions)",
    "document_kinds": "which PDF and Word documents are issued, and which are working copies (cms.documents)",
    "email_openings": "e-mails that the network may open with its own words (cms.mail.openings)",
    "file_sources": "records that make their documents and images public (cms.site.pages.files)",
    "first_steps": "what a new network does first, on the home page of the back office (cms.backoffice)",
    "feed": "a feed in RSS and JSON (cms.site.pages.syndication.feed_items)",
    "health_checks": "what /health/ looks at (cms.ops.jobs.health)",
    "involvements": "how a person or an organisation takes part (association.involvements)",
    "event_types": "what can happen to a person or an organisation (association.life_events)",
    "list_actions": "what can be done to the rows of a list (cms.backoffice.list_actions)",
    "mail_audiences": "whom the « Écrire » screen can write to (association.correspondence)",
    "mail_kinds": "kinds of messages (cms.mail.kinds)",
    "espace_menu": "the menu and the cards of Mon espace (association.people.espace)",
    "membership_traces": "what shows that a membership was no mistake (association.membership)",
    "merging": "what follows when two records become one (association.merging)",
    "objections": "who refused the mailings of the network (cms.mail.opt_outs)",
    "ongoing_work": "what stops if the module is switched off (cms.backoffice.module_effects)",
    "permissions": "what each role may do (cms.backoffice.roles)",
    "personal_data": "what each table holds of people, how long, and what erasure does (cms.privacy)",
    "profile_lines": "lines of the public page of a person (association.people.public_profile)",
    "request_kinds": "what is asked of people through a personal link (cms.requests)",
    "resending": "the e-mails that a person can be sent again (association.involvements.resending)",
    "site_section": "a page every site has once, such as the agenda (cms.site.pages.sections.site_sections)",
    "search": "what the search of the site finds (cms.site.search)",
    "tasks": "periodic jobs and tasks that are taken up again (cms.ops.jobs)",
    "wall_clock_times": "typed times, which keep their hour in another time zone (cms.ops.installation)",
}


def get_project_apps() -> Iterator[AppConfig]:
    """Yield the project's own apps, in the order of INSTALLED_APPS."""
    for app in apps.get_app_configs():
        if _is_shipped(app) and is_own_code(app.path):
            yield app


def get_added_apps() -> list[AppConfig]:
    """Return the apps that the network added to INSTALLED_APPS: its own, and third-party add-ons."""
    return [app for app in apps.get_app_configs() if not _is_shipped(app)]


def get_local_apps() -> list[AppConfig]:
    """Return the added apps whose code is in LOCAL_DIR."""
    if not settings.LOCAL_DIR:
        return []
    return [app for app in get_added_apps() if Path(app.path).is_relative_to(settings.LOCAL_DIR / "apps")]


def _is_shipped(app: AppConfig) -> bool:
    config_path = f"{type(app).__module__}.{type(app).__name__}"
    return app.name in settings.SHIPPED_APPS or config_path in settings.SHIPPED_APPS


def autodiscover() -> None:
    """Import the discovered modules of the project's apps, then those of the apps written for Maillage.

    An installed package of that kind is recognised by its personal_data.py. The `permissions` or `tasks` of
    any other package are its own business, and may not bear being imported so early.
    """
    local_apps = get_local_apps()
    extensions = [
        app
        for app in get_added_apps()
        if app in local_apps or is_own_code(app.path) or module_has_submodule(app.module, "personal_data")
    ]
    for app in [*get_project_apps(), *extensions]:
        for path in sorted(_find_modules(app.path)):
            parts = path.relative_to(app.path).with_suffix("").parts
            import_module(".".join([app.name, *parts]))


def _find_modules(folder: str) -> Iterator[Path]:
    for parent, folders, files in os.walk(folder):
        folders[:] = set(folders) - {"__pycache__", "migrations", "tests"}
        yield from (
            Path(parent, name) for name in files if name.endswith(".py") and name[:-3] in DISCOVERED_MODULES
        )
