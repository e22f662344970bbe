"""The merge plan, which is computed without writing, shown to the user and then applied."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from django.db.models import Field, Model
from django.utils import timezone

from association.custom_fields.models import CustomField, CustomFieldSet
from association.custom_fields.rules import update_values
from association.merging.registry import (
    MergeableModel,
    MergeField,
    MergeRelation,
    get_final_plans,
    get_relations,
)
from association.merging.rules import is_empty
from association.merging.services.columns import get_attname, get_columns, state_hash, value_hash
from association.merging.steps import (
    ConflictNotice,
    MergeObstacle,
    MergeSides,
    MoveStep,
    ServiceStep,
    move_all_rows,
)
from cms.backoffice.display import display_value
from cms.core.modules import describe_modules_to_enable

SURVIVOR = "survivor"
ABSORBED = "absorbed"
BOTH = "both"


@dataclass
class FieldComparison:
    """The values of one field in both records. proposed and taken are "survivor", "absorbed" or "both"."""

    merge_field: MergeField
    survivor: tuple
    absorbed: tuple
    survivor_display: object
    absorbed_display: object
    is_conflict: bool
    proposed: str
    taken: str

    @property
    def options(self) -> list[tuple[str, object]]:
        """Return the (code, label) options that resolve a conflict."""
        options = [(SURVIVOR, self.survivor_display), (ABSORBED, self.absorbed_display)]
        if self.merge_field.can_keep_both:
            options.append((BOTH, "Les deux valeurs, à la suite"))
        return options

    def values(self) -> tuple:
        """Return the values that the field's columns will have in the surviving record after the merge."""
        if self.taken == BOTH:
            return tuple("\n".join(pair) for pair in zip(self.survivor, self.absorbed, strict=True))
        return self.absorbed if self.taken == ABSORBED else self.survivor


@dataclass
class MergePlan:
    """Everything a merge would do."""

    mergeable: MergeableModel
    survivor: Model
    absorbed: Model
    compared: list[FieldComparison]
    values: dict[str, object]
    #: (MergeRelation, step) pairs, in execution order.
    steps: list = field(default_factory=list)
    collisions: list[str] = field(default_factory=list)
    obstacles: list[str] = field(default_factory=list)

    @property
    def conflicts(self) -> list[FieldComparison]:
        return [comparison for comparison in self.compared if comparison.is_conflict]

    @property
    def services(self) -> list[tuple[MergeRelation, ServiceStep]]:
        return [(relation, step) for relation, step in self.steps if isinstance(step, ServiceStep)]

    @property
    def issues_credit_note(self) -> bool:
        return any(step.credited_invoice for _, step in self.services)

    @property
    def hash(self) -> str:
        """A hash of the two records and of what the services will do, which the form sends back."""
        records = state_hash(self.survivor, self.absorbed)
        notices = [step.notice for _, step in self.services if step.notice]
        return records + value_hash(notices) if notices else records

    def get_told(self) -> list[str]:
        """Return the name or the address of everybody to whom the merge writes."""
        told = list(self.mergeable.get_told(self.survivor, self.absorbed))
        for _, step in self.services:
            told += step.told
        named = {getattr(party, "preferred_email", None) for party in told}
        return list(dict.fromkeys(str(party) for party in told if party and party not in named))

    def get_moved_row_counts(self) -> list[tuple[int, str]]:
        """Return (count, French name) for the rows that move to the surviving record: (3, "postes")."""
        counts: dict[MergeRelation, int] = {}
        for relation, step in self.steps:
            if isinstance(step, MoveStep) and relation.plural:
                counts[relation] = counts.get(relation, 0) + len(step.rows)
        return [
            (number, relation.singular if number == 1 else relation.plural)
            for relation, number in counts.items()
        ]


def plan_merge(
    mergeable: MergeableModel, survivor: Model, absorbed: Model, chosen: Mapping[str, str] | None = None
) -> MergePlan:
    """Compute the plan for merging one record into another.

    The number of queries depends on the number of tables, never on the number of rows.

    Args:
        chosen: {field code: "survivor", "absorbed" or "both"}, for conflicts. An omitted field takes the
            value of the better verified record, or else the more complete value.
    """
    chosen = chosen or {}
    survivor_rank = mergeable.verification_rank(survivor)
    absorbed_rank = mergeable.verification_rank(absorbed)
    better_verified = None
    if absorbed_rank != survivor_rank:
        better_verified = ABSORBED if absorbed_rank > survivor_rank else SURVIVOR
    custom_fields = CustomFieldSet(mergeable.model).all
    compared = [
        compare_field(item, survivor, absorbed, chosen.get(item.code), better_verified)
        for item in (*mergeable.fields, *map(_build_merge_field, custom_fields))
    ]
    by_code = {item.merge_field.code: item for item in compared}
    values: dict[str, object] = {}
    for item in compared:
        if item.merge_field.read:
            continue
        names = [column.attname for column in get_ordered_columns(mergeable.model, item.merge_field.columns)]
        values |= dict(zip(names, item.values(), strict=True))
    values["custom_values"] = update_values(
        {}, {item.key: by_code[item.key].values()[0] for item in custom_fields}
    )
    for name, compute in (mergeable.automatic_values or {}).items():
        values[get_attname(mergeable.model, name)] = compute(survivor, absorbed)
    plan = MergePlan(mergeable, survivor, absorbed, compared, values)
    plan.obstacles += mergeable.obstacles(survivor, absorbed, values)
    for relation in get_relations(mergeable.model):
        sides = load_sides(mergeable, relation, survivor, absorbed, by_code)
        _add_steps(plan, relation, relation.plan(sides))
    extra_steps = mergeable.extra_steps(survivor, absorbed, by_code)
    _add_steps(plan, MergeRelation(mergeable.label, ""), extra_steps)
    for final_plan in get_final_plans():
        _add_steps(plan, MergeRelation(mergeable.label, ""), list(final_plan(plan)))
    return plan


