import cms.site.pages.scheduled_publishing
import django.db.models.deletion
import wagtail.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('people', '0004_remove_rpps_file'),
        ('wagtailcore', '0098_apitoken'),
        ('wagtailimages', '0027_image_description'),
    ]

    operations = [
        migrations.CreateModel(
            name='LoanTermsPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('terms', wagtail.fields.RichTextField(verbose_name='conditions')),
            ],
            options={
                'verbose_name': 'conditions de prêt',
            },
            bases=('wagtailcore.page',),
        ),
        migrations.CreateModel(
            name='EquipmentPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('description', wagtail.fields.RichTextField(verbose_name='description')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'matériel à emprunter',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='Loan',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('equipment', models.CharField(max_length=200, verbose_name='matériel')),
                ('due_on', models.DateField(verbose_name='à rendre le')),
                ('borrower', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, to='people.person', verbose_name='prêté à')),
            ],
            options={
                'verbose_name': 'prêt',
            },
        ),
    ]
