import modelcluster.fields
from django.db import migrations


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('catalogue', '0001_initial'),
        ('knowledge', '0001_initial'),
    ]

    operations = [
        migrations.AddField(
            model_name='course',
            name='guidelines',
            field=modelcluster.fields.ParentalManyToManyField(blank=True, related_name='+', to='knowledge.guidelinepage', verbose_name='référentiels utilisés'),
        ),
    ]
