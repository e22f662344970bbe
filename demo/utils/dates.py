"""Date helpers, and backdating of created rows."""

from contextlib import contextmanager
from datetime import datetime, time, timedelta

from django.utils import timezone

from association.records.working_days import is_working_day


def get_working_day(day):
    """Return the day if it is a working day, or else the next working day."""
    while not is_working_day(day):
        day += timedelta(days=1)
    return day


def local_datetime(day, hour=9, minute=30):
    """Return an aware datetime for a day and a time in the current time zone."""
    return timezone.make_aware(datetime.combine(day, time(hour, minute)))


@contextmanager
def without_auto_now_add(*models):
    """Disable `auto_now_add` on these models, so that rows keep the timestamps they are given."""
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
