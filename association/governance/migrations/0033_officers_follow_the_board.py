from django.db import migrations, models


def clear_copied_organisations(apps, schema_editor):
    """Empty the organisation of the officers whose board seat gave the same on their first day."""
    mandates = apps.get_model("governance", "Mandate").objects
    on_board = mandates.filter(
        models.Q(end_on=None) | models.Q(end_on__gt=models.OuterRef("start_on")),
        person=models.OuterRef("person"),
        seat__body__kind="board",
        start_on__lte=models.OuterRef("start_on"),
        organisation=models.OuterRef("organisation"),
    )
    mandates.filter(models.Exists(on_board), seat__body__kind="executive").update(organisation=None)


class Migration(migrations.Migration):
    dependencies = [("governance", "0032_remove_replaced_minutes_file")]

    operations = [
        migrations.AddField(
            model_name="body",
            name="requires_board_seat",
            field=models.BooleanField(
                default=True,
                help_text="Pour un bureau : qui quitte le conseil d’administration quitte aussi le bureau. "
                "Décochez si vos statuts ne l’exigent pas.",
                verbose_name="fonctions réservées aux membres du conseil",
            ),
        ),
        migrations.AlterField(
            model_name="mandate",
            name="end_reason",
            field=models.CharField(
                blank=True,
                choices=[
                    ("term", "Fin du mandat"),
                    ("resignation", "Démission"),
                    ("left", "Départ de l’organisation"),
                    ("replaced", "Remplacement"),
                    ("election", "Nouvelle élection"),
                    ("seat", "Suppression du siège"),
                    ("moved", "Poursuivi pour une autre organisation"),
                    ("board", "Fin du mandat au conseil"),
                    ("other", "Autre motif"),
                ],
                max_length=12,
                verbose_name="motif de fin",
            ),
        ),
        migrations.RunPython(clear_copied_organisations, migrations.RunPython.noop),
    ]
