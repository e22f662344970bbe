"""Tests of the parts that sentences share."""

from datetime import date

import pytest

from association.involvements import sentences
from cms.core.french import UNKNOWN_DATE


@pytest.mark.parametrize(
    ("start_on", "last_day", "expected"),
    [
        (date(2020, 3, 2), None, "Depuis le 2 mars 2020"),
        (date(2020, 1, 1), date(2026, 6, 15), "Depuis 2020, jusqu’au 15 juin 2026"),
        (date(2026, 6, 16), None, "À partir du 16 juin 2026"),
        (date(2027, 1, 1), date(2027, 5, 4), "Du 1er janvier 2027 au 4 mai 2027"),
        (date(2020, 3, 2), date(2026, 6, 14), "Du 2 mars 2020 au 14 juin 2026"),
        (date(2020, 1, 1), date(2026, 6, 14), "De 2020 jusqu’au 14 juin 2026"),
        (UNKNOWN_DATE, date(2026, 6, 14), "Jusqu’au 14 juin 2026"),
    ],
)
def test_period_invents_no_day_and_reads_as_held_only_while_it_is(start_on, last_day, expected, monkeypatch):
    monkeypatch.setattr(sentences, "today", lambda: date(2026, 6, 15))
    assert sentences.describe_period(start_on, last_day) == expected
