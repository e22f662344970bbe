from decimal import Decimal

from django.db import migrations, models


def record_option_prices(apps, schema_editor):
    """Divide what each fee agreed for its options among them, in proportion to today's prices."""
    Fee = apps.get_model("billing", "Fee")
    for fee in Fee.objects.filter(options_price__gt=0).prefetch_related("registration__options"):
        options = [option for option in fee.registration.options.all() if option.price]
        total = sum(option.price for option in options)
        for option in options:
            share = fee.options_price * option.price / total
            fee.option_prices[str(option.pk)] = str(share.quantize(Decimal("0.01")))
        fee.save(update_fields=["option_prices"])


class Migration(migrations.Migration):
    dependencies = [
        ("billing", "0007_replaced_quotes"),
        ("registration", "0008_ticket_types"),
    ]

    operations = [
        migrations.AddField(
            model_name="fee",
            name="option_prices",
            field=models.JSONField(default=dict, editable=False, verbose_name="prix convenu des options"),
        ),
        migrations.AddField(
            model_name="invoicedseat",
            name="is_corrected",
            field=models.BooleanField(default=False, editable=False, verbose_name="ligne corrigée"),
        ),
        migrations.RunPython(record_option_prices, migrations.RunPython.noop),
    ]
