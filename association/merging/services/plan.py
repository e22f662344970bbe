"""The merge plan, which is computed without writing, shown to the user and then applied."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from django.db.models import Field, Model
from django.utils import timezone

from association.merging.registry import Mergeable, MergeField, Relation, get_relations
from association.merging.rules import is_empty
from association.merging.services.columns import get_columns
from association.merging.steps import Collision, Move, Obstacle, Sides, move_all_rows
from cms.backoffice.display import display_value

KEPT, ABSORBED, BOTH = "kept", "absorbed", "both"


@dataclass
class FieldComparison:
    """The values of one field in both records. proposed and taken are "kept", "absorbed" or "both"."""

    choice: object
    kept: tuple
    absorbed: tuple
    kept_shown: object
    absorbed_shown: object
    conflict: bool
    proposed: str
    taken: str

    @property
    def options(self) -> list[tuple[str, object]]:
        """Return the (code, label) options that resolve a conflict."""
        options = [(KEPT, self.kept_shown), (ABSORBED, self.absorbed_shown)]
        return [*options, (BOTH, "Les deux valeurs, à la suite")] if self.choice.both else options

    def values(self) -> tuple:
        """Return the values that the field's columns will have in the kept record after the merge."""
        if self.taken == BOTH:
            return tuple("\n".join(pair) for pair in zip(self.kept, self.absorbed, strict=True))
        return self.absorbed if self.taken == ABSORBED else self.kept


@dataclass
class MergePlan:
    """Everything a merge would do."""

    mergeable: object
    kept: object
    absorbed: object
    compared: list
    values: dict
    #: (Relation, step) pairs, in execution order.
    steps: list = field(default_factory=list)
    collisions: list = field(default_factory=list)
    obstacles: list = field(default_factory=list)

    @property
    def conflicts(self) -> list[FieldComparison]:
        return [comparison for comparison in self.compared if comparison.conflict]

    def following(self) -> list[tuple[int, str]]:
        """Return (count, French name) for the rows that move to the kept record: (3, "postes")."""
        counts = {}
        for relation, step in self.steps:
            if isinstance(step, Move) and relation.plural:
                counts[relation] = counts.get(relation, 0) + len(step.rows)
        return [
            (number, relation.singular if number == 1 else relation.plural)
            for relation, number in counts.items()
        ]


def plan_merge(
    mergeable: Mergeable, kept: Model, absorbed: Model, chosen: Mapping[str, str] | None = None
) -> MergePlan:
    """Compute the plan for merging one record into another.

    The number of queries depends on the number of tables, never on the number of rows.

    Args:
        chosen: {field code: "kept", "absorbed" or "both"}, for conflicts. An omitted field takes the value of
            the better verified record, or else the more complete value.
    """
    chosen = chosen or {}
    kept_credit, absorbed_credit = mergeable.credit(kept), mergeable.credit(absorbed)
    lead = (absorbed_credit > kept_credit) - (absorbed_credit < kept_credit)
    compared = [
        compare_field(item, kept, absorbed, chosen.get(item.code), lead) for item in mergeable.choices
    ]
    by_code = {item.choice.code: item for item in compared}
    values = {}
    for item in compared:
        if item.choice.read:
            continue
        names = [column.attname for column in get_ordered_columns(mergeable.model, item.choice.columns)]
        values |= dict(zip(names, item.values(), strict=True))
    for name, settle in (mergeable.settled or {}).items():
        values[mergeable.model._meta.get_field(name).attname] = settle(kept, absorbed)
    plan = MergePlan(mergeable, kept, absorbed, compared, values)
    plan.obstacles += mergeable.obstacles(kept, absorbed, values)
    for relation in get_relations(mergeable.model):
        _add_steps(plan, relation, relation.plan(load_sides(mergeable, relation, kept, absorbed, by_code)))
    extra_steps = mergeable.deeds(kept, absorbed, by_code)
    _add_steps(plan, Relation(mergeable.label, ""), extra_steps)
    return plan


