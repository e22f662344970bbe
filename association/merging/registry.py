"""The registry of records that can be merged, and of the tables that refer to them.

Each app registers its own in its merging.py:

    registry.register(MergeableModel("people.Person", ...))
    registry.register_relations("people.Person", Relation("people.Consent", "person"))

An unregistered table that refers to a mergeable record fails a system check (checks.py) and aborts the merge,
so that no data is lost.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, TypedDict

from django.apps import apps
from django.core.exceptions import ImproperlyConfigured
from django.db.models import Model

from association.merging.rules import is_second_more_complete
from association.merging.services.columns import get_attname
from association.merging.steps import move_all_rows

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


@dataclass(frozen=True)
class RecordLabels:
    """The French names of a kind of record, such as « personnes »."""

    plural: str
    #: The URL segment, as in /admin/doublons/personnes/.
    slug: str


@dataclass(frozen=True)
class MergeField:
    """A field, or a group of fields that belong together, whose value is taken from one of the two records.

    Attributes:
        read: read(record) returns the values to compare when they are not columns of the record. The plan of
            a relation must then apply the choice (MergeSides.compared).
        display: display(record) formats the value. By default, the columns are shown as on a detail page.
        can_keep_both: Whether the two texts can both be kept, one after the other.
        is_absorbed_better: is_absorbed_better(survivor_values, absorbed_values) returns whether to propose
            the absorbed record's values in a conflict.
    """

    code: str
    label: str
    columns: tuple[str, ...] = ()
    read: Callable | None = None
    display: Callable | None = None
    can_keep_both: bool = False
    is_absorbed_better: Callable = is_second_more_complete


class RelationLabels(TypedDict):
    """The French names of a table's rows, as keyword arguments for each `MergeRelation` of that table."""

    singular: str
    plural: str


@dataclass(frozen=True)
class MergeRelation:
    """A table that refers to a mergeable record.

    Attributes:
        model: The label of the model.
        field: The column that refers to the record.
        plan: plan(sides) returns the steps (association.merging.steps). By default, every row moves to the
            surviving record.
        watched: The columns whose later change blocks an undo. None means all of them.
        content_type_field: The content type column, if the reference is generic.
        plural: The French name of the rows, such as « affiliations ». If empty, the screens do not mention
            them.
        related: The select_related paths that the plan's messages need.
        get_undo_blocker: get_undo_blocker(rows, merge) returns a French message if the surviving record's
            rows block an undo.
        undo_service: undo_service(undo_data, user) takes back a ServiceStep, once the records are apart.
    """

    model: str
    field: str
    plan: Callable = move_all_rows
    watched: tuple[str, ...] | None = None
    content_type_field: str = ""
    singular: str = ""
    plural: str = ""
    related: tuple[str, ...] = ()
    get_undo_blocker: Callable | None = None
    undo_service: Callable | None = None

    @property
    def model_class(self) -> type[Model]:
        return apps.get_model(self.model)

    @property
    def attname(self) -> str:
        """The name of the attribute that holds the record's id, such as "person_id"."""
        return get_attname(self.model_class, self.field)

    @property
    def code(self) -> str:
        return f"{self.model.lower()}.{self.field}"


@dataclass(frozen=True)
class RecordSummary:
    """What the merge screens show of a record: its name, the URL of its detail page, and a few lines."""

    name: str
    url: str
    lines: list[str]


@dataclass(frozen=True)
class DuplicatePair:
    """Two records that look alike: their ids, a similarity score from 0 to 100, and reason codes."""

    first: int
    second: int
    score: int
    reasons: tuple[str, ...]


