"""The people who may sign for the network: the officers of its board and of its executive board."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from django.db.models import QuerySet

from association.governance.models import Body, Mandate, Seat
from association.people.models import Person
from association.people.rules.names import is_lookalike_name

OFFICE_ORDER = list(Seat.Office.values)
#: The kinds of bodies whose officers may sign.
SIGNING_BODY_KINDS = (Body.Kind.BOARD, Body.Kind.EXECUTIVE_BOARD)


@dataclass(frozen=True)
class Signatory:
    """A person, with the office that entitles them to sign."""

    person: Person
    office: Seat.Office

    @property
    def capacity(self) -> str:
        """The French title printed with the signature, such as « présidence du réseau »."""
        return f"{self.office.label.lower()} du réseau"

    def __str__(self):
        return f"{self.person.formal_name}, {self.capacity}"


def get_officer_mandates(on: date | None = None) -> QuerySet[Mandate]:
    """Return the mandates of those who hold an office on a day, in any body, and are still in the network."""
    mandates = Mandate.objects.active(on).exclude(seat__office="")
    return mandates.filter(kind=Mandate.Kind.HOLDER, person__departed_on=None, seat__body__in_use=True)


def get_signatories(on: date | None = None) -> dict[int, Signatory]:
    """Return the signatories on a day, by person id, the president first."""
    rows = get_officer_mandates(on).filter(seat__body__kind__in=SIGNING_BODY_KINDS)
    rows = rows.select_related("person__user", "seat").prefetch_related("person__emails")
    by_person = {}
    for row in sorted(rows, key=lambda row: OFFICE_ORDER.index(row.seat.office)):
        by_person.setdefault(row.person_id, Signatory(row.person, Seat.Office(row.seat.office)))
    return by_person


def get_people_mistakable_for(signatory: Signatory) -> list[Person]:
    """Return the people whom a reader could mistake for a signatory, including the signatory.

    They are the namesakes who have ever had a mandate, and the holders of the same office, even in a body
    that is no longer in use.
    """
    same_office = Mandate.objects.active().filter(
        kind=Mandate.Kind.HOLDER, seat__office=signatory.office, seat__body__kind__in=SIGNING_BODY_KINDS
    )
    officers = set(same_office.values_list("person", flat=True))
    people = Person.objects.filter(pk__in=Mandate.objects.values("person"), departed_on=None)
    return [
        person for person in people if person.pk in officers or is_lookalike_name(person, signatory.person)
    ]
