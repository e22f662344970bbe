"""Merge steps for working groups, when two people or two organisations are merged."""

from typing import Any

from association.groups.models import Invitee
from association.merging import registry
from association.merging.registry import MergeRelation, RelationLabels
from association.merging.steps import (
    ChangeStep,
    ConflictNotice,
    DropStep,
    MergeSides,
    MoveStep,
    get_period_steps,
    merge_periods,
)

ROLE_LABELS = RelationLabels(singular="rôle dans un groupe", plural="rôles dans un groupe")
INVITATION_LABELS = RelationLabels(singular="invitation à une réunion", plural="invitations à une réunion")


def merge_roles(sides: MergeSides) -> list[DropStep | ChangeStep | MoveStep | ConflictNotice]:
    """Return the steps that merge two people's roles. Overlapping identical roles become one."""
    periods = merge_periods(
        sides, key=lambda row: (row.group_id, row.role), fill=("organisation", "decision", "source")
    )
    notices = [
        ConflictNotice(
            f"« {period.row.get_role_display()} », {period.row.group} : le rôle figure sur les deux fiches, "
            "un seul est conservé."
        )
        for period in periods
        if period.dropped
    ]
    return [*get_period_steps(sides, periods), *notices]


def merge_invitations(sides: MergeSides) -> list[DropStep | ChangeStep | MoveStep | ConflictNotice]:
    """Return the steps that merge two people's invitations, leaving one row per meeting."""
    survivor_by_meeting = {row.meeting_id: row for row in sides.survivor_rows}
    drops = []
    changes = []
    moved = []
    notices = []
    for row in sides.absorbed_rows:
        survivor_row = survivor_by_meeting.get(row.meeting_id)
        if survivor_row is None:
            moved.append(row)
            continue
        drops.append(DropStep(row, into=survivor_row))
        notices.append(
            ConflictNotice(
                f"« {row.meeting} » : les deux fiches y sont invitées, une seule invitation est conservée."
            )
        )
        if values := _get_inherited_values(survivor_row, row):
            changes.append(ChangeStep(survivor_row, values))
    moves = [MoveStep(moved)] if moved else []
    return [*drops, *changes, *moves, *notices]


def _get_inherited_values(survivor: Invitee, dropped: Invitee) -> dict[str, Any]:
    """Return the values that the surviving invitation takes from the dropped one.

    Its empty fields are filled in, and being present takes precedence over being absent or excused.
    """
    values = {}
    if not survivor.answer and dropped.answer:
        values |= {"answer": dropped.answer, "answered_at": dropped.answered_at}
    present = Invitee.Presence.present()
    if dropped.presence and (
        not survivor.presence or (dropped.presence in present and survivor.presence not in present)
    ):
        values["presence"] = dropped.presence
    for name in ("invited_at", "organisation"):
        if getattr(survivor, name) is None and getattr(dropped, name) is not None:
            values[name] = getattr(dropped, name)
    return values


registry.register_relations(
    "people.Person",
    MergeRelation(
        "groups.GroupRole", "person", merge_roles, related=("group", "organisation"), **ROLE_LABELS
    ),
    MergeRelation(
        "groups.Invitee",
        "person",
        merge_invitations,
        related=("meeting__group", "organisation"),
        **INVITATION_LABELS,
    ),
    MergeRelation(
        "groups.Action",
        "owner",
        singular="action d’un groupe",
        plural="actions d’un groupe",
    ),
)
# The organisation is not part of what makes a role or an invitation unique, so these rows are just moved.
registry.register_relations(
    "organisations.Organisation",
    MergeRelation("groups.GroupRole", "organisation", **ROLE_LABELS),
    MergeRelation("groups.Invitee", "organisation", **INVITATION_LABELS),
)
