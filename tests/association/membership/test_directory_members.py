"""Tests of which members, sites and partners the public directory, its map and the search list."""

import pytest

from association.membership.directory import maps, members
from association.membership.models import Membership
from association.membership.search import get_search_entries
from association.organisations.models import OrganisationType, Partnership
from cms.core.query_filters import UnknownChoiceError
from tests import factories
from tests.association.row_factories import (
    create_member,
    create_membership,
    create_site,
    days_from_today,
    for_each_period,
)
from tests.public_site import make_territory

pytestmark = pytest.mark.django_db


def search(**query):
    return [row.organisation for row in members.MemberSearch(query).members()]


def test_only_active_members_are_listed_counted_and_searched_while_the_page_is_public(site):
    first_day = create_membership(start=0)
    last_day = create_membership(end=1)
    create_membership(start=1)
    create_membership(end=0)
    create_membership(start=None, status="candidate")
    create_membership(status="suspended").events.create(kind="suspension", on=days_from_today(0))
    assert set(members.get_public_memberships()) == {first_day, last_day}
    assert members.MemberSearch({}).known_count == 2
    ids = Membership.objects.exclude(pk=last_day.pk).values("pk")
    assert [entry.record_id for entry in get_search_entries(ids)] == [first_day.pk]
    site.members.view_restrictions.create(restriction_type="login")
    assert not list(get_search_entries(ids))


def test_members_are_sorted_by_college_then_by_name_without_case_or_accents():
    second, first = (factories.CollegeFactory(order=order) for order in (2, 1))
    league = create_member(second, display_name="Association")
    zola, chival, etoile, albi = (
        create_member(first, display_name=name)
        for name in ("Hôpital Zola", "CHIVAL", "Étoile", "Centre Albi")
    )
    assert search() == [albi, chival, etoile, zola, league]


def test_closed_site_is_neither_listed_mapped_nor_searched(site):
    hospital = create_member(factories.CollegeFactory(name="Hôpitaux"), latitude=43, longitude=1)
    open_site = create_site(hospital, display_name="Site ouvert", latitude=44, longitude=2)
    create_site(hospital, display_name="Site fermé", closed_on=days_from_today(0), latitude=45, longitude=3)
    create_site(factories.OrganisationFactory(latitude=46, longitude=4), latitude=47, longitude=5)
    assert list(members.get_open_sites(hospital)) == [open_site]
    assert sorted(maps.get_member_positions(members.get_public_memberships())) == [(1, 43), (2, 44)]
    (entry,) = get_search_entries(Membership.objects.values("pk"))
    assert entry.text == "Hôpitaux · 31000 Toulouse · Site ouvert, 31000 Toulouse"


def test_filters_match_a_member_or_one_of_its_open_sites_and_refuse_unknown_values():
    haute_garonne, gard = make_territory()
    public = factories.CollegeFactory(order=1)
    users = factories.CollegeFactory(order=2)
    alpha = create_member(public, display_name="Alpha", department=haute_garonne)
    bravo = create_member(
        public, display_name="Bravo", department=gard, type=OrganisationType.objects.get(code="chu")
    )
    charlie = create_member(users, display_name="Charlie", department=haute_garonne)
    create_site(charlie, display_name="Site de l’Étang", department=gard)
    create_site(alpha, display_name="Ancien site de l’Étang", department=gard, closed_on=days_from_today(0))
    create_site(alpha, department=haute_garonne)
    assert search(q="bravo") == search(type="chu") == [bravo]
    assert search(q="etang") == [charlie]
    assert search(college=public.slug) == [alpha, bravo]
    assert search(departement=gard.code) == [bravo, charlie]
    assert search(departement=gard.code, college=public.slug) == [bravo]
    for name, label in {"college": "Collège", "departement": "Département", "type": "Type"}.items():
        with pytest.raises(UnknownChoiceError, match=label):
            search(**{name: "99"})


def test_partner_is_listed_from_the_first_to_the_last_day():
    current = for_each_period(
        lambda **dates: Partnership.objects.create(
            organisation=factories.OrganisationFactory(), kind="research", **dates
        )
    )
    assert set(members.get_active_partnerships()) == current
