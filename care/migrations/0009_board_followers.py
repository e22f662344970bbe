from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('care', '0008_former_centre'),
        ('people', '0004_remove_rpps_file'),
    ]

    operations = [
        migrations.AddField(
            model_name='tumorboard',
            name='followers',
            field=models.ManyToManyField(blank=True, editable=False, related_name='followed_boards', to='people.person', verbose_name='suivie par'),
        ),
    ]
