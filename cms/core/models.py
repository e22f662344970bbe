"""The append-only audit log. Old and new values have their own column, so that they can be erased."""

from __future__ import annotations

from collections.abc import Callable, Collection
from copy import copy
from typing import TYPE_CHECKING, Any, ClassVar, NoReturn, Self

from django.contrib.contenttypes.models import ContentType
from django.core.serializers.json import DjangoJSONEncoder
from django.db import models
from wagtail.models import BaseLogEntry, BaseLogEntryManager
from wagtail.models.audit_log import LogEntryQuerySet

from cms.core.modules import ModuleSwitch as ModuleSwitch  # Importing it registers the model.
from cms.patches.wagtail_internals import clear_log_permission_cache

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


#: The label that replaces the record's name in an erased entry, such as "n° 12".
ANONYMOUS_LABEL = models.functions.Concat(models.Value("n° "), "object_id", output_field=models.TextField())


class ImmutableAuditLogError(Exception):
    """Raised on an attempt to change or delete an entry of the audit log."""

    def __init__(self) -> None:
        super().__init__("The audit log is never rewritten nor removed; only its values can be erased.")


class AuditEntryQuerySet(LogEntryQuerySet):
    def exclude_restricted(self, user: AbstractUser) -> Self:
        """Exclude the actions that require a permission which the user does not have."""
        hidden = [
            action
            for action, permission in AuditEntry.view_permissions.items()
            if not user.has_perm(permission)
        ]
        return self.exclude(action__in=hidden)

    def exclude_hidden_records(self, user: AbstractUser) -> Self:
        """Exclude the records that the user may not open. Only a superuser sees those that were deleted."""
        if user.is_superuser:
            return self
        entries = self
        for model, get_visible in AuditEntry.visible_records.items():
            keys = get_visible(user).order_by().values_list(models.functions.Cast("pk", models.CharField()))
            is_of_model = models.Q(content_type=ContentType.objects.get_for_model(model))
            entries = entries.filter(~is_of_model | models.Q(object_id__in=keys))
        return entries

    def update(self, **kwargs: Any) -> NoReturn:
        raise ImmutableAuditLogError

    def delete(self) -> NoReturn:
        raise ImmutableAuditLogError

    def bulk_update(self, *args: Any, **kwargs: Any) -> NoReturn:
        raise ImmutableAuditLogError

    def erase_values(self) -> int:
        """Erase the old and new values and the labels, and return the number of entries.

        The user, the time and the names of the changed fields are kept.
        """
        return super().update(values=None, label=ANONYMOUS_LABEL)


BaseAuditEntryManager = BaseLogEntryManager.from_queryset(AuditEntryQuerySet)


class AuditEntryManager(BaseAuditEntryManager):
    # The stubs do not bind the queryset of a manager that from_queryset() built.
    def get_queryset(self) -> AuditEntryQuerySet:  # type: ignore[override]
        return AuditEntryQuerySet(self.model, using=self._db)

    def log_action(self, instance: models.Model, action: str, **kwargs: Any) -> AuditEntry:
        return super().log_action(instance, action, object_id=str(instance.pk), **kwargs)

    def viewable_by_user(self, user: AbstractUser) -> AuditEntryQuerySet:
        """Return the entries that a user may see.

        Wagtail caches on the user the content types of the first log model that it queries. This log
        therefore uses a copy of the user, with a separate cache.
        """
        reader = getattr(user, "audit_reader", None)
        if reader is None:
            reader = copy(user)
            user.audit_reader = reader  # type: ignore[attr-defined]
            clear_log_permission_cache(reader)
        return super().viewable_by_user(reader).exclude_restricted(user).exclude_hidden_records(user)

    def for_instance(self, instance: models.Model) -> AuditEntryQuerySet:
        return self.get_for_model(type(instance)).filter(object_id=str(instance.pk))


class AuditEntry(BaseLogEntry):
    """One action on one record.

    `data` holds identifiers and field names. `values` holds the old and new values.
    """

    #: {action: the permission required to see its entries}. `audit.register()` fills it.
    view_permissions: ClassVar[dict[str, str]] = {}
    #: {model: the function that returns the records which a user may open}. See `audit.restrict_entries()`.
    visible_records: ClassVar[dict[type[models.Model], Callable[[Any], models.QuerySet]]] = {}

    object_id = models.CharField(max_length=255, db_index=True)  # type: ignore[assignment]
    values = models.JSONField(
        "valeurs",
        null=True,
        blank=True,
        encoder=DjangoJSONEncoder,
        help_text="{champ: [ancienne, nouvelle]} ; vidé lors d’un effacement de données personnelles.",
    )

    objects: ClassVar[AuditEntryManager] = AuditEntryManager()

    class Meta(BaseLogEntry.Meta):
        verbose_name = "entrée du journal"  # type: ignore[assignment]
        verbose_name_plural = "entrées du journal"  # type: ignore[assignment]

    def clean_fields(self, exclude: Collection[str] | None = None) -> None:
        """Skip the validation queries for the user and the content type, which have just been loaded."""
        super().clean_fields({*(exclude or ()), "user", "content_type"})

    def save(self, *args: Any, **kwargs: Any) -> None:
        if not self._state.adding:
            raise ImmutableAuditLogError
        super().save(*args, **kwargs)

    def delete(self, *args: Any, **kwargs: Any) -> NoReturn:
        raise ImmutableAuditLogError
