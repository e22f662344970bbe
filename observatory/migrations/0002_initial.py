import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('care', '0002_initial'),
        ('editorial', '0001_initial'),
        ('observatory', '0001_initial'),
        ('organisations', '0001_initial'),
        ('outbox', '0001_initial'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='editiondelivery',
            name='message',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='outbox.message'),
        ),
        migrations.AddField(
            model_name='editiondelivery',
            name='organisation',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisation', verbose_name='membre'),
        ),
        migrations.AddField(
            model_name='extract',
            name='boards',
            field=models.ManyToManyField(related_name='+', to='care.tumorboard', verbose_name='RCP'),
        ),
        migrations.AddField(
            model_name='extract',
            name='received_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='importé par'),
        ),
        migrations.AddField(
            model_name='fortnighttotal',
            name='board',
            field=models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='care.tumorboard', verbose_name='RCP'),
        ),
        migrations.AddField(
            model_name='fortnighttotal',
            name='extract',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='observatory.extract', verbose_name='import'),
        ),
        migrations.AddField(
            model_name='fortnighttotal',
            name='replaced_by',
            field=models.ForeignKey(db_index=False, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='observatory.extract'),
        ),
        migrations.AddField(
            model_name='forwarding',
            name='alert',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='forwardings', to='observatory.alert'),
        ),
        migrations.AddField(
            model_name='forwarding',
            name='by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='par'),
        ),
        migrations.AddField(
            model_name='forwarding',
            name='difficulty',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='forwardings', to='observatory.difficulty'),
        ),
        migrations.AddConstraint(
            model_name='highlight',
            constraint=models.UniqueConstraint(condition=models.Q(('source_key', ''), _negated=True), fields=('source_key',), name='starred_once'),
        ),
        migrations.AddField(
            model_name='definition',
            name='indicator',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='definitions', to='observatory.indicator', verbose_name='indicateur'),
        ),
        migrations.AddField(
            model_name='indicatorvalue',
            name='corrects',
            field=models.OneToOneField(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='correction', to='observatory.indicatorvalue'),
        ),
        migrations.AddField(
            model_name='indicatorvalue',
            name='indicator',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='values', to='observatory.indicator', verbose_name='indicateur'),
        ),
        migrations.AddField(
            model_name='indicatorvalue',
            name='organisation',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisation', verbose_name='structure'),
        ),
        migrations.AddField(
            model_name='indicatorvalue',
            name='recorded_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='enregistré par'),
        ),
        migrations.AddField(
            model_name='lesson',
            name='crisis',
            field=models.ForeignKey(blank=True, limit_choices_to={'begun_at__isnull': False}, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='lessons', to='editorial.crisis', verbose_name='crise'),
        ),
        migrations.AddField(
            model_name='lesson',
            name='indicator',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='lessons', to='observatory.indicator', verbose_name='indicateur'),
        ),
    ]
