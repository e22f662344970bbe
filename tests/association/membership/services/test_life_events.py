"""Tests of the arrival of a member, of a new director and of a merger."""

from datetime import date

import pytest

from association.membership.services import life_events
from association.organisations.models import Organisation
from association.people.models import Affiliation, PersonEmail
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.rows import ago
from tests.association.membership.rows import SINCE, create_contact, create_membership, create_term, reload
from tests.association.row_factories import create_site
from tests.effects import record_effects
from tests.factories import create_affiliation
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
DAY = date(2025, 7, 1)
ANNE = "anne@ch.invalid"


@shared_fixture
def member():
    return create_membership(email="Anne@ch.invalid")


@shared_fixture
def hospital(member):
    return member.organisation


@shared_fixture
def director(hospital):
    person = create_term(hospital, ANNE).person
    create_affiliation(person, hospital, function="Directrice générale", main=True)
    return person


def get_posts(person):
    return list(person.affiliations.order_by("pk").values_list("function", "start_on", "end_on"))


def change_director(member, person, **options):
    life_events.change_director(
        membership=member, person=person, **{"function": "Directeur", "on": DAY} | options
    )


def test_director_is_known_by_the_words_of_the_function():
    functions = (
        "Directrice générale",
        "Direction directeur directrice général générale",
        "Directeur des soins",
        "Général",
        "",
    )
    assert [life_events.is_director(Affiliation(function=text)) for text in functions] == [
        True,
        True,
        False,
        False,
        False,
    ]


def test_possible_predecessors_work_there_or_at_a_site_or_represent_it(hospital):
    expected = {
        create_affiliation(organisation=hospital).person,
        create_affiliation(organisation=create_site(hospital)).person,
        create_term(hospital, kind="deputy").person,
    }
    create_affiliation(organisation=hospital, end_on=ago(0))
    create_affiliation()
    assert set(life_events.get_possible_predecessors(hospital)) == expected
    assert life_events.get_holder(hospital) is None


def test_director_is_guessed_to_be_the_holder_or_else_the_longest_in_post(hospital, director):
    create_affiliation(organisation=hospital, function="Directeur", start_on=date(2010, 1, 1), end_on=SINCE)
    senior = create_affiliation(organisation=hospital, function="Directeur", start_on=SINCE).person
    assert life_events.guess_director(hospital) == director
    director.affiliations.update(function="")
    assert life_events.guess_director(hospital) == senior


def test_other_represented_organisations_are_those_of_today(hospital, director):
    other = create_term(factories.OrganisationFactory(), person=director).organisation
    create_term(factories.OrganisationFactory(), person=director, end_on=ago(0))
    assert list(life_events.get_other_represented(director, hospital)) == [other]


def add_member(organisation, **options):
    return life_events.add_member(
        organisation=organisation, college=factories.CollegeFactory(), on=DAY, **options
    )


def test_member_is_added_with_its_holder_and_nobody_is_written_to():
    clinic = factories.OrganisationFactory()
    holder = factories.create_person(email=ANNE)
    create_affiliation(organisation=clinic, function="Gérante")
    create_affiliation(holder)
    with record_effects() as effects:
        add_member(clinic, holder=holder, function="Gérante")
    assert (clinic.memberships.get().active_from, life_events.get_holder(clinic)) == (DAY, holder)
    assert get_posts(holder)[1:] == [("Gérante", life_events.UNKNOWN_DATE, None)]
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


def test_successor_takes_the_post_the_term_and_the_address_of_the_predecessor(member, hospital, director):
    successor = factories.create_person(email="luc@ch.invalid")
    create_affiliation(successor, hospital, start_on=DAY)
    create_affiliation(director, hospital, start_on=DAY, function="Gérante")
    colleague = create_affiliation(organisation=hospital)
    for address in (ANNE, "accueil@ch.invalid"):
        create_contact(hospital, role="billing", email=address)
    with record_effects() as effects:
        change_director(member, successor, predecessor=director, becomes_holder=True, replace_email=True)
    assert get_posts(director) == [("Directrice générale", date(2022, 1, 3), DAY)]
    assert (get_posts(successor), reload(colleague).end_on) == ([("Directeur", DAY, None)], None)
    assert (life_events.get_holder(hospital), reload(hospital).email) == (successor, "luc@ch.invalid")
    assert {contact.email for contact in reload(hospital).contacts.all()} == {
        "luc@ch.invalid",
        "accueil@ch.invalid",
    }
    assert effects.actions[-1] == "membership.change_director"
    assert effects.emails == [("membership.representatives_changed", ANNE)]


