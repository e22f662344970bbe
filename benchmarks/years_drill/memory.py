"""What the people around the network know by themselves. The checks compare the site with it."""

from collections import Counter
from dataclasses import dataclass, field
from datetime import date, datetime
from decimal import Decimal
from typing import NamedTuple

from benchmarks.years_drill.engine import Drill


class BankOperation(NamedTuple):
    """A line of a statement. Money that comes in is positive, in euros."""

    day: date
    label: str
    amount: Decimal


class OptOut(NamedTuple):
    """A reader's request to receive no more of the newsletter whose List-Id header has this identifier."""

    email: str
    list_id: str
    at: datetime


class Copy(NamedTuple):
    """A document that somebody downloaded: the staff's page of its record, and the SHA-256 of the file."""

    kind: str
    page: str
    digest: str


@dataclass
class Memory:
    """The facts of one life that the site is not trusted to tell.

    Attributes:
        bank: Every operation on the network's account.
        imported_count: How many of the first operations were on a statement that the site accepted.
        votes: How many members voted for each option, such as "for" or a candidate's key, by ballot ID.
        secrets: Words that were typed only in private places, such as internal notes.
        identifiers: The last names and e-mail addresses that each person has had, by person ID.
        retyped: What staff must type in « Effacer des historiques » after an erasure, by person ID.
        assistants: The addresses of the members' correspondents, who neither vote nor sign.
        attachments: The file that staff attached to a message, by its subject.
        followers: The ID of the page that a reader follows, and since when, by address.
        cited_documents: The ID of the only page that cites a document, by the ID of that document.
        member_pages: The link to its page that a member's correspondent keeps, by organisation ID.
        orders: The last names that the people on an order have had, by the link to its page.
        sponsors: The slug of the course that a company funds, by the name of the company.
    """

    bank: list[BankOperation] = field(default_factory=list)
    imported_count: int = 0
    votes: dict[int, Counter[str]] = field(default_factory=dict)
    opt_outs: list[OptOut] = field(default_factory=list)
    secrets: list[str] = field(default_factory=list)
    identifiers: dict[int, set[str]] = field(default_factory=dict)
    retyped: dict[int, list[dict[str, str]]] = field(default_factory=dict)
    assistants: set[str] = field(default_factory=set)
    attachments: dict[str, bytes] = field(default_factory=dict)
    followers: dict[str, tuple[int, datetime]] = field(default_factory=dict)
    cited_documents: dict[int, int] = field(default_factory=dict)
    member_pages: dict[int, str] = field(default_factory=dict)
    orders: dict[str, list[str]] = field(default_factory=dict)
    sponsors: dict[str, str] = field(default_factory=dict)
    copies: list[Copy] = field(default_factory=list)


def get_memory(drill: Drill) -> Memory:
    return drill.notes.setdefault("memory", Memory())


def make_secret(drill: Drill) -> str:
    """Return a sentence to type in a private place. No public page may ever show it."""
    word = drill.values.last_name()
    get_memory(drill).secrets.append(word)
    return f"À garder pour nous : dossier {word}."
