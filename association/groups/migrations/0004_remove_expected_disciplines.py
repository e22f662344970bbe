from django.db import migrations

from cms.ops.full_export.removed_data import save_rows


class Migration(migrations.Migration):
    dependencies = [("groups", "0003_no_overlap")]

    operations = [
        save_rows(
            "groups.WorkingGroup_required_specialties",
            "Spécialités attendues dans les groupes de travail",
            {"Groupe": "workinggroup__name", "Spécialité": "specialty__label"},
        ),
        save_rows(
            "groups.WorkingGroup_required_professions",
            "Professions attendues dans les groupes de travail",
            {"Groupe": "workinggroup__name", "Profession": "profession__label"},
        ),
        migrations.RemoveField(model_name="workinggroup", name="required_specialties"),
        migrations.RemoveField(model_name="workinggroup", name="required_professions"),
        migrations.AlterModelOptions(
            name="workinggroup",
            options={
                "ordering": ["kind", "order", "name"],
                "permissions": [
                    ("decide_workinggroup", "Suspendre, rouvrir ou clore groupe de travail"),
                    ("report_workinggroup", "Consulter la participation aux groupes de travail"),
                ],
                "verbose_name": "groupe de travail",
                "verbose_name_plural": "groupes de travail",
            },
        ),
    ]
