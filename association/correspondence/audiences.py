"""The audiences, which turn selected records into addresses. Apps register theirs in mail_audiences.py."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.cleaners import canonical_email
from cms.mail.rules import to_envelope_address

NO_ADDRESS = "aucune adresse e-mail"


@dataclass(frozen=True)
class Addressee:
    """Somebody whom a message is meant for. The records of `person` and `organisation` will show it.

    Attributes:
        role: In what capacity they are written to, in French.
        missing_reason: Why there is no address, in French.
        topic: The lines that end their e-mail to recall what it is about, such as a session and its dates.
        contact_name: The name of an organisation's contact, who has no record as a person.
    """

    address: str = ""
    person: Person | None = None
    organisation: Organisation | None = None
    role: str = ""
    missing_reason: str = NO_ADDRESS
    topic: str = ""
    contact_name: str = ""

    @classmethod
    def for_person(
        cls, person: Person, organisation: Organisation | None = None, role: str = ""
    ) -> Addressee:
        """Return a person at their preferred address. Prefetch their `emails`."""
        reason = NO_ADDRESS
        if person.departed_on:
            reason = "ne fait plus partie du réseau"
        elif person.emails.all():
            reason = "adresse e-mail pas encore confirmée"
        return cls(person.preferred_email or "", person, organisation, role, reason)

    @property
    def name(self) -> str:
        return self.person.formal_name if self.person else self.contact_name

    @property
    def public_label(self) -> str:
        """Who they are, without the role, which is meant for the writer alone."""
        return ", ".join(str(part) for part in (self.name, self.organisation) if part)

    @property
    def label(self) -> str:
        return ", ".join(part for part in (self.public_label, self.role) if part)

    @property
    def obstacle(self) -> str:
        """Why the message cannot be sent to them, or "" if it can."""
        if not self.address:
            return self.missing_reason
        return "" if to_envelope_address(self.address) else "adresse e-mail non valide"


@dataclass(frozen=True)
class Audience:
    """A kind of record that can be written to.

    Attributes:
        code: The kind of its e-mails (cms.mail.kinds).
        read_permission: The permission with which staff read and reuse its messages.
        reason: The sentence that tells a recipient why they get the e-mail.
        get_addressees: Given primary keys and role codes, it returns the addressees, reachable or not, in a
            constant number of queries.
        roles: The contacts that the writer chooses from, as {code: label}. The first is the default.
    """

    code: str
    read_permission: str
    reason: str
    get_addressees: Callable[[Sequence[int], Sequence[str]], list[Addressee]]
    roles: Mapping[str, str] = field(default_factory=dict)


_audiences: dict[str, Audience] = {}


def register(audience: Audience) -> Audience:
    """Register an audience, so that the worker finds it, and return it."""
    _audiences[audience.code] = audience
    return audience


def get_audiences() -> list[Audience]:
    return list(_audiences.values())


def get_audience(code: str) -> Audience:
    return _audiences[code]


def get_people_addressees(keys: Sequence[int], roles: Sequence[str]) -> list[Addressee]:
    """Return the addressees of an audience whose records are people."""
    people = Person.objects.filter(pk__in=keys).prefetch_related("emails")
    return [Addressee.for_person(person) for person in people]


def group_by_mailbox(addressees: Iterable[Addressee]) -> dict[str, list[Addressee]]:
    """Return the reachable addressees by e-mail address."""
    mailboxes: dict[str, list[Addressee]] = {}
    for addressee in addressees:
        if not addressee.obstacle:
            mailboxes.setdefault(canonical_email(addressee.address), []).append(addressee)
    return mailboxes