def _build_merge_field(custom_field: CustomField) -> MergeField:
    """Return the comparison of a custom field. A tag never conflicts, so those of both records are kept."""
    key = custom_field.key
    return MergeField(
        key,
        custom_field.label,
        read=lambda record: (record.custom_values.get(key),),
        display=lambda record: custom_field.format(record.custom_values[key]),
    )


def _add_steps(plan: MergePlan, relation: MergeRelation, steps: Iterable) -> None:
    for step in steps:
        if isinstance(step, MergeObstacle):
            hint = describe_modules_to_enable(relation.model_class)
            plan.obstacles.append(f"{step.message} {hint}" if hint else step.message)
        elif isinstance(step, ConflictNotice):
            plan.collisions.append(step.message)
        else:
            plan.steps.append((relation, step))
            if isinstance(step, ServiceStep) and step.notice:
                plan.collisions.append(step.notice)


def compare_field(
    merge_field: MergeField,
    survivor: Model,
    absorbed: Model,
    taken: str | None = None,
    better_verified: str | None = None,
) -> FieldComparison:
    """Compare one field of two records and decide which value is taken.

    Args:
        taken: The user's choice. It is ignored if it is invalid or there is no conflict.
        better_verified: "survivor" or "absorbed", or None if the two records are equally well verified.
    """
    survivor_values = get_field_values(merge_field, survivor)
    absorbed_values = get_field_values(merge_field, absorbed)
    is_conflict = (
        survivor_values != absorbed_values and not is_empty(survivor_values) and not is_empty(absorbed_values)
    )
    if not is_conflict:
        proposed = ABSORBED if is_empty(survivor_values) else SURVIVOR
    elif merge_field.can_keep_both:
        proposed = BOTH
    elif better_verified:
        proposed = better_verified
    elif merge_field.is_absorbed_better(survivor_values, absorbed_values):
        proposed = ABSORBED
    else:
        proposed = SURVIVOR
    valid_choices = (SURVIVOR, ABSORBED, BOTH) if merge_field.can_keep_both else (SURVIVOR, ABSORBED)
    if not is_conflict or taken is None or taken not in valid_choices:
        taken = proposed
    return FieldComparison(
        merge_field,
        survivor_values,
        absorbed_values,
        format_field_values(merge_field, survivor, survivor_values),
        format_field_values(merge_field, absorbed, absorbed_values),
        is_conflict,
        proposed,
        taken,
    )


def get_ordered_columns(model: type[Model], names: Iterable[str]) -> list[Field]:
    by_name = {column.name: column for column in get_columns(model)}
    return [by_name[name] for name in names]


def get_field_values(merge_field: MergeField, record: Model) -> tuple:
    """Return a record's values for a field: one for each column, unless the field has its own reader."""
    if merge_field.read:
        return merge_field.read(record)
    return tuple(
        getattr(record, column.attname) for column in get_ordered_columns(type(record), merge_field.columns)
    )


def format_field_values(merge_field: MergeField, record: Model, values: tuple) -> object:
    """Format a field of a record as a detail page would. An empty field gives an empty string."""
    if is_empty(values):
        return ""
    if merge_field.display:
        return merge_field.display(record)
    parts = []
    for name in merge_field.columns:
        display = getattr(record, f"get_{name}_display", None)
        value = display() if display else getattr(record, name)
        if value not in (None, ""):
            parts.append(display_value(value))
    if len(parts) == 1:
        return parts[0]
    return " ".join(str(part) for part in parts)


def load_sides(
    mergeable: MergeableModel,
    relation: MergeRelation,
    survivor: Model,
    absorbed: Model,
    compared: dict[str, FieldComparison],
) -> MergeSides:
    """Load the rows of a relation's table for both records."""
    rows = relation.model_class._base_manager.select_related(*relation.related or [None]).order_by("pk")
    if relation.content_type_field:
        prefix = relation.content_type_field
        meta = mergeable.model._meta
        rows = rows.filter(**{f"{prefix}__app_label": meta.app_label, f"{prefix}__model": meta.model_name})
    if relation.watched is not None and relation.plan is move_all_rows:
        rows = rows.only("pk", relation.field, *relation.watched)
    # The default plan does not need the surviving record's rows.
    survivor_rows = []
    if relation.plan is not move_all_rows:
        survivor_rows = list(rows.filter(**{relation.field: survivor.pk}))
    absorbed_rows = list(rows.filter(**{relation.field: absorbed.pk}))
    return MergeSides(survivor, absorbed, survivor_rows, absorbed_rows, compared)


def get_final_values(plan: MergePlan) -> dict[str, object]:
    """Return {column: value} for the columns of the surviving record that the merge changes."""
    mergeable = plan.mergeable
    survivor = plan.survivor
    record = mergeable.model(pk=survivor.pk)
    for column in get_columns(mergeable.model):
        setattr(record, column.attname, plan.values.get(column.attname, getattr(survivor, column.attname)))
    mergeable.prepare(record)
    new_values = {column.attname: getattr(record, column.attname) for column in get_columns(mergeable.model)}
    auto_now_columns = [
        column.attname for column in get_columns(mergeable.model) if getattr(column, "auto_now", False)
    ]
    new_values |= dict.fromkeys(auto_now_columns, timezone.now())
    return {name: value for name, value in new_values.items() if value != getattr(survivor, name)}
