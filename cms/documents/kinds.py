"""The kinds of PDF and Word documents, which each app declares in its `document_kinds.py`.

An issued document has left the network as evidence: it is stored, and a correction is a new version. A
working copy shows today's data, and is rendered at each download. `make check` fails for a function that
renders a document and is declared as neither.

    QUOTE = declare_issued(
        "billing.quote", "Devis", render=render_quote, can_read=has_permission("billing.view_quote")
    )
    declare_working_copy(render_badges, "They are printed for one meeting, and prove nothing.")
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.core.exceptions import ImproperlyConfigured
from django.db.models import QuerySet


@dataclass(frozen=True)
class IssuedKind:
    """A kind of document that is stored as it left. Its records have a `GenericRelation` `issued_documents`.

    Attributes:
        code: The stable key under which the documents are stored.
        label: The French name.
        render: The function that renders one. `store_document()` and `read_document()` call it with the
            record, and `issue_if_changed()` with the data.
        can_read: A function `can_read(user, record)`: whether a colleague may download every version.
        find_records: Returns the records that must have a document. The worker and `manage.py prepare` store
            the missing ones.
        get_issue_date: Returns the date that a record's first version bears. By default, it is the day on
            which it is stored.
        is_confidential: Few people may read it, so « Tout exporter » omits it.
    """

    code: str
    label: str
    render: Callable[..., bytes]
    can_read: Callable[[Any, Any], bool]
    find_records: Callable[[], QuerySet] | None = None
    get_issue_date: Callable[[Any], date] | None = None
    is_confidential: bool = False


issued_kinds: dict[str, IssuedKind] = {}
#: For each function that renders a working copy, why its document need not be stored.
working_copies: dict[Callable, str] = {}


def declare_issued(code: str, label: str, **options: Any) -> IssuedKind:
    """Register a kind of issued document. See IssuedKind for the arguments."""
    if code in issued_kinds:
        raise ImproperlyConfigured(f"Two kinds of documents are called {code}.")
    issued_kinds[code] = IssuedKind(code, label, **options)
    return issued_kinds[code]


def declare_working_copy(render: Callable, reason: str) -> None:
    """Register a function that renders a working copy. The reason is in English, for developers."""
    working_copies[render] = reason


def has_permission(*permissions: str) -> Callable[[Any, Any], bool]:
    """Return a `can_read` function that is true for whoever has one of these permissions."""
    return lambda user, record: any(map(user.has_perm, permissions))
