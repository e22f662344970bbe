"""The list of the people who run the association, with the details that form Cerfa 13971 asks for."""

from dataclasses import dataclass

from association.governance.bodies.signatories import OFFICE_ORDER
from association.governance.meetings.minutes_wording import format_body_complement
from association.governance.models import Mandate, OfficerDetails, Seat
from association.governance.prefecture.changes import get_officer_mandates
from association.people.models import Person
from cms.core.dated import active_on_q

DETAIL_FIELDS = ("profession", "nationality", "home_address")
#: The address book lists these roles among the professions, but they are not what a person does for a living.
VOLUNTEER_ROLE_CODES = ("patient-partenaire", "representant-association")
#: The masculine and feminine titles of those who hold each office.
TITLES = {
    Seat.Office.PRESIDENT: ("Président", "Présidente"),
    Seat.Office.VICE_PRESIDENT: ("Vice-président", "Vice-présidente"),
    Seat.Office.SECRETARY: ("Secrétaire", "Secrétaire"),
    Seat.Office.TREASURER: ("Trésorier", "Trésorière"),
}


@dataclass
class ListedOfficer:
    """A person, once whatever their number of seats. `details` is unsaved if nothing was entered yet."""

    person: Person
    details: OfficerDetails
    function: str

    @property
    def is_complete(self) -> bool:
        return all(getattr(self.details, name) for name in DETAIL_FIELDS)


def get_officers() -> list[ListedOfficer]:
    """Return today's officers: the president, those who hold another office, then the others by name."""
    mandates = get_officer_mandates().filter(active_on_q()).select_related("person__officer_details")
    ranks = [*OFFICE_ORDER, ""]
    officers: dict[int, ListedOfficer] = {}
    for mandate in sorted(
        mandates.prefetch_related("person__professions"),
        key=lambda mandate: (ranks.index(mandate.seat.office), mandate.person.search_text),
    ):
        person = mandate.person
        professions = (row for row in person.professions.all() if row.code not in VOLUNTEER_ROLE_CODES)
        details = getattr(person, "officer_details", None) or OfficerDetails(
            person=person, profession=str(next(professions, ""))[:120]
        )
        officers.setdefault(person.pk, ListedOfficer(person, details, _describe_function(mandate)))
    return list(officers.values())


def _describe_function(mandate: Mandate) -> str:
    if not mandate.seat.office:
        return f"Membre {format_body_complement(mandate.seat.body)}"
    if not mandate.person.gender:
        return mandate.seat.get_office_display()
    masculine, feminine = TITLES[Seat.Office(mandate.seat.office)]
    return feminine if mandate.person.gender == Person.Gender.WOMAN else masculine
