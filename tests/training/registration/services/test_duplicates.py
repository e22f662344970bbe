"""Two registrations of one person for a session, which a merge of her records finds."""

import pytest
from django.utils import timezone

from association.finance.models import Invoice
from association.merging.registry import get_mergeable
from association.merging.services.holdings import list_held_rows
from association.merging.services.plan import plan_merge
from association.merging.services.undoing import UndoBlockedError, undo
from association.people.models import Person
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.factories import pay, reload_invoice
from tests.association.merging.services.helpers import absorb
from tests.effects import record_effects
from tests.training.rows import (
    HERSELF,
    create_seat,
    issue_for,
    list_credits,
    mark,
    reload,
    update,
    update_fee,
)
from training.registration.services import duplicates


def preview(first, second):
    return plan_merge(get_mergeable(Person), reload(first.person), reload(second.person))


def list_states(*seats):
    return [reload(seat).state for seat in seats]


@pytest.fixture
def seats(event):
    return [create_seat(event, name, fee=HERSELF) for name in ("Aubry", "Blanc")]


def test_paid_seat_is_kept_and_the_other_is_credited_and_offered(event, seats):
    unpaid, paid = seats
    update(event, capacity=2)
    waiting = create_seat(event, "Costes", "waiting")
    invoices = [issue_for(seat) for seat in seats]
    before_payment = preview(unpaid, paid).hash
    pay(invoices[1])
    plan = preview(unpaid, paid)
    address = unpaid.person.preferred_email

    with pytest.raises(BusinessRuleError, match="relisez"):
        absorb(unpaid.person, paid.person, expected_hash=before_payment)
    with record_effects() as effects:
        merge = absorb(unpaid.person, paid.person, expected_hash=plan.hash)

    assert "réglée) est conservée" in plan.collisions[-1]
    assert invoices[0].number in plan.collisions[-1]
    assert address in plan.get_told()
    assert list_states(unpaid, paid, waiting) == ["cancelled", "confirmed", "offered"]
    assert [reload_invoice(invoice).state for invoice in invoices] == ["credited", "paid"]
    assert not Invoice.objects.unpaid()
    assert {"finance.credit", "registration.merge", "registration.offer"} <= set(effects.actions)
    [notice] = [message for message in effects.messages if message.kind == "registration.cancelled"]
    assert notice.address == address
    assert notice.subject.startswith("Inscription en double annulée")
    with pytest.raises(UndoBlockedError, match="créez de nouveau la fiche"):
        undo(merge=merge, user=None)


def test_attended_seat_is_kept_and_takes_the_payment_of_the_other(event, seats):
    attended, paid = seats
    mark(attended, event.slots.first())
    invoices = [issue_for(seat) for seat in seats]
    pay(invoices[1])
    held = list_held_rows(preview(attended, paid), factories.UserFactory(is_superuser=True))

    absorb(attended.person, paid.person)

    assert "avec un avoir" in " ".join(row.outcome for row in held)
    assert list_states(attended, paid) == ["confirmed", "cancelled"]
    assert [reload_invoice(invoice).state for invoice in invoices] == ["paid", "credited"]
    assert list_credits() == []


@pytest.mark.parametrize(("waits", "state"), [(False, "confirmed"), (True, "waiting")])
def test_undo_gives_back_a_seat_that_was_not_invoiced_if_it_is_still_free(event, seats, waits, state):
    update(event, capacity=2)
    if waits:
        create_seat(event, "Costes", "waiting")
    merge = absorb(seats[0].person, seats[1].person)
    assert list_states(*seats) == ["confirmed", "cancelled"]

    with record_effects() as effects:
        undo(merge=merge, user=None)

    assert list_states(*seats) == ["confirmed", state]
    assert reload(seats[1]).person == seats[1].person
    assert "registration.reinstate" in effects.actions
    assert (f"registration.{state}", seats[1].person.preferred_email) in effects.emails


@pytest.mark.parametrize("step", [1, -1])
def test_late_cancellation_is_credited_and_its_payment_settles_the_seat_of_the_other_record(seats, step):
    invoices = [issue_for(seat) for seat in seats]
    pay(invoices[0])
    late = update_fee(update(seats[0], state="cancelled", seat=None), is_cancelled_late=True)

    absorb(*[seat.person for seat in seats[::step]])

    assert [reload_invoice(invoice).state for invoice in invoices] == ["credited", "paid"]
    assert not reload(late).is_cancelled_late


def test_late_cancellation_that_was_not_invoiced_is_owed_again_after_an_undo(seats):
    late = update_fee(update(seats[0], state="cancelled", seat=None), is_cancelled_late=True)
    merge = absorb(seats[1].person, seats[0].person)
    assert not reload(late).is_cancelled_late
    undo(merge=merge, user=None)
    assert reload(late).is_cancelled_late


@pytest.mark.parametrize("step", [1, -1])
def test_of_two_late_cancellations_only_the_paid_one_stays_owed(seats, step):
    invoices = [issue_for(seat) for seat in seats]
    pay(invoices[0])
    for seat in seats:
        update_fee(update(seat, state="cancelled", seat=None), is_cancelled_late=True)

    absorb(*[seat.person for seat in seats[::step]])

    assert [reload(seat).is_cancelled_late for seat in seats] == [True, False]
    assert [reload_invoice(invoice).state for invoice in invoices] == ["paid", "credited"]


def test_seat_held_for_a_card_is_owed_for_good_in_place_of_a_late_cancellation(seats):
    late, held = seats
    update_fee(update(late, state="cancelled", seat=None), is_cancelled_late=True)
    update_fee(held, card_deadline=timezone.now())

    absorb(late.person, held.person)

    assert (reload(late).is_cancelled_late, reload(held).fee.card_deadline) == (False, None)


def test_duplicate_is_cancelled_then_restored_and_the_person_is_told_each_time(event):
    seat, kept = (create_seat(event, name) for name in ("Aubry", "Blanc"))
    address = seat.person.preferred_email

    with record_effects() as effects:
        assert duplicates.cancel_duplicate(registration=seat, kept=kept) is None
    assert list_states(seat, kept) == ["cancelled", "confirmed"]
    assert (effects.actions, effects.emails) == (
        ["registration.merge"],
        [("registration.cancelled", address)],
    )

    with record_effects() as effects:
        duplicates.restore_duplicate(registration=seat, state="confirmed")
    assert list_states(seat, kept) == ["confirmed", "confirmed"]
    assert (effects.actions, effects.emails) == (
        ["registration.reinstate"],
        [("registration.confirmed", address)],
    )


def test_waived_late_cancellation_is_no_longer_owed_and_the_kept_seat_loses_its_card_deadline(seats):
    late = update_fee(update(seats[0], state="cancelled", seat=None), is_cancelled_late=True)
    kept = update_fee(seats[1], card_deadline=timezone.now())

    with record_effects() as effects:
        assert duplicates.waive_late_duplicate(registration=late, kept=kept) is None

    assert (reload(late).is_cancelled_late, reload(kept).fee.card_deadline) == (False, None)
    assert (effects.actions, effects.emails) == ([], [])
