"""The bodies that a new site starts with."""

import pytest

from association.governance.bodies.rules.statutes import RemoteParticipation
from association.governance.bodies.services.proposed_bodies import create_default_bodies, set_up_bodies
from association.governance.models import Body, RuleSet, Seat
from cms.core.dated import today
from tests.association.governance.factories import create_college
from tests.association.governance.votes.scenes import read_refusal, reload
from tests.effects import record_effects

pytestmark = pytest.mark.django_db


def test_default_bodies_are_created_once_with_rules_in_force():
    bodies = create_default_bodies(on=today())
    rules = {kind: body.rule_sets.in_force().get() for kind, body in bodies.items()}
    assert {
        kind: (row.notice_days, row.speaking_slot, row.decision_rules.count()) for kind, row in rules.items()
    } == {
        "assembly": (15, True, 3),
        "board": (8, False, 1),
        "executive": (8, False, 1),
    }
    dissolution = rules["assembly"].decision_rules.get(regime="dissolution")
    assert (dissolution.quorum_denominator, dissolution.majority_numerator) == (2, 2)
    assert "déjà des instances" in read_refusal(create_default_bodies, on=today())


@pytest.mark.parametrize("number", [0, 2])
def test_set_up_gives_the_board_its_seats_and_the_executive_board_its_offices(number):
    college = create_college("Hôpitaux", board_seats=9)
    with record_effects() as effects:
        board = set_up_bodies(
            on=today(),
            board_seats={college: number, None: 0},
            term_years=4,
            remote=RemoteParticipation.WITHOUT_VOTE,
        )
    assert [seat.college for seat in board.seats.all()] == [college] * number
    assert reload(college).board_seats == number
    assert [seat.office for seat in Seat.objects.filter(body__kind="executive")] == Seat.Office.values
    assert {body.term_years for body in Body.objects.all()} == {4}
    assert set(RuleSet.objects.values_list("remote_attendance", "remote_voting")) == {(True, False)}
    assert (set(effects.actions), effects.emails) == ({"governance.create_seats"}, [])
