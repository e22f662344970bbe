"""Tests of the organisations that a representative sees, and of the other selections of organisations."""

import pytest

from association.organisations.models import CancerActivity, Organisation
from tests.association.scoping import account, day, for_each_period, member, membership, represent, site_of
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


def test_holder_or_deputy_represents_from_the_first_to_the_last_day_of_the_term():
    anne = account()
    represented = for_each_period(lambda **dates: represent(anne, **dates))
    represented.add(represent(anne, kind="deputy"))
    represent(account())
    assert set(Organisation.objects.represented_by(anne.user)) == represented
    assert set(Organisation.objects.visible_to(anne.user)) == represented
    assert not Organisation.objects.visible_to(anne.user, day(-91))


def test_representative_of_a_candidate_sees_nothing_until_it_is_admitted():
    anne = account()
    represent(anne, membership(status="candidate", start=None).organisation)
    admitted = represent(anne, membership(status="admitted", start=None).organisation)
    assert set(Organisation.objects.visible_to(anne.user)) == {admitted}


def test_representative_sees_own_open_sites_but_not_the_legal_entity_of_a_site():
    anne = account()
    hospital = represent(anne)
    other = member()
    open_site = site_of(hospital)
    represented_site = represent(anne, site_of(other))
    site_of(hospital, closed_on=day(0))
    site_of(other)
    assert set(Organisation.objects.visible_to(anne.user)) == {hospital, open_site, represented_site}
    assert set(Organisation.objects.represented_by(anne.user)) == {hospital, represented_site}


def test_members_exclude_their_sites_and_former_members():
    hospital = member()
    former = membership(end=0).organisation
    site_of(hospital)
    assert set(Organisation.objects.members()) == {hospital}
    assert set(Organisation.objects.members(day(-1))) == {hospital, former}


def test_organisation_is_open_until_the_day_before_it_closes():
    never, tomorrow, today = (OrganisationFactory(closed_on=day(offset)) for offset in (None, 1, 0))
    assert set(Organisation.objects.open()) == {never, tomorrow}
    assert set(Organisation.objects.open(day(-1))) == {never, tomorrow, today}


def test_licences_decide_who_is_authorised_and_the_status_applies_without_any():
    def create_licensed(status="none", **dates):
        organisation = OrganisationFactory(cancer_status=status)
        organisation.licences.create(activity=CancerActivity.objects.first(), **dates)
        return organisation

    authorised = for_each_period(create_licensed)
    authorised |= {OrganisationFactory(cancer_status=status) for status in ("authorised", "associated")}
    create_licensed("authorised", start_on=day(-9), end_on=day(0))
    OrganisationFactory(cancer_status="none")
    assert set(Organisation.objects.authorised()) == authorised


@pytest.mark.parametrize("words", ["medipole", "MÉDIPÔLE", "médipôle garonne", "l'isle", "isle médipôle"])
def test_search_needs_every_word_in_any_order_and_ignores_accents(words):
    clinic = OrganisationFactory(display_name="Médipôle Garonne", city="L’Isle-Jourdain")
    other = OrganisationFactory(display_name="Clinique Garonne", city="Foix")
    assert set(Organisation.objects.matching(words)) == {clinic}
    assert set(Organisation.objects.matching(None)) == {clinic, other}


def test_organisation_has_no_map_position_without_coordinates_or_a_known_town():
    lost = OrganisationFactory(city="Nulle-Part")
    OrganisationFactory(city="Nulle-Part", latitude=43, longitude=1)
    OrganisationFactory(city="Toulouse")
    assert set(Organisation.objects.without_map_position()) == {lost}
