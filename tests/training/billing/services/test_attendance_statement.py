"""Tests of the rows of a payer's attendance statement: every seat of its invoice, under the name it bears."""

from importlib import import_module

import pytest
from django.apps import apps

from association.merging.models import Merge
from association.merging.services.merging import merge
from association.merging.services.undoing import get_undo_blockers
from cms.core.french import euros
from tests.clock import advance_clock
from tests.training.registration.helpers import FEE, create_confirmed_order
from tests.training.rows import (
    EMPLOYER,
    create_line,
    create_nurse,
    create_order,
    create_seat,
    issue_for,
    reload,
    update,
    update_fee,
)
from training.billing.attendance_statement import summarize
from training.billing.payer_proof import PayerProof
from training.billing.services.corrections import reissue_documents
from training.billing.services.fees import credit_seats
from training.registration.models import Registration
from training.registration.personal_data import BLANK_PERSONAL_FIELDS
from training.registration.services import cancelling, replacing

pytestmark = pytest.mark.django_db


def list_cells(proof, session):
    """Return the participant, the presence and the amount of each row."""
    rows = [row.get_cells(session) for row in proof.list_rows([session])]
    return [(cells[0], cells[1], cells[-1]) for cells in rows]


def cancel_late(seat):
    return update_fee(update(seat, state="cancelled", seat=None), is_cancelled_late=True)


def test_statement_has_a_row_for_each_seat_that_the_invoice_charges(event):
    order = create_order(event)
    seats = [create_line(order, name) for name in ("Aubry", "Blanc", "Costes", "Durand", "Even")]
    absent, late, waived, erased, _ = seats
    update(seats[-1], state="cancelled", seat=None)
    invoice = issue_for(*seats)
    cancel_late(late)
    credit_seats([cancel_late(waived)], "Geste commercial")
    assert not PayerProof.for_order(order).is_ready
    advance_clock(event.ends_at)
    update(absent, state="absent")
    update_fee(update(erased, state="attended"), billed_to="", billing_email="")
    cancelling.erase(Registration.objects.filter(pk=erased.pk), BLANK_PERSONAL_FIELDS)
    for proof in (PayerProof.for_order(order), PayerProof.for_invoice(invoice)):
        assert list_cells(proof, event) == [
            ("Anne Aubry", "Absence", euros(100)),
            ("Anne Blanc", "Annulée hors délai, due", euros(100)),
            ("Personne effacée", "Non conservée", euros(100)),
        ]
        assert [session.seat_count for session in proof.get_sessions()] == [3]
        assert euros(300) in summarize(proof.list_rows([event]))


def test_order_whose_only_seat_was_cancelled_late_has_a_proof_once_attendance_is_closed(event):
    line = cancel_late(create_line(create_order(event), "Aubry"))
    other = create_seat(event, "Blanc")
    advance_clock(event.ends_at)
    assert not PayerProof.for_order(line.order).is_ready
    update(other, state="attended")
    assert list_cells(PayerProof.for_order(line.order), event) == [
        ("Anne Aubry", "Annulée hors délai, due", "")
    ]


def test_later_change_of_name_reaches_neither_an_order_nor_a_proof(event):
    line = create_confirmed_order(event, "Aubry", fee=FEE).registrations.get()
    seat = create_seat(event, "Blanc", fee=EMPLOYER)
    invoice = issue_for(seat)
    advance_clock(event.ends_at)
    for registration in (line, seat):
        update(update(registration, state="absent").person, last_name="Roux")
    assert reload(line).name_for_payer == "Anne Aubry"
    assert list_cells(PayerProof.for_order(line.order), event) == [("Anne Aubry", "Absence", "")]
    assert list_cells(PayerProof.for_invoice(invoice), event) == [("Anne Blanc", "Absence", euros(100))]


def test_seat_that_changed_hands_gives_both_names(event):
    line = create_line(create_order(event), "Aubry")
    invoice = issue_for(line)
    seat = replacing.replace(registration=line, person=create_nurse("Blanc"))
    advance_clock(event.ends_at)
    update(update(seat, state="absent").person, last_name="Roux")
    [(participant, _, _)] = list_cells(PayerProof.for_invoice(invoice), event)
    assert participant == "Anne Blanc (place facturée au nom d’Anne Aubry)"


def test_upgrade_gives_each_line_the_name_of_its_invoice_or_else_that_of_its_record(event):
    invoiced, given, reissued, plain = [
        create_line(create_order(event), name) for name in ("Aubry", "Blanc", "Costes", "Durand")
    ]
    alone = create_seat(event, "Even", fee=EMPLOYER)
    for seat in (invoiced, given, reissued, alone):
        issue_for(seat)
    heir = replacing.replace(registration=given, person=create_nurse("Fabre"))
    named_heir = replacing.replace(registration=reissued, person=create_nurse("Garcia"))
    reissue_documents(registrations=[named_heir], reason="Place transférée", notify=False)
    Registration.objects.update(ordered_name="")
    update(named_heir.person, last_name="Roux")
    merge(
        model="people.Person", survivor_id=create_nurse("Vidal").pk, absorbed_id=invoiced.person_id, user=None
    )
    import_module("training.registration.migrations.0012_names_on_orders").fill_names(apps, None)
    names = [reload(seat).ordered_name for seat in (invoiced, heir, named_heir, plain, alone)]
    assert names == ["Anne Aubry", "Anne Fabre", "Anne Garcia", "Anne Durand", ""]
    assert get_undo_blockers(Merge.objects.get()) == []
