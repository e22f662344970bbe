"""Reassignment of tumour boards when their facility changes 3C (cancer coordination centre)."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.db.models import Exists, OuterRef, Q

from care.entries.services.changes import lock_entry, propose
from care.facilities.centres import get_centre_id
from care.models import CentreAttachment, TumorBoard
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import User


@transaction.atomic
def update_board_centres(user: User | None = None) -> None:
    """Give each board its facility's current 3C, if the board has none or the facility left the old one."""
    same_facility = Q(facility=OuterRef("organisation")) | Q(facility=OuterRef("organisation__parent"))
    ended_attachments = CentreAttachment.objects.filter(
        same_facility, centre=OuterRef("centre"), end_on__lte=today()
    )
    lacks_centre = Q(Exists(CentreAttachment.objects.active().filter(same_facility)), centre=None)
    for board in (
        TumorBoard.objects.running()
        .filter(Q(Exists(ended_attachments)) | lacks_centre)
        .select_related("organisation__type")
    ):
        centre_id = get_centre_id(cast("Organisation", board.organisation))
        propose(entry=board, values={"centre": centre_id}, checked=True, user=user)
        # The end of the attachment, which may be long past, already dates this change.
        board.changes.filter(former_centre=board.centre_id, proposed_on=today()).update(former_centre=None)


def check_has_former_centres(board: TumorBoard) -> None:
    """Raise BusinessRuleError unless a decided change moved the board from another 3C."""
    if not any(change.former_centre_id and change.decided_on for change in board.changes.all()):
        raise BusinessRuleError("Aucun changement de 3C n’est à corriger pour cette RCP.")


@transaction.atomic
def forget_former_centres(*, board: TumorBoard, user: User | None = None) -> None:
    """Treat the changes made to a board's 3C field as corrections, which also apply to its past activity."""
    check_has_former_centres(lock_entry(board))
    board.changes.exclude(decided_on=None).update(former_centre=None)
    audit.record(board, "care.correct_centre", user=user)
