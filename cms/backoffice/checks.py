"""The system checks of the apps that a network adds: their roles and their migrations."""

from django.apps import apps
from django.core.checks import CheckMessage, Error, Tags, Warning, register
from django.db.migrations.autodetector import MigrationAutodetector
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.questioner import MigrationQuestioner
from django.db.migrations.state import ProjectState
from wagtail.models import Page

from cms.backoffice.roles import Role, get_role_permissions
from cms.core.discovery import get_added_apps, get_local_apps


@register(Tags.models)
def check_added_apps_have_a_role(app_configs: object, **kwargs: object) -> list[CheckMessage]:
    """Warn about an added app that has records other than pages, on which no role has a permission."""
    granted_labels = {name.partition(".")[0] for name in get_role_permissions(Role.NETWORK_ADMINISTRATOR)}
    warnings: list[CheckMessage] = []
    for app in get_added_apps():
        names = [model._meta.model_name for model in app.get_models() if not issubclass(model, Page)]
        if names and app.label not in granted_labels:
            warnings.append(
                Warning(
                    "No role has a permission of this app, so its screens may open for superusers only.",
                    hint=f'Add grant(Role.NETWORK_ADMINISTRATOR, "{app.label}.view_{names[0]}") and the like '
                    "to permissions.py.",
                    obj=app.label,
                    id="backoffice.W001",
                )
            )
    return warnings


@register("local", deploy=True)
def check_local_migrations(app_configs: object, **kwargs: object) -> list[CheckMessage]:
    """Check that the apps of LOCAL_DIR lack no migration, as they do when an upgrade changes BasePage."""
    labels = {app.label for app in get_local_apps()}
    if not labels:
        return []
    loader = MigrationLoader(None, ignore_no_migrations=True)
    questioner = MigrationQuestioner(specified_apps=labels)
    detector = MigrationAutodetector(loader.project_state(), ProjectState.from_apps(apps), questioner)
    changes = detector.changes(loader.graph, convert_apps=labels)
    return [
        Error(
            "The models of this app differ from its migrations.",
            hint=f"On a development machine with this version of Maillage, run makemigrations {label}.",
            obj=label,
            id="backoffice.E001",
        )
        for label in sorted(labels.intersection(changes))
    ]
