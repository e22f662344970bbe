from django.db import migrations, models


def name_accounts(apps, schema_editor):
    """Outside the staff, an account has the name of its record, or is marked if nobody recognised it."""
    accounts = apps.get_model("people", "User").objects.using(schema_editor.connection.alias)
    others = accounts.filter(is_superuser=False, groups=None, role_holdings=None)
    accounts.filter(pk__in=others.values("pk")).update(name_unchecked=True)
    known = others.filter(person__isnull=False).exclude(person__to_confirm="identity")
    for key, first, last in list(known.values_list("pk", "person__first_name", "person__last_name")):
        accounts.filter(pk=key).update(first_name=first, last_name=last, name_unchecked=False)


class Migration(migrations.Migration):
    dependencies = [("people", "0010_handed_back_at")]

    operations = [
        migrations.AddField(
            model_name="user",
            name="name_unchecked",
            field=models.BooleanField(default=False, editable=False, verbose_name="nom non vérifié"),
        ),
        migrations.RunPython(name_accounts, migrations.RunPython.noop),
    ]
