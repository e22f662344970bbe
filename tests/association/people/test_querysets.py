"""Tests of the selections of people, of the addresses that identify them, and of who reads a declaration."""

import pytest

from association.people.models import InterestDeclaration, Person, PersonEmail
from association.people.models.interests import hash_declarant_email
from association.people.services.declarations import get_own_declarations
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.row_factories import (
    build_period,
    create_person_with_account,
    create_site,
    days_from_today,
    for_each_period,
    get_annotations,
    noon_in_days,
)

pytestmark = pytest.mark.django_db


def test_search_needs_every_word_in_any_order_and_ignores_accents():
    eva, hugo = (factories.create_person(first_name=name, last_name="Durand") for name in ("Éva", "Hugo"))
    assert set(Person.objects.matching("DURAND eva")) == {eva}
    assert set(Person.objects.matching(None)) == {eva, hugo}


def test_person_is_known_from_the_record_or_from_the_first_affiliation():
    recorded = factories.create_person()
    affiliated = factories.create_affiliation(start_on=days_from_today(-5)).person
    Person.objects.filter(pk=recorded.pk).update(created_at=noon_in_days(-5))
    recent = factories.create_person()
    assert not Person.objects.known(days_from_today(-6))
    assert set(Person.objects.known(days_from_today(-5))) == {recorded, affiliated}
    assert set(Person.objects.known()) == {recorded, affiliated, recent}


def test_erased_person_cannot_be_locked_for_a_change():
    _ = factories.create_person(last_name="Abel")
    anne = factories.create_person()
    erased = factories.create_person(source=Person.ERASED)
    assert Person.objects.locked(anne) == anne
    with pytest.raises(BusinessRuleError, match="effacée ou fusionnée"):
        Person.objects.locked(erased)


def test_address_book_leaves_out_the_general_public_without_account_or_affiliation():
    source = Person.GENERAL_PUBLIC
    visitor = factories.create_person(source=source)
    listed = {
        factories.create_person(),
        create_person_with_account(source=source),
        factories.create_affiliation(factories.create_person(source=source)).person,
    }
    assert set(Person.objects.general_public()) == {visitor}
    assert set(Person.objects.in_address_book()) == listed


def test_people_work_at_an_organisation_or_its_sites_during_their_affiliation():
    hospital = factories.OrganisationFactory()
    staff = for_each_period(lambda **dates: factories.create_affiliation(None, hospital, **dates).person)
    staff.add(factories.create_affiliation(None, create_site(hospital)).person)
    factories.create_affiliation(None, create_site(factories.OrganisationFactory()))
    assert set(Person.objects.working_at(hospital)) == staff


def test_main_affiliation_is_the_persons_own_on_that_day():
    eva = factories.create_person()
    unaffiliated = factories.create_person()
    factories.create_affiliation(eva, function="Interne", main=True, **build_period(end=0))
    factories.create_affiliation(eva, function="Oncologue", main=True, **build_period(0))
    factories.create_affiliation(eva, function="Vacataire", **build_period(-1))
    for on, function in ((days_from_today(-1), "Interne"), (None, "Oncologue")):
        people = Person.objects.with_main_affiliation(on)
        assert get_annotations(people, "main_function") == {eva: function, unaffiliated: None}


def test_unverified_address_identifies_nobody_if_self_entered_or_outranked():
    def add(person, name, source="", **fields):
        return PersonEmail.objects.create(
            person=person, address=f"{name}@chu.invalid", source=source, **fields
        )

    eva = factories.create_person()
    hugo = factories.create_person()
    reliable = {
        add(eva, "staff"),
        add(eva, "own-verified", PersonEmail.FROM_SPACE, verified_at=noon_in_days(-1)),
        add(eva, "given-verified", PersonEmail.FROM_TRAINING, verified_at=noon_in_days(-1)),
    }
    add(eva, "given", PersonEmail.FROM_TRAINING)
    preferred = add(eva, "given-preferred", PersonEmail.FROM_APPLICATION, preferred=True)
    add(hugo, "own", PersonEmail.FROM_SPACE)
    only_one = add(hugo, "given-alone", PersonEmail.FROM_TRAINING)
    assert set(PersonEmail.objects.reliable()) == reliable
    assert set(PersonEmail.objects.trusted()) == reliable | {only_one}
    assert set(PersonEmail.objects.in_use()) == reliable | {only_one, preferred}
    owners = [set(Person.objects.with_email(f"{name}@CHU.invalid")) for name in ("staff", "given", "own")]
    assert owners == [{eva}, set(), set()]


def test_declaration_is_read_by_the_account_or_address_that_made_it_and_only_for_its_person():
    def declare(person, source="paper", address=None, recorded_by=None):
        return InterestDeclaration.objects.create(
            person=person,
            declared_on=days_from_today(0),
            valid_until=days_from_today(365),
            source=source,
            recorded_by=recorded_by,
            declarant_email_hash=hash_declarant_email(address),
        )

    eva = create_person_with_account()
    own = {declare(eva, address=eva.user.email), declare(eva, "space", recorded_by=eva.user)}
    declare(eva, address="autre@chu.invalid")
    declare(eva, recorded_by=eva.user)
    declare(eva, "space", recorded_by=factories.UserFactory())
    declare(eva, "space")
    declare(factories.create_person(), address=eva.user.email)
    assert set(get_own_declarations(eva.user)) == own
    assert not InterestDeclaration.objects.readable_by_declarant([None, ""])


def test_ordered_doubles_have_the_name_and_a_verified_address_of_the_account_but_no_account():
    def create_guest(address="eva@chu.invalid", first_name="Éva", user=None, **fields):
        guest = factories.create_person(first_name=first_name, last_name="Durand", user=user)
        values = {"source": PersonEmail.FROM_TRAINING, "preferred": True} | fields
        PersonEmail.objects.create(person=guest, address=address, **values)
        return guest

    verified = {"verified_at": noon_in_days(-1)}
    eva = create_guest(user=factories.UserFactory(), **verified)
    PersonEmail.objects.create(person=eva, address="unverified@chu.invalid")
    create_guest("paul@chu.invalid", "Paul", factories.UserFactory(), **verified)
    double = create_guest()
    create_guest("unverified@chu.invalid")
    create_guest("paul@chu.invalid")
    create_guest(first_name="Paul")
    create_guest(user=factories.UserFactory())
    create_guest(source=PersonEmail.FROM_APPLICATION)
    create_guest(preferred=False)
    create_guest(**verified)
    PersonEmail.objects.create(person=create_guest(), address="reliable@chu.invalid")

    assert list(Person.objects.ordered_doubles_of(eva.user)) == [double]
