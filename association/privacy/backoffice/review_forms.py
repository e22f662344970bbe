"""The form in which staff sort the rows of an extract or of an erasure, table by table."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from itertools import groupby
from typing import Any

from django import forms

from association.privacy.services.review import Candidate
from cms.privacy.table_policies import TablePolicy

#: With more rows in all, each table opens on request.
MAX_UNFOLDED_ROWS = 8


@dataclass(frozen=True)
class ReviewValue:
    """One value of a row. `name` is that of its text area, if staff may shorten it."""

    label: str
    value: object
    name: str = ""


@dataclass(frozen=True)
class ReviewRow:
    candidate: Candidate
    is_ticked: bool
    values: list[ReviewValue]


@dataclass(frozen=True)
class ReviewGroup:
    policy: TablePolicy
    rows: list[ReviewRow]

    @property
    def ticked_count(self) -> int:
        return len([row for row in self.rows if row.is_ticked])


class ReviewForm(forms.Form):
    """The ticks and the texts are not fields: there may be thousands, and an unknown one is ignored."""

    #: This tells a form in which nothing is ticked from a request that showed no list.
    is_reviewed = forms.BooleanField(required=False, initial=True, widget=forms.HiddenInput)

    def __init__(self, *args: Any, candidates: Iterable[Candidate] = (), **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.candidates = list(candidates)

    @property
    def is_unfolded(self) -> bool:
        return len(self.candidates) <= MAX_UNFOLDED_ROWS

    @property
    def ticked(self) -> set[str] | None:
        """The references of the ticked rows, or None if staff have not seen the list yet."""
        if not self.data.get("is_reviewed"):
            return None
        return set(forms.CheckboxSelectMultiple().value_from_datadict(self.data, self.files, "rows") or ())

    @property
    def texts(self) -> dict[tuple[str, str], str]:
        """The submitted texts, by (reference, label)."""
        texts = {}
        for candidate in self.candidates:
            for label in candidate.editable:
                name = _get_text_name(candidate, label)
                if name in self.data:
                    texts[candidate.reference, label] = self.data[name].replace("\r\n", "\n")
        return texts

    @property
    def groups(self) -> list[ReviewGroup]:
        ticked = self.ticked
        texts = self.texts
        groups = []
        for policy, candidates in groupby(self.candidates, key=lambda candidate: candidate.policy):
            rows = []
            for candidate in candidates:
                is_ticked = candidate.is_presumed if ticked is None else candidate.reference in ticked
                rows.append(ReviewRow(candidate, is_ticked, _list_values(candidate, texts)))
            groups.append(ReviewGroup(policy, rows))
        return groups


def _list_values(candidate: Candidate, texts: dict[tuple[str, str], str]) -> list[ReviewValue]:
    values = []
    for label, value in candidate.values.items():
        if label in candidate.editable:
            text = texts.get((candidate.reference, label), value)
            values.append(ReviewValue(label, text, _get_text_name(candidate, label)))
        elif value:
            values.append(ReviewValue(label, value))
    return values


def _get_text_name(candidate: Candidate, label: str) -> str:
    return f"{candidate.reference}:{label}"
