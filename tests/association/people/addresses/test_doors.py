"""Tests of the other ways to change an address: a removal, the edit form, « Équipe »."""

import pytest
from django.utils import timezone

from association.life_events.models import LifeEvent
from association.life_events.undoing import cancel_event
from association.merging.services.merging import merge
from association.organisations.models import OrganisationContact
from association.people.addresses import doors, sign_in
from association.people.services.declaration_requests import DeclarationLink, request_declaration
from association.people.services.declarations import declare_interests, get_own_declarations
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.people.services.helpers import (
    ADDRESS_CHANGED,
    add_address,
    create_account_holder,
    create_staff,
    get_addresses,
    reload,
)
from tests.effects import record_effects

pytestmark = pytest.mark.django_db

OLD = "anne@chu.invalid"
NEW = "anne@clinique.invalid"
OTHER = "anne@cabinet.invalid"


@pytest.fixture
def office():
    return create_staff(Role.MEMBERSHIP_ADMINISTRATOR)


def test_what_a_removed_address_was_asked_goes_to_the_one_that_remains(office):
    person = factories.create_person(email=OLD)
    add_address(person, OTHER)
    request_declaration(person=person, user=office)
    with record_effects() as effects:
        doors.drop_address(email=person.emails.get(address=OLD), user=office)
    assert get_addresses(person) == {OTHER: True}
    assert effects.emails == [(ADDRESS_CHANGED, OLD), ("people.declaration_request", OTHER)]


def test_last_address_is_removed_with_its_links(office):
    person = factories.create_person(email=OLD)
    token = DeclarationLink(person).token
    doors.drop_address(email=person.emails.get(), user=office)
    assert (get_addresses(person), DeclarationLink.load(token)) == ({}, None)


def test_overwritten_and_deleted_rows_become_changes_that_can_be_undone(office):
    person = factories.create_person(email=OLD)
    add_address(person, OTHER)
    before = list(person.emails.all())
    person.emails.filter(address=OLD).update(address=NEW)
    person.emails.filter(address=OTHER).delete()
    with record_effects() as effects:
        doors.follow_edited_addresses(person=person, before=before, user=office)
    assert get_addresses(person) == {NEW: True}
    assert effects.emails == [(ADDRESS_CHANGED, OTHER), (ADDRESS_CHANGED, OLD)]
    for event in LifeEvent.objects.all():
        cancel_event(event=event, user=office)
    assert get_addresses(person) == {OLD: True, OTHER: False}


def test_corrected_address_of_a_secretary_does_not_open_the_account(office):
    person = create_account_holder()
    add_address(person, "secretariat@chu.invalid")
    doors.change_address(person=person, former="secretariat@chu.invalid", address=NEW, user=office)
    assert not sign_in.opens_account(person.user, NEW)


def test_address_given_by_staff_reads_no_earlier_declaration_of_interests(office):
    person = create_account_holder()
    account = person.user
    declare_interests(person=person, nothing_to_declare=True, source="space", user=account)
    assert get_own_declarations(account).count() == 1
    event = doors.change_address(person=person, former="", address=NEW, user=office)
    assert get_own_declarations(account).count() == 0
    cancel_event(event=event, user=office)
    assert get_own_declarations(account).count() == 1


def test_only_an_administrator_replaces_the_address_of_a_colleague_without_a_record(office):
    colleague = create_staff(Role.TRAINING_MANAGER, email=OLD)
    administrator = create_staff()
    for account, by in ((colleague, office), (administrator, administrator)):
        with pytest.raises(BusinessRuleError, match=r"Équipe|Sécurité"):
            doors.change_colleague_address(account=account, former=account.email, address=NEW, by=by)
    with record_effects() as effects:
        doors.change_colleague_address(account=colleague, former=OLD, address=NEW, by=administrator)
    assert reload(colleague).email == NEW
    assert not sign_in.opens_account(reload(colleague), OLD)
    assert (effects.actions, effects.emails) == (["people.replace_email"], [(ADDRESS_CHANGED, OLD)])


def test_address_that_an_undone_merge_gives_back_stops_signing_in():
    person = create_account_holder()
    email = add_address(person, OTHER, verified_at=timezone.now())
    sign_in.copy_to_account(address=OTHER)
    email.person = factories.create_person()
    email.save()
    sign_in.forget_addresses_of(email.person, account=person.user)
    assert [sign_in.opens_account(person.user, address) for address in (OLD, OTHER)] == [True, False]


def test_removed_address_of_an_organisation_is_not_replaced_there_by_a_private_one():
    person = create_account_holder()
    email = add_address(person, "secretariat@chu.invalid", verified_at=timezone.now())
    hospital = factories.OrganisationFactory(email=email.address)
    contact = OrganisationContact.objects.create(organisation=hospital, email=email.address, role="billing")
    doors.drop_address(email=email, user=person.user)
    assert reload(hospital).email == reload(contact).email == "secretariat@chu.invalid"


def test_address_brought_by_a_merge_reads_no_earlier_declaration_of_interests(office):
    person = create_account_holder()
    account = person.user
    declare_interests(person=person, nothing_to_declare=True, source="space", user=account)
    namesake = factories.create_person(first_name=person.first_name, last_name=person.last_name, email=OTHER)
    namesake.emails.update(verified_at=timezone.now())
    merge(model="people.Person", survivor_id=person.pk, absorbed_id=namesake.pk, user=office)
    sign_in.copy_to_account(address=OTHER)
    assert sign_in.opens_account(account, OTHER)
    assert get_own_declarations(account).count() == 0
