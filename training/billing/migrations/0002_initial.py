import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('billing', '0001_initial'),
        ('catalogue', '0002_initial'),
        ('finance', '0001_initial'),
        ('organisations', '0001_initial'),
        ('people', '0002_initial'),
        ('registration', '0001_initial'),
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
            name='document',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='lines', to='billing.billingdocument', verbose_name='devis ou convention'),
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
            model_name='invoicedseat',
            name='employer',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='invoiced_seats', to='organisations.organisation', verbose_name='employeur'),
        ),
        migrations.AddField(
            model_name='invoicedseat',
            name='line',
            field=models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='seat', to='finance.invoiceline', verbose_name='ligne de facture'),
        ),
        migrations.AddField(
            model_name='invoicedseat',
            name='registration',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='invoiced_seats', to='registration.registration', verbose_name='inscription'),
        ),
        migrations.AddConstraint(
            model_name='billingdocumentline',
            constraint=models.UniqueConstraint(fields=('document', 'registration'), name='billing_document_line_one_per_person'),
        ),
        migrations.AddConstraint(
            model_name='fee',
            constraint=models.CheckConstraint(condition=models.Q(('price__gte', 0)), name='fee_not_negative'),
        ),
    ]
