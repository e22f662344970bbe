"""The contacts of an organisation, and its billing address."""

import pytest

from association.organisations.models import OrganisationContact
from association.organisations.services.contacts import (
    add_contact,
    set_billing_email,
    set_contact_email,
    set_general_email,
)
from tests.effects import record_effects
from tests.factories import OrganisationFactory
from tests.shared_fixtures import shared_fixture

FIRST = "compta@chu.invalid"
SECOND = "daf@chu.invalid"
NEW = "factures@chu.invalid"


@shared_fixture
def hospital():
    """A hospital with a training contact then two for billing, and a neighbour with the same address."""
    OrganisationFactory(billing_email=FIRST)
    organisation = OrganisationFactory()
    for rank, (role, email) in enumerate([("training", FIRST), ("billing", FIRST), ("billing", SECOND)]):
        OrganisationContact.objects.create(
            organisation=organisation, role=role, email=email, name="Éva", sort_order=rank or None
        )
    return organisation


def read_contacts(organisation, *fields):
    return list(
        OrganisationContact.objects.filter(organisation=organisation).order_by("pk").values_list(*fields)
    )


def test_new_contact_comes_last_and_a_known_one_is_completed(hospital):
    with record_effects() as effects:
        add_contact(organisation=hospital, role="billing", email=FIRST.upper(), label="Compta", phone="15")
        add_contact(organisation=hospital, role="billing", email=FIRST)
        add_contact(organisation=hospital, role="billing", email=NEW.upper(), name="Paul")

    assert read_contacts(hospital, "email", "name", "label", "phone", "sort_order") == [
        (FIRST, "Éva", "", "", None),
        (FIRST, "Éva", "Compta", "15", 1),
        (SECOND, "Éva", "", "", 2),
        (NEW, "Paul", "", "", 3),
    ]
    assert (effects.actions, effects.emails) == ([], [])


@pytest.mark.parametrize(
    ("email", "contacts"),
    [
        (FIRST, [(FIRST, "Éva", 1), (SECOND, "Éva", 2)]),
        (NEW, [(SECOND, "Éva", 2), (NEW, "", 1)]),
        ("", [(SECOND, "Éva", 2)]),
    ],
)
def test_billing_address_replaces_the_first_billing_contact_only(hospital, email, contacts):
    set_billing_email(organisation=hospital, email=email)

    assert read_contacts(hospital, "email", "name", "sort_order") == [(FIRST, "Éva", None), *contacts]
    assert OrganisationContact.objects.exclude(organisation=hospital).get().email == FIRST


def test_first_billing_address_becomes_a_contact(hospital):
    clinic = OrganisationFactory()

    set_billing_email(organisation=clinic, email=NEW)

    assert read_contacts(clinic, "role", "email", "sort_order") == [("billing", NEW, 0)]


@pytest.mark.parametrize(
    ("email", "rows", "action"),
    [
        (NEW, [(NEW, "Paul")], "change_contact"),
        (FIRST.upper(), [], "remove_contact"),
        ("", [], "remove_contact"),
    ],
)
def test_contact_takes_an_address_or_goes_if_its_role_has_it_already_or_gets_none(
    hospital, email, rows, action
):
    contact = OrganisationContact.objects.get(email=SECOND)
    with record_effects() as effects:
        set_contact_email(contact=contact, email=email, name="Paul", user=None)
    assert read_contacts(hospital, "email", "name") == [(FIRST, "Éva"), (FIRST, "Éva"), *rows]
    assert (effects.actions, effects.emails) == ([f"organisations.{action}"], [])


@pytest.mark.parametrize("email", [NEW, ""])
def test_general_address_is_replaced_or_removed(email):
    organisation = OrganisationFactory(email=FIRST)
    with record_effects() as effects:
        set_general_email(organisation=organisation, email=email, user=None)
    organisation.refresh_from_db()
    assert organisation.email == email
    assert (effects.actions, effects.emails) == (["wagtail.edit"], [])
