"""The search for mentions of a person that remain after their erasure.

Each app declares how its tables are erased, but a name may have been typed where nobody expected it. Every
non-secret text column is therefore searched, with one query per table, and staff review the results.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from html import unescape
from typing import TYPE_CHECKING, cast
from urllib.parse import unquote

from django.apps import apps
from django.db.models import (
    Case,
    CharField,
    Expression,
    Field,
    FileField,
    ForeignKey,
    IntegerField,
    JSONField,
    Model,
    TextField,
    When,
)
from django.db.models.functions import Cast
from wagtail.fields import StreamField

from association.people.models import Person
from association.privacy.services.former_identifiers import get_former_phone_numbers
from cms.core.removed_models import get_field_names
from cms.mail.models import Message
from cms.ops.backup.excluded_data import excluded_tables
from cms.privacy.mentions import SEARCH_CHUNK_SIZE, Mentions, fold_characters, parse_embedded_json
from cms.privacy.table_policies import Erasure, get_table_policies

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


TEXT_FIELD_TYPES = (CharField, TextField, FileField, JSONField, StreamField)
SECRET_TABLES = ("mfa_authenticator", "governance_secretvote")
SECRET_COLUMNS = ("password", "key_hash", "address_hash")
#: The number of row keys stored per table. It is high because the search cannot be repeated once the name is
#: erased.
MAX_REPORTED_ROWS = 200
DISMISSED_REASON = "Relu et classé"


@dataclass(frozen=True)
class RemainingMention:
    """The rows of one table that still mention the person.

    Attributes:
        fields: The verbose names of the matching fields.
        number: The number of matching rows, which may be more than `rows` lists.
        reason: Why its rows stay, by the table's policy or by a decision of staff, or "".
        is_still_found: Whether the latest search matched this table, and not only an earlier one.
    """

    model: type[Model]
    fields: list[str]
    number: int
    rows: list[Model]
    reason: str
    is_still_found: bool


def get_phone_search_terms(person: Person | None) -> tuple[str, ...]:
    """Return every notation of the person's current and former phone numbers.

    A number that another person also has, such as a switchboard's, is omitted.
    """
    if person is None:
        return ()
    numbers = {person.phone, *get_former_phone_numbers(person.pk)} - {""}
    others = Person.objects.filter(phone__in=numbers).exclude(pk=person.pk)
    numbers -= set(others.values_list("phone", flat=True))
    return get_phone_notations(numbers)


def get_phone_notations(numbers: set[str]) -> tuple[str, ...]:
    """Return the usual notations of phone numbers given in the form « 06 11 22 33 44 »."""
    variants = set(numbers)
    for prefix in ("+33 ", "+33 (0)"):
        variants |= {re.sub("^0", prefix, number) for number in numbers}
    notations = set()
    for separator in (" ", "", ".", "-", "\u00a0"):
        notations |= {variant.replace(" ", separator) for variant in variants}
    return tuple(notations)


def find_remaining_mentions(subject: Subject, numbers: tuple[str, ...] = ()) -> dict[str, dict]:
    """Search every table for mentions of the subject or of the phone numbers.

    Returns:
        {model label: {"fields": field names, "number": row count, "keys": the first primary keys}}. It does
        not contain the name, so it can be stored on the request. `load_remaining_mentions` reads it.
    """
    mentions = Mentions(replace(subject, phones=numbers), is_search_only=True)
    results: dict[str, dict] = {}
    if mentions.pattern is None:
        return results
    for model in apps.get_models():
        fields = _get_searchable_fields(model)
        if not fields:
            continue
        keys = []
        matching_fields = set()
        for key, *texts in _iter_candidate_rows(model, fields, mentions):
            if mentions.occurs_in(*texts, match_split_names=True):
                keys.append(key)
                # The first and last names may be in two columns, so every column that contains a part is
                # reported.
                matching_fields |= {
                    field.name
                    for field, text in zip(fields, texts, strict=True)
                    if _contains_search_hint(text, mentions)
                }
        if keys:
            names = [field.name for field in fields if field.name in matching_fields]
            reported_keys = keys[:MAX_REPORTED_ROWS] if _can_report_primary_keys(model) else []
            results[model._meta.label] = {"fields": names, "number": len(keys), "keys": reported_keys}
    return results


def merge_search_results(first: dict[str, dict], second: dict[str, dict]) -> dict[str, dict]:
    """Merge two results of `find_remaining_mentions`. Where keys are not listed, the larger count is kept.

    A table that only the first has is kept, with "is_still_found": False. It may have been corrected, or the
    second search may have had another spelling. No search settles the files that none reads.
    """
    merged = {label: entry | {"is_still_found": "is_unread" in entry} for label, entry in first.items()}
    merged |= second
    for label in first.keys() & second.keys():
        first_entry = first[label]
        second_entry = second[label]
        keys = sorted({*first_entry["keys"], *second_entry["keys"]})
        merged[label] = {
            "fields": list(dict.fromkeys(first_entry["fields"] + second_entry["fields"])),
            "number": max(len(keys), first_entry["number"], second_entry["number"]),
            "keys": keys,
        }
        if "is_unread" in first_entry:
            merged[label]["is_unread"] = True
    return merged


def _get_searchable_fields(model: type[Model]) -> list[Field]:
    """Return the model's text fields, except the secret or confidential ones.

    Staff choose the search terms, so they could otherwise guess a secret character by character.
    """
    meta = model._meta
    policies = [item for item in get_table_policies() if item.model_class is model]
    if meta.proxy or not meta.managed or meta.db_table in (*excluded_tables, *SECRET_TABLES):
        return []
    if any(item.is_confidential for item in policies):
        return []
    texts = [
        item for item in meta.local_concrete_fields if isinstance(item, TEXT_FIELD_TYPES) and not item.choices
    ]
    return [item for item in texts if item.name not in SECRET_COLUMNS]


def _can_report_primary_keys(model: type[Model]) -> bool:
    """Return whether the model's primary keys are integers. Any other key might be an access token."""
    key = model._meta.pk
    while isinstance(key, ForeignKey):
        key = key.target_field
    return isinstance(key, IntegerField)


