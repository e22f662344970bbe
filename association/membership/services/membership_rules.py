"""Services that preview and apply a change of the membership rules."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db import transaction

from association.membership.models import Membership, MembershipRules
from association.membership.rules.founding_texts import TextKind
from association.membership.rules.lifecycle import Status
from association.membership.services.statuses import compute_statuses
from cms.core import audit
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import User


@dataclass(frozen=True)
class RuleChangeEffects:
    """The memberships that stop waiting for a signature (`joining`) and those that start to (`leaving`)."""

    joining: list[Membership]
    leaving: list[Membership]

    def __bool__(self) -> bool:
        return bool(self.joining or self.leaving)


def preview_rule_change(required_texts: Collection[str]) -> RuleChangeEffects:
    """Return what would change today if exactly these texts were required. Nothing is saved."""
    memberships = Membership.objects.open().select_related("organisation")
    return _apply_required_texts(
        list(memberships.order_by("organisation__search_text", "pk")), required_texts
    )


@transaction.atomic
def change_rules(*, required_texts: list[str], user: User | None = None) -> RuleChangeEffects:
    """Save the rules and recompute the status of every membership, including those that have ended."""
    rules = lock_record(MembershipRules.load())
    # A concurrent signature or admission waits for these locks, and then reads the new rules.
    memberships = list(Membership.objects.select_for_update(of=("self",)).order_by("pk"))
    before = format_text_kinds(rules.required_texts)
    after = format_text_kinds(required_texts)
    rules.required_texts = required_texts
    rules.save()
    effects = _apply_required_texts(memberships, required_texts)
    # updated_at is left unchanged: nobody edited these rows, and a membership import must remain undoable.
    Membership.objects.bulk_update(memberships, ["status", "active_from"], batch_size=500)
    changes = {"required_texts": [before, after]} if before != after else {}
    audit.record(rules, "membership.change_rules", user=user, changes=changes)
    audit.record_all([*effects.joining, *effects.leaving], "membership.follow_rules", user=user)
    return effects


def format_text_kinds(texts: Collection[str]) -> str:
    return ", ".join(kind.label for kind in TextKind if kind in texts) or "aucun"


def _apply_required_texts(
    memberships: list[Membership], required_texts: Collection[str]
) -> RuleChangeEffects:
    """Recompute the statuses for these required texts, without saving, and return what changed."""
    waiting_before = {membership.pk for membership in memberships if membership.status == Status.ADMITTED}
    compute_statuses(memberships, required=required_texts)
    waiting_after = {membership.pk for membership in memberships if membership.status == Status.ADMITTED}
    return RuleChangeEffects(
        [membership for membership in memberships if membership.pk in waiting_before - waiting_after],
        [membership for membership in memberships if membership.pk in waiting_after - waiting_before],
    )
