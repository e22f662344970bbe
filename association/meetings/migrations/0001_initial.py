from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
    ]

    operations = [
        migrations.CreateModel(
            name='DatePoll',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('title', models.CharField(max_length=150, verbose_name='objet')),
                ('owner_name', models.CharField(max_length=200, verbose_name='groupe ou instance')),
                ('dates', models.JSONField(verbose_name='dates proposées')),
                ('expires_at', models.DateTimeField(verbose_name='dernière date proposée')),
                ('reminded_on', models.DateField(blank=True, null=True, verbose_name='relancé le')),
            ],
            options={
                'verbose_name': 'sondage de dates',
                'verbose_name_plural': 'sondages de dates',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='DatePollInvitee',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('available', models.JSONField(blank=True, null=True, verbose_name='dates possibles')),
            ],
            options={
                'verbose_name': 'réponse à un sondage de dates',
                'verbose_name_plural': 'réponses à un sondage de dates',
                'ordering': ['person__search_text', 'id'],
                'default_permissions': (),
            },
        ),
    ]
