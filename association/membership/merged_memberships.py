"""The merge of two organisations' open memberships, of which only the one that staff choose survives."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from operator import attrgetter
from typing import TYPE_CHECKING

from django.db.models import ForeignObjectRel, Model

from association.membership.dues.rules import DueState
from association.membership.merged_dues import plan_double_dues
from association.membership.models import (
    Application,
    CollegePeriod,
    Due,
    Membership,
    MembershipEvent,
    Signature,
    SigningLink,
)
from association.membership.rules.lifecycle import Status
from association.membership.services.memberships import refresh_status
from association.merging.steps import (
    ChangeStep,
    ConflictNotice,
    DropStep,
    MergeObstacle,
    MergeSides,
    MoveStep,
    ServiceStep,
    move_all_rows,
)
from cms.core.dated import today
from cms.core.french import format_start_date
from cms.core.locks import lock_record
from cms.imports.attached_records import find_referencing_models

if TYPE_CHECKING:
    from association.organisations.models import Organisation


#: A membership's history is deleted with it. Its other related rows move to the surviving membership.
HISTORY_MODELS = (CollegePeriod, MembershipEvent)
#: The key that is unique per membership: one signature per text, one request per campaign, one due per year.
UNIQUE_KEY_GETTERS: dict[type[Model], Callable] = {
    Signature: attrgetter("text_id"),
    SigningLink: lambda link: link.campaign_id or (link.revoked_at and -link.pk),
    Due: attrgetter("year"),
}
PLANNED_CHANGE_MESSAGE = (
    "L’adhésion qui disparaîtrait a un changement prévu : sa fin, ou un nouveau collège. Annulez-le depuis "
    "sa fiche, fusionnez, puis signalez-le de nouveau s’il le faut."
)


def get_open_membership(organisation: Organisation) -> Membership | None:
    """Return the organisation's membership that has not ended, or None."""
    return _find_open_membership(Membership.objects.filter(organisation=organisation).with_college())


def _find_open_membership(rows: Iterable[Membership]) -> Membership | None:
    return next((row for row in rows if row.ended_on is None or row.status in Status.open()), None)


def get_comparison_values(organisation: Organisation) -> tuple:
    """Return the values that distinguish two open memberships. A member is preferred to a candidate."""
    membership = get_open_membership(organisation)
    return (f"{membership.pk:012}", membership.active_from) if membership else ()


def describe_open_membership(organisation: Organisation) -> str:
    current = get_open_membership(organisation)
    first_event = current.events.first()
    if current.active_from:
        start = f"membre depuis : {format_start_date(current.active_from)}"
    else:
        start = str(first_event) if first_event else ""
    return " · ".join(part for part in (current.get_status_display(), current.college_name, start) if part)


def plan_memberships_merge(sides: MergeSides) -> list:
    """Move the memberships to the surviving organisation. Two open ones are merged into the chosen one."""
    first = _find_open_membership(sides.survivor_rows)
    second = _find_open_membership(sides.absorbed_rows)
    cancellations = plan_double_dues(sides.survivor_rows, sides.absorbed_rows)
    if not (first and second):
        return [*cancellations, *move_all_rows(sides)]
    if sides.compared["membership"].taken == "absorbed":
        survivor = second
        other = first
    else:
        survivor = first
        other = second
    if survivor.status == Status.CANDIDATE and other.status != Status.CANDIDATE:
        return [MergeObstacle("Une candidature ne remplace pas une adhésion : gardez celle du membre.")]
    if other.ended_on or other.college_periods.filter(start_on__gt=today()).exists():
        return [MergeObstacle(PLANNED_CHANGE_MESSAGE)]
    steps: list = list(cancellations)
    cancelled = [step.row for step in cancellations]
    for relation in Membership._meta.related_objects:
        steps += _plan_related_rows(relation, survivor, other, cancelled)
    collision = ConflictNotice(
        "Une seule adhésion est conservée, avec les signatures des deux et une cotisation par année."
    )
    moved = [row for row in sides.absorbed_rows if row not in (survivor, other)]
    steps.append(DropStep(other, into=survivor))
    steps.append(ChangeStep(survivor, {"organisation_id": sides.survivor.pk}))
    # It may now have all the signatures that it needs.
    steps.append(
        ServiceStep(survivor, "Conservée", lambda user: refresh_status(lock_record(survivor)), is_last=True)
    )
    if moved:
        steps.append(MoveStep(moved))
    steps.append(collision)
    return steps


def _plan_related_rows(
    relation: ForeignObjectRel, survivor: Membership, other: Membership, cancelled: Collection[Model]
) -> list:
    """Return the merge steps for one related table.

    Of two duplicates, the one that has a call or a proof is kept. If both have, the merge is blocked.

    Args:
        cancelled: The dues whose call the merge cancels first.
    """
    model = relation.related_model
    changes = {"membership_id": survivor.pk}
    rows = list(model._base_manager.filter(membership__in=[survivor, other]).order_by("pk"))
    other_rows = [row for row in rows if row.membership_id == other.pk]
    if model in HISTORY_MODELS:
        return [DropStep(row) for row in other_rows]
    if model is Application and other.status == Status.CANDIDATE:
        # The application is detached because anybody may apply under any name, and its contact would be asked
        # to sign.
        return [ChangeStep.only(row, membership_id=None) for row in other_rows]
    get_key = UNIQUE_KEY_GETTERS.get(model, lambda row: relation.one_to_one or row.pk)
    rows_by_key = {get_key(row): row for row in rows if row.membership_id == survivor.pk}
    steps: list[DropStep | ChangeStep | MergeObstacle] = []
    for row in other_rows:
        duplicate = rows_by_key.get(get_key(row))
        if duplicate and duplicate not in cancelled and (row in cancelled or _is_disposable(row)):
            steps.append(DropStep(row, into=duplicate))
        elif duplicate and duplicate not in cancelled and not _is_disposable(duplicate):
            steps.append(
                MergeObstacle(
                    f"« {row} » existe dans les deux adhésions, avec un appel ou une preuve. Mettez fin "
                    "à l’une d’elles, ou exonérez la cotisation en double, avant de fusionner."
                )
            )
        else:
            if duplicate:
                steps.append(DropStep(duplicate, into=row))
            steps.append(ChangeStep.only(row, **changes))
    return steps


def _is_disposable(row: Model) -> bool:
    """Return whether the row is a due whose call, if any, is cancelled, or another row without a proof."""
    if isinstance(row, Due):
        return row.invoice_id is None or Due.objects.filter(pk=row.pk).in_state(DueState.EXEMPT).exists()
    return (
        type(row) in UNIQUE_KEY_GETTERS
        and not getattr(row, "scan", "")
        and not any(find_referencing_models(type(row), [row.pk]))
    )
