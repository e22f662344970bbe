"""The addresses of a person, and who is told when they change."""

import pytest

from association.people.models import PersonEmail, User
from association.people.services.departures import RETURN_TEMPLATE
from association.people.services.emails import (
    add_email,
    remove_email,
    send_undo_notice,
    set_preferred_email,
    withdraw_undo_notice,
)
from cms.core.errors import BusinessRuleError
from tests.association.people.services.helpers import (
    ADDRESS_CHANGED,
    NOTICE,
    add_address,
    get_addresses,
    reload,
)
from tests.effects import record_effects
from tests.factories import UserFactory, create_person

ANNE = "anne@chu.invalid"
FIRST = "un@chu.invalid"
SECOND = "deux@chu.invalid"


def test_first_address_is_preferred_and_a_second_changes_nothing():
    person = create_person()

    with record_effects() as effects:
        for address in (FIRST.upper(), SECOND):
            add_email(person=person, address=address)

    assert get_addresses(person) == {FIRST: True, SECOND: False}
    assert (effects.actions, effects.emails) == (["people.add_email"] * 2, [])


def test_address_typed_by_its_owner_is_not_used_yet():
    person = create_person()

    add_email(person=person, address=FIRST, source=PersonEmail.FROM_SPACE)

    assert get_addresses(person) == {FIRST: False}


def test_address_given_by_a_third_party_is_told_that_a_reliable_one_replaces_it():
    person = create_person()
    add_address(person, FIRST, PersonEmail.FROM_TRAINING)

    with record_effects() as effects:
        add_email(person=person, address=SECOND)

    assert reload(person).preferred_email == SECOND
    assert effects.emails == [(ADDRESS_CHANGED, FIRST)]


@pytest.mark.parametrize(("address", "refusal"), [("nulle part", "pas valide"), (ANNE.upper(), "déjà")])
def test_invalid_or_known_address_is_refused(anne, address, refusal):
    with pytest.raises(BusinessRuleError, match=refusal):
        add_email(person=anne, address=address)


def test_new_reliable_address_learns_of_the_active_account_that_acts_for_the_person(anne):
    add_address(anne, "ancienne@chu.invalid")
    anne.user.emailaddress_set.create(email=FIRST)
    anne.user.emailaddress_set.create(email=SECOND, verified=True)
    colleague = UserFactory()

    with record_effects() as effects:
        for address in (FIRST, SECOND, colleague.email):
            add_email(person=anne, address=address)
        add_email(person=anne, address="tiers@chu.invalid", source=PersonEmail.FROM_TRAINING)
        User.objects.update(is_active=False)
        add_email(person=anne, address="trois@chu.invalid")

    assert effects.emails == sorted([(NOTICE, FIRST), (NOTICE, colleague.email)])


@pytest.mark.parametrize(("source", "kept_source"), [("Carte", "Carte"), (PersonEmail.FROM_TRAINING, "")])
def test_chosen_address_is_used_and_the_former_one_is_told(anne, source, kept_source):
    email = add_address(anne, SECOND, source)

    with record_effects() as effects:
        set_preferred_email(email=email)

    assert get_addresses(anne) == {ANNE: False, SECOND: True}
    assert reload(email).source == kept_source
    assert (effects.actions, effects.emails) == (["people.prefer_email"], [(ADDRESS_CHANGED, ANNE)])
    assert SECOND not in effects.messages[0].text


def test_unverified_address_cannot_be_chosen(anne):
    with pytest.raises(BusinessRuleError, match="pas encore confirmée"):
        set_preferred_email(email=add_address(anne, SECOND, PersonEmail.FROM_SPACE))


def test_oldest_address_replaces_the_removed_one_which_is_told():
    person = create_person(email=FIRST)
    for address in (SECOND, ANNE):
        add_address(person, address)

    with record_effects() as effects:
        remove_email(email=person.emails.get(address=FIRST))

    assert get_addresses(person) == {SECOND: True, ANNE: False}
    assert (effects.actions, effects.emails) == (["people.remove_email"], [(ADDRESS_CHANGED, FIRST)])


def test_address_of_the_account_replaces_the_removed_one_first():
    person = create_person(email=FIRST, user=UserFactory(email=ANNE))
    for address in (SECOND, ANNE):
        add_address(person, address)

    remove_email(email=person.emails.get(address=FIRST), user=person.user)

    assert get_addresses(person) == {SECOND: False, ANNE: True}


@pytest.mark.parametrize(
    ("source", "by", "is_told"),
    [
        ("", "staff", True),
        ("", "nobody", True),
        ("", "herself", False),
        (PersonEmail.FROM_TRAINING, "staff", False),
    ],
)
def test_reliable_second_address_is_told_when_somebody_else_removes_it(florence, anne, source, by, is_told):
    set_up = {"staff": florence, "nobody": None, "herself": anne.user}
    anne.emails.update(preferred=False)
    add_address(anne, FIRST, preferred=True)

    with record_effects() as effects:
        remove_email(email=add_address(anne, SECOND, source), user=set_up[by])

    assert get_addresses(anne) == {ANNE: False, FIRST: True}
    assert effects.emails == ([(ADDRESS_CHANGED, SECOND)] if is_told else [])


def test_last_address_stays_only_if_it_is_in_use_by_somebody_who_has_an_account():
    guest = create_person(email=FIRST)
    holder = create_person(email=FIRST, user=UserFactory())
    newcomer = create_person(user=UserFactory())

    remove_email(email=guest.emails.get())
    remove_email(email=add_address(newcomer, SECOND, PersonEmail.FROM_SPACE))
    with pytest.raises(BusinessRuleError, match="seule adresse"):
        remove_email(email=holder.emails.get())

    assert PersonEmail.objects.get().person == holder


def test_sign_in_address_is_not_removed_from_the_record(florence, anne):
    add_address(anne, SECOND)

    for by, refusal in (
        (anne.user, "vous connecter"),
        (florence, "Signaler un changement"),
        (None, "Signaler un changement"),
    ):
        with pytest.raises(BusinessRuleError, match=refusal):
            remove_email(email=anne.emails.get(address=ANNE), user=by)


def test_address_that_cannot_open_the_account_of_the_person_is_removed(florence, anne):
    anne.user.emailaddress_set.create(email=SECOND)

    for address in (SECOND, florence.email):
        remove_email(email=add_address(anne, address), user=anne.user)

    assert get_addresses(anne) == {ANNE: True}


def test_undo_notice_is_withdrawn_for_one_person_only():
    anne, other = (create_person(email=address) for address in (ANNE, FIRST))
    with record_effects() as queued:
        for person in (anne, other):
            send_undo_notice(person, person.preferred_email, RETURN_TEMPLATE)

    with record_effects() as effects:
        withdraw_undo_notice(anne, RETURN_TEMPLATE)

    assert [reload(message).state for message in queued.messages] == ["cancelled", "queued"]
    assert (effects.actions, effects.emails) == ([], [])
