"""An address that a person types is used only once they have opened the link sent to it."""

from datetime import timedelta

import pytest

from association.people.models import PersonEmail
from association.people.services import email_verification
from association.people.services.email_verification import (
    EmailVerificationLink,
    add_own_email,
    get_all_verified_addresses,
    get_sign_in_addresses,
    send_verification_link,
    verify_person_email,
)
from cms.core.errors import BusinessRuleError
from cms.mail.services import queue_raw_email
from tests.association.people.services.helpers import ADDRESS_CHANGED, add_address, get_addresses, reload
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import UserFactory, create_person

ANNE = "anne@chu.invalid"
TYPED = "anne@ville.invalid"
PROOF = "people.prove_address"


def type_address(person, address=TYPED):
    return add_address(person, address, PersonEmail.FROM_SPACE)


def verify(email, person=None):
    person = person or email.person
    return verify_person_email(person=person, token=EmailVerificationLink(email).token, user=person.user)


def test_typed_address_gets_a_link_and_nothing_else(anne):
    with record_effects() as effects:
        email = add_own_email(person=anne, address=TYPED, user=anne.user)

    assert reload(email).awaits_verification
    assert (effects.actions, effects.emails) == (["people.add_email"], [(PROOF, TYPED)])


def test_number_of_addresses_is_limited(anne, monkeypatch):
    monkeypatch.setattr(email_verification, "MAX_EMAILS_PER_PERSON", 1)

    with pytest.raises(BusinessRuleError, match="nombre maximal"):
        add_own_email(person=anne, address=TYPED, user=anne.user)


def test_link_is_not_sent_to_an_address_in_use(anne):
    with pytest.raises(BusinessRuleError, match="pas à être confirmée"):
        send_verification_link(email=anne.emails.get())


def test_links_are_limited_for_each_person_and_day(anne, monkeypatch):
    monkeypatch.setattr(email_verification, "MAX_VERIFICATIONS_PER_DAY", 1)
    email = type_address(anne)
    for kind, recipient in ((PROOF, create_person()), ("outbox.other", anne)):
        queue_raw_email(kind=kind, to=ANNE, subject="Bonjour", text="…", recipient=recipient)

    with record_effects() as effects:
        send_verification_link(email=email)
        with pytest.raises(BusinessRuleError, match="réessayez demain"):
            send_verification_link(email=email)
        advance_clock(timedelta(days=1, minutes=1))
        send_verification_link(email=email)

    assert effects.emails == [(PROOF, TYPED)] * 2


def test_second_address_is_verified_once_and_does_not_become_preferred(anne):
    email = type_address(anne)

    with record_effects() as effects:
        verify(email)
        verify(email)

    assert not reload(email).awaits_verification
    assert get_addresses(anne) == {ANNE: True, TYPED: False}
    assert (effects.actions, effects.emails) == (["people.prove_email"], [])


def test_verified_address_replaces_one_given_by_a_third_party():
    person = create_person(user=UserFactory())
    add_address(person, ANNE, PersonEmail.FROM_TRAINING)

    with record_effects() as effects:
        verify(type_address(person))

    assert reload(person).preferred_email == TYPED
    assert effects.emails == [(ADDRESS_CHANGED, ANNE)]


def test_link_verifies_nothing_for_another_person_or_another_address(anne):
    email = type_address(anne)
    with pytest.raises(BusinessRuleError, match="plus valable"):
        verify(email, create_person())

    token = EmailVerificationLink(email).token
    PersonEmail.objects.filter(pk=email.pk).update(address="patiente@exemple.invalid")
    with pytest.raises(BusinessRuleError, match="plus valable"):
        verify_person_email(person=anne, token=token, user=anne.user)


def test_account_has_verified_only_the_very_addresses_that_it_proved_and_still_has(florence, anne):
    anne.user.emailaddress_set.create(email="ajoutee@chu.invalid")
    email = verify(type_address(anne))
    assert get_all_verified_addresses(anne.user) == {ANNE, TYPED}
    assert get_sign_in_addresses(anne.user) == {ANNE, TYPED}

    anne.user.emailaddress_set.filter(email=TYPED).delete()
    PersonEmail.objects.filter(pk=email.pk).update(address="corrigee@chu.invalid")
    create_person(email=TYPED)

    assert get_all_verified_addresses(anne.user) == {ANNE}
