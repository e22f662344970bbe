"""Tests of correcting the status periods of a group."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from association.groups.models import StatusPeriod
from association.groups.rules.periods import HistoryProblem, Period, find_history_problem
from association.groups.services import groups
from association.groups.services.history_correction import correct_history
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.cms.backoffice.forms import shown

BEGUN, MISTYPED, TRUE = date(2020, 1, 1), date(2024, 3, 1), date(2024, 5, 1)


@pytest.fixture
def thorax(db):
    """A group whose suspension was recorded with the wrong date."""
    group = factories.working_group(name="Thorax", since=BEGUN)
    groups.suspend(group=group, on=MISTYPED, decision="CA du 3 mars 2024")
    return group


def periods(group):
    return list(group.periods.values_list("status", "start_on", "end_on"))


def address(group):
    return reverse("group:corriger-histoire", args=[group.pk])


def typed(group, *lines, reason="Mois mal lu"):
    """Return the POST data of the form. Each line is (status, start, end), or None to remove the period."""
    data = {"reason": reason}
    for row, line in zip(group.periods.all(), lines, strict=True):
        status, start_on, end_on = line or (row.status, row.start_on, row.end_on)
        data |= {f"status_{row.pk}": status, f"start_{row.pk}": f"{start_on:%d/%m/%Y}"}
        data[f"end_{row.pk}"] = f"{end_on - timedelta(days=1):%d/%m/%Y}" if end_on else ""
        if line is None:
            data[f"remove_{row.pk}"] = "on"
    return data


def wanted(group, *lines):
    return {row.pk: line and Period(*line) for row, line in zip(group.periods.all(), lines, strict=True)}


def test_mistyped_date_is_corrected_from_detail_page(staffer, thorax):
    assert address(thorax) in staffer.get(thorax.get_backoffice_url()).text
    page = shown(staffer.get(address(thorax)))
    assert "période n° 2" in page
    assert "remplacées et les anciennes valeurs restent consultables" in page
    data = typed(thorax, ("active", BEGUN, TRUE), ("suspended", TRUE, None))
    assert "l’historique est corrigé" in shown(staffer.post(address(thorax), data, follow=True))
    assert periods(thorax) == [("active", BEGUN, TRUE), ("suspended", TRUE, None)]
    assert thorax.periods.last().decision == "CA du 3 mars 2024"
    entry = AuditEntry.objects.for_instance(thorax).get(action="groups.correct_history")
    logged = str(entry.values)
    for expected in ("Suspendu à partir du 01/03/2024", "Suspendu à partir du 01/05/2024", "Mois mal lu"):
        assert expected in logged, expected


def test_mistaken_suspension_is_removed(staffer, thorax):
    staffer.post(address(thorax), typed(thorax, ("active", BEGUN, None), None))
    assert periods(thorax) == [("active", BEGUN, None)]


def test_inconsistent_history_is_refused(staffer, thorax):
    cases = [
        (
            [("active", BEGUN, TRUE), ("suspended", MISTYPED, None)],
            "Mois",
            "se chevauchent",
        ),
        (
            [("active", BEGUN, date(2019, 1, 1)), ("suspended", MISTYPED, None)],
            "Mois",
            "ne peut pas précéder son début",
        ),
        ([None, None], "Mois", "au moins une période"),
        ([("active", BEGUN, MISTYPED), ("suspended", MISTYPED, None)], "Mois", "Rien ne change"),
        ([("active", BEGUN, TRUE), ("suspended", TRUE, None)], " ", "Champ requis"),
    ]
    for lines, reason, message in cases:
        before = periods(thorax)
        assert message in shown(staffer.post(address(thorax), typed(thorax, *lines, reason=reason))), lines
        assert periods(thorax) == before, lines
    assert not AuditEntry.objects.for_instance(thorax).filter(action="groups.correct_history").exists()


def test_correction_cannot_leave_even_ended_roles_outside_periods(staffer, thorax):
    person = factories.person(first_name="Anne", last_name="Roux")
    factories.group_role(thorax, person, start_on=date(2020, 6, 1), end_on=date(2021, 1, 1))
    data = typed(thorax, ("active", date(2020, 9, 1), MISTYPED), ("suspended", MISTYPED, None))
    text = shown(staffer.post(address(thorax), data))
    assert "Les rôles de ces personnes sortiraient des périodes du groupe : Anne Roux (membre)" in text
    assert periods(thorax)[0] == ("active", BEGUN, MISTYPED)


def test_concurrent_change_is_not_silently_overwritten(thorax):
    stale_periods = wanted(thorax, ("active", BEGUN, TRUE), ("suspended", TRUE, None))
    groups.resume(group=thorax, on=date(2024, 9, 1))
    with pytest.raises(BusinessRuleError, match="été modifié entre-temps"):
        correct_history(group=thorax, periods=stale_periods, reason="Mois mal lu")


some_days = st.dates(date(2022, 1, 1), date(2023, 12, 31))
some_periods = st.builds(
    Period, st.sampled_from(StatusPeriod.Status.values), some_days, st.none() | some_days
)


@given(st.lists(some_periods, max_size=4), some_days)
def test_valid_history_gives_one_status_per_day(story, on):
    covering = [
        period for period in story if period.start_on <= on and (period.end_on is None or on < period.end_on)
    ]
    problem = find_history_problem(story)
    assert (problem == HistoryProblem.EMPTY) == (not story)
    if problem is None:
        assert len(covering) <= 1
