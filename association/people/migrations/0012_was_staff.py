from django.db import migrations, models
from django.db.models import Q


def note_staff(apps, schema_editor):
    accounts = apps.get_model("people", "User").objects
    had_a_role = Q(is_superuser=True) | Q(groups__isnull=False) | Q(role_holdings__isnull=False)
    accounts.filter(pk__in=accounts.filter(had_a_role).values("pk")).update(was_staff=True)


class Migration(migrations.Migration):
    dependencies = [("people", "0011_unchecked_names")]

    operations = [
        migrations.AddField(
            model_name="user",
            name="was_staff",
            field=models.BooleanField(
                default=False, editable=False, verbose_name="a eu un rôle dans l’équipe"
            ),
        ),
        migrations.RunPython(note_staff, migrations.RunPython.noop),
    ]
