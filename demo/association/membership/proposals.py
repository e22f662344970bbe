"""Change proposals from two representatives.

For a real establishment, they only add a contact that is marked as fictitious.
"""

from datetime import date

from association.membership.confirmations.proposal_fields import CONTACTS_FIELD_NAME, get_current_field_values
from association.membership.models import ChangeProposal
from association.membership.representatives.models import Representative
from association.organisations.models import Organisation, OrganisationContact
from association.organisations.services.contacts import add_contact
from demo.association.organisations.organisations import SOURCE
from demo.utils.dates import local_datetime


def create_proposals(accounts, secretary):
    """Create a correspondent, two pending proposals and a declined one."""
    representative = accounts["representant@demo.invalid"]
    doctor = accounts["medecin@demo.invalid"]
    hospital = representative.person.representations.order_by("pk").first().organisation
    centre = _add_deputy_to_centre(doctor.person)
    add_contact(
        organisation=centre,
        role=OrganisationContact.Role.CORRESPONDENT,
        email="assistante@demo.invalid",
        name="Léa Exemple",
        label="Assistante de direction",
        phone="05 36 49 16 16",
    )
    created = ChangeProposal.objects.bulk_create(
        [
            _build_declined_proposal(hospital, representative, secretary),
            _build_pending_proposal(
                hospital,
                representative,
                _build_contact_change(hospital),
                "Le secrétariat répond depuis septembre.",
            ),
            _build_pending_proposal(
                centre, doctor, _move(centre), "Nous déménageons dans le bâtiment voisin."
            ),
        ]
    )
    for proposal, day in zip(created, ((4, 2), (11, 16), (11, 19)), strict=True):
        ChangeProposal.objects.filter(pk=proposal.pk).update(proposed_at=local_datetime(date(2026, *day), 10))


def _add_deputy_to_centre(person):
    """Make the person a deputy representative of a fictitious 3C, and return that 3C."""
    centre = Organisation.objects.members().filter(type__code="3c", source=SOURCE).order_by("pk").first()
    deputy = Representative(
        organisation=centre,
        person=person,
        kind=Representative.Kind.DEPUTY,
        start_on=date(2025, 6, 20),
        decision="Lettre de la coordination",
    )
    Representative.objects.bulk_create([deputy])
    return centre


def _build_contact_change(organisation):
    present = get_current_field_values(organisation)[CONTACTS_FIELD_NAME]
    desk = {
        "role": "",
        "name": "",
        "label": "Secrétariat d’oncologie",
        "phone": "05 36 49 12 12",
        "email": "",
        "public": False,
    }
    return {CONTACTS_FIELD_NAME: [present, [*present, desk]]}


def _move(organisation):
    return {
        "address_extra": ["", "Bâtiment de l’Exemple"],
        # The old value differs from the current record, as if somebody had edited it since.
        "phone": ["05 36 49 00 00", "05 36 49 14 14"],
    }


def _build_pending_proposal(organisation, user, values, comment):
    return ChangeProposal(organisation=organisation, proposed_by=user, values=values, comment=comment)


def _build_declined_proposal(organisation, user, secretary):
    present = get_current_field_values(organisation)[CONTACTS_FIELD_NAME]
    desk = {
        "role": "",
        "name": "",
        "label": "Camille Exemple",
        "phone": "05 36 49 13 13",
        "email": "",
        "public": False,
    }
    return ChangeProposal(
        organisation=organisation,
        proposed_by=user,
        values={CONTACTS_FIELD_NAME: [present, [*present, desk]]},
        state=ChangeProposal.State.DECLINED,
        answer="Quelle est sa fonction, et à quelle adresse e-mail lui écrire ?",
        decided_by=secretary,
        decided_at=local_datetime(date(2026, 4, 7), 9, 15),
    )
