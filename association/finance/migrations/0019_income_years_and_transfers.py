import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("finance", "0018_drop_own_files"),
    ]

    operations = [
        migrations.AddField(
            model_name="allocation",
            name="is_deducted",
            field=models.BooleanField(default=False, verbose_name="déduite à l’émission"),
        ),
        migrations.AddField(
            model_name="invoice",
            name="income_year",
            field=models.PositiveSmallIntegerField(null=True, verbose_name="exercice du produit"),
        ),
        migrations.AddField(
            model_name="invoice",
            name="transferred_to",
            field=models.ForeignKey(
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="earlier_invoices",
                to="finance.invoice",
                verbose_name="solde repris par",
            ),
        ),
    ]
