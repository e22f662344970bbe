"""Tests of the organisations that a representative sees, and of the other selections of organisations."""

import pytest

from association.organisations.models import CancerActivity, Organisation
from tests.association.row_factories import (
    create_member,
    create_membership,
    create_person_with_account,
    create_representative,
    create_site,
    days_from_today,
    for_each_period,
)
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


def test_holder_or_deputy_represents_from_the_first_to_the_last_day_of_the_term():
    anne = create_person_with_account()
    represented = for_each_period(lambda **dates: create_representative(anne, **dates))
    represented.add(create_representative(anne, kind="deputy"))
    create_representative(create_person_with_account())
    assert set(Organisation.objects.represented_by(anne.user)) == represented
    assert set(Organisation.objects.visible_to(anne.user)) == represented
    assert not Organisation.objects.visible_to(anne.user, days_from_today(-91))


def test_representative_of_a_candidate_sees_nothing_until_it_is_admitted():
    anne = create_person_with_account()
    create_representative(anne, create_membership(status="candidate", start=None).organisation)
    admitted = create_representative(anne, create_membership(status="admitted", start=None).organisation)
    assert set(Organisation.objects.visible_to(anne.user)) == {admitted}


def test_representative_sees_own_open_sites_but_not_the_legal_entity_of_a_site():
    anne = create_person_with_account()
    hospital = create_representative(anne)
    other = create_member()
    open_site = create_site(hospital)
    represented_site = create_representative(anne, create_site(other))
    create_site(hospital, closed_on=days_from_today(0))
    create_site(other)
    assert set(Organisation.objects.visible_to(anne.user)) == {hospital, open_site, represented_site}
    assert set(Organisation.objects.represented_by(anne.user)) == {hospital, represented_site}


def test_members_exclude_their_sites_and_former_members():
    hospital = create_member()
    former = create_membership(end=0).organisation
    create_site(hospital)
    assert set(Organisation.objects.members()) == {hospital}
    assert set(Organisation.objects.members(days_from_today(-1))) == {hospital, former}


def test_organisation_is_open_until_the_day_before_it_closes():
    never, tomorrow, today = (
        OrganisationFactory(closed_on=days_from_today(offset)) for offset in (None, 1, 0)
    )
    assert set(Organisation.objects.open()) == {never, tomorrow}
    assert set(Organisation.objects.open(days_from_today(-1))) == {never, tomorrow, today}


def test_licences_decide_who_is_authorised_and_the_status_applies_without_any():
    def create_licensed(status="none", **dates):
        organisation = OrganisationFactory(cancer_status=status)
        organisation.licences.create(activity=CancerActivity.objects.first(), **dates)
        return organisation

    authorised = for_each_period(create_licensed)
    authorised |= {OrganisationFactory(cancer_status=status) for status in ("authorised", "associated")}
    create_licensed("authorised", start_on=days_from_today(-9), end_on=days_from_today(0))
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
