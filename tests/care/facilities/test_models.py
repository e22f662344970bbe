"""Which associated sites are open."""

import pytest

from care.models import AssociatedSite
from tests.care.factories import create_entry, create_facility, days_from_today

pytestmark = pytest.mark.django_db


def test_associated_site_closes_with_either_facility_or_with_the_last_drug_licence_of_its_partner():
    def partner(*licences, ended=(), end_on=None, **fields):
        organisation = create_facility(None, *licences, **fields)
        organisation.licences.filter(activity__code__in=ended).update(end_on=end_on or days_from_today(0))
        return organisation

    open_partners = [
        partner("ME042", ended=["ME042"], end_on=days_from_today(1)),
        partner("ME042", "ME043", ended=["ME042"]),
        partner("ME030", ended=["ME030"]),
        partner(closed_on=days_from_today(1)),
    ]
    listed = {create_entry(AssociatedSite, partner=organisation) for organisation in open_partners}
    create_entry(AssociatedSite, partner=partner("ME042", "ME030", ended=["ME042"]))
    create_entry(AssociatedSite, partner=partner(closed_on=days_from_today(0)))
    create_entry(AssociatedSite, create_facility(closed_on=days_from_today(0)), partner=open_partners[0])
    assert set(AssociatedSite.objects.public()) == listed
    assert {site for site in AssociatedSite.objects.all() if not site.is_closed} == listed
