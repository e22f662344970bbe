"""Give each invoice of a session, and its credit notes, the year of that session. No entry changes."""

from django.db import migrations
from django.db.models import Q
from django.utils import timezone


def set_income_years(apps, schema_editor):
    invoices = apps.get_model("finance", "Invoice").objects
    seats = apps.get_model("billing", "InvoicedSeat").objects
    moments = seats.exclude(registration__session__starts_at=None).values_list(
        "registration__session__starts_at", flat=True
    )
    for year in {timezone.localdate(moment).year for moment in moments}:
        keys = seats.filter(registration__session__starts_at__year=year).values("line__invoice")
        invoices.filter(Q(pk__in=keys) | Q(corrected_invoice__in=keys)).update(income_year=year)


class Migration(migrations.Migration):
    dependencies = [
        ("billing", "0012_drop_own_files"),
        ("finance", "0019_income_years_and_transfers"),
    ]

    operations = [migrations.RunPython(set_income_years, migrations.RunPython.noop)]
