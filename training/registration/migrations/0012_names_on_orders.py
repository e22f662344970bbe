"""Give each line of an order the name under which it was invoiced, or else its person's name of today."""

import hashlib
import json

from django.db import migrations
from django.utils import timezone

MAX_NAME_LENGTH = 161


def hash_value(value):
    """Return the hash by which the journal of a merge knows that a column has not changed."""
    text = json.dumps(value, sort_keys=True, ensure_ascii=False)
    return hashlib.blake2b(text.encode(), digest_size=6).hexdigest()


def get_printed_names(apps, lines):
    """Return, by registration ID, the name on its latest invoice, or else on its latest quote or agreement.

    An invoice follows a seat that changes hands, and goes on naming the former holder. It names the newcomer
    if it is of a later day, or if it was issued again that day under another name.
    """
    documents = apps.get_model("billing", "BillingDocumentLine").objects.filter(registration__in=lines)
    names = dict(documents.order_by("pk").values_list("registration", "label"))
    seats = apps.get_model("billing", "InvoicedSeat").objects.filter(registration__in=lines)
    previous_labels = {}
    for seat in seats.select_related("registration", "line__invoice").order_by("pk"):
        label = seat.line.label
        is_renamed = previous_labels.get(seat.registration_id, label) != label
        previous_labels[seat.registration_id] = label
        issued_on = seat.line.invoice.issued_on
        taken_on = timezone.localdate(seat.registration.asked_at)
        names_newcomer = issued_on > taken_on or (issued_on == taken_on and is_renamed)
        if seat.registration.replaces_id is None or names_newcomer:
            names[seat.registration_id] = label
    return names


def fill_names(apps, schema_editor):
    registrations = apps.get_model("registration", "Registration").objects
    lines = registrations.filter(order__isnull=False, person__isnull=False, ordered_name="")
    printed = get_printed_names(apps, lines)
    filled = {}
    for line in list(lines.select_related("person")):
        person = line.person
        name = f"{person.first_name} {person.last_name}".strip()
        formal_name = f"{person.get_title_display()} {name}".strip()
        filled[line.pk] = printed.get(line.pk, formal_name)[:MAX_NAME_LENGTH]
        registrations.filter(pk=line.pk).update(ordered_name=filled[line.pk])
    if not filled:
        return
    for merge in apps.get_model("merging", "Merge").objects.filter(journal__has_key="row_hashes"):
        for label, pk, hashes in merge.journal["row_hashes"]:
            is_filled = label == "registration.registration" and pk in filled
            if is_filled and hashes.get("ordered_name") == hash_value(""):
                hashes["ordered_name"] = hash_value(filled[pk])
        merge.save(update_fields=["journal"])


class Migration(migrations.Migration):
    dependencies = [
        ("registration", "0011_baseline"),
        ("billing", "0010_baseline"),
        ("finance", "0014_baseline"),
        ("merging", "0002_baseline"),
        ("people", "0007_baseline"),
    ]

    operations = [migrations.RunPython(fill_names, migrations.RunPython.noop)]
