"""Services that dismiss or reopen a possible duplicate, and update the pairs after a merge or an undo."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from association.merging.models import Merge, Suspicion
from association.merging.services.columns import deserialize_values, serialize_row
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


State = Suspicion.State


def dismiss(*, suspicion: Suspicion, user: AbstractUser) -> Suspicion:
    """Mark two records as distinct, so that scans do not propose them again.

    Raises:
        BusinessRuleError: The pair is already merged or no longer exists.
    """
    return _decide(suspicion, State.DISMISSED, user)


def reconsider(*, suspicion: Suspicion, user: AbstractUser) -> Suspicion:
    """Put a dismissed pair back in the review queue.

    Raises:
        BusinessRuleError: The pair is already merged or no longer exists.
    """
    return _decide(suspicion, State.WAITING, user)


@transaction.atomic
def _decide(pair: Suspicion, state: str, user: AbstractUser) -> Suspicion:
    suspicion = Suspicion.objects.select_for_update(of=("self",)).filter(pk=pair.pk).first()
    if suspicion is None:
        raise BusinessRuleError("Une des deux fiches n’existe plus.")
    if suspicion.state == State.MERGED:
        raise BusinessRuleError("Ces deux fiches ont déjà été fusionnées.")
    suspicion.state = state
    waiting = state == State.WAITING
    suspicion.decided_by, suspicion.decided_at = (None, None) if waiting else (user, timezone.now())
    suspicion.save(update_fields=["state", "decided_by", "decided_at"])
    return suspicion


def update_after_merge(merge: Merge, user: AbstractUser | None) -> list[list]:
    """Update the absorbed record's pairs after a merge, and return their previous [pk, values].

    The merged pair is marked as merged. Dismissed pairs are transferred to the kept record. The other open
    pairs are deleted, and the next scan assesses the kept record again.
    """
    pairs = Suspicion.objects.filter(content_type=merge.content_type)
    concerned = list(
        pairs.filter(Q(first_id=merge.absorbed_id) | Q(second_id=merge.absorbed_id)).order_by("pk")
    )
    before = [[suspicion.pk, serialize_row(suspicion)] for suspicion in concerned]
    known = set(
        pairs.filter(Q(first_id=merge.kept_id) | Q(second_id=merge.kept_id)).values_list(
            "first_id", "second_id"
        )
    )
    for suspicion in concerned:
        first, second = sorted(
            merge.kept_id if key == merge.absorbed_id else key
            for key in (suspicion.first_id, suspicion.second_id)
        )
        if first == second:
            suspicion.state, suspicion.decided_by, suspicion.decided_at = State.MERGED, user, timezone.now()
            suspicion.save()
        elif suspicion.state == State.DISMISSED and (first, second) not in known:
            suspicion.first_id, suspicion.second_id = first, second
            known.add((first, second))
            suspicion.save()
        elif suspicion.state != State.MERGED:
            suspicion.delete()
    return before


def restore_suspicions(before: list[list]) -> None:
    """Restore pairs to their state before a merge. A pair that a scan found again is left unchanged."""
    for key, values in before:
        restored = Suspicion(pk=key, **deserialize_values(Suspicion, values))
        duplicates = Suspicion.objects.filter(
            content_type=restored.content_type_id, first_id=restored.first_id, second_id=restored.second_id
        ).exclude(pk=key)
        if not duplicates.exists():
            Suspicion.objects.filter(pk=key).delete()
            restored.save_base(raw=True, force_insert=True)
