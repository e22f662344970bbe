"""The list of the people who run the association, with the details that form Cerfa 13971 asks for."""

from dataclasses import dataclass, field

from association.governance.bodies.signatories import OFFICE_ORDER
from association.governance.models import OfficerDetails
from association.governance.prefecture.changes import describe_office, get_officer_mandates
from association.people.models import Person
from cms.core.dated import active_on_q, today
from cms.core.french import french_date
from cms.documents.blocks import Block, BlockDocument, render_pdf
from cms.site.pages.models import NetworkSettings

DETAIL_FIELDS = ("profession", "nationality", "home_address")
#: The address book lists these roles among the professions, but they are not what a person does for a living.
VOLUNTEER_ROLE_CODES = ("patient-partenaire", "representant-association")


@dataclass
class ListedOfficer:
    """A person, once whatever their number of seats. `details` is unsaved if nothing was entered yet."""

    person: Person
    details: OfficerDetails
    offices: list[str] = field(default_factory=list)
    body_ids: set[int] = field(default_factory=set)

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
        officer = officers.setdefault(person.pk, ListedOfficer(person, details))
        # Offices come first, and whoever holds one in a body is a member of it.
        if mandate.seat.office or mandate.seat.body_id not in officer.body_ids:
            officer.offices.append(describe_office(mandate.seat))
        officer.body_ids.add(mandate.seat.body_id)
    return list(officers.values())


def render_officer_list_pdf() -> bytes:
    """Render the list to sign. Missing details are left blank, to be filled in by hand."""
    network = NetworkSettings.objects.first() or NetworkSettings()
    identity = [
        ("Association :", network.name),
        ("Numéro RNA :", network.rna),
        ("Siège social :", ", ".join(network.address.splitlines())),
    ]
    rows = [
        [
            f"{officer.person.last_name.upper()} {officer.person.first_name}",
            ", ".join(officer.offices),
            *(getattr(officer.details, name) for name in DETAIL_FIELDS),
        ]
        for officer in get_officers()
    ]
    headings = ["Nom et prénom", "Fonction", "Profession", "Nationalité", "Domicile"]
    blocks = [Block("text", value, lead=label) for label, value in identity]
    if rows:
        blocks.append(Block("table", rows=[headings, *rows]))
    blocks += [
        Block("text", f"Liste à jour au {french_date(today())} (loi du 1er juillet 1901, article 5)."),
        Block("signatures", rows=[("Pour l’association", "", "Nom, fonction, date et signature")]),
    ]
    title = "Liste des personnes chargées de l’administration"
    return render_pdf(BlockDocument(title, "Déclaration en préfecture", blocks))
