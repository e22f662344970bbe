from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [('governance', '0013_terms_and_voters_of_existing_elections')]

    operations = [
        migrations.RenameField('meeting', 'cancelled_because', 'cancellation_reason'),
    ]
