"""Add the account of grants, and doubt the pending bank lines that may repeat an earlier one."""

import django.core.validators
from django.db import migrations, models

from association.finance.bank.duplicates import find_possible_originals
from association.finance.bank.rules import Transaction


def doubt_pending_lines(apps, schema_editor):
    credits = apps.get_model("finance", "BankLine").objects.filter(amount__gt=0)
    for line in list(credits.filter(is_ignored=False, payments=None, payout=0, possible_original=None)):
        earlier = credits.filter(amount=line.amount, pk__lt=line.pk)
        stored = {row.pk: Transaction(row.booked_on, row.amount, row.label) for row in earlier}
        [original] = find_possible_originals([Transaction(line.booked_on, line.amount, line.label)], [], stored)
        if original:
            credits.filter(pk=line.pk).update(possible_original=original)


class Migration(migrations.Migration):

    dependencies = [
        ('finance', '0021_unsent_invoices_and_doubtful_lines'),
    ]

    operations = [
        migrations.AddField(
            model_name='financesettings',
            name='grant_account',
            field=models.CharField(default='740000', max_length=12, validators=[django.core.validators.RegexValidator('^[0-9]{3}[0-9A-Z]*\\Z', 'Un numéro de compte commence par trois chiffres.')], verbose_name='subventions et dons'),
        ),
        migrations.AddField(
            model_name='invoice',
            name='is_grant',
            field=models.BooleanField(default=False, verbose_name='subvention ou don'),
        ),
        migrations.RunPython(doubt_pending_lines, migrations.RunPython.noop),
    ]
