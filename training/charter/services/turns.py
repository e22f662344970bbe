"""Finding who prepares a charter, and e-mailing them when it is their turn."""

from __future__ import annotations

from typing import cast

from association.people.models import User
from cms.core.models import AuditEntry
from cms.mail.services import queue_email
from training.charter.models import FundingCharter

#: A user with one of these audit log actions counts as having prepared the charter, like its author.
PREPARATION_ACTIONS = (
    "charter.change_funding",
    "charter.add_line",
    "charter.change_line",
    "charter.remove_line",
    "charter.keep_interests",
    "charter.examine_interests",
    "charter.submit",
)


def get_preparer_ids(charter: FundingCharter) -> set[int | None]:
    """Return the primary keys of the users who opened or edited the charter, or entered its amounts."""
    log = AuditEntry.objects.for_instance(charter).filter(action__in=PREPARATION_ACTIONS)
    return {charter.opened_by_id, charter.received_noted_by_id, *log.values_list("user", flat=True)}


def notify_preparers(charter: FundingCharter, template: str, **context: object) -> None:
    """E-mail those who prepared the charter or, if none of them may edit it, those whose role is to."""
    users = User.objects.filter(is_active=True).order_by("last_name", "pk")
    preparers = users.filter(pk__in=cast(set[int], get_preparer_ids(charter) - {None}))
    editing_preparers = [user for user in preparers if user.has_perm("charter.change_fundingcharter")]
    editors = users.filter(groups__permissions__codename="change_fundingcharter").distinct()
    for user in editing_preparers or editors:
        queue_email(
            kind="charter.turn",
            to=user.email,
            template=template,
            context={"charter": charter, "course": charter.course, **context},
            recipient=user,
        )
