from django.db import migrations


class Migration(migrations.Migration):

    dependencies = [
        ('care', '0011_carry_trials_over'),
    ]

    operations = [
        migrations.RemoveField(
            model_name='careservice',
            name='is_recruiting',
        ),
        migrations.RemoveField(
            model_name='careservice',
            name='trial_number',
        ),
        migrations.RemoveField(
            model_name='careservice',
            name='trial_phase',
        ),
    ]
