"""Note the contacts of each imported organisation in the journal of the imports that did not."""

import hashlib
from collections import defaultdict

from django.db import migrations


def get_digests(apps):
    rows = defaultdict(list)
    contacts = apps.get_model("organisations", "OrganisationContact").objects
    for pk, *fields in contacts.values_list("organisation", "role", "name", "label", "email", "phone"):
        rows[pk].append(fields)
    return {pk: hashlib.sha256(repr(sorted(fields)).encode()).hexdigest() for pk, fields in rows.items()}


def note_contacts(apps, schema_editor):
    digests = get_digests(apps)
    effects = apps.get_model("imports", "ImportEffect").objects.order_by()
    for effect in effects.filter(row__batch__format="organisations").exclude(undo_data__has_key="contacts"):
        effect.undo_data["contacts"] = digests.get(effect.object_id)
        effect.save(update_fields=["undo_data"])
    # A line of the members' workbook runs several formats, each of which has its own journal.
    for effect in effects.filter(undo_data__has_key="steps"):
        for step in effect.undo_data["steps"]:
            if step["format"] == "organisations":
                step["effect"]["undo_data"].setdefault("contacts", digests.get(step["effect"]["object_id"]))
        effect.save(update_fields=["undo_data"])


class Migration(migrations.Migration):
    dependencies = [("organisations", "0011_close_permission"), ("imports", "0001_initial")]

    operations = [migrations.RunPython(note_contacts, migrations.RunPython.noop)]
