"""Give each board the former values that its accepted changes tell."""

from django.db import migrations
from django.db.models import Q


def find_sites(apps, labels):
    sites = apps.get_model("organisations", "TumourSite").objects.all()
    return [site for site in sites if f", {site.label}, " in f", {labels}, "]


def find_organisation_id(apps, name):
    """Return the organisation that a change names, unless it was renamed or has a namesake."""
    organisations = apps.get_model("organisations", "Organisation").objects
    keys = organisations.filter(Q(display_name=name) | Q(display_name="", name=name)).values_list(
        "pk", flat=True
    )
    return keys[0] if len(keys) == 1 else None


def redirect_merge_journals(apps, former_ids):
    """Let the undoing of a merge give a former 3C back to its new row."""
    for merge in apps.get_model("merging", "Merge").objects.filter(journal__has_key="row_hashes"):
        entries = []
        for entry in merge.journal["entries"]:
            if entry["model"] != "care.change" or "former_centre_id" not in entry.get("before", {}):
                entries.append(entry)
            elif entry["pk"] in former_ids:
                before = {"organisation_id": entry["before"]["former_centre_id"]}
                entries.append(
                    entry | {"model": "care.formervalue", "pk": former_ids[entry["pk"]], "before": before}
                )
        if entries != merge.journal["entries"]:
            merge.journal["entries"] = entries
            merge.save(update_fields=["journal"])


def carry_former_values_over(apps, schema_editor):
    former_values = apps.get_model("care", "FormerValue").objects
    changes = apps.get_model("care", "Change").objects.filter(
        entry__directory="tumorboard",
        field__in=("sites", "organisation", "centre"),
        state="accepted",
        decided_on__isnull=False,
    )
    former_ids = {}
    for change in changes.order_by("decided_on", "pk"):
        sites = find_sites(apps, change.before) if change.field == "sites" else []
        organisation_id = change.former_centre_id
        if change.field == "organisation":
            organisation_id = find_organisation_id(apps, change.before)
        if not (sites or organisation_id):
            continue
        former, is_new = former_values.get_or_create(
            board_id=change.entry_id,
            field=change.field,
            end_on=change.decided_on,
            defaults={"organisation_id": organisation_id},
        )
        if is_new:
            former.sites.set(sites)
            former_ids[change.pk] = former.pk
    redirect_merge_journals(apps, former_ids)


class Migration(migrations.Migration):
    dependencies = [("care", "0016_former_values"), ("merging", "0002_baseline")]

    operations = [migrations.RunPython(carry_former_values_over, migrations.RunPython.noop)]
