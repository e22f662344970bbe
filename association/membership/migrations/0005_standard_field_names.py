from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [('membership', '0004_network_joined_through')]

    operations = [
        migrations.RemoveConstraint("confirmation", "confirmation_exact_is_an_answer"),
        migrations.RenameField('signinglink', 'address', 'email'),
        migrations.RenameField('signinglink', 'letters', 'email_count'),
        migrations.RenameField('onlinesignature', 'address', 'email'),
        migrations.RenameField('onlinesignature', 'at', 'signed_at'),
        migrations.RenameField('exclusionprocedure', 'account', 'hearing_report'),
        migrations.RenameField('exclusionprocedure', 'summons', 'summons_count'),
        migrations.RenameField('membership', 'through', 'territorial_network'),
        migrations.RenameField('confirmation', 'exact', 'is_exact'),
        migrations.RenameField('confirmation', 'asked', 'recipient'),
        migrations.RenameField('membershiprules', 'hearing_notice', 'hearing_notice_days'),
        migrations.RenameField('resignation', 'effect_on', 'effective_on'),
        migrations.AddConstraint("confirmation", models.CheckConstraint(condition=models.Q(is_exact=False) | models.Q(answered_at__isnull=False, remarks=""), name="confirmation_exact_is_an_answer")),
    ]