def _get_text_expression(field: Field) -> Expression:
    """Cast a column to text. The content of a secret e-mail, which holds a link until it is sent, is NULL."""
    text = Cast(field.name, TextField())
    if field.model is Message and field.name in ("text", "html", "headers"):
        return Case(When(is_secret=False, then=text))
    return text


def _iter_candidate_rows(model: type[Model], fields: list[Field], mentions: Mentions) -> Iterator[tuple]:
    """Yield (primary key, *texts) for the rows that contain part of a name, for the caller to check."""
    columns = {f"text_{number}": _get_text_expression(field) for number, field in enumerate(fields)}
    candidates = model._base_manager.annotate(**columns).filter(mentions.get_candidate_filter(columns))
    rows = candidates.order_by("pk").values_list("pk", *columns)
    for key, *texts in rows.iterator(chunk_size=SEARCH_CHUNK_SIZE):
        yield key, *map(_decode_text, texts)


def _contains_search_hint(text: object, mentions: Mentions) -> bool:
    plain = fold_characters(str(text))
    return any(fold_characters(hint) in plain for hint in mentions.hints)


def _decode_text(text: str | None) -> object:
    """Decode a column's JSON, percent-encoding and HTML entities, which may all escape accents."""
    # The brackets let a JSON column that holds a single string be parsed too.
    parsed = parse_embedded_json(f"[{text}]") if text and text[0] in '[{"' else None
    value = text if parsed is None else parsed
    if not text or not ("%" in text or "&" in text):
        return value
    decoded = unquote(text)
    with suppress(ValueError):  # A character reference may have thousands of digits.
        decoded = unescape(decoded)
    return [value, decoded]


def _get_keep_reasons() -> dict[type[Model], str]:
    return {
        entry.model_class: entry.reason for entry in get_table_policies() if entry.erasure == Erasure.KEEP
    }


def _iter_listed_tables(results: dict[str, dict]) -> Iterator[tuple[type[Model], list[str], dict]]:
    """Yield the model, the field names and the entry of each table of a result that staff are shown."""
    for label, entry in results.items():
        # An upgrade may have removed the table or the columns, and the mentions with them.
        names = [name for name in entry["fields"] if name in get_field_names(label)]
        # Wagtail's index only repeats rows that are listed themselves, and staff cannot correct it.
        if names and not label.startswith("wagtailsearch."):
            yield apps.get_model(label), names, entry


def has_mentions_to_correct(results: dict[str, dict] | None) -> bool:
    """Tell whether a result has a table that is neither kept on purpose, settled nor dismissed by staff."""
    keep_reasons = _get_keep_reasons()
    return any(
        entry.get("is_still_found", True) and not (entry.get("is_dismissed") or keep_reasons.get(model))
        for model, _, entry in _iter_listed_tables(results or {})
    )


def load_remaining_mentions(results: dict[str, dict]) -> list[RemainingMention]:
    """Load the rows of a result of `find_remaining_mentions`. Tables that staff must correct come first."""
    keep_reasons = _get_keep_reasons()
    lines = []
    for model, names, entry in _iter_listed_tables(results):
        fields = [str(cast(Field, model._meta.get_field(name)).verbose_name) for name in names]
        keys = entry["keys"] if _can_report_primary_keys(model) else []
        rows = list(model._base_manager.filter(pk__in=keys).order_by("pk"))
        reason = keep_reasons.get(model, "")
        if entry.get("is_dismissed") and not reason:
            reason = DISMISSED_REASON
        is_still_found = entry.get("is_still_found", True)
        lines.append(RemainingMention(model, fields, entry["number"], rows, reason, is_still_found))
    return sorted(lines, key=lambda line: bool(line.reason))
