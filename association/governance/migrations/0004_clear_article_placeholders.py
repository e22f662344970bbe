from django.db import migrations

PLACEHOLDER = "à vérifier dans vos statuts"


def clear_placeholders(apps, schema_editor):
    """Empty the articles that only held the reminder of the proposed rules."""
    for name in ("RuleSet", "DecisionRule"):
        model = apps.get_model("governance", name)
        for field in model._meta.fields:
            if field.name.endswith("_article"):
                model.objects.filter(**{field.name: PLACEHOLDER}).update(**{field.name: ""})


class Migration(migrations.Migration):
    dependencies = [("governance", "0003_no_overlap")]

    operations = [migrations.RunPython(clear_placeholders, migrations.RunPython.noop)]
