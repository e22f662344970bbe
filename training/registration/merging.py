"""The handling of registrations when two people or two organisations are merged."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import TYPE_CHECKING

from association.finance.recipients import get_invoice_recipient
from association.merging import registry
from association.merging.registry import MergeRelation, RelationLabels
from association.merging.steps import MergeSides, ServiceResult, ServiceStep, move_all_rows
from cms.core.french import french_date
from training.registration.models import Registration
from training.registration.rules.lifecycle import State
from training.registration.services import duplicates

if TYPE_CHECKING:
    from association.people.models import User

#: Of two registrations that are equally attended and paid, the one whose state comes first here is kept.
STATE_PRIORITY = (
    State.ATTENDED, State.ABSENT, State.CONFIRMED, State.OFFERED, State.WAITING, State.PENDING,
    State.CANCELLED, State.REFUSED,
)  # fmt: skip

UNDO_REFUSAL = (
    "La fusion a annulé par un avoir la facture d’une inscription en double ({number}). S’il s’agit de deux "
    "personnes, créez de nouveau la fiche de la seconde, puis inscrivez-la à cette session."
)


def merge_registrations(sides: MergeSides) -> list:
    """Return the merge steps that leave the person with one active registration per session."""
    survivor_by_session = {
        row.session_id: row for row in sides.survivor_rows if row.state not in State.withdrawn()
    }
    steps = []
    cancelled = []
    for row in sides.absorbed_rows:
        other = survivor_by_session.get(row.session_id)
        if other and row.state not in State.withdrawn():
            duplicate, kept = sorted([row, other], key=_get_rank)
            steps.append(_plan_cancellation(duplicate, kept))
            cancelled.append(duplicate)
    return [*steps, *_iter_waivers(sides, cancelled), *move_all_rows(sides)]


def _iter_waivers(sides: MergeSides, cancelled: list[Registration]) -> Iterator[ServiceStep]:
    """Yield what `lift_late_cancellation()` would have done, had the person come back under one record."""
    rows = [row for row in (*sides.survivor_rows, *sides.absorbed_rows) if row not in cancelled]
    owed = [row for row in rows if _owes_own_flat_price(row)]
    for late in (row for row in rows if row.is_cancelled_late):
        rivals = [row for row in owed if row.session_id == late.session_id]
        kept = max(rivals, key=lambda row: (row.holds_seat, _get_rank(row)), default=late)
        if kept.person_id != late.person_id:
            notice = f"L’annulation tardive à « {late.session} » n’est plus due : une autre place l’est."
            step = ServiceStep(late.fee, "N’est plus due", partial(_waive, late, kept), notice)
            yield _add_credit_note(step, late, kept)


def _owes_own_flat_price(registration: Registration) -> bool:
    """Return whether a flat price is owed, for a seat that is neither a colleague's nor only offered."""
    is_taken = registration.holds_seat and registration.state != State.OFFERED
    is_owed = is_taken or registration.is_cancelled_late
    return is_owed and registration.has_flat_price and not registration.replaces_id


def _get_rank(registration: Registration) -> tuple:
    """Return a key that is highest for the one to keep: attended, then paid, then advanced, then invoiced.

    In a tie, that of the recognised person stays, because anybody could have registered a namesake.
    """
    invoice = duplicates.get_seat_invoice(registration)
    return (
        registration.state == State.ATTENDED or bool(registration.get_attended_slots()),
        bool(invoice and invoice.paid and not invoice.outstanding),
        bool(invoice and invoice.paid),
        -STATE_PRIORITY.index(registration.state),
        invoice is not None,
        not registration.participant.has_unverified_identity,
    )


def _plan_cancellation(duplicate: Registration, kept: Registration) -> ServiceStep:
    session = duplicate.session
    sentences = [
        f"Deux inscriptions à « {session} ». Celle {_describe(kept)} est conservée, et celle "
        f"{_describe(duplicate)} est annulée."
    ]
    if duplicate.holds_seat and not session.has_started():
        sentences.append("La place libérée est proposée à la liste d’attente, s’il y en a une.")
    told = [] if session.has_ended() else [duplicate.participant.preferred_email]
    cancel = partial(_cancel, duplicate, kept)
    step = ServiceStep(duplicate, "En double : annulée", cancel, " ".join(sentences), told)
    return _add_credit_note(step, duplicate, kept)


def _add_credit_note(step: ServiceStep, duplicate: Registration, kept: Registration) -> ServiceStep:
    """Complete a step with what becomes of the invoice of the duplicate, if it has one."""
    invoice = duplicates.get_seat_invoice(duplicate)
    if invoice is None:
        return step
    step.label += ", avec un avoir"
    step.credited_invoice = invoice
    step.notice += f" Un avoir annule cette place sur la facture {invoice.number}."
    if recipient := get_invoice_recipient(invoice):
        step.told = [*step.told, recipient.address]
    if invoice.paid:
        other = duplicates.get_seat_invoice(kept)
        is_carried = other and other.outstanding and duplicates.have_same_payer(invoice, other)
        step.notice += " Son paiement règle l’autre." if is_carried else " Son paiement est à rembourser."
    return step


def _describe(registration: Registration) -> str:
    facts = [f"fiche {registration.participant.reference}", registration.get_state_display().lower()]
    if invoice := duplicates.get_seat_invoice(registration):
        facts.append("à payer" if invoice.outstanding else "réglée")
    return f"du {french_date(registration.asked_at)} ({', '.join(facts)})"


def _cancel(duplicate: Registration, kept: Registration, user: User | None) -> ServiceResult:
    if invoice := duplicates.cancel_duplicate(registration=duplicate, kept=kept, user=user):
        return ServiceResult(undo_refusal=UNDO_REFUSAL.format(number=invoice.number))
    return ServiceResult({"registration": duplicate.pk, "state": duplicate.state})


def _waive(late: Registration, kept: Registration, user: User | None) -> ServiceResult | None:
    invoice = duplicates.waive_late_duplicate(registration=late, kept=kept, user=user)
    return ServiceResult(undo_refusal=UNDO_REFUSAL.format(number=invoice.number)) if invoice else None


def restore_registration(undo_data: dict, user: User | None) -> None:
    if registration := Registration.objects.filter(pk=undo_data["registration"]).first():
        duplicates.restore_duplicate(registration=registration, state=undo_data["state"], user=user)


labels = RelationLabels(singular="inscription à une formation", plural="inscriptions à des formations")
registry.register_relations(
    "people.Person",
    MergeRelation(
        "registration.Registration",
        "person",
        merge_registrations,
        related=("session__course", "person", "fee"),
        undo_service=restore_registration,
        **labels,
    ),
)
registry.register_relations(
    "organisations.Organisation", MergeRelation("registration.Registration", "organisation", **labels)
)
