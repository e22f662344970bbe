"""The names and e-mail addresses that tables hold without a link to a person's record or to an account."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property

from django.db.models import Q, QuerySet

from association.people.models import Person, PersonEmail, User
from cms.backoffice.search import MAX_SEARCH_WORDS, search_words
from cms.core.cleaners import fold_text
from cms.privacy.mentions import REDACTED_PLACEHOLDER, split_words
from cms.privacy.table_policies import IdentityColumns, TablePolicy, get_table_policies
from cms.security.keys import make_stable_hash

TITLES = frozenset({"m", "mme", "mlle", "monsieur", "madame", "dr", "docteur", "pr", "professeur"})
#: What an erasure leaves in a field that cannot be empty.
ERASED_ADDRESS_PATTERN = re.compile(r"efface@\w+\.invalid")
MAX_NAME_LENGTH = 255
MAX_EMAIL_LENGTH = 254


@dataclass(frozen=True)
class Identity:
    """A whole name and a lower-case e-mail address. Either may be empty."""

    name: str = ""
    email: str = ""

    def __str__(self) -> str:
        return self.name or self.email

    @cached_property
    def words(self) -> frozenset[str]:
        """The folded words of the name, so that « Mme DURAND Léa » equals « Léa Durand »."""
        return frozenset(split_words(self.name)) - TITLES

    @property
    def key(self) -> tuple[frozenset[str], str]:
        return self.words, self.email

    @property
    def hash(self) -> str:
        """A keyed hash, by which a restore finds an erased person whose name is kept nowhere."""
        return make_stable_hash("privacy.identity", " ".join([*sorted(self.words), self.email]))

    @property
    def first_and_last_name(self) -> tuple[str, str]:
        """The name cut after its first word. The first name is empty if there is only one word."""
        words = [word for word in self.name.split() if not TITLES.issuperset(split_words(word))]
        if len(words) < 2:
            return "", "".join(words)
        return words[0], " ".join(words[1:])

    def may_be(self, other: Identity) -> bool:
        """Return whether one name is part of the other, as « Mme Durand » or no name at all is."""
        return self.words <= other.words or other.words <= self.words


NOBODY = Identity()


@dataclass(frozen=True)
class Occurrence:
    """One identity in one row. `rank` is that of its columns in `policy.get_identity_columns()`."""

    policy: TablePolicy
    rank: int
    pk: int
    identity: Identity

    @property
    def source(self) -> str:
        """The table and the columns, as a segment of a URL."""
        return _get_source(self.policy, self.rank)

    @property
    def row(self) -> tuple[str, object]:
        return self.policy.model, self.pk


def get_identity(record: Person | User, email: str = "") -> Identity:
    return Identity(f"{record.first_name} {record.last_name}".strip(), email)


def iter_occurrences(text: str = "") -> Iterator[Occurrence]:
    """Yield the occurrences whose name and address contain every word of a text, whatever module is off."""
    words = fold_text(text).split()[:MAX_SEARCH_WORDS]
    for policy in get_table_policies():
        for rank, columns in enumerate(policy.get_identity_columns()):
            for occurrence in _read(policy, rank, _narrow(policy.table, columns, text)):
                content = fold_text(f"{occurrence.identity.name} {occurrence.identity.email}")
                if all(word in content for word in words):
                    yield occurrence


def read_occurrences(policy: TablePolicy, keys: Collection[object]) -> Iterator[Occurrence]:
    """Yield whoever some rows of one table name."""
    for rank in range(len(policy.get_identity_columns())):
        yield from _read(policy, rank, policy.table.filter(pk__in=keys))


def get_occurrence(source: str, pk: int) -> Occurrence | None:
    """Return the occurrence that a URL names, or None if its row no longer names anybody."""
    for policy in get_table_policies():
        for rank in range(len(policy.get_identity_columns())):
            if _get_source(policy, rank) == source:
                return next(_read(policy, rank, policy.table.filter(pk=pk)), None)
    return None


def search_without_record(text: str) -> list[list[Occurrence]]:
    """Return the occurrences of each person found who has neither a record nor an account, by name."""
    by_key = defaultdict(list)
    for occurrence in iter_occurrences(text):
        by_key[occurrence.identity.key].append(occurrence)
    identities = [occurrences[0].identity for occurrences in by_key.values()]
    holders = get_holders({identity.email for identity in identities})
    has_names_alone = any(not identity.email for identity in identities)
    recorded_names = get_recorded_names() if has_names_alone else {}
    named_addresses = {identity.email for identity in identities if identity.words}

    def is_listed_elsewhere(identity: Identity) -> bool:
        if not identity.email:
            return identity.words in recorded_names
        if not identity.words and identity.email in named_addresses:
            return True
        return any(identity.may_be(holder) for _, holder in holders[identity.email])

    unlisted = [identity for identity in identities if not is_listed_elsewhere(identity)]
    return [by_key[identity.key] for identity in sorted(unlisted, key=lambda found: fold_text(str(found)))]


def get_holders(addresses: Iterable[str]) -> dict[str, list[tuple[Person | User, Identity]]]:
    """Return, for each address, the people and the accounts that have it."""
    addresses = set(addresses) - {""}
    holders: dict[str, list[tuple[Person | User, Identity]]] = defaultdict(list)
    for row in PersonEmail.objects.excluding_pending().filter(address__in=addresses).select_related("person"):
        holders[row.address].append((row.person, get_identity(row.person, row.address)))
    for user in User.objects.filter(email__in=addresses).select_related("person"):
        record = getattr(user, "person", None) or user
        holders[user.email].append((record, get_identity(record, user.email)))
    return holders


def get_recorded_names() -> dict[frozenset[str], list[tuple[int, str, str]]]:
    """Return the (key, first name, last name) of every person's record, by `Identity.words`."""
    people = defaultdict(list)
    for pk, first, last in Person.objects.not_erased().values_list("pk", "first_name", "last_name"):
        people[Identity(f"{first} {last}").words].append((pk, first, last))
    return people


def _get_source(policy: TablePolicy, rank: int) -> str:
    return f"{policy.model.lower().replace('.', '-')}-{rank}"


def _narrow(rows: QuerySet, columns: IdentityColumns, text: str) -> QuerySet:
    """Filter to the rows that may match, so that a large table is not read whole."""
    if columns.parse:
        return rows.exclude(**{columns.email: ""})
    if not columns.name:
        words = text.split()[:MAX_SEARCH_WORDS]
        return rows.filter(Q(*((f"{columns.email}__icontains", word) for word in words)))
    if text and hasattr(rows.model, "search_text"):
        return search_words(rows, ["search_text"], text)
    return rows.exclude(**dict.fromkeys(columns.fields, ""))


def _read(policy: TablePolicy, rank: int, rows: QuerySet) -> Iterator[Occurrence]:
    columns = policy.get_identity_columns()[rank]
    for pk, *values in rows.order_by("pk").values_list("pk", *columns.fields):
        if columns.parse:
            name, email = columns.parse(values[-1])
        else:
            name = " ".join(filter(None, values[: len(columns.name)]))
            email = values[-1] if columns.email else ""
        name = " ".join(name.replace(REDACTED_PLACEHOLDER, "").split())[:MAX_NAME_LENGTH]
        if (
            "@" not in (email or "")
            or ERASED_ADDRESS_PATTERN.fullmatch(email)
            or len(email) > MAX_EMAIL_LENGTH
        ):
            email = ""
        identity = Identity(name, email.lower())
        if identity.words or identity.email:
            yield Occurrence(policy, rank, pk, identity)
