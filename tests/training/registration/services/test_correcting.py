"""The corrections that staff make to a registration, and the options that they withdraw."""

from decimal import Decimal
from functools import partial

import pytest

from tests.effects import record_effects
from tests.training.factories import create_bare_session, create_course
from tests.training.registration.helpers import FEE, OFFICE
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
)
from training.billing.services.fees import get_order_payer
from training.registration.services.correcting import (
    check_can_correct,
    correct_registration,
    remove_withdrawn_options,
)


def test_erased_or_ended_registration_is_not_corrected_unless_it_is_still_owed(event):
    with refused("effacées"):
        check_can_correct(create_seat(event, None))
    for fee in (None, HERSELF):
        with refused("a pris fin"):
            check_can_correct(create_seat(event, "Aubry", "cancelled", fee=fee))
    check_can_correct(create_seat(event, "Blanc", "cancelled", fee={"is_cancelled_late": True}))


def test_only_price_payer_and_name_change_once_attendance_is_closed_and_nobody_is_told(event):
    kept, other = create_option(event, "Repas"), create_option(event, "Atelier")
    _, student = create_ticket(event, "Plein tarif"), create_ticket(event, "Étudiant")
    seat = create_seat(event, "Aubry", "attended", fee=HERSELF, options=[kept])
    for choices in ({"options": []}, {"options": [kept, other]}, {"ticket_type": student}):
        with refused("clôturées"):
            correct_registration(registration=seat, **choices)
    with record_effects() as effects:
        correct_registration(registration=seat, price=Decimal(80))
    assert (reload(seat).agreed_price, effects.actions, effects.emails) == (80, ["billing.correct_fee"], [])


def test_staff_overfill_an_option_knowingly_but_never_a_ticket(event):
    full = create_option(event, "Douleur", capacity=0)
    usual, sold_out = (
        create_ticket(event, "Plein tarif", capacity=1),
        create_ticket(event, "Visio", capacity=0),
    )
    seat = create_seat(event, "Aubry", ticket_type=usual)
    correct = partial(correct_registration, registration=seat, notify=False)
    with refused("plus de place"):
        correct(options=[full])
    with refused("plus de billet"):
        correct(ticket_type=sold_out)
    with record_effects() as effects:
        correct(options=[full], may_overfill=True, payer_details=FEE)
        correct(registration=create_seat(event, "Blanc", "waiting"), ticket_type=sold_out)
    assert (seat.options.get(), effects.emails) == (full, [])


@pytest.mark.parametrize(("price", "is_freed"), [(130, False), (131, True)])
def test_price_that_was_never_agreed_lets_the_person_cancel_freely(event, price, is_freed):
    seat, other = (create_seat(event, name, fee=HERSELF) for name in ("Aubry", "Blanc"))
    with record_effects() as effects:
        correct_registration(
            registration=seat, options=[create_option(event, "Repas", 30)], price=Decimal(price)
        )
    assert (reload(seat).agreed_price, reload(seat).can_cancel_freely, reload(other).can_cancel_freely) == (
        price,
        is_freed,
        False,
    )
    assert effects.emails == sent("changed", "Aubry")


def test_seat_invoiced_to_its_former_holder_never_costs_more(event):
    seat = create_seat(event, "Aubry", fee=HERSELF, replaces=create_seat(event, "Blanc", "cancelled"))
    issue_for(seat)
    update(seat, person=create_nurse("Costes"))
    with refused("facture libre"):
        correct_registration(registration=seat, price=Decimal(101))
    assert not correct_registration(registration=seat, price=Decimal(100)).summary
    correct_registration(
        registration=create_seat(event, "Delmas", fee=HERSELF), price=Decimal(101), notify=False
    )


