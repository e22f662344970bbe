"""The former values of a tumour board, by which its past activity is classified."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date
from typing import TYPE_CHECKING, Any, cast

from django.apps import apps
from django.db import transaction

from care.facilities.centres import get_centre_id
from care.models import CentreAttachment, Entry, FormerValue, TumorBoard
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import User

Field = FormerValue.Field
DATED_FIELDS = {"sites", "organisation", "centre", "suspended_from"}


def keep_former_values(board: TumorBoard, values: Mapping[str, Any], on: date) -> None:
    """Keep what these serialized values are about to replace, from `on`, in a locked board.

    A blank is not kept, so the value that fills it also applies to the past. Nor is anything of a draft that
    has no activity yet.
    """
    if not (values.keys() & DATED_FIELDS and _has_past(board)):
        return
    if "sites" in values:
        site_ids = set(board.sites.values_list("pk", flat=True))
        if site_ids and site_ids != set(values["sites"]) and (former := _keep(board, Field.SITES, on)):
            former.sites.set(site_ids)
    if values.get("organisation", board.organisation_id) != board.organisation_id:
        _keep(board, Field.ORGANISATION, on, organisation_id=board.organisation_id)
    changes_centre = values.get("centre", board.centre_id) != board.centre_id
    if changes_centre and board.centre_id and not _has_facility_left_centre(board):
        _keep(board, Field.CENTRE, on, organisation_id=board.centre_id)
    if "suspended_from" in values:
        _keep_suspension(board, values["suspended_from"], on)


def _has_past(board: TumorBoard) -> bool:
    counts = apps.get_model("observatory.FortnightTotal").objects.filter(board=board.pk)
    return board.validated_on is not None or counts.exists()


def _keep(board: TumorBoard, field: str, end_on: date, **value: Any) -> FormerValue | None:
    """Store a former value, unless it came on that very day and so was never in force."""
    if board.former_values.filter(field=field, end_on__gte=end_on).exists():
        return None
    return board.former_values.create(field=field, end_on=end_on, **value)


def _has_facility_left_centre(board: TumorBoard) -> bool:
    """Tell whether the end of an attachment, which may be long past, already dates the change of 3C."""
    facility = cast("Organisation", board.organisation)
    ended = CentreAttachment.objects.filter(
        facility__in=[facility.pk, facility.parent_id or 0], centre=board.centre_id, end_on__lte=today()
    )
    return ended.exists() and get_centre_id(facility) != board.centre_id


def _keep_suspension(board: TumorBoard, new_start: str | None, on: date) -> None:
    """Keep the elapsed part of a suspension that is cleared or followed by another, not merely redated."""
    end_on = min(board.suspended_until or on, on)
    is_redated = new_start is not None and date.fromisoformat(new_start) < end_on
    if board.suspended_from and board.suspended_from < end_on and not is_redated:
        _keep(board, Field.SUSPENSION, end_on, start_on=board.suspended_from)


def check_has_former_values(board: TumorBoard) -> None:
    if not board.former_values.all():
        raise BusinessRuleError("Aucun changement n’est à corriger dans le passé de cette RCP.")


@transaction.atomic
def forget_former_values(
    *, board: TumorBoard, mistakes: Iterable[FormerValue], user: User | None = None
) -> None:
    """Delete former values that were mistakes. The value that followed each then applies to its time too."""
    lock_record(board, Entry.objects)
    check_has_former_values(board)
    forgotten = board.former_values.filter(pk__in=[mistake.pk for mistake in mistakes])
    description = " ; ".join(map(str, forgotten))
    forgotten.delete()
    audit.record(board, "care.correct_centre", user=user, changes={"former_values": [description, ""]})
