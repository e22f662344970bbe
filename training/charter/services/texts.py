"""Drafting and adopting the charter text. An adopted version never changes."""

from __future__ import annotations

from datetime import date
from hashlib import sha256
from typing import TYPE_CHECKING

from django.db import transaction

from cms.core import audit
from cms.core.dated import check_not_future
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from training.charter.models import CharterText, Commitment

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def prepare(*, user: User | None = None) -> CharterText:
    """Return the draft version of the text, creating it as a copy of the latest version if there is none."""
    last = CharterText.objects.select_for_update().order_by("-version").first()
    if last and last.adopted_on is None:
        return last
    text = CharterText.objects.create(version=last.version + 1 if last else 1, body=last.body if last else "")
    if last:
        Commitment.objects.bulk_create(
            Commitment(text=text, sentence=commitment.sentence, sort_order=commitment.sort_order)
            for commitment in last.commitments.all()
        )
    audit.record(text, "charter.prepare_text", user=user)
    return text


def hash_text(text: CharterText) -> str:
    """Return a hash of the body and commitments of a version."""
    parts = [text.body, *text.commitments.values_list("sentence", flat=True)]
    return sha256(repr(parts).encode()).hexdigest()[:16]


def check_not_adopted(text: CharterText) -> None:
    """Raise BusinessRuleError if the version is already adopted."""
    if text.adopted_on:
        raise BusinessRuleError("Cette version est déjà adoptée.")


@transaction.atomic
def adopt(
    *, text: CharterText, on: date, decision: str, read_as: str | None = None, user: User | None = None
) -> CharterText:
    """Record the adoption of a version of the text.

    From then on, funders must sign this version before they fund anything, and new charters use it. Published
    charters stay published until they expire.

    Args:
        read_as: The hash_text() of the text when it was shown to the user.

    Raises:
        BusinessRuleError: The text is already adopted or has changed since it was shown; the body,
            commitments or decision are missing; or the date is in the future or not after the previous
            adoption.
    """
    text = lock_record(text, full=True)
    check_not_adopted(text)
    if read_as not in (None, hash_text(text)):
        raise BusinessRuleError("Ce texte vient d’être modifié : relisez-le, puis rouvrez cette page.")
    if not text.body.strip() or not text.commitments.exists():
        raise BusinessRuleError("Écrivez le texte et au moins un engagement avant de le faire adopter.")
    if not decision.strip():
        raise BusinessRuleError("Indiquez la décision qui adopte ce texte.")
    check_not_future(on, "La date d’adoption")
    if CharterText.objects.filter(adopted_on__gte=on).exists():
        raise BusinessRuleError("La date d’adoption doit être postérieure à celle de la version en vigueur.")
    text.adopted_on = on
    text.decision = decision.strip()
    text.save()
    audit.record(text, "charter.adopt_text", user=user, changes={"adopted_on": [None, on]})
    return text
