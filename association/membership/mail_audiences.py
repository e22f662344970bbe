"""The contacts of members that « Écrire » can reach."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial

from association.correspondence import audiences
from association.correspondence.audiences import Addressee, Audience
from association.membership.representatives.models import Representative
from association.membership.representatives.services import get_organisation_recipients
from association.organisations.models import Organisation, OrganisationContact
from association.people.models import Person

Organisations = Mapping[int, Organisation]
Role = OrganisationContact.Role


def find_representatives(organisations: Organisations) -> Iterator[Addressee]:
    """Yield the representative of each organisation or, failing that, its own address."""
    recipients = get_organisation_recipients(organisations)
    for key, organisation in organisations.items():
        recipient = recipients.get(key)
        if recipient is None:
            yield Addressee(organisation=organisation)
        elif isinstance(recipient.record, Person):
            yield Addressee(recipient.address, recipient.record, organisation)
        else:
            role = "à défaut de représentant joignable"
            yield Addressee(recipient.address, None, organisation, role, contact_name=recipient.name)


def find_deputies(organisations: Organisations) -> Iterator[Addressee]:
    """Yield the deputies of the organisations."""
    terms = Representative.objects.authorised().filter(
        organisation__in=list(organisations), kind=Representative.Kind.DEPUTY
    )
    for term in terms.select_related("person").prefetch_related("person__emails"):
        yield Addressee.for_person(term.person, organisations[term.organisation_id], "suppléant")


def find_contacts(organisations: Organisations, role: str) -> Iterator[Addressee]:
    """Yield the contacts that the organisations have in one role."""
    for contact in OrganisationContact.objects.filter(organisation__in=list(organisations), role=role):
        organisation = organisations[contact.organisation_id]
        label = contact.get_role_display().lower()
        yield Addressee(contact.email, None, organisation, label, contact_name=contact.name)


def find_representatives_and_correspondents(organisations: Organisations) -> Iterator[Addressee]:
    """Yield the representatives, then their correspondents, who are in copy of what they receive."""
    representatives = list(find_representatives(organisations))
    yield from representatives
    by_organisation = {addressee.organisation: addressee for addressee in representatives}
    for addressee in find_contacts(organisations, Role.CORRESPONDENT):
        original = by_organisation[addressee.organisation]
        if addressee.address != original.address:
            yield replace(addressee, topic=f"Copie du message adressé à {original.public_label}.")


def find_billing_contacts(organisations: Organisations) -> Iterator[Addressee]:
    """Yield whoever receives the invoices of each organisation."""
    contacts = list(find_contacts(organisations, Role.BILLING))
    yield from contacts
    covered = {contact.organisation for contact in contacts}
    others = {key: organisation for key, organisation in organisations.items() if organisation not in covered}
    yield from find_representatives_and_correspondents(others)


#: The label and the finder of each role.
ROLES: dict[str, tuple[str, Callable[[Organisations], Iterator[Addressee]]]] = {
    "holder": ("Représentants, avec leurs correspondants en copie", find_representatives_and_correspondents),
    "deputy": ("Suppléants", find_deputies),
    "correspondent": ("Correspondants", partial(find_contacts, role=Role.CORRESPONDENT)),
    "billing": ("Contacts de facturation", find_billing_contacts),
    "training": ("Contacts de formation", partial(find_contacts, role=Role.TRAINING)),
}


def get_member_addressees(keys: Sequence[int], roles: Sequence[str]) -> list[Addressee]:
    """Return the contacts of organisations in these roles. One that has none is listed as unreachable."""
    organisations = {row.pk: row for row in Organisation.objects.filter(pk__in=keys)}
    addressees: list[Addressee] = []
    for role, (_, find) in ROLES.items():
        if role in roles:
            addressees += find(organisations)
    covered = {addressee.organisation for addressee in addressees}
    for organisation in organisations.values():
        if organisation not in covered:
            addressees.append(Addressee(organisation=organisation, missing_reason="aucun contact de ce type"))
    return list(dict.fromkeys(addressees))


MEMBERS = audiences.register(
    Audience(
        code="membership.message",
        read_permission="membership.change_membership",
        reason="Vous recevez cet e-mail en tant que contact de votre organisation auprès du réseau.",
        get_addressees=get_member_addressees,
        roles={role: label for role, (label, _) in ROLES.items()},
    )
)
