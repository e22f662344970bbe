from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
    ]

    operations = [
        migrations.CreateModel(
            name='CustomField',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('label', models.CharField(max_length=60, verbose_name='nom')),
                ('target', models.CharField(choices=[('organisations.organisation', 'Organisations'), ('people.person', 'Personnes')], default='organisations.organisation', max_length=30, verbose_name='fiches')),
                ('kind', models.CharField(choices=[('text', 'Texte'), ('number', 'Nombre'), ('date', 'Date'), ('yes_no', 'Oui ou non'), ('choice', 'Liste de choix'), ('tag', 'Étiquette')], default='text', max_length=6, verbose_name='type')),
                ('choices', models.JSONField(blank=True, default=list, verbose_name='choix')),
            ],
            options={
                'verbose_name': 'champ personnalisé',
                'verbose_name_plural': 'champs personnalisés et étiquettes',
                'ordering': ['pk'],
                'default_permissions': ('add', 'change', 'view'),
                'constraints': [models.UniqueConstraint(fields=('target', 'label'), name='custom_field_label_once', violation_error_message='Ce nom est déjà utilisé.')],
            },
        ),
    ]
