"""Cancer care statuses, given only to fictitious facilities."""

from association.organisations.models import Organisation
from demo.association.organisations.organisations import SOURCE, OrganisationBuilder

AUTHORISED = Organisation.CancerStatus.AUTHORISED
ASSOCIATED = Organisation.CancerStatus.ASSOCIATED
#: Fictitious cancer facilities that are not members, and that the network could invite.
STILL_TO_INVITE = [
    ("Clinique des Coteaux", "clinique", "Albi", AUTHORISED),
    ("Clinique du Grand Rond", "clinique", "Toulouse", AUTHORISED),
    ("Centre de radiothérapie des Arènes", "radiotherapie", "Nîmes", AUTHORISED),
    ("Clinique du Vidourle", "clinique", "Montpellier", ASSOCIATED),
]


def create_care_statuses():
    """Create the facilities to invite, and mark the fictitious home hospitals (HAD) as associated."""
    builder = OrganisationBuilder()
    created = []
    for name, kind, town, status in STILL_TO_INVITE:
        organisation = builder.organisation(name, kind, town)
        organisation.cancer_status = status
        created.append(organisation)
    Organisation.objects.bulk_create(created)
    at_home = Organisation.objects.filter(source=SOURCE, type__code="had")
    at_home.update(cancer_status=ASSOCIATED)
