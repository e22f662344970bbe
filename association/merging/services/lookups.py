"""Queries on possible duplicates and past merges, such as which record replaced a merged one."""

from __future__ import annotations

from collections.abc import Iterator

from django.contrib.contenttypes.models import ContentType
from django.db.models import Exists, Model, OuterRef, QuerySet, TextField
from django.db.models.functions import Cast

from association.merging.models import Merge, PossibleDuplicate
from association.merging.registry import MergeableModel, get_mergeables
from association.merging.services.journal import DROP


def get_possible_duplicates(
    mergeable: MergeableModel, state: str = PossibleDuplicate.State.WAITING
) -> QuerySet[PossibleDuplicate]:
    """Return a model's pairs in a given state, highest score first, if both records still exist."""
    records = mergeable.model._base_manager
    return PossibleDuplicate.objects.filter(
        Exists(records.filter(pk=OuterRef("first_id"))),
        Exists(records.filter(pk=OuterRef("second_id"))),
        content_type=ContentType.objects.get_for_model(mergeable.model),
        state=state,
    ).order_by("-score", "pk")


def resolve_merged_pk(model: type[Model], key: int | str) -> int | None:
    """Return the pk of the row that replaced a merged row, following later merges, or None.

    The row is either an absorbed record, or a related row that was deleted as redundant, such as one of two
    invitations to the same meeting.
    """
    if not str(key).isdigit():
        return None
    mergeable_models = [mergeable.model for mergeable in get_mergeables()]
    get_next_pk = _get_absorbing_pk if model in mergeable_models else _get_replacing_pk
    current = None
    seen = set()
    while next_pk := get_next_pk(model, current or int(key)):
        if next_pk in seen:
            return None
        seen.add(next_pk)
        current = next_pk
    return current if current and model._base_manager.filter(pk=current).exists() else None


def _get_absorbing_pk(model: type[Model], key: int) -> int | None:
    active_merges = Merge.objects.filter(
        content_type=ContentType.objects.get_for_model(model), undone_at=None
    )
    return active_merges.filter(absorbed_id=key).values_list("survivor_id", flat=True).first()


def _get_replacing_pk(model: type[Model], key: int) -> int | None:
    """Find a row's replacement in the journals. They last a year, longer than any link to such a row."""
    label = model._meta.label_lower
    journals = Merge.objects.filter(undone_at=None).annotate(journal_text=Cast("journal", TextField()))
    for journal in journals.filter(journal_text__contains='"into"').values_list("journal", flat=True):
        for entry in journal["entries"] if journal else ():
            if "into" in entry and (entry["model"], entry["pk"]) == (label, key):
                return entry["into"]
    return None


def iter_absorbed_records(model: type[Model]) -> Iterator[tuple[int, dict]]:
    """Yield (surviving pk, {column: former value}) for each absorbed record whose journal still exists."""
    content_type = ContentType.objects.get_for_model(model)
    merges = Merge.objects.filter(content_type=content_type, undone_at=None).values_list(
        "absorbed_id", "survivor_id", "journal"
    )
    merged_into = {absorbed: survivor for absorbed, survivor, _ in merges}
    for absorbed, survivor, journal in merges:
        while survivor in merged_into:
            survivor = merged_into[survivor]
        for entry in journal["entries"] if journal else ():
            if (entry["action"], entry["model"], entry["pk"]) == (DROP, model._meta.label_lower, absorbed):
                yield survivor, entry["before"]


def get_absorbed_pks(record: Model) -> list[int]:
    """Return the pks of the records merged into this one, directly or through others."""
    if not isinstance(record.pk, int):  # Some models have a text key, such as department « 2A ».
        return []
    active_merges = Merge.objects.filter(
        content_type=ContentType.objects.get_for_model(type(record)), undone_at=None
    )
    absorbed_ids: set[int] = set()
    latest = {record.pk}
    while latest:
        merges = active_merges.filter(survivor_id__in=latest)
        latest = set(merges.values_list("absorbed_id", flat=True)) - absorbed_ids
        absorbed_ids |= latest
    return sorted(absorbed_ids)


def order_by_completeness(mergeable: MergeableModel, first: Model, second: Model) -> tuple[Model, Model]:
    """Return the two records with the one proposed to be kept first.

    The criteria, in order: better verified; has a user account, since somebody signs in with it; more filled
    fields; older.
    """

    def weight(record: Model) -> tuple:
        # Fields that the site fills in itself, such as what remains to be confirmed, do not count.
        fields = [field for field in mergeable.model._meta.concrete_fields if field.editable]
        filled_count = sum(1 for field in fields if getattr(record, field.attname) not in (None, ""))
        has_account = getattr(record, "user_id", None) is not None
        return (mergeable.verification_rank(record), has_account, filled_count, -record.pk)

    return (first, second) if weight(first) >= weight(second) else (second, first)


def iter_journal_strings() -> Iterator[str]:
    """Yield every string that an undo could restore, so that the files they name are not seen as orphans."""
    for journal in Merge.objects.values_list("journal", flat=True).iterator():
        for entry in (journal or {}).get("entries", ()):
            yield from (value for value in entry.get("before", {}).values() if isinstance(value, str))
