"""Bulk-creates a realistic number of members in a few SQL statements."""

from association.membership.models import CollegePeriod, Membership
from association.organisations.models import Organisation
from tests.association.governance.factories import BEGUN, create_college


def create_members(number, *colleges):
    """Create member organisations (« Membre 1 »…), spread evenly over new colleges with these names."""
    colleges = [create_college(name) for name in colleges]
    organisations = [
        Organisation(
            name=f"MEMBRE {rank}",
            display_name=f"Membre {rank}",
            slug=f"membre-{rank}",
            kind=Organisation.Kind.LEGAL_ENTITY,
        )
        for rank in range(1, number + 1)
    ]
    for organisation in organisations:
        organisation.prepare_for_save()
    Organisation.objects.bulk_create(organisations)
    memberships = Membership.objects.bulk_create(
        Membership(organisation=organisation, status="active", active_from=BEGUN)
        for organisation in organisations
    )
    CollegePeriod.objects.bulk_create(
        CollegePeriod(membership=membership, college=colleges[rank % len(colleges)], start_on=BEGUN)
        for rank, membership in enumerate(memberships)
    )
    return organisations
