"""Reassignment of tumour boards when their facility changes 3C (cancer coordination centre)."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.db.models import Exists, OuterRef, Q

from care.entries.services.changes import propose
from care.facilities.centres import get_centre_id
from care.models import CentreAttachment, TumorBoard
from cms.core.dated import today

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
