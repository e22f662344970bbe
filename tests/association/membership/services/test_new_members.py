"""Tests of the arrival of a member with its representative."""

from datetime import date

import pytest

from association.membership.services import new_members
from association.membership.services.directors import get_holder
from cms.core.french import UNKNOWN_DATE
from tests import factories
from tests.association.membership.rows import create_term
from tests.association.membership.services.test_directors import get_posts
from tests.effects import record_effects
from tests.factories import create_affiliation

pytestmark = pytest.mark.django_db
DAY = date(2025, 7, 1)
ANNE = "anne@ch.invalid"


def add_member(organisation, **options):
    return new_members.add_member(
        organisation=organisation, college=factories.CollegeFactory(), on=DAY, **options
    )


def test_member_is_added_with_its_holder_and_nobody_is_written_to():
    clinic = factories.OrganisationFactory()
    holder = factories.create_person(email=ANNE)
    create_affiliation(organisation=clinic, function="Gérante")
    create_affiliation(holder)
    with record_effects() as effects:
        add_member(clinic, holder=holder, function="Gérante")
    assert (clinic.memberships.get().active_from, get_holder(clinic)) == (DAY, holder)
    assert get_posts(holder)[1:] == [("Gérante", UNKNOWN_DATE, None)]
    assert (effects.actions[-2:], effects.emails) == (["membership.designate", "membership.admission"], [])


@pytest.mark.parametrize(
    ("held", "given", "functions"),
    [
        ("gérante", "Gérante", ["gérante"]),
        ("", "Gérante", ["Gérante"]),
        ("Médecin", "Gérante", ["Médecin", "Gérante"]),
    ],
)
def test_holder_of_a_candidate_keeps_the_term_and_gets_the_post_once(held, given, functions):
    clinic = factories.OrganisationFactory()
    holder = create_term(clinic).person
    create_affiliation(holder, clinic, function=held)
    assert add_member(clinic, holder=holder, function=given, is_admitted=False).status == "candidate"
    assert [function for function, *_ in get_posts(holder)] == functions
