"""Who receives the e-mails that are meant for a person or an organisation."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from association.organisations.models import Organisation
from association.people.models import Person


@dataclass(frozen=True)
class Recipient:
    """The e-mail recipient for a person or an organisation.

    Attributes:
        name: The name for the greeting, or "" for a shared mailbox.
        record: The Person or Organisation under which the e-mail is logged, if there is one.
    """

    address: str
    name: str
    record: Person | Organisation | None

    @property
    def reader(self) -> Person | str:
        """The owner of a personal link sent to this recipient: the person, or else the e-mail address."""
        return self.record if isinstance(self.record, Person) else self.address.lower()


#: The functions that find the recipients of organisations, by primary key. The membership app, which is
#: higher and knows the representatives, adds its own.
organisation_recipient_finders: list[Callable[[Iterable[int]], dict[int, Recipient]]] = []


def find_organisation_recipients(keys: Iterable[int]) -> dict[int, Recipient]:
    """Return the usual recipient of each organisation that has one, in a constant number of queries."""
    keys = set(keys)
    recipients: dict[int, Recipient] = {}
    for find in organisation_recipient_finders:
        recipients = find(keys) | recipients
    return recipients


def get_billing_recipient(
    organisation: Organisation | None, person: Person | None, email: str = ""
) -> Recipient | None:
    """Return who receives a customer's documents: the address given for them, else the one on file today."""
    if email:
        return Recipient(email, "", organisation or person)
    if person:
        address = person.preferred_email
        return Recipient(address, person.formal_name, person) if address else None
    if organisation:
        return find_organisation_recipients([organisation.pk]).get(organisation.pk)
    return None
