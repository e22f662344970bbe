"""The steps that move an older table onto `Request`. Migrations run them, so they never change."""

from collections.abc import Collection, Iterable
from datetime import datetime, time, timedelta
from typing import Any

from django.conf import settings
from django.db import migrations, models
from django.db.models import QuerySet
from django.utils import timezone

from cms.core.dated import today


def add_request_fields(model_name: str, *, existing: Collection[str] = ()) -> list[migrations.AddField]:
    """Return the operations that add the columns of `Request`, except those that the table has."""
    fields: dict[str, models.Field] = {
        "asked_on": models.DateField("demandée le", default=today, editable=False),
        "sent_at": models.DateTimeField("dernier e-mail le", null=True, editable=False),
        "next_email_on": models.DateField("prochain e-mail le", null=True, editable=False),
        "address": models.EmailField("autre destinataire", blank=True, editable=False),
        "answered_at": models.DateTimeField("répondu le", null=True, editable=False),
        "withdrawn_on": models.DateField("retirée le", null=True, editable=False),
        "noted_by": models.ForeignKey(
            settings.AUTH_USER_MODEL,
            models.SET_NULL,
            null=True,
            blank=True,
            editable=False,
            related_name="+",
            verbose_name="enregistré par",
        ),
    }
    return [
        migrations.AddField(model_name, name, field) for name, field in fields.items() if name not in existing
    ]


def copy_days(rows: QuerySet[Any], source: str, target: str) -> None:
    """Write the days of a date column or lookup into a column of moments, each at noon."""
    for day in set(rows.values_list(source, flat=True)) - {None}:
        noon = datetime.combine(day, time(12), timezone.get_default_timezone())
        rows.filter(**{source: day}).update(**{target: noon})


def plan_reminders(rows: QuerySet[Any], deadline_lookup: str, schedule: Iterable[timedelta]) -> None:
    """Plan the automatic reminders that version 1.2 would have sent after today, and no other."""
    for deadline in set(rows.values_list(deadline_lookup, flat=True)):
        days = [deadline + offset for offset in schedule if deadline + offset > today()]
        rows.filter(**{deadline_lookup: deadline}).update(next_email_on=min(days, default=None))
