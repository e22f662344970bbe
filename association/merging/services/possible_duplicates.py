"""Services that dismiss or reopen a possible duplicate, and update the pairs after a merge or an undo."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from association.merging.models import Merge, PossibleDuplicate
from association.merging.services.columns import deserialize_values, serialize_row
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


State = PossibleDuplicate.State


def dismiss(*, duplicate: PossibleDuplicate, user: AbstractUser) -> PossibleDuplicate:
    """Mark two records as distinct, so that scans do not propose them again.

    Raises:
        BusinessRuleError: The pair is already merged or no longer exists.
    """
    return _decide(duplicate, State.DISMISSED, user)


def reconsider(*, duplicate: PossibleDuplicate, user: AbstractUser) -> PossibleDuplicate:
    """Put a dismissed pair back in the review queue.

    Raises:
        BusinessRuleError: The pair is already merged or no longer exists.
    """
    return _decide(duplicate, State.WAITING, user)


@transaction.atomic
def _decide(pair: PossibleDuplicate, state: str, user: AbstractUser) -> PossibleDuplicate:
    duplicate = lock_record(pair, if_missing="Une des deux fiches n’existe plus.")
    if duplicate.state == State.MERGED:
        raise BusinessRuleError("Ces deux fiches ont déjà été fusionnées.")
    duplicate.state = state
    waiting = state == State.WAITING
    duplicate.decided_by = None if waiting else user
    duplicate.decided_at = None if waiting else timezone.now()
    duplicate.save(update_fields=["state", "decided_by", "decided_at"])
    return duplicate


def update_after_merge(merge: Merge, user: AbstractUser | None) -> list[list]:
    """Update the absorbed record's pairs after a merge, and return their previous [pk, values].

    The merged pair is marked as merged. Dismissed pairs are transferred to the surviving record. The other
    open pairs are deleted, and the next scan assesses the surviving record again.
    """
    pairs = PossibleDuplicate.objects.filter(content_type=merge.content_type)
    concerned = list(
        pairs.filter(Q(first_id=merge.absorbed_id) | Q(second_id=merge.absorbed_id)).order_by("pk")
    )
    before = [[duplicate.pk, serialize_row(duplicate)] for duplicate in concerned]
    survivor_pairs = pairs.filter(Q(first_id=merge.survivor_id) | Q(second_id=merge.survivor_id))
    known = set(survivor_pairs.values_list("first_id", "second_id"))
    for duplicate in concerned:
        first, second = sorted(
            merge.survivor_id if key == merge.absorbed_id else key
            for key in (duplicate.first_id, duplicate.second_id)
        )
        if first == second:
            duplicate.state = State.MERGED
            duplicate.decided_by = user
            duplicate.decided_at = timezone.now()
            duplicate.save()
        elif duplicate.state == State.DISMISSED and (first, second) not in known:
            duplicate.first_id = first
            duplicate.second_id = second
            known.add((first, second))
            duplicate.save()
        elif duplicate.state != State.MERGED:
            duplicate.delete()
    return before


def restore_pairs(before: list[list]) -> None:
    """Restore pairs to their state before a merge. A pair that a scan found again is left unchanged."""
    for key, values in before:
        restored = PossibleDuplicate(pk=key, **deserialize_values(PossibleDuplicate, values))
        duplicates = PossibleDuplicate.objects.filter(
            content_type=restored.content_type_id, first_id=restored.first_id, second_id=restored.second_id
        ).exclude(pk=key)
        if not duplicates.exists():
            PossibleDuplicate.objects.filter(pk=key).delete()
            restored.save_base(raw=True, force_insert=True)
