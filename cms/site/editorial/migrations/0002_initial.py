import django.db.models.deletion
import modelcluster.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('editorial', '0001_initial'),
        ('pages', '0001_initial'),
        ('wagtailimages', '0027_image_description'),
        migrations.swappable_dependency(settings.WAGTAIL_PAGE_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='crisisitem',
            name='theme',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='pages.theme', verbose_name='thème'),
        ),
        migrations.AddField(
            model_name='crisispage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='crisisitem',
            name='page',
            field=modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='items', to='editorial.crisispage'),
        ),
        migrations.AddField(
            model_name='crisis',
            name='page',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='crises', to='editorial.crisispage', verbose_name='page de crise'),
        ),
        migrations.AddField(
            model_name='pagelink',
            name='external_url',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='links', to='editorial.externalurl', verbose_name='adresse'),
        ),
        migrations.AddField(
            model_name='pagelink',
            name='page',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.WAGTAIL_PAGE_MODEL, verbose_name='page'),
        ),
        migrations.AddConstraint(
            model_name='crisisitem',
            constraint=models.CheckConstraint(condition=models.Q(('updated_on', None), ('updated_on__gte', models.F('published_on')), _connector='OR'), name='crisis_item_updated_later', violation_error_message='La mise à jour ne peut pas précéder la publication.'),
        ),
        migrations.AddConstraint(
            model_name='crisis',
            constraint=models.UniqueConstraint(condition=models.Q(('state', 'on')), fields=('state',), name='crisis_one_at_a_time'),
        ),
        migrations.AddConstraint(
            model_name='crisis',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('begun_at', None), ('ended_at', None), ('state', 'prepared')), models.Q(('begun_at__isnull', False), ('ended_at', None), ('state', 'on')), models.Q(('begun_at__isnull', False), ('ended_at__gte', models.F('begun_at')), ('state', 'over')), _connector='OR'), name='crisis_state_says_its_days'),
        ),
        migrations.AddConstraint(
            model_name='pagelink',
            constraint=models.UniqueConstraint(condition=models.Q(('external_url__isnull', False)), fields=('page', 'external_url'), name='link_once_a_page'),
        ),
        migrations.AddConstraint(
            model_name='pagelink',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('external_url__isnull', False), ('kind', 'outside')), models.Q(models.Q(('kind', 'outside'), _negated=True), ('external_url', None)), _connector='OR'), name='link_outside_has_its_address'),
        ),
    ]
