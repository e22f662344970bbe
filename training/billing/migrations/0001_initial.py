import cms.security.bank_details
import cms.storage.private_storage
import django.core.validators
import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('organisations', '0001_initial'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='BillingDocumentLine',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('label', models.CharField(max_length=200, verbose_name='désignation')),
                ('net', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='hors taxes')),
                ('vat', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='dont TVA')),
                ('total', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='montant')),
            ],
            options={
                'verbose_name': 'ligne',
                'verbose_name_plural': 'lignes',
                'ordering': ['pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='BillingSettings',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('vat', models.CharField(choices=[('exempt', 'Exonérée\xa0: formation professionnelle (CGI, art. 261-4-4° a)'), ('small', 'Non applicable\xa0: franchise en base (CGI, art. 293 B)'), ('full', '20\xa0%')], default='exempt', help_text='L’exonération suppose l’attestation n° 3511 de l’administration.', max_length=6, verbose_name='régime de TVA des formations')),
                ('vat_number', models.CharField(blank=True, max_length=20, verbose_name='n° de TVA')),
                ('payment_days', models.PositiveSmallIntegerField(default=30, verbose_name='délai de paiement (jours)')),
                ('quote_days', models.PositiveSmallIntegerField(default=60, verbose_name='durée de validité d’un devis (jours)')),
                ('how_to_pay', models.TextField(blank=True, help_text='IBAN, ordre du chèque. Laissez vide pour reprendre celles des cotisations.', verbose_name='modalités de paiement')),
                ('signatory', models.CharField(blank=True, help_text='Exemple\xa0: «\xa0Dr Anne Martin, présidente\xa0».', max_length=160, verbose_name='signataire des conventions')),
            ],
            options={
                'verbose_name': 'facturation des formations',
            },
            bases=(cms.security.bank_details.BankDetailsAlertMixin, models.Model),
        ),
        migrations.CreateModel(
            name='Fee',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('price', models.DecimalField(decimal_places=2, help_text='Prix en vigueur le jour de l’inscription. Saisissez 0 pour une place gratuite.', max_digits=9, validators=[django.core.validators.MinValueValidator(0)], verbose_name='prix convenu')),
                ('payer', models.CharField(blank=True, choices=[('person', 'La personne elle-même'), ('employer', 'Son employeur'), ('fund', 'Un OPCO ou un autre financeur')], max_length=8, verbose_name='payeur')),
                ('siret', models.CharField(blank=True, help_text='14 chiffres.', max_length=14, verbose_name='n° SIRET de l’employeur')),
                ('billed_to', models.TextField(blank=True, help_text='Laissez vide pour utiliser ceux de l’employeur enregistrés par le réseau.', max_length=400, verbose_name='nom et adresse de facturation')),
                ('fund', models.TextField(blank=True, help_text='OPCO, ANFH, FIF PL…', max_length=400, verbose_name='nom et adresse du financeur')),
                ('order_number', models.CharField(blank=True, help_text='N° de bon de commande ou de dossier de prise en charge.', max_length=60, verbose_name='référence de commande')),
                ('billing_email', models.EmailField(blank=True, help_text='Adresse du service comptable. Laissez vide pour utiliser celle déjà enregistrée.', max_length=254, verbose_name='adresse e-mail pour le devis et la facture')),
            ],
            options={
                'verbose_name': 'prix d’une place',
                'verbose_name_plural': 'prix des places',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='InvoicePayment',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('amount', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='montant')),
                ('received_on', models.DateField(verbose_name='reçu le')),
                ('means', models.CharField(choices=[('transfer', 'Virement'), ('cheque', 'Chèque'), ('other', 'Autre')], default='transfer', max_length=10, verbose_name='moyen')),
                ('reference', models.CharField(blank=True, max_length=100, verbose_name='référence')),
                ('cancelled_on', models.DateField(null=True, verbose_name='annulé le')),
                ('cancellation_reason', models.CharField(blank=True, max_length=300, verbose_name='motif de l’annulation')),
            ],
            options={
                'verbose_name': 'paiement d’une formation',
                'verbose_name_plural': 'paiements des formations',
                'ordering': ['received_on', 'pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='NumberSequence',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('quote', 'Devis'), ('agreement', 'Convention'), ('invoice', 'Facture'), ('credit', 'Avoir')], max_length=10, verbose_name='nature')),
                ('year', models.PositiveSmallIntegerField(verbose_name='année')),
            ],
            options={
                'verbose_name': 'carnet de facturation',
                'verbose_name_plural': 'carnets de facturation',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='BillingDocument',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('quote', 'Devis'), ('agreement', 'Convention'), ('invoice', 'Facture'), ('credit', 'Avoir')], editable=False, max_length=10, verbose_name='nature')),
                ('number', models.PositiveIntegerField(verbose_name='rang')),
                ('issued_on', models.DateField(verbose_name='date')),
                ('due_on', models.DateField(null=True, verbose_name='échéance')),
                ('payer', models.TextField(verbose_name='au nom de')),
                ('siret', models.CharField(blank=True, max_length=14, verbose_name='n° SIRET')),
                ('email', models.EmailField(blank=True, max_length=254, verbose_name='adresse e-mail')),
                ('net', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='hors taxes')),
                ('vat', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='dont TVA')),
                ('total', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='montant')),
                ('content', models.JSONField(verbose_name='contenu')),
                ('reason', models.CharField(blank=True, max_length=300, verbose_name='motif')),
                ('agreed_on', models.DateField(null=True, verbose_name='accord reçu le')),
                ('agreed_by', models.CharField(blank=True, max_length=160, verbose_name='accord donné par')),
                ('signed', models.FileField(blank=True, editable=False, storage=cms.storage.private_storage.private_storage, upload_to='billing/signed/', verbose_name='document signé')),
                ('corrected_invoice', models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='credit_notes', to='billing.billingdocument', verbose_name='corrige la facture')),
                ('issued_by', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='établi par')),
                ('organisation', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='billing_documents', to='organisations.organisation', verbose_name='organisation')),
            ],
            options={
                'verbose_name': 'devis ou facture',
                'verbose_name_plural': 'devis et factures',
                'ordering': ['-issued_on', '-pk'],
                'permissions': [('manage_billingdocument', 'Gérer devis et factures')],
                'default_permissions': ('view',),
            },
        ),
    ]
