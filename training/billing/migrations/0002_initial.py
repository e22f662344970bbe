import django.db.models.deletion
import django.db.models.expressions
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('billing', '0001_initial'),
        ('catalogue', '0002_initial'),
        ('people', '0002_initial'),
        ('registration', '0001_initial'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='billingdocument',
            name='person',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='billing_documents', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='billingdocument',
            name='session',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='billing_documents', to='catalogue.coursesession', verbose_name='session de formation'),
        ),
        migrations.AddField(
            model_name='billingdocumentline',
            name='credited_line',
            field=models.OneToOneField(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='credited_by', to='billing.billingdocumentline', verbose_name='annule la ligne'),
        ),
        migrations.AddField(
            model_name='billingdocumentline',
            name='document',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='lines', to='billing.billingdocument', verbose_name='devis ou facture'),
        ),
        migrations.AddField(
            model_name='billingdocumentline',
            name='registration',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='billing_lines', to='registration.registration', verbose_name='inscription'),
        ),
        migrations.AddField(
            model_name='fee',
            name='registration',
            field=models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='fee', to='registration.registration', verbose_name='inscription'),
        ),
        migrations.AddField(
            model_name='invoicepayment',
            name='invoice',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='payments', to='billing.billingdocument', verbose_name='facture'),
        ),
        migrations.AddField(
            model_name='invoicepayment',
            name='recorded_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='saisi par'),
        ),
        migrations.AddConstraint(
            model_name='numbersequence',
            constraint=models.UniqueConstraint(fields=('kind', 'year'), name='number_sequence_once'),
        ),
        migrations.AddField(
            model_name='billingdocument',
            name='sequence',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='documents', to='billing.numbersequence', verbose_name='carnet'),
        ),
        migrations.AddConstraint(
            model_name='billingdocumentline',
            constraint=models.UniqueConstraint(fields=('document', 'registration'), name='billing_document_line_one_per_person'),
        ),
        migrations.AddConstraint(
            model_name='billingdocumentline',
            constraint=models.CheckConstraint(condition=models.Q(('total', django.db.models.expressions.CombinedExpression(models.F('net'), '+', models.F('vat')))), name='billing_document_line_adds_up'),
        ),
        migrations.AddConstraint(
            model_name='fee',
            constraint=models.CheckConstraint(condition=models.Q(('price__gte', 0)), name='fee_not_negative'),
        ),
        migrations.AddConstraint(
            model_name='invoicepayment',
            constraint=models.CheckConstraint(condition=models.Q(('amount__gt', 0)), name='invoice_payment_positive'),
        ),
        migrations.AddConstraint(
            model_name='invoicepayment',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('cancellation_reason', ''), ('cancelled_on', None)), models.Q(('cancelled_on__isnull', False), models.Q(('cancellation_reason', ''), _negated=True)), _connector='OR'), name='invoice_payment_cancelled_for_a_reason'),
        ),
        migrations.AddConstraint(
            model_name='billingdocument',
            constraint=models.UniqueConstraint(fields=('sequence', 'number'), name='billing_document_number_once_a_year'),
        ),
        migrations.AddConstraint(
            model_name='billingdocument',
            constraint=models.CheckConstraint(condition=models.Q(('net__gte', 0), ('total', django.db.models.expressions.CombinedExpression(models.F('net'), '+', models.F('vat'))), ('vat__gte', 0)), name='billing_document_adds_up'),
        ),
        migrations.AddConstraint(
            model_name='billingdocument',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('corrected_invoice__isnull', False), ('kind', 'credit'), models.Q(('reason', ''), _negated=True)), models.Q(models.Q(('kind', 'credit'), _negated=True), ('corrected_invoice', None), ('reason', '')), _connector='OR'), name='billing_document_credit_note_corrects_an_invoice'),
        ),
    ]
