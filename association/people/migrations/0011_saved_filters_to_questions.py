"""Turn the filters of the saved lists of people into the conditions of a question.

A parameter that has no equivalent stays as it is, so that its list shows nobody and names it.
"""

import json
import re
import unicodedata
from contextlib import suppress
from datetime import date

from django.db import migrations
from django.db.models import TextField
from django.db.models.fields.json import KeyTextTransform
from django.db.models.functions import Cast

NO_VALUE = "(vide)"
MAX_TEXT_LENGTH = 200
#: {parameter: criterion} for the filters that took several values, and for those that took one.
MULTIPLE_FILTERS = {"professions": "profession", "department": "department", "tags": "tag"}
SINGLE_FILTERS = {"family": "specialty_family", "organisation": "organisation"}
FIXED_FILTERS = {
    ("expert", "yes"): {"is": "expert"},
    ("account", "yes"): {"is": "account"},
    ("account", "no"): {"is": "account", "not": True},
    ("lacking", "email"): {"is": "email_address", "not": True},
    ("lacking", "affiliation"): {"is": "post", "not": True, "now": True},
    ("lacking", "recognition"): {"is": "to_confirm"},
}
COLUMNS = {"adresse-e-mail": "email", "telephone": "phone", "has_account": "compte"}


def where(code, values):
    return {"is": code, "where": {code: values}}


def pop_value(parameters, name):
    """Remove a parameter and return its last value, which is the one that its filter read."""
    *_, value = ["", *parameters.pop(name, [])]
    return value.strip()


def convert_filters(parameters):
    """Remove the standard filters from the parameters, and yield their conditions."""
    for name, code in MULTIPLE_FILTERS.items():
        if values := parameters.pop(name, None):
            yield where(code, values)
    for name, code in SINGLE_FILTERS.items():
        if value := pop_value(parameters, name):
            yield where(code, [value])
    for (name, value), condition in FIXED_FILTERS.items():
        if parameters.get(name, [])[-1:] == [value]:
            del parameters[name]
            yield condition


def fold(text):
    letters = unicodedata.normalize("NFKD", text.casefold().replace("œ", "oe").replace("æ", "ae"))
    return "".join(letter for letter in letters if not unicodedata.combining(letter))


def convert_text(key, text, people):
    """Ask for the words of a text. If they find more than it did as one string, name what it found."""
    rows = people.annotate(value=Cast(KeyTextTransform(key, "custom_values"), TextField()))
    stored = rows.exclude(value=None).order_by().values_list("value", flat=True).distinct()
    found_before = set(stored.filter(value__icontains=text))
    words = fold(text).split()
    found_now = {value for value in stored if all(word in fold(value) for word in words)}
    if found_now == found_before and len(text) <= MAX_TEXT_LENGTH:
        return where(key, [text])
    return {"is": key, "where": {"equals": sorted(found_before) or [text]}}


def convert_choices(key, values):
    codes = [value for value in values if value != NO_VALUE]
    has_no_value = {"is": key, "not": True}
    if not codes:
        return has_no_value
    return {"any": [where(key, codes), has_no_value]} if NO_VALUE in values else where(key, codes)


def convert_bound(kind, text):
    if kind == "number":
        return re.sub(r"\s", "", text).replace(",", ".")
    with suppress(ValueError):
        return date.strptime(text, "%d/%m/%Y").isoformat()
    return text


def convert_custom_filters(parameters, fields, people):
    """Remove the filters of custom fields from the parameters, and yield their conditions."""
    for field in fields:
        key = f"custom_{field.pk}"
        if field.kind in ("number", "date"):
            bounds = [pop_value(parameters, f"{key}_{end}") for end in ("min", "max")]
            if any(bounds):
                yield where(key, [convert_bound(field.kind, bound) for bound in bounds])
        elif field.kind == "text":
            if text := pop_value(parameters, key):
                yield convert_text(key, text, people)
        elif values := parameters.pop(key, None):
            yield convert_choices(key, values)


def convert_lists(apps, schema_editor):
    lists = apps.get_model("backoffice", "SavedList").objects.filter(list_name="person")
    people = apps.get_model("people", "Person").objects.all()
    definitions = apps.get_model("custom_fields", "CustomField").objects
    fields = definitions.filter(target="people.person").exclude(kind="tag").order_by("pk")
    for saved_list in lists.exclude(parameters__has_key="question"):
        parameters = saved_list.parameters
        conditions = [*convert_filters(parameters), *convert_custom_filters(parameters, fields, people)]
        if conditions:
            parameters["question"] = [json.dumps(conditions, ensure_ascii=False, separators=(",", ":"))]
        if "columns" in parameters:
            parameters["columns"] = [COLUMNS.get(name, name) for name in parameters["columns"]]
        lists.filter(pk=saved_list.pk).update(parameters=parameters)


class Migration(migrations.Migration):
    dependencies = [
        ("backoffice", "0004_saved_lists"),
        ("custom_fields", "0003_baseline"),
        ("people", "0010_address_given_at"),
    ]

    operations = [migrations.RunPython(convert_lists, migrations.RunPython.noop)]
