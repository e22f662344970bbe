"""Finding who must act next on a charter, and e-mailing them."""

from __future__ import annotations

from collections.abc import Iterable

from django.db.models import QuerySet

from association.people.models import User
from cms.core.models import AuditEntry
from cms.mail.services import queue_email
from training.charter.models import FundingCharter
from training.charter.rules.lifecycle import CharterState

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
    """Return the primary keys of the users who opened or edited the charter."""
    log = AuditEntry.objects.for_instance(charter).filter(action__in=PREPARATION_ACTIONS)
    return {charter.opened_by_id, *log.values_list("user", flat=True)}


def get_next_approvers(charter: FundingCharter) -> list[User]:
    """Return the users who should review the charter or, once it is reviewed, sign it.

    The only user who can sign is not asked to review if somebody else can, because a reviewer may not sign.
    """
    excluded_ids = get_preparer_ids(charter) | set(charter.interests.values_list("person__user", flat=True))
    excluded_ids.add(charter.reviewed_by_id)
    signers = list(_get_permitted_users("sign").exclude(pk__in=excluded_ids - {None}))
    if charter.state == CharterState.REVIEWED:
        return signers
    reviewers = list(_get_permitted_users("review").exclude(pk__in=excluded_ids - {None}))
    return [user for user in reviewers if [user] != signers] or reviewers


def _get_permitted_users(action: str) -> QuerySet[User]:
    """Return the active users whose role allows an action on charters. Being a superuser is not enough."""
    users = User.objects.filter(is_active=True, groups__permissions__codename=f"{action}_fundingcharter")
    return users.order_by("last_name", "pk").distinct()


def notify_approvers(charter: FundingCharter, user: User | None) -> None:
    """E-mail the users who should now review or sign the charter that `user` has passed on."""
    _notify(get_next_approvers(charter), charter, "training/charter/emails/to_approve.html", {"by": user})


def notify_preparers(charter: FundingCharter, template: str, **context: object) -> None:
    """E-mail those who prepared the charter or, if none of them may edit it, all the users who may."""
    editors = _get_permitted_users("change")
    preparer_ids = get_preparer_ids(charter)
    _notify([user for user in editors if user.pk in preparer_ids] or editors, charter, template, context)


def _notify(users: Iterable[User], charter: FundingCharter, template: str, context: dict) -> None:
    for user in users:
        queue_email(
            kind="charter.turn",
            to=user.email,
            template=template,
            context={"charter": charter, "course": charter.course, **context},
            recipient=user,
        )
