"""Services of the trash: copy a record before its deletion, restore it, and purge it after 30 days."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, cast

from django.apps import apps
from django.contrib.contenttypes.models import ContentType
from django.core.files.base import File
from django.core.serializers import deserialize
from django.db import IntegrityError, transaction
from django.db.models import FileField, ForeignKey, Model
from django.utils import timezone
from wagtail.log_actions import log
from wagtail.models import CollectionMember, Page, ReferenceIndex
from wagtail.permissions import policy_registry

from cms.backoffice.models import DeletedFile, DeletedRecord
from cms.backoffice.soft_deletion import connect_file_cleanup
from cms.backoffice.trash import page_placement, snapshot
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.removed_models import get_field_names

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser
    from django.contrib.auth.models import _User as User
    from wagtail.permission_policies.collections import CollectionOwnershipPermissionPolicy


UNIQUE_CONFLICT_MESSAGE = (
    "Un autre élément utilise maintenant la même adresse, le même nom ou le même numéro : modifiez-le ou "
    "supprimez-le d’abord."
)


def reinsert_rows(rows: list[dict], main_key: tuple[str, str]) -> None:
    """Insert serialised rows again with their original primary keys.

    Fields and models that a migration has since removed are ignored, as are rows whose required foreign key
    target no longer exists.

    Args:
        main_key: The model label and primary key of the record that the user deleted.

    Raises:
        BusinessRuleError: The main record depends on a deleted row, or a unique value is now taken.
    """
    instances = filter_restorable(
        [instance.object for instance in deserialize("python", rows, ignorenonexistent=True)]
    )
    if not any((instance._meta.label_lower, str(instance.pk)) == main_key for instance in instances):
        raise BusinessRuleError(
            "Cet élément ne peut pas être restauré : il dépend d’un élément qui n’existe plus."
        )
    try:
        with transaction.atomic():
            for instance in instances:
                instance.save_base(raw=True, force_insert=True)
    except IntegrityError:
        raise BusinessRuleError(UNIQUE_CONFLICT_MESSAGE) from None


def filter_restorable(instances: list[Model]) -> list[Model]:
    """Return the instances whose required foreign keys point to an existing or restorable row.

    Dangling nullable foreign keys are set to None.
    """
    wanted = defaultdict(set)
    for instance in instances:
        for field, target in iter_foreign_keys(instance):
            wanted[target, field.target_field.attname].add(getattr(instance, field.attname))
    existing = {
        (target, key)
        for (target, column), keys in wanted.items()
        for key in target._base_manager.filter(**{f"{column}__in": keys}).values_list(column, flat=True)
    }
    while True:
        known = existing | {(type(instance), instance.pk) for instance in instances}
        remaining = [instance for instance in instances if resolve_foreign_keys(instance, known)]
        if len(remaining) == len(instances):
            return remaining
        instances = remaining


def resolve_foreign_keys(instance: Model, known: set[tuple[type[Model], object]]) -> bool:
    """Set dangling nullable foreign keys to None, and return False if a required one is dangling."""
    for field, target in iter_foreign_keys(instance):
        if (target, getattr(instance, field.attname)) not in known:
            if not field.null:
                return False
            setattr(instance, field.attname, None)
    return True


def iter_foreign_keys(instance: Model) -> Iterator[tuple[ForeignKey, type[Model]]]:
    """Yield (field, target model) for each non-null foreign key of an instance."""
    for field in instance._meta.local_fields:
        if isinstance(field, ForeignKey) and getattr(instance, field.attname) is not None:
            yield field, cast(type[Model], field.remote_field.model._meta.concrete_model)


def restore_nulled_foreign_keys(nulled_foreign_keys: list[list]) -> None:
    """Restore the foreign keys that the deletion set to NULL, unless they have been set again since."""
    for label, column, pairs in nulled_foreign_keys:
        if column not in get_field_names(label):  # An upgrade has removed it.
            continue
        rows = apps.get_model(label)._base_manager.filter(**{column: None})
        if column.startswith("alias_of"):  # A live page must not become an alias of a draft.
            rows = rows.filter(live=False)
        keys = defaultdict(list)
        for key, value in pairs:
            keys[value].append(key)
        for value, row_pks in keys.items():
            rows.filter(pk__in=row_pks).update(**{column: value})


TRASH_RETENTION = timedelta(days=30)


@transaction.atomic
def copy_to_trash(*, record: Model, user: AbstractUser | None) -> DeletedRecord:
    """Copy a record, its dependent rows and its files to the trash.

    This does not delete the record: the caller must do so, in the same transaction.

    Raises:
        ProtectedError: A foreign key protects the record from deletion.
    """
    records = snapshot.with_descendants(record)
    deletion = snapshot.take_snapshot(records)
    trash_item = DeletedRecord.objects.create(
        content_type=ContentType.objects.get_for_model(
            record.specific if isinstance(record, Page) else record
        ),
        object_id=str(record.pk),
        title=str(record)[:300],
        rows=deletion.rows,
        nulled_foreign_keys=deletion.nulled_foreign_keys,
        referrers=snapshot.get_referrers(records),
        ancestor_ids=page_placement.get_ancestor_ids(record) if isinstance(record, Page) else [],
        deleted_by=cast("User | None", user),
    )
    for file in snapshot.iter_stored_files(deletion.rows):
        _copy_file(trash_item, file.row, file.field, file.name)
    return trash_item


def _copy_file(trash_item: DeletedRecord, row: dict, field: FileField, name: str) -> None:
    try:
        content = field.storage.open(name, "rb")
    except FileNotFoundError:  # The file was already missing.
        return
    with content:
        copy = DeletedFile(
            record=trash_item, model=row["model"], key=str(row["pk"]), field=field.name, name=name
        )
        copy.file.save(name.rpartition("/")[2], File(content))


@transaction.atomic
def restore(*, record: DeletedRecord, user: AbstractUser | None) -> Model:
    """Restore a trash item, remove it from the trash, and return the restored record.

    A page returns to its former place and publication state where possible (see `page_placement`). A model
    with rules that no database constraint enforces can define `get_restore_error()`, which returns an
    error message or "".

    Raises:
        BusinessRuleError: The item cannot be restored. It then stays in the trash.
    """
    trash_item = lock_record(record, if_missing="Cet élément n’est plus dans la corbeille.")
    model = cast(type[Model], trash_item.content_type.model_class())
    key = model._meta.pk.to_python(trash_item.object_id)
    may_publish = False
    if issubclass(model, Page):
        may_publish = page_placement.place_in_tree(trash_item.rows, model, key, trash_item.ancestor_ids, user)
    _restore_files(trash_item)
    reinsert_rows(trash_item.rows, (model._meta.label_lower, trash_item.object_id))
    restore_nulled_foreign_keys(trash_item.nulled_foreign_keys)
    restored = model._base_manager.get(pk=key)
    if isinstance(restored, CollectionMember) and user:
        policy = cast("CollectionOwnershipPermissionPolicy", policy_registry.get_by_type(model))
        if restored.collection not in policy.collections_user_has_any_permission_for(user, ["add", "change"]):
            raise BusinessRuleError("Vous ne pouvez plus déposer de fichier dans sa collection.")
    reason = restored.get_restore_error() if hasattr(restored, "get_restore_error") else ""
    if reason:
        raise BusinessRuleError(reason)
    restored = _resave(restored, may_publish=may_publish)
    _update_reference_index(trash_item.referrers)
    log(restored, "backoffice.restore", user=user)
    trash_item.delete()
    return restored


def _restore_files(trash_item: DeletedRecord) -> None:
    rows = {(row["model"], str(row["pk"])): row["fields"] for row in trash_item.rows}
    for copy in trash_item.files.all():
        storage = apps.get_model(copy.model)._meta.get_field(copy.field).storage
        with copy.file.open("rb") as content:
            rows[copy.model, copy.key][copy.field] = storage.save(copy.name, File(content))


def _resave(record: Model, *, may_publish: bool) -> Model:
    """Save a restored record normally, so that the search index and other signal receivers see it."""
    if not isinstance(record, Page):
        record.save()
        return record
    for page in record.get_descendants(inclusive=True).specific():
        page_placement.page_restored.send(Page, page=page, may_publish=may_publish)
        page.save(clean=False)
    return record


def _update_reference_index(referrers: list[list]) -> None:
    """Rebuild Wagtail's reference index for the objects that referenced the restored record."""
    for content_type_id, key in referrers:
        model = ContentType.objects.get_for_id(content_type_id).model_class()
        if model and (referrer := model._base_manager.filter(pk=key).first()):
            ReferenceIndex.create_or_update_for_object(
                referrer.specific if isinstance(referrer, Page) else referrer
            )


@transaction.atomic
def delete_permanently(*, record: DeletedRecord, user: AbstractUser) -> None:
    """Delete a trash item before the end of its retention period, and log the action."""
    log(record, "backoffice.forget", user=user, deleted=True)
    record.delete()


def purge_expired_trash(now: datetime | None = None) -> int:
    """Delete the trash items that are more than 30 days old, and return how many there were."""
    expired = DeletedRecord.objects.filter(deleted_at__lt=(now or timezone.now()) - TRASH_RETENTION)
    count = expired.count()
    expired.delete()
    return count


connect_file_cleanup(DeletedFile)
