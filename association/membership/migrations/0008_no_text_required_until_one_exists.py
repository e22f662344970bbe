"""Sites that have founding texts keep their rule. The others stop waiting for texts that do not exist."""

from django.db import migrations

FORMER_DEFAULT = ["founding_agreement", "network_charter"]


def settle_required_texts(apps, schema_editor):
    rules = apps.get_model("membership", "MembershipRules").objects
    if apps.get_model("membership", "FoundingText").objects.exists():
        if not rules.exists():
            rules.create(required_texts=FORMER_DEFAULT)
        return
    rules.update(required_texts=[])
    events = apps.get_model("membership", "MembershipEvent").objects
    admissions = events.filter(kind="admission", membership__active_from=None)
    for admission in admissions.select_related("membership"):
        membership = admission.membership
        if membership.ended_on and membership.ended_on <= admission.on:
            continue
        membership.active_from = admission.on
        if membership.status == "admitted":
            membership.status = "active"
        membership.save(update_fields=["active_from", "status"])


class Migration(migrations.Migration):
    dependencies = [("membership", "0007_application_contacts")]

    operations = [migrations.RunPython(settle_required_texts, migrations.RunPython.noop)]
