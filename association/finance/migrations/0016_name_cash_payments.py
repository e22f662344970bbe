"""Give cash its own means of payment. Its entries stay on the account where they were posted."""

from django.db import migrations


def name_cash_payments(apps, schema_editor):
    payments = apps.get_model("finance", "Payment").objects.filter(means="other", reference="Espèces")
    payments.update(means="cash", reference="")


class Migration(migrations.Migration):
    dependencies = [("finance", "0015_cash_and_deadlines")]

    operations = [migrations.RunPython(name_cash_payments, migrations.RunPython.noop)]
