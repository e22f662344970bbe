"""Who is a sentinel, and which survey awaits its synthesis."""

import pytest

from observatory.models import Cycle, Sentinel
from tests import factories
from tests.care.factories import LONG_AGO, create_facility, days_from_today
from tests.observatory.factories import create_cycle

pytestmark = pytest.mark.django_db


def test_sentinel_is_in_office_until_their_term_ends_they_leave_or_their_organisation_closes():
    def sentinel(organisation=None, person=None, start_on=LONG_AGO, **fields):
        return Sentinel.objects.create(
            organisation=organisation or create_facility(),
            person=person or factories.create_person(),
            start_on=start_on,
            **fields,
        )

    new = sentinel(start_on=days_from_today(0))
    lasting = {sentinel(end_on=days_from_today(1)), sentinel(create_facility(closed_on=days_from_today(1)))}
    until_yesterday = {
        sentinel(end_on=days_from_today(0)),
        sentinel(create_facility(closed_on=days_from_today(0))),
    }
    sentinel(person=factories.create_person(departed_on=days_from_today(-9)))
    assert set(Sentinel.objects.in_office()) == {new, *lasting}
    assert set(Sentinel.objects.in_office(days_from_today(-1))) == lasting | until_yesterday


def test_only_the_latest_cycle_awaits_its_synthesis_until_its_figures_are_frozen():
    assert Cycle.objects.awaiting_synthesis() is None
    _, latest = (create_cycle(days_from_today(offset)) for offset in (-14, 0))
    assert Cycle.objects.awaiting_synthesis() == latest
    Cycle.objects.filter(pk=latest.pk).update(figures={"answers": 3})
    assert Cycle.objects.awaiting_synthesis() is None
