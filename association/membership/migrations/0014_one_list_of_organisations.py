"""Turn the saved lists of memberships and organisations into questions, and two reports into lists."""

import json
import re
import unicodedata
from datetime import date

from django.db import migrations
from django.db.models import Q, TextField
from django.db.models.fields.json import KeyTextTransform
from django.db.models.functions import Cast

OPEN_STATUSES = {"candidate", "admitted", "active", "suspended"}
STATUSES_BY_SCOPE = {
    "members": ["active", "suspended"],
    "candidates": ["candidate", "admitted"],
    "former": ["refused", "resigned", "excluded", "dissolved", "merged"],
    "all": [],
}
PROBLEMS = {"has_email": "no_email", "is_affiliated": "no_post"}
#: The qualifiers of each choice of « Depuis un an ». Only trainings counted those of a member's sites.
ACTIVITIES = {"note": {"sites": ["ignored"]}, "email": {}, "meeting": {"sites": ["ignored"]}, "training": {}}
NO_VALUE = "(vide)"
MEMBERSHIP_COLUMNS = {
    "organisation": "display_name",
    "college_short_name": "college",
    "status_on": "membership_status",
    "lacking": "elements-manquants",
    "titulaire": "representant",
    "email": "e-mail",
    "unpaid": "reste-du",
    "commune": "town",
    "departement": "department_id",
}
ORGANISATION_COLUMNS = {
    "adresse-e-mail": "adresse-e-mail-de-lorganisation",
    "telephone": "telephone-de-lorganisation",
}
ORDERINGS = {"organisation": "display_name", "status_on": "membership_status"}
MAX_NAME_LENGTH = 120
MAX_TEXT_LENGTH = 200


def has(code, **where):
    return {"is": code, "where": where} if where else {"is": code}


def lacks(code, **where):
    return {"is": code, "not": True} | has(code, **where)


def now(condition):
    return condition | {"now": True}


def field(code, values):
    return has(code, **{code: values})


SITE_ALONE = [field("kind", ["site"]), lacks("legal_entity")]
MEMBERSHIP_CHOICES = {
    "member": [now(has("membership", status=["active"]))],
    "open": [now(has("membership", status=["candidate", "admitted"]))],
    "none": [now(lacks("membership"))],
}
TEAM_LISTS = {
    "Établissements autorisés non adhérents": {
        "question": [
            has("authorised"),
            field("state", ["open"]),
            has("in_region"),
            now(lacks("membership", status=["active"])),
        ],
        "columns": [
            "display_name",
            "town",
            "telephone-de-lorganisation",
            "adresse-e-mail-de-lorganisation",
            "entite-juridique-adherente",
        ],
        "ordering": ["department"],
    },
    "Membres sans personne formée": {
        "question": [
            now(has("membership", status=["active"])),
            lacks("certificate", kind=["training", "meeting", "tools", "practice", "dpc"]) | {"months": 24},
        ],
        "columns": ["display_name", "town", "derniere-formation"],
    },
}


def dump(conditions):
    return [json.dumps(conditions, ensure_ascii=False, separators=(",", ":"))]


def take_choice(parameters, name, conditions_by_value):
    """Return the conditions of a filter. A value that it refused stays, so that the list is still empty."""
    value = parameters.get(name, [None])[-1]
    if value not in conditions_by_value:
        return []
    del parameters[name]
    return conditions_by_value[value]


def take_fields(parameters, *names):
    return [field(name, parameters.pop(name)) for name in names if name in parameters]


def take_membership(parameters):
    """Return the condition for the scope, the statuses and the missing requirement of a list of members."""
    is_unscoped = parameters.keys() & {"q", "unpaid", "missing"}
    parameters.setdefault("scope", ["all" if is_unscoped else "members"])
    statuses = take_choice(parameters, "scope", STATUSES_BY_SCOPE)
    statuses = parameters.pop("status", statuses)
    where = {"status": statuses, "missing": parameters.pop("missing", [])[-1:]}
    condition = has("membership", **{code: values for code, values in where.items() if values})
    return now(condition) if statuses and set(statuses) <= OPEN_STATUSES else condition


def take_member_filters(parameters, reads_ledger):
    debt = now(has("invoice")) if reads_ledger else has("due", state=["unpaid"])
    problems = {name: [now(has("representative", problem=[code]))] for name, code in PROBLEMS.items()}
    absences = {code: [lacks(code, **where) | {"months": 12}] for code, where in ACTIVITIES.items()}
    return [
        take_membership(parameters),
        *take_fields(parameters, "college", "department", "type"),
        *take_choice(parameters, "unpaid", {"yes": [debt]}),
        *take_choice(parameters, "inactive", absences),
        *take_choice(parameters, "no_holder", {"yes": [now(lacks("representative", kind=["holder"]))]}),
        *take_choice(parameters, "problem", problems),
        *take_choice(parameters, "alone", {"yes": SITE_ALONE}),
    ]


def take_organisation_filters(parameters):
    conditions = [
        *take_choice(parameters, "membership", MEMBERSHIP_CHOICES),
        *take_fields(parameters, "kind", "type", "department"),
        *take_choice(parameters, "without_parent", {"yes": SITE_ALONE}),
        *take_choice(parameters, "without_position", {"yes": [lacks("map_position")]}),
    ]
    if "sector" in parameters:
        conditions.append(match_or_lack("sector", parameters.pop("sector"), "unknown"))
    return conditions