def test_successor_without_an_address_leaves_the_desks_without_one_and_ends_the_contacts(
    member, hospital, director
):
    Organisation.objects.update(email="accueil@ch.invalid")
    create_contact(hospital, role="billing", email=ANNE)
    create_contact(hospital, label="Direction", email=ANNE)
    change_director(member, factories.create_person(), predecessor=director, replace_email=True)
    assert list(reload(hospital).contacts.values_list("label", "email")) == [("Direction", "")]
    assert reload(hospital).email == "accueil@ch.invalid"


def test_director_without_a_predecessor_keeps_other_posts_and_the_term_already_held(
    member, hospital, director
):
    create_affiliation(director)
    change_director(member, director, becomes_holder=True, replace_email=True)
    assert [function for function, *_ in get_posts(director)] == ["Directrice générale", "", "Directeur"]
    assert hospital.representatives.get().end_on is None


def test_inherited_mailbox_passes_today_at_the_latest_and_becomes_the_preferred_one(
    member, hospital, director
):
    PersonEmail.objects.create(person=director, address="anne@maison.invalid")
    successor = factories.create_person(email="luc@ch.invalid")
    with pytest.raises(BusinessRuleError, match="prise de fonction"):
        change_director(member, successor, predecessor=director, inherited_email=ANNE, on=ago(-1))
    change_director(member, successor, predecessor=director, inherited_email=ANNE, on=ago(0))
    assert (reload(successor).preferred_email, director.emails.get().address) == (ANNE, "anne@maison.invalid")
    assert reload(hospital).email.lower() == ANNE


def test_predecessor_is_another_person_who_is_still_there(member, director):
    for predecessor, message in ((director, "se succéder"), (factories.create_person(), "plus de poste")):
        with pytest.raises(BusinessRuleError, match=message):
            change_director(member, director, predecessor=predecessor)


def test_merger_moves_the_current_posts_and_the_sites_and_closes_the_organisation(member, hospital):
    into = factories.OrganisationFactory(closed_on=date(2100, 1, 1))
    site = create_site(hospital)
    nurse = create_affiliation(organisation=hospital, function="IDE").person
    create_affiliation(nurse, function="IDE", start_on=SINCE)
    create_affiliation(nurse, into, function="IDE", start_on=SINCE, end_on=DAY)
    newcomer = create_affiliation(organisation=hospital, start_on=DAY).person
    create_affiliation(organisation=hospital, end_on=DAY)
    with record_effects() as effects:
        life_events.record_merger(membership=member, into=into, on=DAY, close=True)
    moved = into.affiliations.open().values_list("person", "start_on")
    assert (set(moved), newcomer.affiliations.count()) == ({(nurse.pk, DAY), (newcomer.pk, DAY)}, 1)
    assert not hospital.affiliations.open().exists()
    assert (reload(site).parent, reload(hospital).closed_on, reload(member).status) == (into, DAY, "merged")
    assert effects.emails == []


@pytest.mark.parametrize(
    ("absorbed", "there", "is_main"),
    [({"main": True}, {}, True), ({}, {}, False), ({"main": True}, {"end_on": date(2100, 1, 1)}, False)],
)
def test_post_already_held_at_the_absorbing_organisation_becomes_the_main_one(
    member, hospital, absorbed, there, is_main
):
    person = create_affiliation(organisation=hospital, **absorbed).person
    existing = create_affiliation(person, **there)
    life_events.record_merger(membership=member, into=existing.organisation, on=DAY)
    assert (existing.organisation.affiliations.get().main, reload(hospital).closed_on) == (is_main, None)


def test_merger_is_refused_into_a_closed_organisation_or_into_a_site_that_would_take_sites(member, hospital):
    site = create_site(hospital)
    for into, message in (
        (factories.OrganisationFactory(closed_on=DAY), "fermée"),
        (site, "entité juridique"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            life_events.record_merger(membership=member, into=into, on=DAY)
    assert reload(member).ended_on is None


def test_director_of_the_absorbed_organisation_does_not_head_the_other_which_may_be_a_site(
    member, hospital, director
):
    Organisation.objects.update(closed_on=date(2100, 1, 1))
    into = factories.OrganisationFactory(kind="site")
    create_affiliation(director, into, function="Médecin")
    life_events.record_merger(membership=member, into=into, on=DAY, close=True)
    assert get_posts(director) == [
        ("Directrice générale", date(2022, 1, 3), DAY),
        ("Médecin", date(2022, 1, 3), None),
        (f"Ancienne direction – {hospital}", DAY, None),
    ]
    assert reload(hospital).closed_on == date(2100, 1, 1)
