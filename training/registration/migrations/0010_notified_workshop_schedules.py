"""Add the schedule of each workshop to the snapshots that have only its description."""

import hashlib
import json

from django.db import migrations


def describe(option):
    """Return the description that a snapshot holds of a workshop that has not changed."""
    hours = [
        f"{hour.hour} h {hour.minute:02}" if hour.minute else f"{hour.hour} h"
        for hour in (option.start, option.end)
        if hour
    ]
    day = f"Jour {option.day}" if option.day else ""
    return " · ".join(filter(None, [day, " à ".join(hours), option.room, option.speakers]))


def get_schedules(descriptions, options):
    schedules = {}
    for pk, description in descriptions.items():
        option = options.get(int(pk))
        if option is None or description.split() != describe(option).split():
            # It differs from any schedule, so the person is still told of the change.
            schedules[pk] = description
        elif option.day:
            schedules[pk] = f"{option.start} {option.end} {option.room} {option.day}"
        elif option.start or option.room:
            schedules[pk] = f"{option.start} {option.end} {option.room}"
    return schedules


def hash_value(value):
    """Return the hash by which the journal of a merge knows that a column has not changed."""
    text = json.dumps(value, sort_keys=True, ensure_ascii=False)
    return hashlib.blake2b(text.encode(), digest_size=6).hexdigest()


def add_schedules(apps, schema_editor):
    options = apps.get_model("registration", "Option").objects.in_bulk()
    registrations = apps.get_model("registration", "Registration").objects
    incomplete = registrations.filter(notified_snapshot__has_key="workshops").exclude(
        notified_snapshot__has_key="workshop_schedules"
    )
    rehashed = {}
    for pk, before in list(incomplete.values_list("pk", "notified_snapshot")):
        after = before | {"workshop_schedules": get_schedules(before["workshops"], options)}
        registrations.filter(pk=pk).update(notified_snapshot=after)
        rehashed[pk, hash_value(before)] = hash_value(after)
    if not rehashed:
        return
    for merge in apps.get_model("merging", "Merge").objects.filter(journal__has_key="row_hashes"):
        for label, pk, hashes in merge.journal["row_hashes"]:
            key = (pk, hashes.get("notified_snapshot"))
            if label == "registration.registration" and key in rehashed:
                hashes["notified_snapshot"] = rehashed[key]
        merge.save(update_fields=["journal"])


class Migration(migrations.Migration):
    dependencies = [("registration", "0009_workshop_day"), ("merging", "0001_initial")]

    operations = [migrations.RunPython(add_schedules, migrations.RunPython.noop)]
