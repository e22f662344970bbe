import cms.security.bank_details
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
            name='Allocation',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('amount', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='montant')),
            ],
            options={
                'verbose_name': 'affectation',
                'ordering': ['pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='BankLine',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('booked_on', models.DateField(db_index=True, verbose_name='date')),
                ('amount', models.DecimalField(decimal_places=2, max_digits=11, verbose_name='montant')),
                ('label', models.CharField(max_length=500, verbose_name='libellé')),
                ('file_format', models.CharField(max_length=4, verbose_name='format du relevé')),
                ('is_ignored', models.BooleanField(default=False, verbose_name='ignoré')),
            ],
            options={
                'verbose_name': 'encaissement',
                'permissions': [('manage_bankline', 'Gérer encaissement')],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='FinanceSettings',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('iban', models.CharField(blank=True, max_length=42, verbose_name='IBAN')),
                ('bic', models.CharField(blank=True, max_length=11, verbose_name='BIC')),
                ('payment_link', models.URLField(blank=True, help_text='Page HelloAsso ou de votre banque. Le lien est imprimé à côté de l’IBAN.', verbose_name='lien de paiement en ligne')),
                ('how_to_pay', models.TextField(blank=True, help_text='Par exemple, l’ordre et l’adresse pour un chèque.', verbose_name='autres moyens de paiement')),
                ('dues_payment_days', models.PositiveSmallIntegerField(default=60, verbose_name='délai de paiement des cotisations (jours)')),
                ('training_payment_days', models.PositiveSmallIntegerField(default=30, verbose_name='délai de paiement des formations (jours)')),
                ('quote_days', models.PositiveSmallIntegerField(default=60, verbose_name='durée de validité d’un devis (jours)')),
                ('reminder_days', models.PositiveSmallIntegerField(default=21, verbose_name='délai minimal entre deux relances (jours)')),
                ('vat', models.CharField(choices=[('exempt', 'Exonérée\xa0: formation professionnelle (CGI, art. 261-4-4° a)'), ('nonprof', 'Exonérée\xa0: organisme sans but lucratif (CGI, art. 261-7-1°)'), ('small', 'Non applicable\xa0: franchise en base (CGI, art. 293 B)'), ('full', '20\xa0%')], default='exempt', help_text='L’exonération suppose l’attestation n°\xa03511 de l’administration.', max_length=8, verbose_name='régime de TVA des formations')),
                ('event_vat', models.CharField(choices=[('small', 'Non applicable\xa0: franchise en base (CGI, art. 293 B)'), ('nonprof', 'Exonérée\xa0: organisme sans but lucratif (CGI, art. 261-7-1°)'), ('full', '20\xa0%')], default='small', help_text='L’exonération des formations ne couvre pas un congrès ou une soirée. Sans elle, tout suit le régime des formations.', max_length=8, verbose_name='régime de TVA des autres événements')),
                ('siret', models.CharField(blank=True, help_text='Exigé par Chorus Pro.', max_length=14, verbose_name='n° SIRET du réseau')),
                ('vat_number', models.CharField(blank=True, max_length=20, verbose_name='n°\xa0de TVA')),
                ('customer_account', models.CharField(default='411000', max_length=12, validators=[django.core.validators.RegexValidator('^[0-9]{3}[0-9A-Z]*\\Z', 'Un numéro de compte commence par trois chiffres.')], verbose_name='clients et adhérents')),
                ('bank_account', models.CharField(default='512000', max_length=12, validators=[django.core.validators.RegexValidator('^[0-9]{3}[0-9A-Z]*\\Z', 'Un numéro de compte commence par trois chiffres.')], verbose_name='banque')),
                ('dues_account', models.CharField(default='756000', max_length=12, validators=[django.core.validators.RegexValidator('^[0-9]{3}[0-9A-Z]*\\Z', 'Un numéro de compte commence par trois chiffres.')], verbose_name='cotisations')),
                ('training_account', models.CharField(default='706000', max_length=12, validators=[django.core.validators.RegexValidator('^[0-9]{3}[0-9A-Z]*\\Z', 'Un numéro de compte commence par trois chiffres.')], verbose_name='formations')),
                ('vat_account', models.CharField(default='445710', max_length=12, validators=[django.core.validators.RegexValidator('^[0-9]{3}[0-9A-Z]*\\Z', 'Un numéro de compte commence par trois chiffres.')], verbose_name='TVA collectée')),
                ('write_off_account', models.CharField(default='654000', max_length=12, validators=[django.core.validators.RegexValidator('^[0-9]{3}[0-9A-Z]*\\Z', 'Un numéro de compte commence par trois chiffres.')], verbose_name='pertes sur créances')),
            ],
            options={
                'verbose_name': 'factures et paiements',
            },
            bases=(cms.security.bank_details.BankDetailsAlertMixin, models.Model),
        ),
        migrations.CreateModel(
            name='InvoiceLine',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('label', models.CharField(max_length=300, verbose_name='désignation')),
                ('description', models.TextField(blank=True, verbose_name='détail')),
                ('net', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='hors taxes')),
                ('total', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='montant')),
            ],
            options={
                'verbose_name': 'ligne de facture',
                'verbose_name_plural': 'lignes de facture',
                'ordering': ['pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='NumberSeries',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('prefix', models.CharField(choices=[('F', 'Factures'), ('A', 'Avoirs'), ('R', 'Reçus'), ('RB', 'Remboursements'), ('D', 'Devis'), ('C', 'Conventions'), ('H', 'Historique importé')], max_length=2, verbose_name='série')),
                ('year', models.PositiveSmallIntegerField(verbose_name='année')),
                ('last_number', models.PositiveIntegerField(default=0, verbose_name='dernier numéro')),
            ],
            options={
                'verbose_name': 'série de numéros',
                'verbose_name_plural': 'séries de numéros',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Payment',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('number', models.CharField(max_length=16, unique=True, verbose_name='numéro')),
                ('customer_name', models.CharField(max_length=400, verbose_name='au nom de')),
                ('amount', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='montant')),
                ('received_on', models.DateField(verbose_name='date')),
                ('means', models.CharField(choices=[('transfer', 'Virement'), ('cheque', 'Chèque'), ('card', 'Carte bancaire'), ('other', 'Autre')], default='transfer', max_length=10, verbose_name='moyen')),
                ('reference', models.CharField(blank=True, max_length=100, verbose_name='référence')),
                ('cancelled_on', models.DateField(null=True, verbose_name='annulé le')),
                ('cancellation_reason', models.CharField(blank=True, max_length=300, verbose_name='motif de l’annulation')),
                ('recorded_on', models.DateField(verbose_name='saisi le')),
            ],
            options={
                'verbose_name': 'paiement',
                'ordering': ['-received_on', '-pk'],
                'permissions': [('manage_payment', 'Gérer paiement')],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='WriteOff',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('amount', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='montant')),
                ('written_off_on', models.DateField(verbose_name='passée en perte le')),
                ('reason', models.CharField(max_length=300, verbose_name='motif')),
                ('reversed_on', models.DateField(null=True, verbose_name='rétablie le')),
            ],
            options={
                'verbose_name': 'perte',
                'ordering': ['pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Invoice',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('number', models.CharField(max_length=16, unique=True, verbose_name='numéro')),
                ('customer_name', models.CharField(max_length=400, verbose_name='au nom de')),
                ('source', models.CharField(choices=[('dues', 'Cotisation'), ('training', 'Formation')], max_length=10, verbose_name='origine')),
                ('subject', models.CharField(max_length=300, verbose_name='objet')),
                ('notes', models.TextField(blank=True, verbose_name='précisions')),
                ('issued_on', models.DateField(verbose_name='date')),
                ('due_on', models.DateField(null=True, verbose_name='échéance')),
                ('customer_address', models.TextField(blank=True, verbose_name='adresse')),
                ('siret', models.CharField(blank=True, max_length=14, verbose_name='n°\xa0SIRET')),
                ('service_code', models.CharField(blank=True, max_length=100, verbose_name='code service')),
                ('order_number', models.CharField(blank=True, max_length=60, verbose_name='n°\xa0de commande')),
                ('email', models.EmailField(blank=True, max_length=254, verbose_name='adresse e-mail')),
                ('reply_to', models.EmailField(blank=True, max_length=254, verbose_name='adresse de réponse')),
                ('seller', models.JSONField(verbose_name='émetteur')),
                ('vat_regime', models.CharField(choices=[('exempt', 'Exonérée\xa0: formation professionnelle (CGI, art. 261-4-4° a)'), ('nonprof', 'Exonérée\xa0: organisme sans but lucratif (CGI, art. 261-7-1°)'), ('small', 'Non applicable\xa0: franchise en base (CGI, art. 293 B)'), ('full', '20\xa0%'), ('outside', 'Hors du champ de la TVA')], max_length=8, verbose_name='régime de TVA')),
                ('net', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='hors taxes')),
                ('vat', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='TVA')),
                ('total', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='montant')),
                ('reason', models.CharField(blank=True, max_length=300, verbose_name='motif')),
                ('reminded_on', models.DateField(null=True, verbose_name='dernière relance')),
                ('deposited_on', models.DateField(null=True, verbose_name='déposée sur Chorus Pro le')),
                ('corrected_invoice', models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='credit_notes', to='finance.invoice', verbose_name='facture d’origine')),
                ('issued_by', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='établie par')),
                ('organisation', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='%(class)ss', to='organisations.organisation', verbose_name='organisation')),
            ],
            options={
                'verbose_name': 'facture',
                'ordering': ['-issued_on', '-pk'],
                'permissions': [('manage_invoice', 'Gérer facture'), ('audit_invoice', 'Voir toute la comptabilité')],
                'default_permissions': ('view',),
            },
        ),
    ]
