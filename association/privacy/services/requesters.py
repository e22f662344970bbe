"""Who asks for access or erasure, and which of their names and addresses somebody else may have too."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cached_property

from association.organisations.models import Organisation
from association.people.models import Person, PersonEmail, User
from association.privacy.services.identities import (
    NOBODY,
    Identity,
    Occurrence,
    get_holders,
    get_identity,
    get_recorded_names,
    iter_occurrences,
)
from association.privacy.services.subjects import build_subject
from cms.privacy.mentions import split_words
from cms.privacy.subjects import Subject

#: A shorter word of a name, such as « de », occurs in an address by chance.
MIN_NAME_WORD_LENGTH = 3


@dataclass(frozen=True)
class Requester:
    """A person, an account, or somebody whom only other tables name."""

    person: Person | None = None
    user: User | None = None
    identity: Identity = NOBODY

    @classmethod
    def for_identity(cls, identity: Identity) -> Requester:
        """Return the requester, under the fullest name that goes with the address if there is no doubt."""
        if not identity.email:
            return cls(identity=identity)
        found = [row.identity for row in iter_occurrences(identity.email)]
        alike = [other for other in found if other.email == identity.email and other.may_be(identity)]
        fullest = max([identity, *alike], key=lambda other: len(other.words))
        is_certain = all(other.may_be(fullest) for other in alike)
        return cls(identity=fullest if is_certain else identity)

    def __str__(self) -> str:
        return str(self.record or self.identity)

    @property
    def record(self) -> Person | User | None:
        return self.person or self.user

    @property
    def has_record(self) -> bool:
        return self.record is not None

    @cached_property
    def named(self) -> Identity:
        """The name under which the requester is known."""
        return get_identity(self.record) if self.record else self.identity

    @cached_property
    def subject(self) -> Subject:
        """The subject with the addresses that are theirs alone, and the rows that bear their identity."""
        emails = tuple(email for email in self._claimed.emails if email not in self.doubtful_emails)
        rows = frozenset(occurrence.row for occurrence in self.occurrences)
        return replace(self._claimed, emails=emails, added_rows=rows)

    @cached_property
    def addresses(self) -> tuple[str, ...]:
        """All their addresses, shared or not."""
        recorded = PersonEmail.objects.excluding_pending().filter(person=self._claimed.person_id or 0)
        return tuple(sorted({*self._claimed.emails, *recorded.values_list("address", flat=True)}))

    @cached_property
    def sharers(self) -> dict[str, list[str]]:
        """The names of the other people and of the organisations that have each address."""
        holders = get_holders(self.addresses)
        sharers = {}
        for email in self.addresses:
            records = [record for record, _ in holders[email] if record not in (self.person, self.user)]
            strangers = [found.identity for found in self.strangers if found.identity.email == email]
            organisations = Organisation.objects.filter(email=email)
            if names := sorted(set(map(str, [*records, *strangers, *organisations]))):
                sharers[email] = names
        return sharers

    @cached_property
    def doubtful_emails(self) -> tuple[str, ...]:
        """The addresses that other people read, or may read: what they received may not be theirs."""
        return tuple(email for email in self.addresses if self._is_doubtful(email))

    @cached_property
    def occurrences(self) -> list[Occurrence]:
        """The rows that bear their name with one of their addresses, or an address that is theirs alone."""
        if not self.has_record and not self.identity.email:
            return [found for found in self._by_name if not found.identity.email]
        return [found for found in self._by_address if self._is_own(found.identity)]

    @cached_property
    def strangers(self) -> list[Occurrence]:
        """The rows that give one of their addresses under another name."""
        if not self.named.words:
            return [] if self.has_record else [found for found in self._by_address if found.identity.words]
        return [found for found in self._by_address if not found.identity.may_be(self.named)]

    @cached_property
    def namesake_occurrences(self) -> list[Occurrence]:
        """The rows that give their name with another address, which may or may not be theirs."""
        return [found for found in self._by_name if found.identity.email not in ("", *self.addresses)]

    @cached_property
    def namesake_ids(self) -> list[int]:
        """The keys of the other records that bear their name."""
        people = get_recorded_names().get(self.named.words, [])
        return [pk for pk, _, _ in people if pk != self._claimed.person_id]

    @cached_property
    def _claimed(self) -> Subject:
        if self.has_record:
            return build_subject(person=self.person, user=self.user)
        return Subject(
            emails=(self.identity.email,) if self.identity.email else (),
            names=(self.identity.first_and_last_name,) if self.identity.words else (),
        )

    @cached_property
    def _by_address(self) -> list[Occurrence]:
        return [
            found
            for email in self.addresses
            for found in iter_occurrences(email)
            if found.identity.email == email
        ]

    @cached_property
    def _by_name(self) -> list[Occurrence]:
        if not self.named.words:
            return []
        found = iter_occurrences(" ".join(self.named.words))
        return [occurrence for occurrence in found if occurrence.identity.words == self.named.words]

    def _is_own(self, identity: Identity) -> bool:
        if identity.key == self.identity.key:
            return True
        if identity.email in self.doubtful_emails:
            return bool(identity.words) and identity.words == self.named.words
        return identity.may_be(self.named)

    def _is_doubtful(self, email: str) -> bool:
        if email not in self._claimed.emails:
            return True
        mailbox = "".join(split_words(email.partition("@")[0]))
        bears_name = any(word in mailbox for word in self.named.words if len(word) >= MIN_NAME_WORD_LENGTH)
        if self.has_record:
            has_strangers = any(found.identity.email == email for found in self.strangers)
            return has_strangers and not bears_name
        return email in self.sharers or (bool(self.named.words) and not bears_name)
