from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('groups', '0010_join_requests'),
    ]

    operations = [
        migrations.AddField(
            model_name='groupmeeting',
            name='announced_minutes_published_at',
            field=models.DateTimeField(blank=True, editable=False, null=True, verbose_name='version annoncée publiée le'),
        ),
        migrations.AddField(
            model_name='groupmeeting',
            name='has_uploaded_minutes',
            field=models.BooleanField(default=False, editable=False, verbose_name='compte rendu déposé'),
        ),
    ]
