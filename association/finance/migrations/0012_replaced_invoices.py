import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("finance", "0011_card_refunds"),
    ]

    operations = [
        migrations.AddField(
            model_name="invoice",
            name="replaced_by",
            field=models.ForeignKey(
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="replaced_invoices",
                to="finance.invoice",
                verbose_name="remplacée par",
            ),
        ),
    ]
