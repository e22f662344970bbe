import re

from django.db import migrations, models


def copy_payment_numbers(apps, schema_editor):
    """Give the paid checkouts HelloAsso's number of their payment, which only its reference held."""
    checkouts = apps.get_model('finance', 'Checkout').objects.using(schema_editor.connection.alias)
    for pk, reference in list(checkouts.exclude(payment=None).values_list('pk', 'payment__reference')):
        if found := re.fullmatch(r'HelloAsso n°\s(\d+)', reference):
            checkouts.filter(pk=pk).update(payment_number=int(found[1]))


class Migration(migrations.Migration):

    dependencies = [
        ('finance', '0010_chorus_pro_rejections'),
    ]

    operations = [
        migrations.AddField(
            model_name='checkout',
            name='dispute',
            field=models.CharField(blank=True, choices=[('open', 'Contestation en cours'), ('won', 'Contestation levée'), ('lost', 'Contestation perdue')], max_length=4, verbose_name='contestation'),
        ),
        migrations.AddField(
            model_name='checkout',
            name='payment_number',
            field=models.BigIntegerField(null=True, verbose_name='n° du paiement chez HelloAsso'),
        ),
        migrations.AddField(
            model_name='checkout',
            name='refunded_amount',
            field=models.DecimalField(decimal_places=2, default=0, max_digits=9, verbose_name='montant remboursé'),
        ),
        migrations.RunPython(copy_payment_numbers, migrations.RunPython.noop),
    ]
