"""The name under which an account appears in histories."""

import pytest

from association.people.models import Person
from association.people.services import account_names
from tests.association.people.services.helpers import NOTICE, reload
from tests.effects import record_effects
from tests.factories import UserFactory, create_person

EMAIL = "max@chu.invalid"
TYPED = {"first_name": "Max", "last_name": "Tapé"}
RECORDED = {"first_name": "Odile", "last_name": "Marty"}
UNVERIFIED = RECORDED | {"to_confirm": Person.ToConfirm.IDENTITY}


@pytest.mark.parametrize(
    ("account", "record", "shown"),
    [
        ({}, RECORDED, "Odile Marty"),
        ({"is_name_unverified": True}, TYPED, "Max Tapé"),
        ({}, UNVERIFIED, EMAIL),
        ({}, None, EMAIL),
        ({"was_staff": True}, RECORDED, "Max Tapé"),
        ({"was_staff": True}, None, "Max Tapé"),
        ({"was_staff": True, "is_name_unverified": True}, RECORDED, "Odile Marty"),
    ],
)
def test_account_takes_the_name_of_its_verified_record_unless_it_has_a_staff_name(
    anne, account, record, shown
):
    user = UserFactory(email=EMAIL, **TYPED, **account)
    if record:
        create_person(user=user, **record)

    account_names.sync_account_name(user=user)

    assert str(reload(user)) == shown
    assert str(reload(anne.user)) == str(anne.user)


@pytest.mark.parametrize(
    ("account", "record"),
    [({}, TYPED), ({"was_staff": True}, RECORDED), ({"is_name_unverified": True}, UNVERIFIED)],
)
def test_sign_in_writes_nothing_if_the_name_stays(django_assert_num_queries, account, record):
    user = create_person(user=UserFactory(**TYPED, **account), **record).user

    with django_assert_num_queries(2):
        account_names.sync_account_name(user=user)


@pytest.mark.parametrize(
    ("account", "shown", "is_namesake_told"),
    [
        ({}, "Florence Delmas", False),
        ({"was_staff": True}, "Max Tapé", False),
        ({"was_staff": True, "is_name_unverified": True}, "Florence Delmas", True),
    ],
)
def test_verified_name_never_replaces_a_staff_name(florence, account, shown, is_namesake_told):
    user = UserFactory(**TYPED, **account)

    with record_effects() as effects:
        account_names.set_verified_name(user=user, named=Person(first_name="Florence", last_name="Delmas"))

    assert str(reload(user)) == shown
    assert effects.emails == ([(NOTICE, florence.email)] if is_namesake_told else [])


def test_only_a_non_staff_name_is_cleared(anne):
    member = UserFactory(email=EMAIL, **TYPED)
    former = UserFactory(was_staff=True, **TYPED)

    for user in (member, former):
        account_names.clear_account_name(user=user)

    assert (reload(member).last_name, str(reload(member))) == ("", EMAIL)
    assert str(reload(former)) == "Max Tapé"
    assert str(reload(anne.user)) == str(anne.user)


def test_verified_namesakes_are_told_once_of_a_new_member_of_staff(anne):
    namesake = UserFactory(first_name="MAX", last_name="Tape")
    unverified = UserFactory(is_name_unverified=True, **TYPED)
    user = UserFactory(**TYPED)

    with record_effects() as effects:
        for account in (user, user, unverified):
            account_names.mark_as_staff(user=account)

    assert (reload(user).was_staff, reload(namesake).was_staff) == (True, False)
    assert (effects.actions, effects.emails) == ([], [(NOTICE, namesake.email)])
