"""Which workers are alive, have crashed, or can be forgotten."""

from datetime import timedelta

import pytest

from cms.ops.jobs.models import Worker
from tests import factories

pytestmark = pytest.mark.django_db


def test_worker_is_alive_for_a_minute_and_kept_an_hour_if_stopped_or_a_day_if_crashed():
    def worker(stopped=False, **ago):
        seen_at = factories.now() - timedelta(**ago)
        return Worker.objects.create(pid=1, seen_at=seen_at, stopped_at=seen_at if stopped else None)

    alive = worker(seconds=1)
    crashed = {worker(seconds=61), worker(hours=23)}
    long_crashed = worker(hours=25)
    long_stopped = worker(stopped=True, minutes=61)
    worker(stopped=True, seconds=1)
    worker(stopped=True, minutes=55)
    assert set(Worker.objects.alive()) == {alive}
    assert set(Worker.objects.crashed()) == {*crashed, long_crashed}
    assert set(Worker.objects.past_retention()) == {long_crashed, long_stopped}
