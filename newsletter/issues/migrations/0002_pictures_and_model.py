import cms.site.pages.fields
import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('letters', '0001_initial'),
        ('wagtailimages', '0027_image_description'),
    ]

    operations = [
        migrations.AddField(
            model_name='issuepage',
            name='picture',
            field=models.ForeignKey(blank=True, help_text='Vide\xa0: celle de la lettre, ou aucune.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image d’ouverture'),
        ),
        migrations.AddField(
            model_name='letter',
            name='model',
            field=cms.site.pages.fields.BodyField([], blank=True, editable=False, verbose_name='modèle'),
        ),
        migrations.AddField(
            model_name='letter',
            name='picture',
            field=models.ForeignKey(blank=True, help_text='En haut de chaque numéro qui n’a pas la sienne.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image d’ouverture'),
        ),
    ]