@dataclass(frozen=True)
class MergeableModel:
    """The merge configuration of one model.

    Attributes:
        label: The label of the model.
        detect: detect() returns the DuplicatePair objects.
        summary: summary(ids) returns {id: RecordSummary}.
        reasons: {reason code: French label}.
        derived: The columns computed from others, which prepare(record) fills in.
        automatic_values: {column: function(survivor, absorbed)} for the columns that the user does not
            choose.
        obstacles: obstacles(survivor, absorbed, values) returns French messages that block the merge. values
            holds the surviving record's columns after the merge.
        extra_steps: extra_steps(survivor, absorbed, chosen) returns steps that belong to no relation, such as
            Obstacle or Change.
        snapshot: snapshot(survivor, absorbed) reads, before a merge or an undo, the state that the next two
            hooks receive.
        after_merge: after_merge(survivor, snapshot) runs after the merge.
        after_undo: after_undo(survivor, absorbed, snapshot, merged_at) runs after an undo.
        verification_rank: verification_rank(record) returns a sortable measure of how well the record was
            verified. In a conflict, the values of the better verified record are proposed.
        unwatched: The columns whose later change does not block an undo.
        undo_advice: French advice on what staff can do when a merge cannot be undone.
        get_told: get_told(survivor, absorbed) returns the people and addresses that after_merge writes to.
    """

    label: str
    permission: str
    labels: RecordLabels
    fields: tuple[MergeField, ...]
    detect: Callable
    summary: Callable
    reasons: dict
    derived: tuple[str, ...] = ()
    automatic_values: dict | None = None
    prepare: Callable = lambda record: None
    obstacles: Callable = lambda survivor, absorbed, values: []
    extra_steps: Callable = lambda survivor, absorbed, chosen: []
    snapshot: Callable = lambda survivor, absorbed: None
    after_merge: Callable = lambda survivor, snapshot: None
    after_undo: Callable = lambda survivor, absorbed, snapshot, merged_at: None
    verification_rank: Callable = lambda record: 0
    select_related: tuple[str, ...] = ()
    unwatched: tuple[str, ...] = ()
    undo_advice: str = ""
    get_told: Callable = lambda survivor, absorbed: []

    @property
    def model(self) -> type[Model]:
        return apps.get_model(self.label)


_mergeables: dict[str, MergeableModel] = {}
_relations: dict[str, list[MergeRelation]] = {}
_generic_relations: list[MergeRelation] = []
_final_plans: list[Callable] = []
_ignored_columns: dict[tuple[str, str], str] = {}


def register(mergeable: MergeableModel) -> None:
    """Register a mergeable model. Raise ImproperlyConfigured if it is already registered."""
    if mergeable.label.lower() in _mergeables:
        raise ImproperlyConfigured(f"{mergeable.label} is mergeable twice.")
    _mergeables[mergeable.label.lower()] = mergeable


def register_relations(label: str, *relations: MergeRelation) -> None:
    """Register tables that refer to a model. Raise ImproperlyConfigured for a column registered twice."""
    known = _relations.setdefault(label.lower(), [])
    for relation in relations:
        if relation.code in {registered.code for registered in known}:
            raise ImproperlyConfigured(f"{relation.code} follows {label} twice.")
        known.append(relation)


def register_relations_to_any_record(*relations: MergeRelation) -> None:
    """Register tables whose generic reference may point to any mergeable model."""
    _generic_relations.extend(relations)


def register_final_plan(plan: Callable) -> None:
    """Register plan(merge_plan), which returns more steps once those of every relation are known.

    It is for a table that refers to the rows of other tables, which the merge may delete or change.
    """
    _final_plans.append(plan)


def get_final_plans() -> list[Callable]:
    return list(_final_plans)


def register_ignored_column(model: str, field: str, reason: str) -> None:
    """Declare a column that a merge leaves unchanged. The reason is only documentation."""
    _ignored_columns[model.lower(), field] = reason


def get_mergeables() -> list[MergeableModel]:
    return list(_mergeables.values())


def get_mergeable(model: type[Model] | str) -> MergeableModel:
    """Return the MergeableModel of a model class or label. Raise LookupError if it is not registered."""
    label = model if isinstance(model, str) else model._meta.label
    return _mergeables[label.lower()]


def get_mergeable_by_slug(slug: str) -> MergeableModel | None:
    return next((config for config in _mergeables.values() if config.labels.slug == slug), None)


def get_relations(model: type[Model] | str) -> list[MergeRelation]:
    """Return the relations of a model in registration order, followed by the generic ones."""
    label = model if isinstance(model, str) else model._meta.label
    return [*_relations.get(label.lower(), []), *_generic_relations]


def get_allowed_mergeables(user: AbstractUser) -> list[MergeableModel]:
    """Return the mergeable models that a user has permission to merge."""
    return [config for config in _mergeables.values() if user.has_perm(config.permission)]
