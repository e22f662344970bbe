"""A validated file awaiting confirmation. It is held in a signed form field, not on the server."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass
from datetime import date, timedelta
from typing import TYPE_CHECKING, Self

from django.core import signing
from django.utils.functional import cached_property

from association.records.names import normalize_for_search
from cms.security.keys import load_signed_value
from observatory.uploads.rules.tables import CountsRow, CountsTable

if TYPE_CHECKING:
    from association.people.models import User


DRAFT_MAX_AGE = timedelta(hours=4)


@dataclass
class UploadDraft:
    table: CountsTable
    sha256: str

    @cached_property
    def labels(self) -> list[str]:
        """The distinct board names as the file writes them, in order of appearance."""
        return list(dict.fromkeys(line.label for line in self.table.lines))

    @property
    def layout(self) -> str:
        """A hash of the column headings, used to recognise files with the same layout."""
        return hashlib.sha256(
            repr([normalize_for_search(name) for name, _ in self.table.columns]).encode()
        ).hexdigest()

    def to_token(self, user: User) -> str:
        """Serialise the draft as a signed token that is valid for this user only."""
        label_indexes = {label: index for index, label in enumerate(self.labels)}
        lines = [
            [
                line.number,
                line.day.toordinal(),
                line.until and line.until.toordinal(),
                label_indexes[line.label],
                *line.values,
            ]
            for line in self.table.lines
        ]
        content = [self.sha256, self.table.columns, self.table.totals, self.labels, lines]
        return signing.dumps(content, salt=_salt(user), compress=True)

    @classmethod
    def from_token(cls, token: str, user: User) -> Self | None:
        """Return the draft in a token, or None if the token is invalid, expired or another user's."""
        content = load_signed_value(token, _salt(user), DRAFT_MAX_AGE)
        if content is None:
            return None
        sha256, columns, totals, labels, rows = content
        lines = [
            CountsRow(
                number, date.fromordinal(day), until and date.fromordinal(until), labels[label], tuple(values)
            )
            for number, day, until, label, *values in rows
        ]
        return cls(CountsTable([tuple(column) for column in columns], lines, totals), sha256)


def _salt(user: User) -> str:
    return f"observatory.draft.{user.pk}"
