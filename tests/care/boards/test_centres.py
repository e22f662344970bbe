"""A board follows its facility from one 3C to another."""

import pytest

from care.boards.services.centres import update_board_centres
from care.models import FormerValue, TumorBoard
from tests.care.factories import (
    create_centre,
    create_entry,
    create_facility,
    create_secretary,
    days_from_today,
)
from tests.effects import record_effects

pytestmark = pytest.mark.django_db


def test_board_gets_the_3c_of_its_facility_if_it_has_none_or_the_facility_left_its_own():
    hospital = create_facility()
    leaving_tomorrow = create_facility()
    former = create_centre(hospital, leaving_tomorrow)
    secretary = create_secretary(former)
    hospital.centre_attachments.update(end_on=days_from_today(0))
    leaving_tomorrow.centre_attachments.update(end_on=days_from_today(1))
    current = create_centre()
    hospital.centre_attachments.create(centre=current, start_on=days_from_today(0))
    chosen = create_centre()
    hospital_site = create_facility(kind="site", parent=hospital)
    moved = create_entry(organisation=hospital, centre=former)
    expected = {
        moved: current,
        create_entry(organisation=hospital_site, centre=former): current,
        create_entry(organisation=hospital): current,
        create_entry(organisation=hospital, centre=chosen): chosen,
        create_entry(organisation=hospital, closed_on=days_from_today(0)): None,
        create_entry(organisation=leaving_tomorrow, centre=former): former,
        create_entry(organisation=create_facility(), centre=former): former,
        create_entry(organisation=chosen): None,
    }
    with record_effects() as effects:
        update_board_centres()
    assert {board: board.centre for board in TumorBoard.objects.all()} == expected
    assert (effects.actions, effects.emails) == (["care.propose"] * 3, [])
    assert not FormerValue.objects.exists()
    assert moved not in TumorBoard.objects.visible_to(secretary)
