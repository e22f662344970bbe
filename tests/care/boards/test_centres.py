"""A board follows its facility from one 3C to another."""

import pytest

from care.boards.services.centres import forget_former_centres, update_board_centres
from care.models import Change, TumorBoard
from cms.core.errors import BusinessRuleError
from tests.care.factories import (
    LONG_AGO,
    create_centre,
    create_entry,
    create_facility,
    create_secretary,
    days_from_today,
)
from tests.care.helpers import read_fields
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
    earlier_move = moved.changes.create(
        field="centre", state="accepted", former_centre=former, proposed_on=LONG_AGO
    )
    other_move = moved.changes.create(field="centre", state="accepted", former_centre=chosen)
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
    assert set(Change.objects.exclude(former_centre=None)) == {earlier_move, other_move}
    assert moved not in TumorBoard.objects.visible_to(secretary)


def test_correction_forgets_the_former_3c_of_the_decided_changes_only():
    board = create_entry()
    former = create_centre()
    pending = board.changes.create(field="centre", state="proposed", former_centre=former)
    board.changes.create(field="place", state="accepted", decided_on=LONG_AGO)
    with pytest.raises(BusinessRuleError, match="Aucun changement"):
        forget_former_centres(board=board)
    decided = board.changes.create(
        field="centre", state="accepted", former_centre=former, decided_on=LONG_AGO
    )
    with record_effects() as effects:
        forget_former_centres(board=board)
    assert [read_fields(change, "former_centre") for change in (decided, pending)] == [None, former.pk]
    assert (effects.actions, effects.emails) == (["care.correct_centre"], [])
