import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('care', '0001_initial'),
        ('editorial', '0001_initial'),
        ('organisations', '0001_initial'),
    ]

    operations = [
        migrations.AddField(
            model_name='crisisdirectory',
            name='crisis',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='directories', to='editorial.crisis', verbose_name='crise'),
        ),
        migrations.AddField(
            model_name='dccdeployment',
            name='organisation',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisation', verbose_name='établissement'),
        ),
        migrations.AddField(
            model_name='declaredactivity',
            name='activity',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.canceractivity', verbose_name='activité'),
        ),
        migrations.AddField(
            model_name='declaredactivity',
            name='organisation',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisation', verbose_name='établissement'),
        ),
        migrations.AddField(
            model_name='directorycontact',
            name='organisation',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='directory_contacts', to='organisations.organisation', verbose_name='3C ou établissement'),
        ),
    ]
