"""Turn each segment into a saved list of the team that gives the same recipients.

A segment had lines such as {"join": "and", "is": "specialty", "of": ["12"]}. "or" started another group of
lines, and "except" left people out of all the groups.
"""

import json
from itertools import count

from django.db import migrations

MAX_NAME_LENGTH = 120
CONTACT_KINDS = ("reader", "press", "partner", "other")
#: What each criterion became: its condition, and the qualifier that takes its values.
CONDITIONS = {
    "group": (
        {"is": "group", "now": True, "where": {"role": ["expert", "lead", "member", "patient"]}},
        "group",
    ),
    "led_group": ({"is": "group", "now": True, "where": {"role": ["lead"]}}, "group"),
    "group_role": ({"is": "group", "now": True}, "role"),
    "body": ({"is": "seat", "now": True}, "body"),
    "course": ({"is": "training", "where": {"outcome": ["attended"]}}, "course"),
    # A segment kept whoever had since refused all newsletters, unlike the condition "subscription".
    "letter": ({"is": "subscription_choice", "where": {"choice": ["last_subscribed"]}}, "newsletter"),
    "consent": ({"is": "consent", "now": True, "where": {"answer": ["given"]}}, "purpose"),
    "person_tag": ({"is": "tag"}, "tag"),
    "organisation_tag": ({"is": "tag"}, "tag"),
}


def convert_line(line, fields):
    """Return the condition of a line. One that names something deleted still does, and so matches nobody."""
    code = line["is"]
    condition, qualifier = CONDITIONS.get(code, ({"is": code}, code))
    field = fields.get(code)
    if field and field.kind in ("text", "number", "date"):
        qualifier = "equals"
    condition = condition | {"where": {qualifier: line["of"], **condition.get("where", {})}}
    if code == "organisation_tag" or (field and field.target == "organisations.organisation"):
        return {"is": "post", "now": True, "that": [condition]}
    return condition


def convert_lines(lines, fields):
    alternatives = []
    exclusions = []
    for line in lines:
        condition = convert_line(line, fields)
        if line["join"] == "except":
            exclusions.append(condition | {"not": True})
        elif line["join"] == "or" or not alternatives:
            alternatives.append([condition])
        else:
            alternatives[-1].append(condition)
    if not lines:
        return {"any": []}
    if len(alternatives) > 1:
        return [{"any": [parts[0] if len(parts) == 1 else parts for parts in alternatives]}, *exclusions]
    return [*(alternatives[0] if alternatives else []), *exclusions]


def build_parameters(segment, fields):
    question = convert_lines(segment.lines, fields)
    parameters = {"question": [json.dumps(question, ensure_ascii=False, separators=(",", ":"))]}
    # A segment ignored a deleted tag of contacts, whereas a list would refuse it.
    if contacts := [value for value in segment.contacts if value in CONTACT_KINDS or value in fields]:
        parameters["contacts"] = contacts
    return parameters


def find_free_name(name, team_lists):
    candidate = name
    numbers = count(2)
    while team_lists.filter(name=candidate).exists():
        suffix = f" ({next(numbers)})"
        candidate = name[: MAX_NAME_LENGTH - len(suffix)] + suffix
    return candidate


def convert_segments(apps, schema_editor):
    SavedList = apps.get_model("backoffice", "SavedList")
    team_lists = SavedList.objects.filter(user=None, list_name="person")
    fields = {
        f"custom_{field.pk}": field for field in apps.get_model("custom_fields", "CustomField").objects.all()
    }
    list_ids = {}
    for segment in apps.get_model("audiences", "Segment").objects.order_by("pk"):
        saved_list = SavedList.objects.create(
            list_name="person",
            name=find_free_name(segment.name, team_lists),
            parameters=build_parameters(segment, fields),
            changed_by_id=segment.changed_by_id,
        )
        SavedList.objects.filter(pk=saved_list.pk).update(updated_at=segment.updated_at)
        list_ids[str(segment.pk)] = saved_list.pk
    if list_ids:
        convert_campaigns(apps, list_ids)
        convert_drafts(apps, list_ids)
        convert_log(apps, list_ids)


def convert_campaigns(apps, list_ids):
    CampaignList = apps.get_model("sending", "CampaignList")
    rows = apps.get_model("sending", "Campaign").segments.through.objects.order_by("segment__name")
    CampaignList.objects.bulk_create(
        CampaignList(campaign_id=campaign_id, saved_list_id=list_ids[str(segment_id)], name=name)
        for campaign_id, segment_id, name in rows.values_list("campaign", "segment", "segment__name")
    )


def convert_choices(choices, list_ids):
    """Rewrite the boxes that were ticked in a draft. "0" stands for a deleted list."""
    recipients = [str(list_ids.get(key, 0)) if key.isdecimal() else key for key in choices["recipients"]]
    return choices | {"recipients": recipients, "excluded": []}


def convert_drafts(apps, list_ids):
    issues = apps.get_model("issues", "IssuePage").objects
    for pk, choices in list(issues.values_list("pk", "sending_choices")):
        if choices:
            issues.filter(pk=pk).update(sending_choices=convert_choices(choices, list_ids))
    revisions = apps.get_model("wagtailcore", "Revision").objects
    of_issues = revisions.filter(content_type__app_label="issues", content_type__model="issuepage")
    for pk in list(of_issues.values_list("pk", flat=True)):
        content = revisions.values_list("content", flat=True).get(pk=pk)
        if choices := content.get("sending_choices"):
            content["sending_choices"] = convert_choices(choices, list_ids)
            revisions.filter(pk=pk).update(content=content)


def convert_log(apps, list_ids):
    entries = apps.get_model("core", "AuditEntry")._base_manager.filter(
        content_type__app_label="audiences", content_type__model="segment"
    )
    content_types = apps.get_model("contenttypes", "ContentType").objects
    list_type, _ = content_types.get_or_create(app_label="backoffice", model="savedlist")
    for segment_id, list_id in list_ids.items():
        entries.filter(object_id=segment_id).update(content_type=list_type, object_id=str(list_id))


class Migration(migrations.Migration):
    dependencies = [
        ("audiences", "0008_baseline"),
        ("contenttypes", "0002_remove_content_type_name"),
        ("core", "0004_baseline"),
        ("custom_fields", "0003_baseline"),
        ("issues", "0005_baseline"),
        ("sending", "0006_campaign_saved_lists"),
    ]

    operations = [migrations.RunPython(convert_segments)]
