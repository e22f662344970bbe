"""What still names somebody once they are erased: every text of the database is read, one query per table.

What each table does at an erasure is declared by its app; what somebody typed where nobody thought of it is
not. It is shown to staff, who settle it.
"""

import re
from contextlib import suppress
from dataclasses import dataclass, replace
from html import unescape
from urllib.parse import unquote

from django.apps import apps
from django.db.models import CharField, FileField, IntegerField, JSONField, TextField
from django.db.models.functions import Cast
from wagtail.fields import StreamField

from association.people.models import Person
from association.privacy.services.other_names import former_telephones
from cms.backup.excluded_data import emptied
from cms.privacy.handling import Erasure, handlings
from cms.privacy.mentions import FEW_ROWS, Mentions, folded, json_in

TEXTS = (CharField, TextField, FileField, JSONField, StreamField)
#: Rows told of each table: once the name is gone, nobody can look for the others.
SHOWN = 200


@dataclass(frozen=True)
class Leftover:
    """Rows of one table that still name the person. reason: why the table is kept, if it is by rule."""

    model: type
    fields: list
    number: int
    rows: list
    reason: str


def numbers_of(person):
    """The telephones a person has or had, as people write them, but those of others too (a switchboard)."""
    if person is None:
        return ()
    numbers = {person.phone, *former_telephones(person.pk)} - {""}
    others = Person.objects.filter(phone__in=numbers).exclude(pk=person.pk)
    numbers -= set(others.values_list("phone", flat=True))
    return ways_of_writing(numbers)


def ways_of_writing(numbers):
    """A set of telephones (« 06 11 22 33 44 »), as people write them."""
    ways = numbers | {re.sub("^0", start, number) for number in numbers for start in ("+33 ", "+33 (0)")}
    return tuple({one.replace(" ", mark) for one in ways for mark in (" ", "", ".", "-", "\u00a0")})


def leftovers_of(subject, numbers=()):
    """What names a subject: {table: {"fields": names, "number": how many rows, "keys": of the first ones}}.

    Nothing in it says the name: it is kept with the request, and read with told().
    """
    mentions, found = Mentions(replace(subject, phones=numbers), only_searched=True), {}
    if mentions.pattern is None:
        return found
    for model in apps.get_models():
        fields = [
            one for one in model._meta.local_concrete_fields if isinstance(one, TEXTS) and not one.choices
        ]
        if not fields or model._meta.proxy or not model._meta.managed or _holds_secrets(model):
            continue
        keys, named = [], set()
        for key, *texts in _suspected(model, fields, mentions):
            if mentions.found_in(*texts, apart=True):
                keys.append(key)
                # The first and the last name may stand in two columns: those with a part of them are told.
                named |= {
                    one.name for one, text in zip(fields, texts, strict=True) if _hinted(text, mentions)
                }
        if keys:
            names = [one.name for one in fields if one.name in named]
            shown = keys[:SHOWN] if _may_point_at_rows(model) else []
            found[model._meta.label] = {"fields": names, "number": len(keys), "keys": shown}
    return found


def joined(found, more):
    """Two results of leftovers_of() as one. Where rows are not told, their number is the greater one."""
    both = found | more
    for label in found.keys() & more.keys():
        one, other = found[label], more[label]
        keys = sorted({*one["keys"], *other["keys"]})
        both[label] = {
            "fields": list(dict.fromkeys(one["fields"] + other["fields"])),
            "number": max(len(keys), one["number"], other["number"]),
            "keys": keys,
        }
    return both


def _holds_secrets(model):
    """Sessions and second factors: nobody writes there, and staff choose the words that are looked for."""
    return model._meta.db_table in (*emptied, "mfa_authenticator")


def _may_point_at_rows(model):
    """Whether more than a number of rows may be told. Not of a confidential table, nor where a key is more
    than a serial number: it may open something."""
    key = model._meta.pk
    while key.is_relation:
        key = key.target_field
    is_confidential = any(one.confidential for one in handlings() if one.model_class is model)
    return isinstance(key, IntegerField) and not is_confidential


def _suspected(model, fields, mentions):
    """(key, texts) of the rows that hold a part of a name: the database narrows, the caller decides."""
    columns = {f"text_{number}": Cast(field.name, TextField()) for number, field in enumerate(fields)}
    named = model._base_manager.annotate(**columns).filter(mentions.hinted(columns))
    rows = named.order_by("pk").values_list("pk", *columns)
    for key, *texts in rows.iterator(chunk_size=FEW_ROWS):
        yield key, *map(_read, texts)


def _hinted(text, mentions):
    plain = folded(str(text))
    return any(folded(hint) in plain for hint in mentions.hints)


def _read(text):
    """A text as it reads: JSON, the address of a page and HTML have their accents written in code."""
    # Between brackets, a column of JSON that holds one text is read too.
    inside = json_in(f"[{text}]") if text and text[0] in '[{"' else None
    read = text if inside is None else inside
    if not text or not ("%" in text or "&" in text):
        return read
    decoded = unquote(text)
    with suppress(ValueError):  # a character whose number has thousands of figures
        decoded = unescape(decoded)
    return [read, decoded]


def told(found):
    """What leftovers_of() kept, as a list of Leftover: what staff have to settle comes first."""
    kept = {one.model_class: one.reason for one in handlings() if one.erasure == Erasure.KEEP}
    lines = []
    for label, one in found.items():
        model = apps.get_model(label)
        fields = [str(model._meta.get_field(name).verbose_name) for name in one["fields"]]
        keys = one["keys"] if _may_point_at_rows(model) else []
        rows = list(model._base_manager.filter(pk__in=keys).order_by("pk"))
        lines.append(Leftover(model, fields, one["number"], rows, kept.get(model, "")))
    return sorted(lines, key=lambda line: bool(line.reason))
