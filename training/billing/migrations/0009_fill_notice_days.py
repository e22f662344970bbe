"""Give the fees that have no notice for cancelling the one of their course, which applied to them."""

from django.db import migrations, models
from django.db.models import OuterRef, Subquery
from django.db.models.functions import Coalesce

DEFAULT_NOTICE_DAYS = 3


def select_notice_days(apps):
    """Return the expression of the notice that the course of a fee asks for."""
    registration = apps.get_model("registration", "Registration").objects.filter(pk=OuterRef("registration"))
    days = registration.order_by().values("session__course__sign_up_terms__cancellation_notice_days")
    return Coalesce(Subquery(days), DEFAULT_NOTICE_DAYS, output_field=models.PositiveSmallIntegerField())


def fill_notice_days(apps, schema_editor):
    fees = apps.get_model("billing", "Fee").objects.filter(notice_days=None)
    fees.update(notice_days=select_notice_days(apps))


class Migration(migrations.Migration):
    dependencies = [("billing", "0008_corrections"), ("registration", "0009_workshop_day")]

    operations = [
        migrations.RunPython(fill_notice_days, migrations.RunPython.noop),
        migrations.AlterField(
            model_name="fee",
            name="notice_days",
            field=models.PositiveSmallIntegerField(editable=False, verbose_name="délai d’annulation"),
        ),
    ]
