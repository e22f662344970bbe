"""Actions on a funder: recording its signature of the charter text, and changing its kind."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from cms.core import audit
from cms.core.errors import BusinessRuleError, check_length
from cms.core.locks import lock_record
from training.charter.models import CharterText, Funder, FunderSignature
from training.charter.rules.checksum import compute_checksum

if TYPE_CHECKING:
    from django.core.files import File

    from association.people.models import User


@transaction.atomic
def sign_text(
    *,
    funder: Funder,
    text: CharterText | None,
    signed_on: date,
    signatory: str,
    capacity: str,
    scan: File | None = None,
    user: User | None = None,
) -> FunderSignature:
    """Record that a funder has signed a version of the charter text.

    Raises:
        BusinessRuleError: The text is not adopted, the date is before its adoption or in the future, or the
            funder has already signed this version.
    """
    funder = lock_record(funder, full=True)
    if text is None or text.adopted_on is None:
        raise BusinessRuleError("Ce texte ne peut pas être signé tant qu’il n’est pas adopté.")
    if not text.adopted_on <= signed_on <= timezone.localdate():
        raise BusinessRuleError(
            "La date de signature doit être comprise entre l’adoption du texte et aujourd’hui."
        )
    if funder.signatures.filter(text=text).exists():
        raise BusinessRuleError(f"{funder} a déjà signé cette version.")
    signature = funder.signatures.create(
        text=text,
        signed_on=signed_on,
        signatory=signatory.strip(),
        capacity=capacity.strip(),
        scan=scan or "",
    )
    audit.record(funder, "charter.funder_signs", user=user, data={"version": text.version})
    return signature


def is_in_signed_charter(funder: Funder) -> bool:
    """Return whether a signed charter lists the funder, so that changing its kind takes two users."""
    return funder.lines.filter(charter__signed_at__isnull=False).exists()


@transaction.atomic
def request_kind_change(
    *, funder: Funder, kind: str, siren: str, reason: str, user: User | None = None
) -> Funder:
    """Request a change of the funder's kind, which a second user must confirm.

    Signed charters keep the kind that they were signed with.

    Args:
        siren: The SIREN number that proves the new kind.

    Raises:
        BusinessRuleError: Nothing would change, the reason or SIREN is missing, or another funder has this
            SIREN.
    """
    funder = lock_record(funder, full=True)
    if (kind, siren) == (funder.kind, funder.siren):
        raise BusinessRuleError(f"{funder} a déjà cette nature et ce n° SIREN.")
    if not siren or not reason.strip():
        raise BusinessRuleError(
            "Indiquez le n° SIREN qui justifie cette nature, ainsi que le motif du changement."
        )
    if Funder.objects.exclude(pk=funder.pk).filter(siren=siren).exists():
        raise BusinessRuleError("Un autre financeur a ce n° SIREN.")
    funder.requested_kind = kind
    funder.requested_siren = siren
    funder.asked_by = user
    funder.request_reason = check_length(reason, 300)
    funder.save()
    audit.record(funder, "charter.ask_nature", user=user, changes=_get_audit_changes(funder))
    return funder


def get_kind_change_request(funder: Funder) -> list[str]:
    """Return the values of the pending request that the confirmation page shows."""
    return [funder.name, funder.requested_kind, funder.requested_siren, funder.request_reason]


def check_has_kind_request(funder: Funder) -> None:
    """Raise BusinessRuleError unless a change of kind awaits confirmation."""
    if not funder.requested_kind:
        raise BusinessRuleError("Aucune demande n’est en attente pour ce financeur.")


@transaction.atomic
def decide_kind_change(
    *, funder: Funder, agrees: bool, expected_checksum: str, user: User | None = None
) -> Funder:
    """Confirm or reject the change of kind that another user requested.

    Args:
        expected_checksum: The checksum of get_kind_change_request() when the page was shown.

    Raises:
        BusinessRuleError: No request is pending, the user made the request, or it has changed since.
    """
    funder = lock_record(funder, full=True)
    check_has_kind_request(funder)
    if user is not None and funder.asked_by_id == user.pk:
        raise BusinessRuleError(
            "Vous avez demandé ce changement : il doit être confirmé par une autre personne."
        )
    if expected_checksum != compute_checksum(get_kind_change_request(funder)):
        raise BusinessRuleError("La demande a changé depuis que vous avez ouvert cette page : relisez-la.")
    changes = _get_audit_changes(funder)
    if agrees:
        funder.kind = funder.requested_kind
        funder.siren = funder.requested_siren
    funder.requested_kind = ""
    funder.requested_siren = ""
    funder.request_reason = ""
    funder.asked_by = None
    funder.save()
    action = "charter.confirm_nature" if agrees else "charter.refuse_nature"
    audit.record(funder, action, user=user, changes=changes)
    return funder


def _get_audit_changes(funder: Funder) -> dict[str, list]:
    return {
        "kind": [funder.get_kind_display(), funder.get_requested_kind_display()],
        "siren": [funder.siren, funder.requested_siren],
        "request_reason": ["", funder.request_reason],
    }
