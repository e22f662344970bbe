from django.db import migrations, models


def name_implied_lists(apps, schema_editor):
    """Record the lists that each campaign reached: always the subscribers, and more if it had no segment."""
    campaigns = apps.get_model("sending", "Campaign").objects.all()
    campaigns.update(lists=["subscribers"])
    untargeted = campaigns.filter(segments=None)
    untargeted.filter(issue__newsletter__legal_basis="consent").update(lists=["subscribers", "consenting"])
    untargeted.filter(issue__newsletter__is_for_crises=True).update(lists=["subscribers", "network"])


class Migration(migrations.Migration):
    dependencies = [("sending", "0001_initial")]

    operations = [
        migrations.AddField(
            model_name="campaign",
            name="lists",
            field=models.JSONField(default=list, editable=False, verbose_name="listes de diffusion"),
        ),
        migrations.RunPython(name_implied_lists, migrations.RunPython.noop),
    ]
