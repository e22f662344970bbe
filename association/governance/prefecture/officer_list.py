"""The list of the people who run the association, with the details that form Cerfa 13971 asks for."""

from dataclasses import dataclass

from django.utils.text import capfirst

from association.governance.bodies.signatories import OFFICE_ORDER
from association.governance.models import Body, Mandate, OfficerDetails
from association.governance.prefecture.changes import get_officer_mandates
from association.governance.votes.election_wording import OFFICE_WORDS
from association.people.models import Person
from cms.core.dated import active_on_q

DETAIL_FIELDS = ("profession", "nationality", "home_address")
#: The address book lists these roles among the professions, but they are not what a person does for a living.
VOLUNTEER_ROLE_CODES = ("patient-partenaire", "representant-association")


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
        mandates.prefetch_related("person__professions", "person__emails"),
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
    """Name the holder of a seat in the gender of their record or of their title, or else « Président(e) »."""
    seat = mandate.seat
    person = mandate.person
    if not seat.office:
        return "Membre du conseil" if seat.body.kind == Body.Kind.BOARD else "Membre du bureau"
    words = OFFICE_WORDS[seat.office]
    title = person.get_title_display()
    if person.gender == Person.Gender.WOMAN or title == "Mme":
        return capfirst(words.feminine)
    if person.gender == Person.Gender.MAN or title == "M." or words.masculine == words.feminine:
        return capfirst(words.masculine)
    ending = "(ère)" if words.feminine.endswith("ère") else "(e)"
    return capfirst(words.masculine + ending)
