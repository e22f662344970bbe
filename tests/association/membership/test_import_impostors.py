"""Tests that a people import gives no data or access to someone who claimed a name or identifier."""

import pytest

from association.people.models import Person, PersonEmail
from association.people.services import own_profile
from association.people.services.account_linking import link_by_verified_address
from association.people.services.emails import add_email
from cms.imports.confirmation import confirm
from cms.imports.undo import undo
from cms.mail.models import Message
from demo.association.people.identities import make_rpps
from tests import factories
from tests.cms.imports.helpers import count_states, get_row_messages, upload
from tests.shared_fixtures import shared_fixture

POST = {"Organisation : FINESS": "310781406", "Fonction": "Praticienne", "Depuis le": "01/09/2020"}

pytestmark = pytest.mark.django_db


def staged(**cells):
    """Upload a file with one row of genuine data about Éva Durand."""
    row = {"Nom": "Durand", "Prénom": "Éva", "Adresses e-mail": "eva@chu.invalid"} | cells
    return upload("people", [list(row), list(row.values())])


def get_error(batch):
    assert count_states(batch) == {"refused": 1}
    return " ".join(get_row_messages(batch.rows.get()))


def test_self_declared_identifier_gains_nothing_from_import():
    account = factories.UserFactory()
    intruder = factories.create_person(user=account)
    own_profile.edit_own_profile(person=intruder, user=account, rpps=make_rpps(1))
    assert "sans vérification" in get_error(staged(**{"N° RPPS": make_rpps(1)}))


def test_account_with_same_name_gains_nothing_from_import():
    hospital = factories.OrganisationFactory(finess="310781406")
    intruder = factories.create_person(first_name="Éva", last_name="Durand", user=factories.UserFactory())
    factories.create_affiliation(intruder, hospital)
    assert "aucune de ces adresses" in get_error(staged(**POST))
    assert count_states(staged(**POST, Référence=intruder.reference)) == {"changed": 1}


@shared_fixture
def made_up():
    """Return an unconfirmed record of Éva Durand, created by a third party with their own e-mail address."""
    person = factories.create_person(
        first_name="Éva", last_name="Durand", to_confirm=Person.ToConfirm.IDENTITY, user=None
    )
    factories.create_affiliation(person, factories.OrganisationFactory(finess="310781406"))
    add_email(person=person, address="moi@exemple.invalid", source=PersonEmail.FROM_TRAINING)
    return person


def test_record_created_by_third_party_gains_nothing_from_import(made_up):
    """A row without any e-mail address could still add an RPPS number or a phone number to the record."""
    batch = staged(**POST, **{"N° RPPS": make_rpps(1), "Adresses e-mail": ""})
    assert "pas encore été vérifiée" in get_error(batch)
    hospital = made_up.affiliations.get().organisation
    factories.create_member(hospital)
    row = [hospital.reference, "Durand", "Éva", "eva@chu.invalid"]
    headings = ["Référence", "Représentant", "Prénom", "Mail représentant"]
    assert "pas encore été vérifiée" in get_error(upload("memberships", [headings, row]))


def test_previous_email_address_is_notified(made_up):
    """The previous address may really have belonged to the person."""
    batch = staged(Référence=made_up.reference)
    assert "ne lui écrira plus à moi@exemple.invalid" in " ".join(get_row_messages(batch.rows.get()))
    confirm(batch=batch, user=None)
    undo(batch=batch, user=None)
    notices = Message.objects.filter(kind="people.address_changed").order_by("pk")
    assert list(notices.values_list("address", flat=True)) == ["moi@exemple.invalid", "eva@chu.invalid"]


def test_imported_email_replaces_address_given_by_third_party(made_up):
    add_email(person=made_up, address="eva@chu.invalid")
    assert Person.objects.get().preferred_email == "eva@chu.invalid"
    stranger = factories.UserFactory(email="moi@exemple.invalid")
    assert link_by_verified_address(user=stranger) != made_up