def match_or_lack(code, values, no_value):
    """Return the condition for some choices of a field, of which `no_value` meant that it is empty."""
    known = [value for value in values if value != no_value]
    if known == values:
        return field(code, values)
    return {"any": [field(code, known), lacks(code)]} if known else lacks(code)


def convert_bound(text):
    """Write a date or a number as a question does. What is neither makes the question say so."""
    for pattern in ("%d/%m/%Y", "%d/%m/%y"):
        try:
            return date.strptime(text.strip(), pattern).isoformat()
        except ValueError:
            continue
    return "".join(text.split()).replace(",", ".")


def fold(text):
    letters = unicodedata.normalize("NFKD", text.casefold().replace("œ", "oe").replace("æ", "ae"))
    return "".join(letter for letter in letters if not unicodedata.combining(letter))


def convert_text(key, text, organisations):
    """Ask for the words of a text. If they find more than it did as one string, name what it found."""
    rows = organisations.annotate(value=Cast(KeyTextTransform(key, "custom_values"), TextField()))
    stored = rows.exclude(value=None).order_by().values_list("value", flat=True).distinct()
    found_before = set(stored.filter(value__icontains=text))
    words = fold(text).split()
    found_now = {value for value in stored if all(word in fold(value) for word in words)}
    if found_now == found_before and len(text) <= MAX_TEXT_LENGTH:
        return field(key, [text])
    return has(key, equals=sorted(found_before) or [text])


def take_text_filters(parameters, apps):
    organisations = apps.get_model("organisations", "Organisation").objects.all()
    definitions = apps.get_model("custom_fields", "CustomField").objects
    conditions = []
    for definition in definitions.filter(target="organisations.organisation", kind="text").order_by("pk"):
        key = f"custom_{definition.pk}"
        if text := parameters.pop(key, [""])[-1].strip():
            conditions.append(convert_text(key, text, organisations))
    return conditions


def take_custom_filters(parameters):
    conditions = [field("tag", parameters.pop("tags"))] if "tags" in parameters else []
    matches = filter(None, (re.fullmatch(r"(custom_\d+)(_min|_max)?", name) for name in parameters))
    for key in dict.fromkeys([match[1] for match in matches]):
        if key in parameters:
            conditions.append(match_or_lack(key, parameters.pop(key), NO_VALUE))
        bounds = [convert_bound(parameters.pop(f"{key}_{end}", [""])[-1]) for end in ("min", "max")]
        if any(bounds):
            conditions.append(field(key, bounds))
    return conditions


def convert_display(parameters, columns):
    if "columns" in parameters:
        parameters["columns"] = [columns.get(name, name) for name in parameters["columns"]]
    if "ordering" in parameters:
        name = parameters["ordering"][-1]
        sign = "-" if name.startswith("-") else ""
        name = name.removeprefix("-")
        parameters["ordering"] = [sign + ORDERINGS.get(name, name)]


def can_read_ledger(saved_list):
    """Return whether « Impayés » meant every invoice for the owner of a list, or only the dues."""
    name = "audit_invoice"
    holds = Q(is_superuser=True) | Q(groups__permissions__codename=name) | Q(user_permissions__codename=name)
    users = type(saved_list)._meta.get_field("user").related_model._default_manager
    return users.filter(holds, pk=saved_list.user_id).exists()


def find_free_name(lists, saved_list):
    taken = set(
        lists.filter(list_name="organisation", user=saved_list.user_id).values_list("name", flat=True)
    )
    name = saved_list.name
    rank = 0
    while name in taken:
        rank += 1
        suffix = " (adhésions)" if rank == 1 else f" (adhésions {rank})"
        name = saved_list.name[: MAX_NAME_LENGTH - len(suffix)] + suffix
    return name


def convert_saved_lists(apps, schema_editor):
    """A parameter that is left is no filter of the list, which then shows no row and names it."""
    lists = apps.get_model("backoffice", "SavedList").objects
    old_lists = lists.filter(list_name__in=["membership", "organisation"]).exclude(
        parameters__has_key="question"
    )
    for saved_list in list(old_lists.order_by("pk")):
        parameters = {
            name: [value for value in values if value]
            for name, values in saved_list.parameters.items()
            if any(values)
        }
        if saved_list.list_name == "membership":
            conditions = take_member_filters(parameters, can_read_ledger(saved_list))
            convert_display(parameters, MEMBERSHIP_COLUMNS)
            saved_list.name = find_free_name(lists, saved_list)
        else:
            conditions = take_organisation_filters(parameters)
            convert_display(parameters, ORGANISATION_COLUMNS)
        conditions += take_text_filters(parameters, apps)
        conditions += take_custom_filters(parameters)
        saved_list.list_name = "organisation"
        saved_list.parameters = {"question": dump(conditions), **parameters}
        saved_list.save(update_fields=["list_name", "name", "parameters"])


def add_team_lists(apps, schema_editor):
    lists = apps.get_model("backoffice", "SavedList").objects
    for name, parameters in TEAM_LISTS.items():
        defaults = {"parameters": parameters | {"question": dump(parameters["question"])}}
        lists.get_or_create(user=None, list_name="organisation", name=name, defaults=defaults)


class Migration(migrations.Migration):
    dependencies = [
        ("backoffice", "0004_saved_lists"),
        ("custom_fields", "0003_baseline"),
        ("membership", "0013_departures_as_life_events"),
    ]

    operations = [
        migrations.RunPython(convert_saved_lists, migrations.RunPython.noop),
        migrations.RunPython(add_team_lists, migrations.RunPython.noop),
    ]
