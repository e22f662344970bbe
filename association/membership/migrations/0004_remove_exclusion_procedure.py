from django.db import migrations

from cms.ops.full_export.removed_data import save_rows


class Migration(migrations.Migration):
    dependencies = [("membership", "0003_no_overlap")]

    operations = [
        save_rows(
            "membership.ExclusionProcedure",
            "Procédures de radiation",
            {
                "Adhérent": "membership__organisation__display_name",
                "Statut": "state",
                "Ouverte le": "opened_on",
                "Motif": "reason",
                "Convoqué le": "summoned_on",
                "Audition le": "hearing_at",
                "Lieu de l’audition": "hearing_place",
                "Compte rendu de l’audition": "hearing_report",
                "Décidée le": "decided_on",
                "Décision": "decision",
                "Motif de l’abandon": "closing_reason",
            },
        ),
        migrations.RemoveField(model_name="membershiprules", name="hearing_notice_days"),
        migrations.DeleteModel(name="ExclusionProcedure"),
    ]
