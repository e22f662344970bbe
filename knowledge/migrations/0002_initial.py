import django.db.models.deletion
import modelcluster.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('knowledge', '0001_initial'),
        ('organisations', '0001_initial'),
        ('pages', '0001_initial'),
        ('wagtaildocs', '0014_alter_document_file_size'),
        ('wagtailimages', '0027_image_description'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='cancerpage',
            name='localisation',
            field=models.ForeignKey(blank=True, help_text='Pour les référentiels, les fiches médicament et les formations.', limit_choices_to={'kind': 'localisation'}, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='pages.theme', verbose_name='localisation'),
        ),
        migrations.AddField(
            model_name='cancerpage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='cancerpage',
            name='tumour_site',
            field=models.ForeignKey(blank=True, help_text='Pour les RCP, les essais et les associations.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='organisations.tumoursite', verbose_name='localisation dans les annuaires'),
        ),
        migrations.AddField(
            model_name='documentversion',
            name='document',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='versions', to='wagtaildocs.document', verbose_name='document'),
        ),
        migrations.AddField(
            model_name='documentversion',
            name='replaced_by',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='remplacé par'),
        ),
        migrations.AddField(
            model_name='dossierpage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='dossierpage',
            name='themes',
            field=modelcluster.fields.ParentalManyToManyField(blank=True, related_name='+', to='pages.theme', verbose_name='thèmes'),
        ),
        migrations.AddField(
            model_name='drug',
            name='localisations',
            field=models.ManyToManyField(blank=True, limit_choices_to={'kind': 'localisation'}, related_name='+', to='pages.theme', verbose_name='localisations'),
        ),
        migrations.AddField(
            model_name='drugindexpage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='drugsheetpage',
            name='drug',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='sheets', to='knowledge.drug', verbose_name='médicament'),
        ),
        migrations.AddField(
            model_name='drugsheetpage',
            name='pdf',
            field=models.ForeignKey(blank=True, help_text='Le fichier PDF.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtaildocs.document', verbose_name='fiche à télécharger'),
        ),
        migrations.AddField(
            model_name='drugsheetpage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='drugsheetpage',
            name='themes',
            field=modelcluster.fields.ParentalManyToManyField(blank=True, related_name='+', to='pages.theme', verbose_name='thèmes'),
        ),
    ]
