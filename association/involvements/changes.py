"""The base of the two declarations that put a record's audit log in its thread."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from django.contrib.contenttypes.models import ContentType
from django.db.models import (
    BigIntegerField,
    Case,
    CharField,
    IntegerField,
    OuterRef,
    Q,
    QuerySet,
    Subquery,
    Value,
    When,
)
from django.db.models.functions import Cast
from django.urls import reverse
from django.utils.text import capfirst

from association.involvements.asking import Asking, Link, Period
from association.involvements.registry import (
    Action,
    Involvement,
    Reading,
    Sentence,
    Topic,
    get_all_involvements,
)
from association.involvements.reversals import Reversal
from association.involvements.services import can_edit
from cms.backoffice.log_formatting import describe_action, describe_changes
from cms.core import merged_records
from cms.core.errors import get_refusal
from cms.core.french import french_time
from cms.core.models import AuditEntry

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


class Changes(Involvement[AuditEntry]):
    """The entries of a record and of those that were merged into it.

    Attributes:
        logged_relations: The reverse relations whose entries are added, for a user who may add or edit them.
    """

    label = "Modifications"
    model = AuditEntry
    topic = Topic.CHANGES
    noun = "une modification de la fiche"
    includes_sites = False
    applies_to_sites = False
    start = "timestamp"
    related = ("user", "content_type")
    logged_relations: tuple[str, ...] = ()
    reversal_class = Reversal

    def filter_by_record(self, rows: QuerySet[AuditEntry], reading: Reading) -> QuerySet[AuditEntry]:
        record = reading.record
        keys = [str(key) for key in (record.pk, *merged_records.get_merged_pks(record))]
        condition = Q(type_id=ContentType.objects.get_for_model(record).pk, object_id__in=keys)
        for relation in self.get_readable_relations(type(record), reading.user):
            related = getattr(record, relation.name)
            content_type = ContentType.objects.get_for_model(related.model)
            related_keys = related.order_by().values(key=Cast("pk", CharField()))
            condition |= Q(type_id=content_type.pk, object_id__in=related_keys)
        # Without the cast, SQLite reads the entries of every record of a model, by the index of their type.
        return rows.alias(type_id=Cast("content_type", IntegerField())).filter(condition)

    def get_readable_relations(self, model: Any, user: User) -> Iterator[Any]:
        for relation in map(model._meta.get_field, self.logged_relations):
            options = relation.related_model._meta
            permissions = [f"{options.app_label}.{verb}_{options.model_name}" for verb in ("add", "change")]
            if any(map(user.has_perm, permissions)):
                yield relation

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        """Return the entries of the records as they are. Of one that was absorbed, only the merge counts."""
        rows = self.filter_by_period(self.filter_readable(self.get_rows(), asking.user), period, asking)
        links = [Link(_filter_by_model(rows, asking.model), "object_key")]
        for relation in self.get_readable_relations(asking.model, asking.user):
            related = relation.related_model
            owners = related._default_manager.filter(pk=OuterRef("object_key")).order_by()
            entries = _filter_by_model(rows, related)
            links.append(Link(entries.annotate(owner=Subquery(owners.values(relation.field.name))), "owner"))
        return links

    def filter_readable(self, rows: Any, user: User) -> QuerySet[AuditEntry]:
        return rows.exclude_restricted(user)

    def get_repeat_filter(self) -> Q:
        return Q(action__in=[action for other in get_all_involvements() for action in other.logged_as])

    def prepare(self, rows: QuerySet[AuditEntry], reading: Reading) -> QuerySet[AuditEntry]:
        return super().prepare(rows, reading).annotate(shows_values=Value(True))

    def describe(self, row: AuditEntry, reading: Reading) -> Sentence:
        parts = [f"{describe_action(row)}{self.format_subject(row, reading)}"]
        if row.user_id:
            parts.append(f"par {row.user_display_name}")
        parts.append(f"à {french_time(row.timestamp)}")
        details = [capfirst(change) for change in describe_changes(row)]
        return Sentence(", ".join(parts), details=details, actions=self.get_row_actions(row, reading))

    def format_subject(self, row: AuditEntry, reading: Reading) -> str:
        """Return what the entry is about, in brackets, unless it is the record itself."""
        model = row.content_type and row.content_type.model_class()
        if model and model is not type(reading.record):
            return f" ({model._meta.verbose_name})"
        return "" if row.object_id == str(reading.record.pk) else " (fiche fusionnée)"

    def get_row_actions(self, row: AuditEntry, reading: Reading) -> list[Action]:
        record = reading.record
        reversal = self.reversal_class(record, row)
        if not (reversal.is_own_edit and reversal.values and can_edit(record, reading.user)):
            return []
        namespace = record._meta.model_name
        if not reversal.names:
            return [Action("Modifier", reverse(f"{namespace}:edit", args=[record.pk]))]
        if get_refusal(reversal.check):
            return []
        return [Action("Rétablir", reverse(f"{namespace}:revert", args=[record.pk, row.pk]))]


def _filter_by_model(entries: QuerySet[AuditEntry], model: Any) -> QuerySet[AuditEntry]:
    """Filter to the entries of a model, annotated with the integer `object_key`."""
    is_of_model = Q(content_type=ContentType.objects.get_for_model(model))
    # PostgreSQL may cast before it filters, and the keys of other models are not all numbers.
    key = Case(When(is_of_model, then=Cast("object_id", BigIntegerField())))
    return entries.filter(is_of_model).annotate(object_key=key)
