"""The question that a 53-week year, such as 2026, asks of the boards of even or odd weeks."""

from care.boards.services.week_53 import ask_about_week_53
from tests.care.factories import LONG_AGO, create_entry, create_secretary
from tests.care.helpers import move_clock
from tests.effects import record_effects

EVEN_WEEKS = "les jeudis des semaines paires, 17 h"


def test_secretary_is_asked_once_a_winter_about_the_open_boards_of_even_weeks(db, clock):
    move_clock(clock, 2026, 12, 1, 9)
    hospital = create_entry(title="RCP paire", schedule=EVEN_WEEKS).organisation
    create_entry(organisation=hospital, title="RCP hebdomadaire", schedule="tous les jeudis, 17 h")
    create_entry(organisation=hospital, title="RCP fermée", schedule=EVEN_WEEKS, closed_on=LONG_AGO)
    create_secretary(hospital)
    with record_effects() as effects:
        ask_about_week_53()
        move_clock(clock, 2027, 1, 4, 9)
        ask_about_week_53()
    assert (effects.actions, effects.emails) == ([], [("care.week_53", "maryse@3c.invalid")])
    text = effects.messages[0].text
    assert [name for name in ("RCP paire", "RCP hebdomadaire", "RCP fermée") if name in text] == ["RCP paire"]
