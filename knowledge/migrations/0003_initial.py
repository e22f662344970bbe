import django.db.models.deletion
import modelcluster.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('auth', '0012_alter_user_first_name_max_length'),
        ('groups', '0002_initial'),
        ('knowledge', '0002_initial'),
        ('pages', '0001_initial'),
        ('people', '0002_initial'),
        ('wagtailcore', '0098_apitoken'),
        ('wagtaildocs', '0014_alter_document_file_size'),
        ('wagtailimages', '0027_image_description'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
        migrations.swappable_dependency(settings.WAGTAIL_PAGE_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='guidelineauthor',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='guidelines_written', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='guidelinedispatch',
            name='sent_by',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='diffusée par'),
        ),
        migrations.AddField(
            model_name='guidelinefeedback',
            name='handled_by',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='traité par'),
        ),
        migrations.AddField(
            model_name='guidelineindexpage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='guidelinelifecycle',
            name='public_revision',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailcore.revision'),
        ),
        migrations.AddField(
            model_name='guidelinelifecycle',
            name='submitted_revision',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailcore.revision'),
        ),
        migrations.AddField(
            model_name='guidelinelifecycle',
            name='validated_revision',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailcore.revision'),
        ),
        migrations.AddField(
            model_name='guidelinepage',
            name='group',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='groups.workinggroup', verbose_name='groupe de travail'),
        ),
        migrations.AddField(
            model_name='guidelinepage',
            name='localisation',
            field=models.ForeignKey(blank=True, limit_choices_to={'kind': 'localisation'}, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='pages.theme', verbose_name='localisation'),
        ),
        migrations.AddField(
            model_name='guidelinepage',
            name='required_specialties',
            field=modelcluster.fields.ParentalManyToManyField(blank=True, help_text='Les spécialités manquantes sont signalées dans le suivi du référentiel.', related_name='+', to='people.specialty', verbose_name='spécialités attendues parmi les auteurs'),
        ),
        migrations.AddField(
            model_name='guidelinepage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='guidelinepage',
            name='themes',
            field=modelcluster.fields.ParentalManyToManyField(blank=True, related_name='+', to='pages.theme', verbose_name='thèmes'),
        ),
        migrations.AddField(
            model_name='guidelinelifecycle',
            name='page',
            field=models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='lifecycle', to='knowledge.guidelinepage', verbose_name='référentiel'),
        ),
        migrations.AddField(
            model_name='guidelinefeedback',
            name='page',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='feedback', to='knowledge.guidelinepage', verbose_name='référentiel'),
        ),
        migrations.AddField(
            model_name='guidelineauthor',
            name='page',
            field=modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='authors', to='knowledge.guidelinepage'),
        ),
        migrations.AddField(
            model_name='guidelinereview',
            name='page',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='reviews', to='knowledge.guidelinepage', verbose_name='référentiel'),
        ),
        migrations.AddField(
            model_name='guidelinereview',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='guidelines_reviewed', to='people.person', verbose_name='relecteur'),
        ),
        migrations.AddField(
            model_name='guidelinereviewtask',
            name='groups',
            field=models.ManyToManyField(help_text='Pages/snippets at this step in a workflow will be moderated or approved by these groups of users', to='auth.group', verbose_name='groups'),
        ),
        migrations.AddField(
            model_name='guidelinerevision',
            name='opened_by',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='ouverte par'),
        ),
        migrations.AddField(
            model_name='guidelinerevision',
            name='page',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='opened_revisions', to='knowledge.guidelinepage', verbose_name='référentiel'),
        ),
        migrations.AddField(
            model_name='guidelineversion',
            name='page',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='versions', to='knowledge.guidelinepage', verbose_name='référentiel'),
        ),
        migrations.AddField(
            model_name='guidelinereminder',
            name='version',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='reminders', to='knowledge.guidelineversion'),
        ),
        migrations.AddField(
            model_name='guidelinelifecycle',
            name='current_version',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='knowledge.guidelineversion', verbose_name='version publiée'),
        ),
        migrations.AddField(
            model_name='guidelinedispatch',
            name='version',
            field=models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='dispatch', to='knowledge.guidelineversion'),
        ),
        migrations.AddField(
            model_name='librarypage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='resource',
            name='document',
            field=models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='resource', to='wagtaildocs.document', verbose_name='document'),
        ),
        migrations.AddField(
            model_name='resource',
            name='themes',
            field=models.ManyToManyField(blank=True, related_name='+', to='pages.theme', verbose_name='thèmes'),
        ),
        migrations.AddField(
            model_name='shareditem',
            name='network',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='items', to='knowledge.othernetwork', verbose_name='réseau suivi'),
        ),
        migrations.AddField(
            model_name='shareditem',
            name='page',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.WAGTAIL_PAGE_MODEL, verbose_name='repris dans'),
        ),
        migrations.AddConstraint(
            model_name='documentversion',
            constraint=models.UniqueConstraint(fields=('document', 'number'), name='knowledge_version_number_once'),
        ),
        migrations.AddConstraint(
            model_name='guidelinereview',
            constraint=models.UniqueConstraint(fields=('page', 'version', 'stage', 'person'), name='guideline_review_once'),
        ),
        migrations.AddConstraint(
            model_name='guidelinereview',
            constraint=models.CheckConstraint(condition=models.Q(('answered_on', None), ('answered_on__gte', models.F('asked_on')), _connector='OR'), name='guideline_review_answered_after_asked'),
        ),
        migrations.AddConstraint(
            model_name='guidelinereview',
            constraint=models.CheckConstraint(condition=models.Q(('answered_on', None), ('withdrawn_on', None), _connector='OR'), name='guideline_review_answered_or_withdrawn'),
        ),
        migrations.AddConstraint(
            model_name='guidelineversion',
            constraint=models.UniqueConstraint(fields=('page', 'number'), name='guideline_version_once'),
        ),
        migrations.AddConstraint(
            model_name='guidelineversion',
            constraint=models.CheckConstraint(condition=models.Q(('review_due__gt', models.F('validated_on'))), name='guideline_version_reviewed_after_validation'),
        ),
        migrations.AddConstraint(
            model_name='guidelinereminder',
            constraint=models.UniqueConstraint(fields=('version', 'months'), name='guideline_reminder_once'),
        ),
        migrations.AddConstraint(
            model_name='shareditem',
            constraint=models.UniqueConstraint(fields=('network', 'url'), name='shared_item_once'),
        ),
    ]
