"""The recovery of an account that its owner has lost, or that an intruder has entered."""

import pytest

from association.people.services.account_recovery import (
    get_addresses_to_check,
    recover_account,
    remove_addresses,
)
from association.people.services.email_verification import get_sign_in_addresses
from cms.core.errors import BusinessRuleError
from tests.association.people.services.helpers import (
    MANAGER,
    NOTICE,
    add_address,
    create_invitation,
    create_staff,
    get_addresses,
    reload,
)
from tests.effects import record_effects
from tests.factories import UserFactory, create_person
from tests.shared_fixtures import shared_fixture

HERS = "anne@chu.invalid"
THIEF = "intrus@ailleurs.invalid"


@shared_fixture
def colleague():
    return create_person(last_name="Abel", email="abel@chu.invalid")


def test_owner_checks_the_addresses_of_the_account_and_of_its_record(florence, anne, colleague):
    anne.user.emailaddress_set.create(email=THIEF, verified=True)
    add_address(anne, "secretariat@chu.invalid")

    assert get_addresses_to_check(anne.user) == {HERS, THIEF, "secretariat@chu.invalid"}


@pytest.mark.parametrize("is_compromised", [False, True])
def test_links_are_revoked_after_an_intrusion_but_not_a_lost_phone(florence, anne, colleague, is_compromised):
    invitation = create_invitation(email=HERS)

    with record_effects() as effects:
        recover_account(
            user=anne.user, confirmed_addresses=[HERS], by=florence, is_compromised=is_compromised
        )

    assert bool(reload(anne).links_revoked_at) is is_compromised
    assert not reload(anne.user).has_usable_password()
    assert reload(invitation).revoked_at
    assert effects.actions == ["people.remove_second_factors"]
    assert effects.emails == [(NOTICE, HERS)] * (2 if is_compromised else 1)


def test_intruder_who_made_his_address_the_main_one_loses_it_everywhere(florence, anne, colleague):
    user = UserFactory(email=THIEF)
    person = create_person(user=user, email=THIEF)
    add_address(person, "secretariat@chu.invalid")
    for address in ("eva@chu.invalid", "eva@ville.invalid"):
        user.emailaddress_set.create(email=address, verified=True)
    confirmed = get_addresses_to_check(user) - {THIEF}

    with record_effects() as effects:
        recover_account(user=user, confirmed_addresses=confirmed, by=florence)

    assert reload(user).email == "eva@chu.invalid"
    assert dict(user.emailaddress_set.values_list("email", "primary")) == {
        "eva@chu.invalid": True,
        "eva@ville.invalid": False,
    }
    assert get_addresses(person) == {"eva@chu.invalid": True, "secretariat@chu.invalid": False}
    assert reload(person).links_revoked_at
    assert effects.actions == ["people.remove_email", "people.remove_second_factors"]
    assert effects.emails == [(NOTICE, "eva@chu.invalid"), (NOTICE, "eva@chu.invalid"), (NOTICE, THIEF)]


def test_account_without_a_record_keeps_its_main_address(florence, anne, colleague):
    user = UserFactory(email="zoe@chu.invalid")
    for address in ("autre@chu.invalid", THIEF):
        user.emailaddress_set.create(email=address, verified=True)

    recover_account(user=user, confirmed_addresses=[user.email, "autre@chu.invalid"], by=florence)

    assert reload(user).email == "zoe@chu.invalid"
    assert get_sign_in_addresses(user) == {"zoe@chu.invalid", "autre@chu.invalid"}


def test_recovery_adds_no_address_and_needs_an_administrator(florence, anne, colleague):
    anne.user.emailaddress_set.create(email=THIEF, verified=True)

    for by, kept, refusal in (
        (florence, florence.email, "Aucune des"),
        (create_staff(MANAGER), THIEF, "élevés"),
    ):
        with pytest.raises(BusinessRuleError, match=refusal):
            recover_account(user=anne.user, confirmed_addresses=[kept], by=by)

    assert get_sign_in_addresses(anne.user) == {HERS, THIEF}


def test_main_address_is_not_taken_from_another_account(florence, anne, colleague):
    with pytest.raises(BusinessRuleError, match="Un autre compte"):
        remove_addresses(anne.user, [HERS], main=florence.email, by=florence)

    with record_effects() as effects:
        remove_addresses(anne.user, [THIEF], main=HERS, by=florence)

    assert get_addresses(anne) == {HERS: True}
    assert (effects.actions, effects.emails) == (["people.remove_email"], [])
