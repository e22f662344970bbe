"""Who holds each office, and so who chairs, approves and signs.

An office is stored once, on one seat. The offices of the board and of the executive board are those of the
network: their holders have them in both bodies and in the assembly. Any other body has offices of its own.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date

from django.db.models import Q, QuerySet

from association.governance.bodies.models.bodies import Body, Mandate, Seat
from association.people.models import Person
from association.people.rules.names import is_lookalike_name
from cms.core.dated import today
from cms.core.errors import BusinessRuleError

OFFICE_ORDER = list(Seat.Office.values)
#: The kinds of bodies whose officers may sign.
SIGNING_BODY_KINDS = (Body.Kind.BOARD, Body.Kind.EXECUTIVE_BOARD)
NETWORK_BODY_KINDS = (Body.Kind.ASSEMBLY, *SIGNING_BODY_KINDS)


@dataclass(frozen=True)
class Signatory:
    """A person, with the office that entitles them to sign."""

    person: Person
    office: Seat.Office

    @property
    def capacity(self) -> str:
        """The French title printed with the signature, such as « présidence du réseau »."""
        return f"{self.office.label.lower()} du réseau"

    def __str__(self) -> str:
        return f"{self.person.formal_name}, {self.capacity}"


def get_officer_mandates(on: date | None = None) -> QuerySet[Mandate]:
    """Return the mandates of those who hold an office on a day, in any body, and are still in the network."""
    mandates = Mandate.objects.active(on).filter(kind=Mandate.Kind.HOLDER, seat__body__in_use=True)
    mandates = mandates.exclude(Q(seat__office="") | Q(person__departed_on__lte=on or today()))
    return mandates.select_related("person__user", "seat__body")


def get_offices(
    body: Body | None = None, on: date | None = None, *, mandates: Iterable[Mandate] | None = None
) -> dict[Person, Seat.Office]:
    """Return the office of each officer of a body, or by default of the network, on a day.

    The president comes first, and vice-presidents are in the order of their seats. Somebody who was named to
    two offices has the higher one.

    Args:
        mandates: The result of `get_officer_mandates()`, if the caller has already loaded it.
    """
    if mandates is None:
        mandates = get_officer_mandates(on)
    if body and body.kind not in NETWORK_BODY_KINDS:
        rows = [mandate for mandate in mandates if mandate.seat.body == body]
    else:
        rows = [mandate for mandate in mandates if mandate.seat.body.kind in SIGNING_BODY_KINDS]
    offices: dict[Person, Seat.Office] = {}
    for row in sorted(rows, key=lambda row: (OFFICE_ORDER.index(row.seat.office), row.seat.order)):
        offices.setdefault(row.person, Seat.Office(row.seat.office))
    return offices


def get_office_holder(office: str, body: Body | None = None, on: date | None = None) -> Person | None:
    """Return who holds an office in a body, or by default in the network, on a day. None if nobody does."""
    return next((person for person, held in get_offices(body, on).items() if held == office), None)


def get_president(body: Body, on: date | None = None) -> Person | None:
    """Return the president of a body or, for a committee that has none, that of the network."""
    office = Seat.Office.PRESIDENT
    return get_office_holder(office, body, on) or get_office_holder(office, on=on)


def get_signatories(on: date | None = None) -> dict[int, Signatory]:
    """Return the signatories on a day, by person id, the president first."""
    mandates = get_officer_mandates(on).prefetch_related("person__emails")
    return {person.pk: Signatory(person, office) for person, office in get_offices(mandates=mandates).items()}


def check_office_is_free(seat: Seat, body: Body, office: str) -> None:
    """Raise BusinessRuleError if giving this office to a seat, saved or not, would store it twice.

    Only the vice-presidency may have several seats, all in one body.
    """
    kinds = SIGNING_BODY_KINDS if body.kind in SIGNING_BODY_KINDS else ()
    seats = Seat.objects.open().filter(Q(body=body) | Q(body__kind__in=kinds, body__in_use=True))
    seats = (
        seats.filter(office=office).exclude(pk=seat.pk).exclude(body=body, office=Seat.Office.VICE_PRESIDENT)
    )
    if office and (other := seats.first()):
        raise BusinessRuleError(
            f"La fonction « {other.get_office_display()} » est déjà attachée au siège « {other} ». Nommez la "
            "personne à ce siège, ou retirez-lui d’abord cette fonction."
        )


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
