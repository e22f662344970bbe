"""File under « Autre e-mail » the messages of the kinds that nothing sends.

That kind shows its subject only to those who may open the outbox.
"""

from django.db import migrations

RETIRED_KINDS = (
    "catalogue.alert",
    "catalogue.alert_asked",
    "governance.seats_digest",
    "groups.lead_request",
    "knowledge.drug_sheet_not_published",
    "membership.hearing",
    "observatory.moved",
)


def replace_retired_kinds(apps, schema_editor):
    apps.get_model("outbox", "Message").objects.filter(kind__in=RETIRED_KINDS).update(kind="outbox.other")


class Migration(migrations.Migration):
    dependencies = [("outbox", "0005_attachments_as_bytes")]

    operations = [migrations.RunPython(replace_retired_kinds, migrations.RunPython.noop)]
