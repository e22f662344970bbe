from datetime import date

from association.organisations.rules.suspensions import Suspension


def test_suspension_runs_from_its_first_day_to_the_eve_of_the_resumption():
    dated = Suspension(date(2026, 3, 2), date(2026, 3, 4), "Travaux")
    open_ended = Suspension(date(2026, 3, 2), None, "Travaux")
    days = [date(2026, 3, day) for day in range(1, 5)]

    assert [dated.covers(day) for day in days] == [False, True, True, False]
    assert [open_ended.covers(day) for day in days] == [False, True, True, True]