@pytest.mark.parametrize(
    ("before", "details", "words"),
    [
        (HERSELF, FEE, "votre employeur (Clinique du Parc)."),
        (EMPLOYER, FUND, "un financeur."),
        (EMPLOYER, HERSELF, "vous-même"),
        (EMPLOYER, {"payer": ""}, "reste à préciser"),
    ],
)
def test_participant_is_told_of_another_kind_of_payer(event, before, details, words):
    create_seat(event, "Blanc", fee=HERSELF)
    seat = create_seat(event, "Aubry", fee=before)
    with record_effects() as effects:
        correct_registration(registration=seat, payer_details=details)
    assert (reload(seat).fee.payer, effects.emails) == (details["payer"], sent("changed", "Aubry"))
    assert words in " ".join(effects.messages[0].text.split())


@pytest.mark.parametrize(
    ("details", "for_whole_order", "numbers"),
    [({}, True, ["K", "K"]), ({}, False, ["K", "BC-12"]), (HERSELF, True, ["K", "BC-12"])],
)
def test_payer_details_go_to_the_whole_order_unless_the_seat_leaves_it(
    event, details, for_whole_order, numbers
):
    order = create_order(event)
    seats = [create_line(order, name) for name in ("Aubry", "Blanc")]
    correct = partial(correct_registration, registration=seats[0], notify=False)
    correct(payer_details=details | {"order_number": "K"}, for_whole_order=for_whole_order)
    assert [reload(seat).fee.order_number for seat in seats] == numbers
    assert get_order_payer(reload(order))["order_number"] == numbers[1]
    correct(payer_details={"order_number": "L"})
    assert reload(seats[1]).fee.order_number == ("L" if numbers[1] == "K" else "BC-12")


def test_correction_that_changes_nothing_logs_and_sends_nothing(event):
    seat = create_line(create_order(event), "Aubry")
    details = {"billed_to": FEE["billed_to"].replace("\n", "\r\n")}
    with record_effects() as effects:
        correct_registration(
            registration=seat, payer_details=details, names={"first_name": "", "last_name": "Aubry"}
        )
    assert (effects.actions, effects.emails, reload(seat.order).form_data) == ([], [], {})


@pytest.mark.parametrize(
    ("ordered_name", "expected"),
    [("Anne Aubry", "Anne Aubrie"), ("Dr Anne Aubry", "Dr Anne Aubrie"), ("A. Aubry", "A. Aubry")],
)
def test_corrected_name_is_told_and_goes_on_an_order_that_spelt_it_the_same(event, ordered_name, expected):
    seat = create_seat(event, create_nurse("Aubry", title="dr"), ordered_name=ordered_name)
    other = create_seat(event, "Blanc")
    with record_effects() as effects:
        correct_registration(registration=seat, names={"last_name": "Aubrie"})
    assert (reload(seat.person).last_name, reload(seat).ordered_name, reload(other).ordered_name) == (
        "Aubrie",
        expected,
        "",
    )
    assert (effects.actions[0], effects.emails) == ("registration.correct_name", sent("changed", "Aubry"))


def test_withdrawn_option_is_given_back_once_to_those_who_are_still_to_come(event):
    lunch, kept = create_option(event, "Repas", 30, is_withdrawn=True), create_option(event, "Atelier")
    paid = EMPLOYER | {"option_prices": {str(lunch.pk): "20"}}
    line = create_line(create_order(event), "Aubry", fee=paid, options=[lunch, kept])
    issue_for(line)
    create_line(create_order(event, "autre@chu.invalid"), "Blanc", options=[kept])
    create_seat(create_bare_session(event.course, days=None), "Costes", options=[lunch])
    untouched = {
        create_seat(event, "Delmas", "cancelled", options=[lunch]),
        create_seat(create_bare_session(event.course, days=-1), "Escande", options=[lunch]),
        create_seat(create_bare_session(create_course("Autre", team=False)), "Fabre", options=[lunch]),
    }
    with record_effects() as effects:
        assert [remove_withdrawn_options(course=event.course) for _ in range(2)] == [2, 0]
    assert (set(lunch.registrations.all()), line.options.get()) == (untouched, kept)
    assert line.invoiced_seats.latest("pk").line.total == 80
    assert effects.emails == [*sent("changed", "Aubry", "Costes"), ("registration.order_summary", OFFICE)]
    assert all("Repas" in message.text for message in effects.messages)
