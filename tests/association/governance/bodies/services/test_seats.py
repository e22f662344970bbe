"""Creating the seats of a body, and naming people to several at once."""

from datetime import date

import pytest

from association.governance.bodies.services import seats
from association.governance.models import Mandate, Seat
from cms.core.dated import today
from tests import factories
from tests.association.governance.factories import BEGUN, create_college
from tests.association.governance.votes.scenes import (
    create_named_person,
    create_seat,
    get_college,
    hold,
    read_refusal,
    reload,
    update,
)
from tests.association.row_factories import days_from_today
from tests.effects import record_effects


def appoint(seat, office=None, **values):
    line = {"person": factories.create_person(), "office": office}
    return seats.appoint_people(body=seat.body, people={seat: line}, **{"start_on": today()} | values)[0]


def test_new_seats_continue_the_numbers_of_their_body_and_advisory_ones_have_no_vote(bodies, board):
    create_seat("Siège 2")
    create_seat("Siège 7", end_on=today())
    create_seat("Siège 50", bodies["executive"])
    create_seat("Présidence de la CRSA")
    advisory = create_college("Usagers", voting_right="advisory")
    numbers = {get_college(): 2, advisory: 1, create_college("Amis"): 0, None: 1}
    with record_effects() as effects:
        seats.create_seats(body=board, numbers=numbers, start_on=today())
    assert list(board.seats.filter(start_on=today()).values_list("label", "college__name", "has_vote")) == [
        ("Siège 8", "Hôpitaux", True),
        ("Siège 9", "Hôpitaux", True),
        ("Siège 10", "Usagers", False),
        ("Siège 11", None, True),
    ]
    assert (effects.actions, effects.emails) == (["governance.create_seats"], [])
    assert [line.split()[0] for line in effects.entries[0].values["seats"][1]] == [
        "Hôpitaux",
        "Usagers",
        "Sans",
    ]


def test_seats_are_created_only_in_a_body_in_use_that_is_made_of_seats(bodies, board):
    def create(body, number=1):
        return read_refusal(seats.create_seats, body=body, numbers={None: number}, start_on=today())

    assert "Indiquez un nombre" in create(board, 0)
    assert "pas de sièges" in create(bodies["assembly"])
    assert "plus en vigueur" in create(update(board, in_use=False))


def test_usual_offices_are_created_once(bodies):
    offices = {"body": bodies["executive"], "start_on": BEGUN}
    with record_effects() as effects:
        seats.create_offices(**offices)
    assert list(Seat.objects.values_list("office", "label")) == Seat.Office.choices
    assert (effects.actions, effects.emails) == (["governance.create_seats"], [])
    assert "déjà attachée" in read_refusal(seats.create_offices, **offices)


def test_dated_terms_of_a_body_are_made_to_last_until_an_election_that_is_still_to_come(bodies, board):
    lapsed = hold(
        create_seat("A"), create_named_person("Adam"), end_on=days_from_today(-364), end_reason="term"
    )
    running = hold(create_seat("B"), factories.create_person(), end_on=date(2090, 1, 1))
    hold(create_seat("C", bodies["executive"]), factories.create_person(), end_on=date(2090, 1, 1))
    with record_effects() as effects:
        seats.convert_terms(body=board)
    converted = Mandate.objects.filter(end_on=None, end_reason="").values_list("pk", "renewal_year")
    assert dict(converted) == {lapsed.pk: today().year, running.pk: 2089}
    assert (effects.actions, effects.emails) == (["governance.correct_mandate"] * 2, [])


def test_people_are_named_all_together_and_told(board):
    first, second, taken = (create_seat(label, start_on=today()) for label in "ABC")
    update(second, start_on=BEGUN)
    hold(taken, factories.create_person(), start_on=today())
    people = {first: {"person": create_named_person("Adam")}, second: {"person": factories.create_person()}}
    values = {"body": board, "kind": "holder", "start_on": days_from_today(-5)}
    assert "au moins un siège" in read_refusal(seats.appoint_people, people={}, **values)
    refusal = read_refusal(seats.appoint_people, people=people | {taken: people[second]}, **values)
    assert refusal.startswith("C : Ce siège a déjà")
    assert Mandate.objects.count() == 1
    with record_effects() as effects:
        new = seats.appoint_people(people=people, **values)
    assert [row.seat for row in new] == [first, second]
    assert [reload(seat).start_on for seat in (first, second, taken)] == [days_from_today(-5), BEGUN, today()]
    assert effects.actions == ["governance.seat_somebody"] * 2
    assert effects.emails == [("governance.mandate_started", "adam@membres.invalid")]


@pytest.mark.parametrize(
    ("kind", "start", "since"), [("holder", -5, -5), ("holder", 5, 0), ("deputy", -5, 0)]
)
def test_office_given_with_a_seat_dates_from_the_start_of_its_holder(board, kind, start, since):
    seat, other = create_seat("A"), create_seat("B")
    with record_effects() as effects:
        appoint(seat, "treasurer", kind=kind, start_on=days_from_today(start))
    assert (reload(seat).office, reload(seat).office_changed_on) == ("treasurer", days_from_today(since))
    assert effects.entries[0].values == {"office": ["", "treasurer"]}
    assert "déjà attachée" in read_refusal(appoint, other, "treasurer")
    assert reload(other).office == ""


def test_naming_a_successor_ends_the_terms_that_are_due(board):
    def create_due_terms(label, **fields):
        seat = create_seat(label)
        for kind in Mandate.Kind:
            hold(seat, factories.create_person(), kind=kind, renewal_year=today().year, **fields)
        return seat

    def get_reasons(seat):
        return dict(seat.mandates.exclude(end_on=None).values_list("kind", "end_reason"))

    assert get_reasons(appoint(create_due_terms("A")).seat) == {"holder": "term", "deputy": "term"}
    assert get_reasons(appoint(create_due_terms("B"), kind="deputy").seat) == {"deputy": "term"}
    assert get_reasons(appoint(create_due_terms("C"), replace=True).seat) == {"holder": "replaced"}
    assert "déjà un titulaire" in read_refusal(appoint, create_due_terms("D", start_on=today()))
