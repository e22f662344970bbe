"""The addresses, names and accounts that an erasure treats as a person's own, and not as a bystander's."""

import pytest
from django.contrib.auth.models import Group
from django.contrib.contenttypes.models import ContentType

from association.organisations.models import Organisation
from association.people.models import PersonEmail
from association.privacy.services.former_identifiers import add_former_identifiers
from association.privacy.services.subjects import (
    build_self_service_subject,
    build_subject,
    get_linked_subjects,
)
from cms.core import audit
from cms.privacy.subjects import Subject
from tests import factories
from tests.association.privacy.services.factories import create_row

EMAIL = "zoe@chu.invalid"
BY_STAFF = "Import"
BY_HERSELF = PersonEmail.FROM_SPACE
BY_A_MEMBER = PersonEmail.FROM_TRAINING


def make_person(source=BY_STAFF, **values):
    person = factories.create_person(**values)
    create_row("people.PersonEmail", person=person, address=EMAIL, source=source)
    return person


def merge_accounts_into(person, *users, **values):
    journal = {"entries": [], "accounts": [user.pk for user in users]}
    create_row(
        "merging.Merge", **{"survivor_id": person.pk, "absorbed_id": 9_000_001, "journal": journal} | values
    )


def test_person_and_account_give_the_same_subject():
    stranger = factories.UserFactory()
    user = factories.UserFactory(email="compte@chu.invalid")
    factories.create_person(user=stranger, email="autre@chu.invalid")
    person = make_person(first_name="Zoé", last_name="Canari", rpps="10001234567", user=user)
    create_row("account.EmailAddress", user=user, verified=False)
    create_row("people.Invitation", accepted_by=user, first_name="Zoé", last_name="Serin")
    create_row("people.Invitation", accepted_by=stranger)
    names = (("Zoé", "Canari"), ("Zoé", "Serin"))
    expected = Subject(person.pk, user.pk, (user.email, EMAIL), names, "10001234567")
    assert build_subject(person=person) == build_subject(user=user) == expected
    assert build_self_service_subject(user) == Subject(
        person.pk, user.pk, (user.email,), rpps="10001234567", is_self_service=True
    )


@pytest.mark.parametrize(
    ("own_source", "other_source", "is_own"),
    [
        (BY_STAFF, BY_STAFF, False),
        (BY_STAFF, BY_HERSELF, True),
        (BY_STAFF, BY_A_MEMBER, True),
        (BY_A_MEMBER, BY_A_MEMBER, False),
        (BY_A_MEMBER, BY_STAFF, False),
        (BY_HERSELF, BY_HERSELF, False),
    ],
)
def test_address_on_two_records_identifies_only_its_certain_owner(own_source, other_source, is_own):
    make_person(other_source)
    assert build_subject(person=make_person(own_source)).emails == ((EMAIL,) if is_own else ())


@pytest.mark.parametrize(("source", "emails"), [(BY_STAFF, (EMAIL,)), (BY_A_MEMBER, ())])
def test_address_of_an_organisation_identifies_a_person_only_if_reliable(source, emails):
    factories.OrganisationFactory(email=EMAIL)
    assert build_subject(person=make_person(source)).emails == emails


def test_address_of_an_unlinked_account_is_the_persons_unless_the_account_is_staff():
    person = make_person()
    account = factories.UserFactory(email=EMAIL)
    assert build_subject(person=person).emails == (EMAIL,)
    account.groups.add(Group.objects.first())
    assert build_subject(person=person).emails == ()
    account.emailaddress_set.update(verified=False)
    assert build_subject(person=person).emails == (EMAIL,)


def test_address_of_a_second_account_is_the_persons_only_after_a_merge():
    person = make_person(user=create_row("people.User"))
    second = factories.UserFactory(email=EMAIL)
    assert build_subject(person=person).emails == ()
    merge_accounts_into(person, second)
    assert build_subject(person=person).emails == (EMAIL,)


def test_only_closed_unlinked_accounts_of_merged_records_are_erased_too():
    person = factories.create_person()
    active = create_row("people.User")
    closed, relinked, of_another = (create_row("people.User", is_active=False) for _ in range(3))
    factories.create_person(user=relinked)
    merge_accounts_into(person, closed, active, relinked)
    merge_accounts_into(person, journal=None)
    merge_accounts_into(person, of_another, content_type=ContentType.objects.get_for_model(Organisation))
    merge_accounts_into(factories.create_person(), of_another, absorbed_id=9_000_002)
    subject = Subject(person.pk)
    signed_in = Subject(person.pk, is_self_service=True)
    assert get_linked_subjects(subject) == [subject, Subject(user_id=closed.pk)]
    assert get_linked_subjects(signed_in) == [signed_in]


def test_address_of_a_superuser_is_not_that_of_a_record_without_account():
    factories.UserFactory(email=EMAIL, is_superuser=True)
    assert build_subject(person=make_person()).emails == ()


def test_given_person_and_account_are_kept_although_they_are_not_linked():
    person, other = (factories.create_person(user=create_row("people.User")) for _ in range(2))
    subject = build_subject(person=person, user=other.user)
    assert (subject.person_id, subject.user_id) == (person.pk, other.user_id)


def test_self_entered_rpps_number_is_searched_but_erases_nothing():
    person = factories.create_person(user=factories.UserFactory(), rpps="10003456786")
    audit.record(person, "people.edit_own_profile", user=person.user, data={"fields": ["rpps"]})
    subject = build_subject(person=person)
    assert (subject.rpps, add_former_identifiers(subject).rpps) == ("", "10003456786")
