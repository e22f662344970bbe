"""Make an event of each recorded death or departure, so that it can still be undone."""

from datetime import date, datetime, time

from django.db import migrations
from django.utils import timezone

COLUMN = "departure_undo_data"
PERSON = "people.person"
ERASED = "Personne effacée"
#: By key of the former data: the involvement, the model, and the columns that the end of a row wrote.
ENDED_ROWS = {
    "posts": ("post", "people.affiliation", ["end_on"]),
    "representatives": ("representative", "membership.representative", ["end_on"]),
    "seats": ("seat", "governance.mandate", ["end_on", "end_reason"]),
    "group_roles": ("group", "groups.grouprole", ["end_on"]),
}


def serialize(value):
    return value.isoformat() if isinstance(value, date) else value


def build_entry(apps, label, pk, values, columns):
    """Return the journal entry of a row that the departure ended, or deleted because it had not begun."""
    current = apps.get_model(label).objects.filter(pk=pk).values(*columns).first()
    if current is None:
        return {"model": label, "pk": pk, "before": values}
    return {
        "model": label,
        "pk": pk,
        "before": {name: values[name] for name in columns},
        "after": {name: serialize(value) for name, value in current.items()},
    }


def iter_steps(apps, pk, on, reason, data):
    """Yield the fields of each step of a departure, in the order in which an event applies them."""
    entry = {
        "model": PERSON,
        "pk": pk,
        "before": {"departed_on": None, "departure_reason": ""},
        "after": {"departed_on": on.isoformat(), "departure_reason": reason},
    }
    yield {"row_id": pk, "outcome": "depart", "journal": [entry], "result": {"address": data.get("address")}}
    if account_id := data.get("account"):
        yield {"row_id": pk, "outcome": "close_account", "journal": [], "result": account_id}
    if opt_out_id := data.get("letters"):
        entry = {"model": "audiences.subscriptionpreference", "pk": opt_out_id, "after": {}}
        yield {"row_id": pk, "outcome": "stop_newsletters", "journal": [entry]}
    for key, (involvement, label, columns) in ENDED_ROWS.items():
        for row_id, values in data.get(key, ()):
            yield {
                "involvement": involvement,
                "row_id": row_id,
                "outcome": "end",
                "journal": [build_entry(apps, label, row_id, values, columns)],
                "result": values["end_on"] if involvement == "post" else None,
            }


def iter_trainer_steps(apps, person_id):
    trainers = apps.get_model("catalogue", "Trainer").objects.filter(person=person_id, in_use=False)
    for pk in trainers.values_list("pk", flat=True):
        entry = {
            "model": "catalogue.trainer",
            "pk": pk,
            "before": {"in_use": True},
            "after": {"in_use": False},
        }
        yield {"involvement": "trainer", "row_id": pk, "outcome": "end", "journal": [entry]}


def create_event(apps, pk, owner_id, on, reason, data):
    """Create the event of the person `pk` on the record `owner_id`: theirs, or one that absorbed them."""
    entries = apps.get_model("core", "AuditEntry").objects.filter(action="people.gone", object_id=str(pk))
    logged = entries.order_by("pk").values("timestamp", "user").last() or {}
    recorded_at = logged.get("timestamp") or timezone.make_aware(datetime.combine(on, time(12)))
    events = apps.get_model("life_events", "LifeEvent").objects
    event = events.create(
        kind="death" if reason == "died" else "retirement",
        on=on,
        person_id=owner_id,
        state="done",
        # The audit log keeps the key of a deleted account.
        created_by=apps.get_model("people", "User").objects.filter(pk=logged.get("user")).first(),
    )
    events.filter(pk=event.pk).update(created_at=recorded_at)
    steps = list(iter_steps(apps, pk, on, reason, data))
    if data.get("teaching"):
        steps += iter_trainer_steps(apps, owner_id)
    model = apps.get_model("life_events", "Step")
    model.objects.bulk_create(
        model(event=event, state="done", applied_at=recorded_at, **step) for step in steps
    )
    return event


def convert_merged_people(apps, people):
    """Give its event to each departed record that a merge absorbed, which an undo of the merge returns."""
    merges = apps.get_model("merging", "Merge").objects.filter(
        content_type__app_label="people", content_type__model="person", undone_at=None
    )
    merges = list(merges.order_by("pk"))
    survivor_ids = {merge.absorbed_id: merge.survivor_id for merge in merges}
    event_ids = {}
    for merge in merges:
        owner_id = merge.survivor_id
        while owner_id in survivor_ids:
            owner_id = survivor_ids[owner_id]
        moved_ids = event_ids.pop(merge.absorbed_id, [])
        entries = (merge.journal or {}).get("entries", [])
        dropped = ("drop", PERSON, merge.absorbed_id)
        for entry in entries:
            before = entry.get("before") or {}
            is_absorbed = (entry["action"], entry["model"], entry["pk"]) == dropped
            if is_absorbed and before.get("departed_on") and people.filter(pk=owner_id).exists():
                on = date.fromisoformat(before["departed_on"])
                data = before.pop(COLUMN, None) or {}
                event = create_event(apps, merge.absorbed_id, owner_id, on, before["departure_reason"], data)
                moved_ids.append(event.pk)
        event_ids.setdefault(merge.survivor_id, []).extend(moved_ids)
        if entries and moved_ids:
            # An undo reads the entries backwards, and the record must be back before its events.
            before = {"person_id": merge.absorbed_id}
            entries[:0] = [
                {"action": "change", "model": "life_events.lifeevent", "pk": pk, "before": before}
                for pk in moved_ids
            ]
            merge.save(update_fields=["journal"])


def convert_departures(apps, schema_editor):
    people = apps.get_model("people", "Person").objects.exclude(source=ERASED)
    convert_merged_people(apps, people)
    steps = apps.get_model("life_events", "Step").objects.filter(
        involvement="", outcome="depart", state="done"
    )
    departed = people.filter(departed_on__isnull=False).exclude(pk__in=steps.values("row_id"))
    for pk, on, reason, data in list(departed.values_list("pk", "departed_on", "departure_reason", COLUMN)):
        create_event(apps, pk, pk, on, reason, data or {})


class Migration(migrations.Migration):
    dependencies = [
        ("people", "0007_baseline"),
        ("catalogue", "0009_baseline"),
        ("core", "0004_baseline"),
        ("governance", "0027_baseline"),
        ("groups", "0013_baseline"),
        ("life_events", "0001_initial"),
        ("membership", "0011_baseline"),
        ("merging", "0002_baseline"),
    ]

    operations = [migrations.RunPython(convert_departures, migrations.RunPython.noop)]
