"""A stopped clock, so that a row can be placed on the very bound of a period."""

import pytest
import time_machine
from django.utils import timezone


@pytest.fixture(autouse=True)
def now(db):
    """Stop the clock at noon today, when the date is the same in UTC and in France."""
    with time_machine.travel(timezone.now().replace(hour=12, minute=0).timestamp(), tick=False):
        yield timezone.now()


@pytest.fixture
def today(now):
    return now.date()
