"""The account that a code sent by e-mail opens."""

import pytest
from django.utils import timezone

from association.people.models import PersonEmail
from association.people.services import sign_in_codes
from association.people.services.sign_in_codes import get_or_create_account
from tests.association.people.services.helpers import MANAGER, add_address, create_staff
from tests.effects import record_effects
from tests.factories import UserFactory, create_person, today

EMAIL = "eva@chu.invalid"
STAFF = "Saisie par l’équipe"
TRAINING = PersonEmail.FROM_TRAINING


def create_record(last_name, source=STAFF, **fields):
    add_address(create_person(first_name="Éva", last_name=last_name, **fields), EMAIL, source)


@pytest.mark.parametrize(
    ("account", "is_opened"),
    [
        ({"last_login": timezone.now()}, True),
        ({"verified": False}, True),
        ({"verified": False, "last_login": timezone.now()}, False),
        ({"is_active": False}, False),
    ],
)
def test_code_opens_an_active_account_that_is_verified_or_never_used(account, is_opened):
    user = UserFactory(email=EMAIL, **account)

    assert get_or_create_account(email=EMAIL) == (user if is_opened else None)


def test_staff_get_no_code():
    create_staff(MANAGER, email=EMAIL)

    assert get_or_create_account(email=EMAIL) is None


@pytest.mark.parametrize("verified", [False, True])
def test_second_address_of_an_account_counts_only_once_verified(verified):
    user = UserFactory()
    user.emailaddress_set.create(email=EMAIL, verified=verified)

    assert get_or_create_account(email=EMAIL) == (user if verified else None)


def test_known_person_gets_an_account_that_is_not_linked_yet(anne):
    create_record("Durand")

    with record_effects() as effects:
        user = get_or_create_account(email=EMAIL)

    assert (user.email, user.last_name, user.is_name_unverified) == (EMAIL, "Durand", True)
    assert not user.has_usable_password()
    assert not hasattr(user, "person")
    assert (effects.actions, effects.emails) == ([], [])


@pytest.mark.parametrize(
    ("records", "confirmed_as", "last_name"),
    [
        ([], "", None),
        ([("Durand", STAFF), ("Roy", TRAINING)], "Paul Petit", "Durand"),
        ([("Durand", STAFF), ("Roy", STAFF)], "", None),
        ([("Durand", STAFF), ("Roy", STAFF)], "Paul Petit", "Petit"),
        ([("Durand", TRAINING)], "Paul Petit", "Petit"),
        ([("Durand", TRAINING), ("DURAND", TRAINING)], "", "Durand"),
        ([("Durand", TRAINING), ("Roy", TRAINING)], "", None),
        ([("Durand", PersonEmail.FROM_APPLICATION)], "", None),
    ],
)
def test_new_account_is_named_after_the_surest_reader_of_the_mailbox(
    anne, monkeypatch, records, confirmed_as, last_name
):
    monkeypatch.setattr(sign_in_codes, "NAME_FINDERS", [lambda email: confirmed_as])
    for record in records:
        create_record(*record)

    user = get_or_create_account(email=EMAIL)

    assert (user and user.last_name) == last_name


@pytest.mark.parametrize("get_fields", [lambda: {"user": UserFactory()}, lambda: {"departed_on": today()}])
def test_person_who_has_an_account_or_has_left_gets_no_new_one(get_fields):
    create_record("Durand", **get_fields())

    assert get_or_create_account(email=EMAIL) is None
