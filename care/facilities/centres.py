"""Lookup of the coordination centre (3C) that a facility belongs to."""

from __future__ import annotations

from typing import TYPE_CHECKING

from care.entries.models.contacts import CENTRE_TYPE_CODE
from care.models import CentreAttachment

if TYPE_CHECKING:
    from association.organisations.models import Organisation


def get_centre_id(organisation: Organisation) -> int | None:
    """Return the id of an organisation's current 3C, or else that of its legal entity's 3C, or None.

    For a 3C, return its own id.
    """
    if is_centre(organisation):
        return organisation.pk
    rows = CentreAttachment.objects.active().filter(
        facility__in=[organisation.pk, organisation.parent_id or 0]
    )
    centres = dict(rows.values_list("facility", "centre"))
    return centres.get(organisation.pk) or centres.get(organisation.parent_id)


def is_centre(organisation: Organisation) -> bool:
    return organisation.type is not None and organisation.type.code == CENTRE_TYPE_CODE
