"""The rows of the permissions that our models declare. Django adds them, but never renames or deletes one."""

from django.contrib.auth import get_permission_codename
from django.contrib.auth.models import Permission
from django.db.models import Model

from cms.core.discovery import get_project_apps


def update_permissions() -> None:
    """Give each permission of our models its declared name, and delete it if its model has dropped it."""
    labels = [app.label for app in get_project_apps()]
    permissions = Permission.objects.filter(content_type__app_label__in=labels)
    for permission in permissions.select_related("content_type"):
        model = permission.content_type.model_class()
        if model is None:
            continue  # It goes with its content type.
        name = _get_declared_names(model).get(permission.codename)
        if name is None:
            permission.delete()
        elif name != permission.name:
            permission.name = name
            permission.save(update_fields=["name"])


def _get_declared_names(model: type[Model]) -> dict[str, str]:
    options = model._meta
    names = {
        get_permission_codename(action, options): f"Can {action} {options.verbose_name_raw}"
        for action in options.default_permissions
    }
    return names | {codename: str(name) for codename, name in options.permissions}
