"""Services that add the deliverables of a group and mark them as delivered."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.groups.models import Deliverable, WorkingGroup
from association.groups.services.active_groups import check_row_limit, lock_active_group
from cms.core import audit
from cms.core.dated import check_not_future
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def add_deliverable(
    *, group: WorkingGroup, title: str, kind: str, due_on: date | None = None, user: User | None = None
) -> Deliverable:
    """Create a deliverable.

    Raises:
        BusinessRuleError: The group is not active or has too many deliverables.
    """
    group = lock_active_group(group)
    check_row_limit(group.deliverables.all(), "livrables")
    deliverable = Deliverable.objects.create(group=group, title=title.strip(), kind=kind, due_on=due_on)
    changes: dict[str, list] = {
        "title": [None, deliverable.title],
        "kind": [None, kind],
        "due_on": [None, due_on],
    }
    _log(deliverable, "groups.add_deliverable", user, changes)
    return deliverable


@transaction.atomic
def deliver(
    *, deliverable: Deliverable, on: date, link: str = "", is_public: bool = False, user: User | None = None
) -> Deliverable:
    """Mark a deliverable as delivered on a day.

    Args:
        link: The URL where it can be read.
        is_public: Whether the group's public page lists it.

    Raises:
        BusinessRuleError: The group is not active, it is already delivered, or the day is in the future.
    """
    lock_active_group(deliverable.group)
    current = (
        Deliverable.objects.select_for_update(of=("self",)).select_related("group").get(pk=deliverable.pk)
    )
    if current.delivered_on:
        raise BusinessRuleError(f"Ce livrable est déjà livré depuis le {current.delivered_on:%d/%m/%Y}.")
    check_not_future(on, "Cette date")
    current.delivered_on = on
    current.link = link
    current.is_public = is_public
    current.save(update_fields=["delivered_on", "link", "is_public", "updated_at"])
    changes: dict[str, list] = {
        "delivered_on": [None, on],
        "link": ["", link],
        "is_public": [False, is_public],
    }
    _log(current, "groups.deliver", user, changes)
    return current


def _log(deliverable: Deliverable, action: str, user: User | None, changes: dict[str, list]) -> None:
    data = {"group": deliverable.group_id, "deliverable": deliverable.pk}
    audit.record(deliverable.group, action, user=user, data=data, changes=changes)
