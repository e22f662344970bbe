from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("organisations", "0008_whole_positions"),
    ]

    operations = [
        migrations.AddField(
            model_name="organisation",
            name="order_year",
            field=models.PositiveSmallIntegerField(
                blank=True,
                help_text="L’année de la cotisation. Par défaut, l’année en cours.",
                null=True,
                verbose_name="année de ce n° d’engagement",
            ),
        ),
        migrations.AddField(
            model_name="organisationcontact",
            name="name",
            field=models.CharField(blank=True, max_length=120, verbose_name="prénom et nom"),
        ),
        migrations.AddField(
            model_name="organisationcontact",
            name="role",
            field=models.CharField(
                blank=True,
                choices=[
                    ("correspondent", "Correspondant"),
                    ("billing", "Facturation"),
                    ("training", "Formation"),
                ],
                help_text="Correspondant (secrétariat de direction)\xa0: en copie de ce que "
                "reçoit le représentant. "
                "Facturation\xa0: reçoit les factures. Formation\xa0: voit les formations suivies.",
                max_length=15,
                verbose_name="rôle",
            ),
        ),
        migrations.AlterField(
            model_name="organisation",
            name="order_number",
            field=models.CharField(
                blank=True,
                help_text="Figure sur l’appel de cotisation d’une seule année, et sur aucune autre facture.",
                max_length=50,
                verbose_name="n° d’engagement de la cotisation",
            ),
        ),
        migrations.AlterField(
            model_name="organisationcontact",
            name="label",
            field=models.CharField(blank=True, max_length=120, verbose_name="service ou fonction"),
        ),
        migrations.AddConstraint(
            model_name="organisationcontact",
            constraint=models.CheckConstraint(
                condition=models.Q(("role", ""), models.Q(("email", ""), _negated=True), _connector="OR"),
                name="contact_with_role_has_email",
            ),
        ),
    ]
