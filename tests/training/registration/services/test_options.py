"""Changing the ticket and the options of a registration, and what it costs."""

from datetime import timedelta
from decimal import Decimal
from functools import partial

import pytest

from association.finance.services.invoices import issue_credit_note, write_off
from tests.effects import record_effects
from tests.training.factories import create_bare_session
from tests.training.rows import (
    EMPLOYER,
    FUND,
    HERSELF,
    create_line,
    create_nurse,
    create_option,
    create_order,
    create_seat,
    create_ticket,
    issue_for,
    refused,
    reload,
    sent,
    update,
    update_fee,
)
from training.billing.services.corrections import Reissue
from training.billing.services.fees import get_order_payer, save_order_payer
from training.registration.services import options
from training.registration.services.notifications import get_session_snapshot
from training.registration.services.options import Actor, change_choices, plan_change


def create_seat_with_lunch(session, name="Aubry", fee=HERSELF, **fields):
    """Return a seat at 120 €, and its lunch, which was agreed at 20 € and now costs 30 €."""
    lunch = create_option(session, "Repas", 30)
    terms = {"price": Decimal(120), "options_price": 20, "option_prices": {str(lunch.pk): "20"}}
    return create_seat(session, name, fee=fee | terms, options=[lunch], **fields), lunch


def test_places_are_taken_by_all_but_ended_registrations_and_pending_lines_of_that_session(event):
    option = create_option(event, "Douleur", capacity=3)
    order = create_order(event)
    pending_line = create_line(order, "A", "pending", options=[option])
    create_seat(event, "B", "cancelled", options=[option])
    create_seat(create_bare_session(event.course), "C", options=[option])
    pending = create_seat(event, "D", "pending", options=[option])
    waiting = create_line(order, "E", "waiting", options=[option])
    options.check_places_left(event, [option])
    create_seat(event, "F", options=[option])
    for seat in (pending, waiting):
        options.check_pending_options(event, seat)
    with refused("Douleur.*ajoutez-y"):
        options.check_pending_options(event, pending_line)
    with refused("plus proposé"):
        options.check_places_left(event, [create_option(event, "Visite", is_withdrawn=True)])


def test_kept_option_has_its_agreed_price_and_a_new_choice_that_of_the_day(event):
    seat, lunch = create_seat_with_lunch(event)
    free, dinner = create_option(event, "Atelier"), create_option(event, "Dîner", 20)
    usual, student = create_ticket(event, "Plein tarif", 150), create_ticket(event, "Étudiant", 50)
    remote = create_ticket(event, "Visio", 40, is_remote=True)
    seat = reload(seat)
    choices = [
        ([lunch, free], usual),
        ([], None),
        ([dinner], None),
        ([lunch, dinner], None),
        ([lunch], student),
        ([lunch], remote),
    ]
    plans = [plan_change(seat, *choice) for choice in choices]
    assert [(plan.price, plan.is_billed) for plan in plans] == [
        (120, False),
        (100, True),
        (120, True),
        (140, True),
        (70, True),
        (40, True),
    ]
    assert (plans[0].ticket_type, plans[0].option_prices) == (None, {str(lunch.pk): "20"})
    assert [sentence.split()[1] for sentence in options.describe_change(seat, plans[2])] == [
        "ajouté",
        "retiré",
    ]
    assert [sentence.split()[0] for sentence in options.describe_change(seat, plans[4])] == ["Billet", "Prix"]
    assert plan_change(update_fee(seat, price=5), []).price == 0


def test_discount_of_a_credit_note_stays_when_options_change(event):
    other = create_seat(event, "Blanc", fee=HERSELF | {"price": Decimal(120)})
    issue_for(other)
    seat, _ = create_seat_with_lunch(event)
    issue_credit_note(invoice=issue_for(seat), amount=Decimal(30), reason="Remise", send=False)
    assert plan_change(seat, []).price == 70
    assert plan_change(other, [create_option(event, "Dîner", 10)]).price == 130
    assert plan_change(update_fee(seat, price=110), []).price == 90


def test_paid_choice_replaces_the_invoice_and_is_told_to_the_participant(event):
    seat, _ = create_seat_with_lunch(event)
    dinner = create_option(event, "Dîner", 50)
    issue_for(seat)
    with record_effects() as effects:
        [invoice] = change_choices(registration=seat, options=[dinner]).invoices
    fee = reload(seat).fee
    assert (invoice.total, fee.price, fee.options_price, fee.option_prices) == (
        150,
        150,
        50,
        {str(dinner.pk): "50"},
    )
    assert (list(seat.options.all()), effects.emails, reload(seat).change_count) == (
        [dinner],
        sent("changed", "Aubry"),
        1,
    )
    assert "registration.change_choices" in effects.actions


