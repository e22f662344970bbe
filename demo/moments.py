"""When things happen in the demonstration, and rows that were made some time ago."""

from contextlib import contextmanager
from datetime import datetime, time, timedelta

from django.utils import timezone

from association.records.working_days import is_working


def working_day(day):
    """That day, or the next on which people work: nobody meets on a public holiday."""
    while not is_working(day):
        day += timedelta(days=1)
    return day


def moment_of(day, hour=9, minute=30):
    """An hour of a day, in France."""
    return timezone.make_aware(datetime.combine(day, time(hour, minute)))


@contextmanager
def made_then(*models):
    """While it lasts, fields that note when a row of these models is made keep the moment they are given."""
    fields = [
        field
        for model in models
        for field in model._meta.concrete_fields
        if getattr(field, "auto_now_add", False)
    ]
    for field in fields:
        field.auto_now_add = False
    try:
        yield
    finally:
        for field in fields:
            field.auto_now_add = True
