import cms.storage.private_storage
import django.core.validators
import django.db.models.deletion
from decimal import Decimal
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
            name='Fee',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('price', models.DecimalField(decimal_places=2, help_text='Prix en vigueur le jour de l’inscription. Saisissez 0 pour une place gratuite.', max_digits=9, validators=[django.core.validators.MinValueValidator(0)], verbose_name='prix convenu')),
                ('options_price', models.DecimalField(decimal_places=2, default=Decimal('0.00'), max_digits=9, verbose_name='dont options')),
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
            name='InvoicedSeat',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('payer_kind', models.CharField(choices=[('person', 'La personne elle-même'), ('employer', 'Son employeur'), ('fund', 'Un OPCO ou un autre financeur')], max_length=8, verbose_name='payeur')),
            ],
            options={
                'verbose_name': 'place facturée',
                'verbose_name_plural': 'places facturées',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='BillingDocument',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('quote', 'Devis'), ('agreement', 'Convention')], editable=False, max_length=10, verbose_name='nature')),
                ('number', models.CharField(max_length=16, unique=True, verbose_name='numéro')),
                ('issued_on', models.DateField(verbose_name='date')),
                ('due_on', models.DateField(null=True, verbose_name='valable jusqu’au')),
                ('payer', models.TextField(verbose_name='au nom de')),
                ('siret', models.CharField(blank=True, max_length=14, verbose_name='n° SIRET')),
                ('email', models.EmailField(blank=True, max_length=254, verbose_name='adresse e-mail')),
                ('total', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='montant')),
                ('content', models.JSONField(verbose_name='contenu')),
                ('agreed_on', models.DateField(null=True, verbose_name='accord reçu le')),
                ('agreed_by', models.CharField(blank=True, max_length=160, verbose_name='accord donné par')),
                ('signed', models.FileField(blank=True, editable=False, storage=cms.storage.private_storage.private_storage, upload_to='billing/signed/', verbose_name='document signé')),
                ('issued_by', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='établi par')),
                ('organisation', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='billing_documents', to='organisations.organisation', verbose_name='organisation')),
            ],
            options={
                'verbose_name': 'devis ou convention',
                'verbose_name_plural': 'devis et conventions',
                'ordering': ['-issued_on', '-pk'],
                'permissions': [('manage_billingdocument', 'Gérer devis et conventions')],
                'default_permissions': ('view',),
            },
        ),
    ]