@pytest.mark.parametrize("actor", [Actor.PARTICIPANT, Actor.ORDERER])
def test_free_choice_is_logged_and_emailed_only_if_the_orderer_made_it(event, actor):
    seat = create_line(create_order(event), "Aubry", answers=[["Service", ""]])
    workshop = create_option(event, "Atelier")
    change = partial(change_choices, registration=seat, actor=actor)
    with record_effects() as effects:
        change(options=[], answers=[])
        change(options=[workshop])
        change(options=[])
        change(options=[], answers=[["Service", "Oncologie"]])
    assert (effects.actions, reload(seat).answers) == (
        ["registration.change_choices"] * 3,
        [["Service", "Oncologie"]],
    )
    assert effects.emails == (sent("changed", "Aubry") * 2 if actor == Actor.ORDERER else [])


def test_new_ticket_must_be_open_and_left_and_frees_the_former_one(event):
    update(event, modality="hybrid")
    room = create_ticket(event, "Sur place", capacity=1)
    remote = create_ticket(event, "Visio", is_remote=True, capacity=1)
    seat = create_seat(event, "Aubry", fee=HERSELF, ticket_type=room, diet="Sans porc")
    waiting = create_seat(event, "Blanc", "waiting", fee=HERSELF, ticket_type=room)
    change = partial(change_choices, registration=seat, options=[])
    with refused("invitation"):
        change(ticket_type=create_ticket(event, "Orateur", access="staff"))
    with record_effects() as effects:
        change(ticket_type=remote)
    assert (reload(seat).ticket_type, reload(seat).diet) == (remote, "")
    assert effects.emails == [*sent("changed", "Aubry"), *sent("offered", "Blanc")]
    assert effects.actions == ["registration.change_choices", "registration.offer"]
    with refused("plus de billet"):
        change(registration=waiting, ticket_type=remote)
    change(registration=create_seat(event, "Costes", "pending", fee=HERSELF), ticket_type=remote)


def test_ended_registration_and_full_option_are_refused(event):
    with refused("ne peut plus"):
        change_choices(registration=create_seat(event, "Aubry", "attended"), options=[])
    with refused("plus de place"):
        change_choices(
            registration=create_seat(event, "Blanc"), options=[create_option(event, "A", capacity=0)]
        )


def test_price_may_stay_but_not_fall_once_the_deadline_has_come(event, stop_clock):
    seat, _ = create_seat_with_lunch(event)
    stop_clock(event.starts_at - timedelta(days=3))
    with refused("délai"):
        change_choices(registration=seat, options=[])
    change_choices(registration=seat, options=[create_option(event, "Dîner", 20)])
    assert seat.options.get().label == "Dîner"


@pytest.mark.parametrize(
    ("fee", "actor", "words"),
    [
        (EMPLOYER, Actor.PARTICIPANT, "demandez-le à Claude"),
        (HERSELF, Actor.ORDERER, "paie sa place"),
        (FUND, Actor.ORDERER, "autre payeur"),
    ],
)
def test_price_of_a_line_is_changed_only_by_who_pays_it(event, fee, actor, words):
    order = create_order(event)
    create_line(order, "Blanc")
    save_order_payer(order, get_order_payer(order))
    seat, _ = create_seat_with_lunch(event, fee=fee, order=order)
    with refused(words):
        change_choices(registration=seat, options=[], actor=actor)


def test_only_staff_replace_an_invoice_that_is_lost_often_replaced_or_in_the_name_of_a_former_holder(
    event, monkeypatch
):
    seat, _ = create_seat_with_lunch(event, replaces=create_seat(event, "Blanc", "cancelled"))
    invoice = issue_for(seat)
    change = partial(change_choices, registration=seat, options=[])
    monkeypatch.setattr(options, "MAX_ONLINE_REISSUES", 0)
    with refused("plusieurs fois"):
        change()
    write_off(invoice=invoice, reason="Litige")
    with refused("refaite en ligne"):
        change()
    update(seat, person=create_nurse("Costes"))
    with refused("transférée"):
        change()


@pytest.mark.parametrize(
    ("is_ordered", "actor", "payer"),
    [(False, Actor.PARTICIPANT, "person"), (True, Actor.PARTICIPANT, "employer"), (False, Actor.STAFF, "")],
)
def test_first_paid_option_creates_the_fee_and_counts_as_announced(event, is_ordered, actor, payer):
    order = create_order(event) if is_ordered else None
    seat = create_seat(event, "Aubry", order=order, notified_snapshot=get_session_snapshot(event))
    lunch = create_option(event, "Repas", 30, room="Hall")
    seat = reload(seat)
    options.apply_change(seat, plan_change(seat, [lunch]), actor=actor, user=None)
    seat = reload(seat)
    assert (seat.fee.price, seat.fee.payer, seat.notified_snapshot["price"]) == (30, payer, "30.00")
    assert bool(seat.notified_snapshot["workshops"]) == (actor == Actor.PARTICIPANT)


def test_each_change_has_its_own_email(event):
    seat = create_seat(event, "Aubry", "waiting")
    with record_effects() as effects:
        for news in ("Un.", "Deux."):
            options.notify_change(reload(seat), Reissue(), news=[news])
    assert effects.emails == sent("changed", "Aubry") * 2
    assert "Deux." in effects.messages[1].text