def _add_steps(plan: MergePlan, relation: Relation, steps: Iterable) -> None:
    for step in steps:
        if isinstance(step, Obstacle):
            plan.obstacles.append(step.sentence)
        elif isinstance(step, Collision):
            plan.collisions.append(step.sentence)
        else:
            plan.steps.append((relation, step))


def compare_field(
    choice: MergeField, kept: Model, absorbed: Model, taken: str | None = None, lead: int = 0
) -> FieldComparison:
    """Compare one field of two records and decide which value is taken.

    Args:
        taken: The user's choice. It is ignored if it is invalid or there is no conflict.
        lead: 1 if the absorbed record is better verified than the kept one, -1 if it is less so, else 0.
    """
    kept_values, absorbed_values = get_field_values(choice, kept), get_field_values(choice, absorbed)
    conflict = kept_values != absorbed_values and not is_empty(kept_values) and not is_empty(absorbed_values)
    if not conflict:
        proposed = ABSORBED if is_empty(kept_values) else KEPT
    elif choice.both:
        proposed = BOTH
    else:
        proposed = (
            ABSORBED if lead > 0 or (lead == 0 and choice.fuller(kept_values, absorbed_values)) else KEPT
        )
    possible = (KEPT, ABSORBED, BOTH) if choice.both else (KEPT, ABSORBED)
    return FieldComparison(
        choice,
        kept_values,
        absorbed_values,
        format_field_values(choice, kept, kept_values),
        format_field_values(choice, absorbed, absorbed_values),
        conflict,
        proposed,
        taken if conflict and taken in possible else proposed,
    )


def get_ordered_columns(model: type[Model], names: Iterable[str]) -> list[Field]:
    by_name = {column.name: column for column in get_columns(model)}
    return [by_name[name] for name in names]


def get_field_values(choice: MergeField, record: Model) -> tuple:
    if choice.read:
        return choice.read(record)
    return tuple(
        getattr(record, column.attname) for column in get_ordered_columns(type(record), choice.columns)
    )


def format_field_values(choice: MergeField, record: Model, values: tuple) -> object:
    """Format a field of a record as a detail page would. An empty field gives an empty string."""
    if is_empty(values):
        return ""
    if choice.shown:
        return choice.shown(record)
    parts = []
    for name in choice.columns:
        display = getattr(record, f"get_{name}_display", None)
        value = display() if display else getattr(record, name)
        if value not in (None, ""):
            parts.append(display_value(value))
    return " ".join(str(part) for part in parts) if len(parts) > 1 else (parts or [""])[0]


def load_sides(
    mergeable: Mergeable,
    relation: Relation,
    kept: Model,
    absorbed: Model,
    compared: dict[str, FieldComparison],
) -> Sides:
    """Load the rows of a relation's table for both records."""
    rows = relation.model_class._base_manager.select_related(*relation.related).order_by("pk")
    if relation.kind_field:
        rows = rows.filter(**{f"{relation.kind_field}__app_label": mergeable.model._meta.app_label,
                              f"{relation.kind_field}__model": mergeable.model._meta.model_name})  # fmt: skip
    if relation.watched is not None and relation.plan is move_all_rows:
        rows = rows.only("pk", relation.field, *relation.watched)
    # The default plan does not need the kept record's rows.
    kept_rows = [] if relation.plan is move_all_rows else list(rows.filter(**{relation.field: kept.pk}))
    return Sides(kept, absorbed, kept_rows, list(rows.filter(**{relation.field: absorbed.pk})), compared)


def get_final_values(plan: MergePlan) -> dict[str, object]:
    """Return {column: value} for the columns of the kept record that the merge changes."""
    mergeable, kept = plan.mergeable, plan.kept
    record = mergeable.model(pk=kept.pk)
    for column in get_columns(mergeable.model):
        setattr(record, column.attname, plan.values.get(column.attname, getattr(kept, column.attname)))
    mergeable.prepare(record)
    new_values = {column.attname: getattr(record, column.attname) for column in get_columns(mergeable.model)}
    auto_now_columns = [
        column.attname for column in get_columns(mergeable.model) if getattr(column, "auto_now", False)
    ]
    new_values |= dict.fromkeys(auto_now_columns, timezone.now())
    return {name: value for name, value in new_values.items() if value != getattr(kept, name)}
