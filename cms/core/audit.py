"""Functions that register audit log actions, write entries and erase their values.

An app registers its actions once, when Django starts, in a module named `audit_actions.py`:

    audit.register({"membership.admission": "Admission"}, fields={"on": "le"})

The part before the dot is the app label. The records of that app are then logged in AuditEntry instead of
Wagtail's own log. An app that has no actions of its own, but whose edits must be logged with their values,
calls `audit.register_app("pages")`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import TYPE_CHECKING, Any, cast

from django.contrib.contenttypes.models import ContentType
from django.db.models import Model, QuerySet
from django.utils import timezone
from wagtail.log_actions import LogContext, get_active_log_context

from cms.core.models import AuditEntry

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser
    from django.contrib.auth.models import _User as User


#: The French label of every registered action, by action name.
declared_actions: dict[str, str] = {}

#: The labels of the apps whose records are logged in AuditEntry.
audited_apps = set()

#: The French labels of logged values that are not model fields: {app label: {name: label}}.
value_labels: dict[str, dict[str, str]] = {}


def register(
    actions: Mapping[str, str],
    *,
    fields: Mapping[str, str] | None = None,
    view_permissions: Mapping[str, str] | None = None,
) -> None:
    """Register audit log actions, and the apps that they belong to.

    Args:
        actions: {"app_label.action": French label}.
        fields: The French labels of logged values that are not model fields.
        view_permissions: {action: the permission required to see its entries}.
    """
    declared_actions.update(actions)
    AuditEntry.view_permissions.update(view_permissions or {})
    for label in {action.split(".")[0] for action in actions}:
        register_app(label, fields=fields)


def register_app(app_label: str, *, fields: Mapping[str, str] | None = None) -> None:
    """Log every edit of an app's records in the audit log, with the old and new values."""
    audited_apps.add(app_label)
    value_labels.setdefault(app_label, {}).update(fields or {})


def restrict_entries(model: type[Model], get_visible: Callable[[Any], QuerySet]) -> None:
    """Keep the entries of a model, in the site history, to the records that `get_visible(user)` returns."""
    AuditEntry.visible_records[model] = get_visible


def is_audited(model: type[Model]) -> bool:
    """Return whether a model is logged in AuditEntry. Pages are not, because Wagtail logs them."""
    from wagtail.models import Page

    return model._meta.app_label in audited_apps and not issubclass(model, (Page, AuditEntry))


class PersonalLinkLogContext(LogContext):
    """A log context that attributes actions to the recipient of a personal link, which needs no sign-in.

    Args:
        user: The user who happens to be signed in on that browser, if any. Logging it distinguishes an action
            by a staff member from one by the recipient.
        sent_to: The Person who received the link, or None if it was not sent to a person.
    """

    def __init__(self, *, user: AbstractUser | None, sent_to: Model | None) -> None:
        super().__init__(user=user)
        self.data = {"link": sent_to.pk if sent_to else None}


def record(
    instance: Model,
    action: str,
    *,
    changes: Mapping[str, Any] | None = None,
    data: dict | None = None,
    user: AbstractUser | None = None,
) -> AuditEntry:
    """Add an entry to the audit log. Call it inside the transaction that makes the change.

    Args:
        changes: {field: [old, new]}. The names are stored in `data["fields"]`, and the values in a separate
            column that can be erased. A model may rewrite them in `get_logged_changes()`.
        data: Identifiers only, never personal data.
        user: Defaults to the user of Wagtail's active LogContext, who is signed in to the back office. An
            entry without a user is an automatic action.

    Raises:
        ValidationError: The action is not registered.
    """
    context = get_active_log_context()
    data = _get_context_data(context) | (data or {})
    if changes and hasattr(instance, "get_logged_changes"):
        changes = instance.get_logged_changes(changes)
    values = None
    if changes:
        data["fields"] = list(changes)
        values = {name: [to_log_value(old), to_log_value(new)] for name, (old, new) in changes.items()}
    return AuditEntry.objects.log_action(
        instance,
        action,
        user=user or context.user,
        uuid=context.uuid,
        data=data,
        values=values,
        content_changed=bool(changes),
    )


def record_all(
    instances: Iterable[Model], action: str, *, data: dict | None = None, user: AbstractUser | None = None
) -> None:
    """Log the same action for several records with one bulk insert. See `record()`."""
    context = get_active_log_context()
    now = timezone.now()
    AuditEntry.objects.bulk_create(
        AuditEntry(
            content_type=ContentType.objects.get_for_model(instance, for_concrete_model=False),
            object_id=str(instance.pk),
            label=str(instance),
            action=action,
            timestamp=now,
            uuid=context.uuid,
            user=cast("User | None", user or context.user),
            data=_get_context_data(context) | (data or {}),
        )
        for instance in instances
    )


def _get_context_data(context: LogContext) -> dict:
    """Return the data that a log context adds to each entry."""
    return getattr(context, "data", {})


def erase_values(instance: Model) -> int:
    """Erase a record's name and its old and new values from the log, and return the number of entries.

    The user, the time and the names of the changed fields are kept.
    """
    return AuditEntry.objects.for_instance(instance).erase_values()


def to_log_value(value: object) -> object:
    """Convert a value for storage in the log.

    JSON scalars, dates and times are unchanged, collections become lists, and anything else becomes a string.
    """
    if isinstance(value, Model):
        return str(value)
    if isinstance(value, (list, tuple, set)):
        return [to_log_value(item) for item in value]
    if value is None or isinstance(value, (bool, int, float, str)):
        return value
    return value if hasattr(value, "isoformat") else str(value)
