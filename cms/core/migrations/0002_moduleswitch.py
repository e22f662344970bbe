from django.db import migrations, models

from cms.core.modules import Module


class Migration(migrations.Migration):

    dependencies = [('core', '0001_initial')]

    operations = [
        migrations.CreateModel(
            name='ModuleSwitch',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('module', models.CharField(choices=Module.choices, max_length=30, unique=True, verbose_name='module')),
                ('is_enabled', models.BooleanField(verbose_name='activé')),
            ],
            options={'verbose_name': 'module', 'default_permissions': ('change',)},
        ),
    ]
