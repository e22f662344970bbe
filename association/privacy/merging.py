"""Merge rules for erasure requests: a closed one follows its person, and a pending one blocks the merge."""

from __future__ import annotations

from django.db.models import QuerySet

from association.merging import registry
from association.merging.models import Merge
from association.merging.registry import MergeRelation
from association.merging.steps import MergeObstacle, move_all_rows
from association.privacy.models import ErasureRequest

PENDING_REQUEST_MESSAGE = (
    "Une demande d’effacement est en attente sur l’une des fiches : après la fusion, elle s’appliquerait "
    "aussi à l’autre. Traitez-la d’abord."
)


def plan_erasure_requests_merge(sides):
    has_pending_request = any(
        row.state == ErasureRequest.State.WAITING for row in (*sides.survivor_rows, *sides.absorbed_rows)
    )
    return [MergeObstacle(PENDING_REQUEST_MESSAGE)] if has_pending_request else move_all_rows(sides)


def get_unmerge_blocker(rows: QuerySet[ErasureRequest], merge: Merge) -> str | None:
    """Return why the merge cannot be undone, if a pending request has no account.

    Once the records are split again, nothing would show which person the request belongs to.
    """
    if rows.filter(state=ErasureRequest.State.WAITING, user=None).exists():
        return "Une demande d’effacement est en attente sur la fiche : traitez-la d’abord."
    return None


registry.register_relations(
    "people.Person",
    MergeRelation(
        "privacy.ErasureRequest",
        "person",
        plan_erasure_requests_merge,
        get_undo_blocker=get_unmerge_blocker,
        singular="demande d’effacement",
        plural="demandes d’effacement",
    ),
)
