import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('meetings', '0001_initial'),
        ('people', '0002_initial'),
    ]

    operations = [
        migrations.AddField(
            model_name='datepollinvitee',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='datepollinvitee',
            name='poll',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='invitees', to='meetings.datepoll', verbose_name='sondage'),
        ),
        migrations.AddConstraint(
            model_name='datepollinvitee',
            constraint=models.UniqueConstraint(fields=('poll', 'person'), name='invitee_once_per_date_poll'),
        ),
    ]
