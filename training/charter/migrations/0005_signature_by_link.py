import django.core.validators
from django.conf import settings
from django.db import migrations, models


def end_reviews(apps, schema_editor):
    """Return the charters that awaited an account to draft, from which they are sent to a signer."""
    charters = apps.get_model("charter", "FundingCharter").objects
    if charters.filter(state__in=["submitted", "reviewed"]).update(state="draft"):
        # PostgreSQL alters no table that has deferred checks.
        schema_editor.connection.check_constraints(table_names=["charter_fundingcharter"])


def remove_signing_permission(apps, schema_editor):
    apps.get_model("auth", "Permission").objects.filter(codename="sign_fundingcharter").delete()


class Migration(migrations.Migration):
    dependencies = [
        ("catalogue", "0007_ticket_types"),
        ("charter", "0004_status_label"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.RunPython(end_reviews, migrations.RunPython.noop),
        migrations.AlterModelOptions(
            name="fundingcharter",
            options={
                "default_permissions": ("change", "view"),
                "ordering": ["-year", "course__search_text", "-version"],
                "permissions": [("review_fundingcharter", "Relire dossiers de financement")],
                "verbose_name": "dossier de financement",
                "verbose_name_plural": "dossiers de financement",
            },
        ),
        migrations.RemoveConstraint(
            model_name="fundingcharter",
            name="charter_one_prepared",
        ),
        migrations.RemoveConstraint(
            model_name="fundingcharter",
            name="charter_sealed_when_signed",
        ),
        migrations.AddField(
            model_name="fundingcharter",
            name="notifies_registrants",
            field=models.BooleanField(
                default=False, editable=False, verbose_name="prévenir les inscrits à la signature"
            ),
        ),
        migrations.AddField(
            model_name="fundingcharter",
            name="sent_at",
            field=models.DateTimeField(
                blank=True, editable=False, null=True, verbose_name="envoyé à la signature le"
            ),
        ),
        migrations.AddField(
            model_name="fundingcharter",
            name="signer_email",
            field=models.EmailField(
                blank=True, editable=False, max_length=254, verbose_name="adresse e-mail du signataire"
            ),
        ),
        migrations.AlterField(
            model_name="fundingcharter",
            name="budget",
            field=models.DecimalField(
                blank=True,
                decimal_places=2,
                help_text="Coût total, dons en nature compris.",
                max_digits=10,
                null=True,
                validators=[django.core.validators.MinValueValidator(0)],
                verbose_name="budget de la formation, en euros",
            ),
        ),
        migrations.AlterField(
            model_name="fundingcharter",
            name="review_note",
            field=models.TextField(
                blank=True, editable=False, max_length=1000, verbose_name="remarque du signataire"
            ),
        ),
        migrations.AlterField(
            model_name="fundingcharter",
            name="state",
            field=models.CharField(
                choices=[
                    ("draft", "En préparation"),
                    ("submitted", "À signer"),
                    ("signed", "Signé"),
                    ("published", "En ligne"),
                    ("amended", "Remplacé"),
                    ("closed", "Clôturé"),
                ],
                default="draft",
                editable=False,
                max_length=20,
                verbose_name="statut",
            ),
        ),
        migrations.AlterField(
            model_name="independencethresholds",
            name="validity",
            field=models.PositiveSmallIntegerField(
                default=12,
                help_text="Passé ce délai, une formation sans session à venir quitte le catalogue. Douze mois au plus, car une déclaration d’intérêts est valable un an.",
                validators=[
                    django.core.validators.MinValueValidator(1),
                    django.core.validators.MaxValueValidator(12),
                ],
                verbose_name="validité d’un dossier de financement, en mois",
            ),
        ),
        migrations.AddConstraint(
            model_name="fundingcharter",
            constraint=models.UniqueConstraint(
                condition=models.Q(("state__in", ["draft", "signed", "submitted"])),
                fields=("course",),
                name="charter_one_prepared",
            ),
        ),
        migrations.AddConstraint(
            model_name="fundingcharter",
            constraint=models.CheckConstraint(
                condition=models.Q(
                    ("state__in", ["draft", "submitted"]),
                    models.Q(
                        ("content__isnull", False),
                        ("signed_at__isnull", False),
                        ("valid_until__isnull", False),
                        models.Q(
                            models.Q(("reviewed_at__isnull", False), ("text__isnull", False)),
                            models.Q(("sent_at__isnull", False), ("text__isnull", False)),
                            models.Q(("is_self_declared", True), ("nothing_received", True)),
                            _connector="OR",
                        ),
                        models.Q(("checksum", ""), _negated=True),
                        models.Q(("signatory", ""), _negated=True),
                        models.Q(("document", ""), _negated=True),
                    ),
                    _connector="OR",
                ),
                name="charter_sealed_when_signed",
            ),
        ),
        migrations.RunPython(remove_signing_permission, migrations.RunPython.noop),
    ]
