"""Remember, on an invoice, what was refunded without a credit note until staff explain it."""

from decimal import Decimal

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("finance", "0019_income_years_and_transfers"),
    ]

    operations = [
        migrations.AddField(
            model_name="invoice",
            name="unexplained_refund",
            field=models.DecimalField(
                decimal_places=2,
                default=Decimal("0.00"),
                editable=False,
                max_digits=9,
                verbose_name="remboursement à expliquer",
            ),
        ),
    ]
