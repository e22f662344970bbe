"""Deletion of a membership that was entered by mistake, and so has no signature, payment or vote."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from django.db import transaction
from wagtail.log_actions import log

from association.membership.models import CollegePeriod, Membership, MembershipEvent, SigningLink
from association.membership.representatives.services import representatives
from association.membership.services.memberships import has_come_to_end
from cms.backoffice.trash.services import copy_to_trash
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list
from cms.core.locks import lock_record
from cms.imports.attached_records import find_referencing_models

if TYPE_CHECKING:
    from association.people.models import User


#: The rows that are deleted with a membership: its history and its signing links.
OWNED_MODELS = (CollegePeriod, MembershipEvent, SigningLink)

_usage_checks: list[Callable[[Membership], str]] = []


def register_usage_check(trace: Callable[[Membership], str]) -> Callable[[Membership], str]:
    """Register a function by which a higher-level app reports that a membership has been used.

    The function returns a French name for the use, such as "convocation", or "". Apps register theirs in a
    module named membership_traces.py.
    """
    _usage_checks.append(trace)
    return trace


def get_usages(membership: Membership) -> list[str]:
    """Return the French names of the records that use a membership. If there is none, it can be deleted."""
    attached = find_referencing_models(Membership, [membership.pk], excluded_models=OWNED_MODELS)
    usages = [str(name) for _, name in attached]
    for check in _usage_checks:
        if usage := check(membership):
            usages.append(usage)
    return usages


def check_unused(membership: Membership) -> None:
    """Raise BusinessRuleError if other records use a membership. The message names them."""
    if usages := get_usages(membership):
        raise BusinessRuleError(
            f"Cette adhésion est utilisée ({format_list(usages)}) : elle reste dans les registres. Mettez-y "
            "plutôt fin, ou fusionnez les deux organisations si l’une est en double."
        )


@transaction.atomic
def delete_unused_membership(*, membership: Membership, user: User | None) -> None:
    """Move an unused membership to the trash, with its history.

    If it has not ended, the terms of the organisation's representatives end today.

    Raises:
        BusinessRuleError: The membership has been used.
    """
    check_unused(lock_record(membership, full=True))
    if not has_come_to_end(membership):
        representatives.end_with_membership(organisation=membership.organisation, on=today(), user=user)
    copy_to_trash(record=membership, user=user)
    log(membership, "wagtail.delete", user=user, deleted=True)
    membership.delete()
