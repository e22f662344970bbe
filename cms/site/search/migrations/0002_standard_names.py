from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [('search', '0001_initial')]
    operations = [
        migrations.RenameField('searchword', 'shown', 'display'),
        migrations.RenameField('searchword', 'entries', 'entry_count'),
    ]
