"""Confirming an order: whom it registers, its limits, and what its author may know."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.finance.services.invoices import write_off
from association.people.models import Person
from cms.core.dated import today
from tests import factories
from tests.effects import record_effects
from tests.training.registration.helpers import (
    FEE,
    OFFICE,
    build_details,
)
from tests.training.rows import (
    HERSELF,
    create_claim,
    create_hospital,
    create_line,
    create_nurse,
    create_option,
    create_order,
    create_seat,
    issue_for,
    refused,
    reload,
    sent,
    update,
    update_fee,
)
from training.registration.models import SignUpTerms
from training.registration.services import orders
from training.registration.services.orders import OrderLine


def confirm(session, *people, email=OFFICE, choices=None, **values):
    """Confirm an order for some last names or details. Return it, with the registrations that existed."""
    order = create_order(session, email, confirmed_at=None, ip_key="chu")
    lines = [
        OrderLine(build_details(person) if isinstance(person, str) else person, choices or {})
        for person in people
    ]
    return order, orders.confirm_order(order=order, lines=lines, **values)


def create_representative(email=OFFICE):
    user = factories.UserFactory(email=email)
    return user, factories.create_representative(factories.create_person(user=user)).organisation


def test_order_seats_its_first_people_once_and_bills_its_author(event):
    update(event, capacity=1)
    other = create_order(event, confirmed_at=None)
    with record_effects() as effects:
        order, existing = confirm(
            event, "Aubry", build_details("Blanc", ""), fee=FEE, ordered_by="Claude Rey"
        )
        assert (
            orders.confirm_order(order=order, lines=[OrderLine(build_details("Costes"), {})])
            == existing
            == []
        )
    lines = order.registrations.order_by("pk").values_list(
        "state", "fee__billing_email", "person__to_confirm"
    )
    assert list(lines) == [("confirmed", OFFICE, "identity"), ("waiting", OFFICE, "identity")]
    assert (reload(order).ordered_by, reload(order).ip_key, reload(other).confirmed_at) == (
        "Claude Rey",
        "",
        None,
    )
    assert effects.emails == [
        *sent("confirmed", "Aubry"),
        ("registration.order_summary", OFFICE),
        ("registration.waiting", OFFICE),
    ]
    assert effects.actions.count("registration.ask") == 2
    assert [orders.get_orderer_name(email) for email in (OFFICE, "x@chu.invalid")] == ["Claude Rey", ""]


def test_full_option_or_closed_session_registers_nobody(event):
    with refused("plus de place"):
        confirm(event, "Aubry", "Blanc", choices={"options": [create_option(event, "Douleur", capacity=1)]})
    with refused("sont closes"):
        confirm(update(event, closes_at=timezone.now()), "Aubry")
    assert not Person.objects.filter(last_name="Aubry").exists()


def test_registered_person_is_claimed_once_unless_the_author_may_know_of_their_seat(event):
    own = create_seat(event, create_nurse("Aubry", email=OFFICE))
    ordered = create_line(create_order(event), "Blanc")
    stranger = create_seat(event, "Costes")
    create_claim(create_order(event, "autre@chu.invalid"), stranger)
    details = FEE | {"billing_email": "compta@chu.invalid"}
    order, existing = confirm(event, build_details("Aubry", ""), "Blanc", "Costes", fee=details)
    claim = order.registrations.get()
    assert (existing, claim.person, claim.ordered_state) == ([own, ordered], stranger.person, "confirmed")
    assert (claim.ordered_name, claim.fee.billing_email) == ("Anne Costes", "compta@chu.invalid")
    assert confirm(event, "Costes")[1] == [claim]


def test_orders_of_a_mailbox_that_would_take_the_session_need_approval_unless_it_is_the_employer(event):
    order = create_order(event)
    create_line(create_order(event, "formation+2@chu.invalid"), "Aubry")
    create_claim(order, create_seat(event, "Blanc"))
    create_line(order, "Costes", "cancelled")
    user, hospital = create_representative()
    assert [orders.needs_approval(order, people, hospital, None) for people in (8, 9)] == [False, True]
    assert not orders.needs_approval(order, 9, hospital, user)
    assert orders.needs_approval(order, 9, None, user)
    assert orders.needs_approval(order, 9, create_hospital(), user)
    assert orders.needs_approval(create_order(event, "autre@chu.invalid"), 11, hospital, user)
    SignUpTerms.objects.create(course=event.course, is_moderated=True)
    assert orders.needs_approval(reload(order), 1, hospital, user)


def test_mailbox_names_a_limited_number_of_people_a_day(event, monkeypatch):
    monkeypatch.setattr(orders, "MAX_PEOPLE_PER_DAY", 1)
    create_line(create_order(event), "Aubry", asked_at=timezone.now() - timedelta(hours=25))
    create_line(create_order(event, "autre@chu.invalid"), "Blanc")
    confirm(event, "Costes")
    with refused("Continuez demain"):
        confirm(event, "Delmas", email="formation+2@chu.invalid")


def test_only_the_employer_gives_its_people_a_post_and_priority(event):
    SignUpTerms.objects.create(course=event.course, priority="members")
    user, hospital = create_representative()
    factories.create_member(hospital)
    session = reload(event)
    by_stranger, _ = confirm(session, "Aubry", email="x@ailleurs.invalid", organisation=hospital, user=user)
    by_employer, _ = confirm(session, "Blanc", organisation=hospital, user=user)
    lines = [order.registrations.get() for order in (by_stranger, by_employer)]
    assert [(line.priority, line.person.affiliations.count(), line.person.source) for line in lines] == [
        (0, 0, Person.SIGNED_UP),
        (1, 1, Person.FROM_TRAINING),
    ]


def test_named_colleague_is_the_best_record_of_that_name_and_address_or_a_new_one(event):
    def find(session=event):
        return orders.get_or_create_colleague(session, source=Person.SIGNED_UP, **build_details("Aubry"))

    unfit = [
        create_nurse("Aubry", departed_on=today(), departure_reason="left"),
        create_nurse("Aubry", source=Person.GENERAL_PUBLIC),
        create_nurse("Blanc", email="aubry@chu.invalid"),
    ]
    created, ordered_name = find()
    assert (created not in unfit, ordered_name, created.emails.get().is_unverified_third_party) == (
        True,
        "Anne Aubry",
        True,
    )
    verified = create_nurse("Aubry")
    assert find() == (verified, "Anne Aubry")
    with_account = create_nurse("Aubry", user=factories.UserFactory())
    assert find().person == with_account
    create_seat(event, created)
    assert find().person == created


def test_new_lines_take_the_employer_of_the_first_seat_that_the_order_pays(event):
    order = create_order(event)
    assert orders.get_order_terms(order).workplace == ""
    create_line(order, "Aubry", fee=HERSELF, workplace="Cabinet")
    assert orders.get_order_terms(order).workplace == "Cabinet"
    create_line(order, "Blanc", workplace="Clinique")
    terms = orders.get_order_terms(order)
    assert (terms.workplace, terms.fee["order_number"]) == ("Clinique", "BC-12")


@pytest.mark.parametrize("kind", ["quote", "invoice"])
def test_documents_that_were_often_replaced_are_left_to_staff(event, monkeypatch, kind):
    monkeypatch.setattr(orders, "MAX_ONLINE_REISSUES", 1)
    line = create_line(create_order(event), "Aubry")
    issue_for(line, kind=kind)
    with record_effects() as effects:
        orders.reissue_if_possible(update_fee(line, price=90), "Tarif", None)
    assert effects.actions
    with refused("souvent été refaits"):
        orders.check_can_reissue_online(line.order)
    with record_effects() as effects:
        orders.reissue_if_possible(update_fee(line, price=80), "Tarif", None)
    assert not effects.actions
    orders.check_can_reissue_online(create_order(event))


def test_invoice_is_left_to_staff_while_it_is_written_off(event):
    line = create_line(create_order(event), "Aubry")
    invoice = issue_for(line)
    write_off(invoice=invoice, reason="Litige")
    with refused("refaite en ligne"):
        orders.check_can_reissue_online(line.order)
    orders.check_can_reissue_online(create_order(event))
    invoice.write_offs.update(reversed_on=today())
    orders.check_can_reissue_online(line.order)
