"""Who may sign in the name of the network: whoever holds an office on its board or its executive board."""

from dataclasses import dataclass

from association.governance.models import Body, Mandate, Seat
from association.people.models import Person
from association.people.rules.names import reads_alike

RANKS = list(Seat.Office.values)
#: The bodies whose officers sign.
SIGNING = (Body.Kind.BOARD, Body.Kind.EXECUTIVE_BOARD)


@dataclass(frozen=True)
class Signatory:
    """Somebody, and the office they sign by."""

    person: Person
    office: Seat.Office

    @property
    def capacity(self):
        """« présidence du réseau »."""
        return f"{self.office.label.lower()} du réseau"

    def __str__(self):
        return f"{self.person.formal_name}, {self.capacity}"


def signatories(on=None):
    """{key of a person: Signatory} on a day, the presidency first."""
    rows = (
        Mandate.objects.active(on)
        .filter(
            kind=Mandate.Kind.HOLDER,
            person__gone_on=None,
            seat__body__in_use=True,
            seat__body__kind__in=SIGNING,
        )
        .exclude(seat__office="")
    )
    rows = rows.select_related("person__user", "seat").prefetch_related("person__emails")
    found = {}
    for row in sorted(rows, key=lambda row: RANKS.index(row.seat.office)):
        found.setdefault(row.person_id, Signatory(row.person, Seat.Office(row.seat.office)))
    return found


def taken_for(signatory):
    """The people whom readers may take a signatory for, the signatory included: namesakes who ever had a
    mandate, and holders of the same office, even in a body that is out of use."""
    same_office = Mandate.objects.active().filter(
        kind=Mandate.Kind.HOLDER, seat__office=signatory.office, seat__body__kind__in=SIGNING
    )
    officers = set(same_office.values_list("person", flat=True))
    people = Person.objects.filter(pk__in=Mandate.objects.values("person"), gone_on=None)
    return [one for one in people if one.pk in officers or reads_alike(one, signatory.person)]
