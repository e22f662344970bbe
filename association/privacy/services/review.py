"""The rows that staff sort before an extract or an erasure, and the passages that they read to decide."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date
from html import unescape
from typing import Any

from django.utils.html import strip_tags
from django.utils.text import capfirst

from association.privacy.services.export import get_export_value
from association.privacy.services.identities import Occurrence
from cms.privacy.mentions import Mentions, iter_strings
from cms.privacy.subjects import Subject
from cms.privacy.table_policies import TablePolicy, get_table_policies

PASSAGE_LABEL = "Passage"
#: A passage is the sentence of a mention, cut at this many characters on each side.
MAX_CONTEXT_LENGTH = 300
SENTENCE_END_PATTERN = re.compile(r"(?<!\bM)(?<!\b[DP]r)[.!?](?=\s)|\n")
BLOCK_END_PATTERN = re.compile(r"</(?:p|li|h\d|td|div)>")
URL_PATTERN = re.compile(r"https?://[^\s<>\"]+")
#: Twenty characters of a token have a digit, a capital or a colon, unlike those of most slugs.
TOKEN_PATTERN = re.compile(r"[/=](?=[a-z_=-]*[A-Z0-9:])[\w:=-]{20}")
HIDDEN_LINK = "[lien personnel]"
SHARED_ADDRESS_DOUBT = "Cette adresse sert peut-être à d’autres."
OTHER_NAME_DOUBT = "Son adresse, mais sous un autre nom."
NAMESAKE_DOUBT = "Son nom seul : c’est peut-être un homonyme."


@dataclass(frozen=True)
class Candidate:
    """A row that may be the requester's, or that is partly somebody else's.

    Attributes:
        values: What staff read of it, as {label: value}.
        is_presumed: Whether it is ticked until staff decide otherwise.
        doubt: Why it is not, in French.
        editable: The labels of the texts from which staff may take other people out.
    """

    policy: TablePolicy
    pk: object
    values: dict
    is_presumed: bool
    doubt: str = ""
    editable: tuple[str, ...] = ()

    @property
    def reference(self) -> str:
        return get_reference(self.policy.model, self.pk)


def get_reference(model: str, pk: object) -> str:
    """Return the name of a row in a form and in the audit log."""
    return f"{model}:{pk}"


def has_row(reference: str) -> bool:
    model, _, pk = reference.partition(":")
    policies = [policy for policy in get_table_policies() if policy.model == model]
    return any(policy.table.filter(pk=pk).exists() for policy in policies)


def find_keys(policy: TablePolicy, subject: Subject) -> set:
    return set(policy.get_rows(subject).values_list("pk", flat=True))


def read_identity(occurrences: Iterable[Occurrence]) -> dict:
    """Return what one row says of somebody, if the rest of it is about other people, or else {}."""
    values = {}
    for occurrence in occurrences:
        columns = occurrence.policy.get_identity_columns()[occurrence.rank]
        if columns.details:
            row = occurrence.policy.table.get(pk=occurrence.pk)
            for name in (*columns.fields, *columns.details):
                label = capfirst(row._meta.get_field(name).verbose_name)
                if label in values:
                    label = f"{label} ({name})"
                values[label] = get_export_value(row, name)
    return values


def read_passages(policy: TablePolicy, rows: dict[object, dict], mentions: Mentions) -> dict[object, dict]:
    """Reduce each exported row to its first value, its dates, and the sentences that mention somebody."""
    fields = [name for name in policy.texts if name not in policy.hidden]
    texts = {pk: values for pk, *values in policy.table.filter(pk__in=rows).values_list("pk", *fields)}
    reduced = {}
    for pk, values in rows.items():
        dates = {label: value for label, value in values.items() if isinstance(value, date)}
        kept: dict[str, object] = dict(dates)
        title_label, title = next(iter(values.items()))
        if isinstance(title, str) and title and len(title) <= MAX_CONTEXT_LENGTH:
            kept = {title_label: title} | kept
        strings = iter_strings([list(values.values()), texts.get(pk)])
        sentences = [sentence for text in strings for sentence in _iter_sentences(text, mentions)]
        if passage := " […] ".join(dict.fromkeys(sentences)):
            kept[PASSAGE_LABEL] = passage
        reduced[pk] = kept
    return reduced


def hide_links(value: Any) -> Any:
    """Replace the personal links in an exported value: whoever read them could act in somebody's name."""
    if isinstance(value, dict):
        return {label: hide_links(item) for label, item in value.items()}
    if isinstance(value, list):
        return [hide_links(item) for item in value]
    if isinstance(value, str):
        return URL_PATTERN.sub(lambda url: HIDDEN_LINK if TOKEN_PATTERN.search(url[0]) else url[0], value)
    return value


def _iter_sentences(text: str, mentions: Mentions) -> Iterator[str]:
    text = hide_links(text)
    if "</" in text:
        text = unescape(strip_tags(BLOCK_END_PATTERN.sub("\n", text)))
    for start, end in mentions.find_spans(text):
        before = SENTENCE_END_PATTERN.split(text[max(0, start - MAX_CONTEXT_LENGTH) : start])[-1]
        after = text[end : end + MAX_CONTEXT_LENGTH]
        if sentence_end := SENTENCE_END_PATTERN.search(after):
            after = after[: sentence_end.end()]
        yield f"{before}{text[start:end]}{after}".strip()
