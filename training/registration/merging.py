"""The handling of registrations when two people or two organisations are merged."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from association.finance.recipients import get_invoice_recipient
from association.merging import registry
from association.merging.registry import MergeRelation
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
    for row in sides.absorbed_rows:
        other = survivor_by_session.get(row.session_id)
        if other and row.state not in State.withdrawn():
            duplicate, kept = sorted([row, other], key=_get_rank)
            steps.append(_plan_cancellation(duplicate, kept))
    return [*steps, *move_all_rows(sides)]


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
    told = []
    if not session.has_ended():
        told.append(duplicate.participant.preferred_email)
    invoice = duplicates.get_seat_invoice(duplicate)
    if invoice:
        sentences.append(f"Un avoir annule cette place sur la facture {invoice.number}.")
        recipient = get_invoice_recipient(invoice)
        told.append(recipient.address if recipient else None)
        kept_invoice = duplicates.get_seat_invoice(kept)
        is_carried = (
            kept_invoice and kept_invoice.outstanding and duplicates.have_same_payer(invoice, kept_invoice)
        )
        if invoice.paid:
            sentences.append(
                "Son paiement règle l’autre." if is_carried else "Son paiement est à rembourser."
            )
    if duplicate.holds_seat and not session.has_started():
        sentences.append("La place libérée est proposée à la liste d’attente, s’il y en a une.")
    return ServiceStep(
        duplicate,
        "En double : annulée, avec un avoir" if invoice else "En double : annulée",
        partial(_cancel, duplicate, kept),
        notice=" ".join(sentences),
        told=told,
        credited_invoice=invoice,
    )


def _describe(registration: Registration) -> str:
    facts = [f"fiche {registration.participant.reference}", registration.get_state_display().lower()]
    if invoice := duplicates.get_seat_invoice(registration):
        facts.append("à payer" if invoice.outstanding else "réglée")
    return f"du {french_date(registration.asked_at)} ({', '.join(facts)})"


def _cancel(duplicate: Registration, kept: Registration, user: User | None) -> ServiceResult:
    if invoice := duplicates.cancel_duplicate(registration=duplicate, kept=kept, user=user):
        return ServiceResult(undo_refusal=UNDO_REFUSAL.format(number=invoice.number))
    return ServiceResult({"registration": duplicate.pk, "state": duplicate.state})


def restore_registration(undo_data: dict, user: User | None) -> None:
    if registration := Registration.objects.filter(pk=undo_data["registration"]).first():
        duplicates.restore_duplicate(registration=registration, state=undo_data["state"], user=user)


labels = {"singular": "inscription à une formation", "plural": "inscriptions à des formations"}
registry.register_relations(
    "people.Person",
    MergeRelation(
        "registration.Registration",
        "person",
        merge_registrations,
        related=("session__course", "person"),
        undo_service=restore_registration,
        **labels,
    ),
)
registry.register_relations(
    "organisations.Organisation", MergeRelation("registration.Registration", "organisation", **labels)
)
