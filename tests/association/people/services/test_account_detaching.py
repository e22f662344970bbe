"""Taking a record back from an account or a mailbox that is somebody else's."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.people.models import Person, PersonEmail, PublicProfile, User
from association.people.services.account_detaching import (
    count_audited_actions,
    detach_account,
    get_likely_own_emails,
    release_mailbox,
    remove_compromised_email,
    secure_reclaimed_person,
    unpublish_profile,
)
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.security.models import SecurityEvent
from tests.association.people.services.helpers import (
    ADDRESS_CHANGED,
    MANAGER,
    NOTICE,
    RPPS,
    add_address,
    create_account_holder,
    create_staff,
    get_addresses,
    get_security_events,
    has_session,
    open_session,
    reload,
)
from tests.effects import record_effects
from tests.factories import UserFactory, create_person, today

HERS = "eva@chu.invalid"
HIS = "moi@exemple.invalid"
OFFICE = "direction@chu.invalid"


def create_misattributed_person(**fields):
    """Return Éva, whose record is linked to the account of a namesake."""
    person = create_person(email=HERS, user=UserFactory(email=HIS), **fields)
    add_address(person, HIS)
    return person


def test_detached_account_loses_all_that_could_link_it_again_and_both_are_told():
    person = create_misattributed_person(rpps=RPPS)
    account = person.user
    add_address(person, "ajoutee@exemple.invalid", PersonEmail.FROM_SPACE)
    account.socialaccount_set.create(provider="psc", uid=RPPS)
    open_session(account)

    with record_effects() as effects:
        detach_account(person=person, user=None)

    person = reload(person)
    assert (person.user, person.rpps, get_addresses(person)) == (None, None, {HERS: True})
    assert person.links_revoked_at
    assert (reload(account).is_active, str(reload(account))) == (True, HIS)
    assert not (account.socialaccount_set.exists() or has_session(account))
    assert SecurityEvent.Kind.ACCOUNT_DETACHED in get_security_events(account)
    assert effects.actions == ["people.detach_account"]
    assert effects.emails == [(NOTICE, "ajoutee@exemple.invalid"), (NOTICE, HERS), (NOTICE, HIS)]


def test_staff_choose_the_addresses_to_keep_but_not_one_that_the_account_verified():
    person = create_misattributed_person()
    kept = add_address(person, "eva@ville.invalid", PersonEmail.FROM_SPACE, verified_at=timezone.now())

    detach_account(person=person, user=None, keep=[kept, person.emails.get(address=HIS)])

    assert list(get_addresses(person)) == [kept.address]


@pytest.mark.parametrize(
    ("get_fields", "refusal"),
    [
        (dict, "plus de compte"),
        (lambda: {"user": UserFactory(), "departed_on": today()}, "ne participe plus"),
        (lambda: {"user": create_staff(MANAGER)}, "travaille dans l’équipe"),
        (lambda: {"user": create_staff(MANAGER, is_active=False)}, "encore un rôle"),
    ],
)
def test_detaching_is_refused(get_fields, refusal):
    with pytest.raises(BusinessRuleError, match=refusal):
        detach_account(person=create_person(**get_fields()), user=None)


def test_own_addresses_are_those_that_the_account_cannot_have_brought():
    person = create_misattributed_person()
    earlier = timezone.now() - timedelta(days=1)
    add_address(person, "avant@chu.invalid", PersonEmail.FROM_SPACE, verified_at=earlier)
    add_address(person, "apres@chu.invalid", verified_at=timezone.now())
    add_address(person, "tapee@chu.invalid", PersonEmail.FROM_SPACE)
    add_address(person, "inscrite@chu.invalid", Person.SIGNED_UP)

    assert {email.address for email in get_likely_own_emails(person)} == {HERS, "avant@chu.invalid"}


def test_actions_of_the_account_and_of_the_links_are_counted_most_frequent_first(anne):
    audit.record(anne, "people.add_email", user=anne.user)
    for _ in range(2):
        audit.record(anne, "people.consent", data={"link": anne.pk})
    audit.record(anne, "people.add_email", data={"link": anne.pk + 1})
    audit.record(anne, "wagtail.edit", user=anne.user)

    assert count_audited_actions(anne) == [
        (audit.declared_actions["people.consent"], 2),
        (audit.declared_actions["people.add_email"], 1),
    ]


def test_reclaimed_person_alone_loses_their_links_and_their_public_profile(anne):
    person = create_person(email=HERS)
    for owner in (person, anne):
        PublicProfile.objects.create(person=owner, slug=f"fiche-{owner.pk}", published=True)

    with record_effects() as effects:
        secure_reclaimed_person(person)

    assert list(Person.objects.exclude(links_revoked_at=None)) == [person]
    assert PublicProfile.objects.get(published=True).person == anne
    assert (effects.actions, effects.emails) == ([], [(NOTICE, HERS)])


@pytest.mark.parametrize("has_account", [False, True])
def test_compromised_address_is_removed_with_the_links_sent_so_far(has_account):
    person = create_person(email=HERS, user=UserFactory() if has_account else None)

    with record_effects() as effects:
        remove_compromised_email(email=add_address(person, HIS), user=None)

    assert get_addresses(person) == {HERS: True}
    assert reload(person).links_revoked_at
    assert effects.actions == ["people.remove_email"]
    assert effects.emails == [(NOTICE, HERS), (ADDRESS_CHANGED, HIS)]


def test_address_of_a_closed_account_goes_only_with_the_account():
    person = create_misattributed_person()
    User.objects.update(is_active=False)

    with pytest.raises(BusinessRuleError, match="Détacher ce compte"):
        remove_compromised_email(email=person.emails.get(address=HIS), user=None)

    assert HIS in get_addresses(person)


@pytest.mark.parametrize("has_account", [False, True])
def test_released_mailbox_is_replaced_by_another_address_and_gets_nothing(anne, has_account):
    person = create_person(email=OFFICE, user=UserFactory() if has_account else None)
    add_address(person, HERS)

    with record_effects() as effects:
        release_mailbox(person=person, address=OFFICE)

    assert get_addresses(person) == {HERS: True}
    assert list(Person.objects.exclude(links_revoked_at=None)) == [person]
    assert all(user.has_usable_password() for user in User.objects.all())
    assert (effects.actions, effects.emails) == (["people.remove_email"], [])


@pytest.mark.parametrize(("main", "secondary", "new_main"), [(OFFICE, HERS, HERS), (HERS, OFFICE, HERS)])
def test_account_loses_the_released_mailbox_with_its_password_and_sessions(main, secondary, new_main):
    person = create_account_holder(main)
    account = person.user
    spare = "zoe@chu.invalid" if main == OFFICE else "autre@chu.invalid"
    for address in (secondary, spare):
        account.emailaddress_set.create(email=address, verified=True)
    open_session(account)

    release_mailbox(person=person, address=OFFICE)

    account = reload(person).user
    assert (account.email, account.is_active, account.has_usable_password()) == (new_main, True, False)
    assert dict(account.emailaddress_set.values_list("email", "primary")) == {new_main: True, spare: False}
    assert not has_session(account)


def test_account_that_has_only_the_released_mailbox_is_closed_and_detached():
    person = create_person(email=OFFICE, user=UserFactory(email=OFFICE, verified=False))

    with record_effects() as effects:
        release_mailbox(person=person, address=OFFICE)

    account = reload(person.user)
    assert (account.is_active, account.email) == (False, f"compte-{account.pk}@ferme.invalid")
    assert (reload(person).user, get_addresses(person)) == (None, {})
    assert effects.actions == ["people.close_account", "people.detach_account", "people.remove_email"]
    assert effects.emails == []


def test_sign_in_address_of_the_staff_is_not_released(florence):
    with pytest.raises(BusinessRuleError, match="travaille dans l’équipe"):
        release_mailbox(person=create_person(user=florence), address=florence.email)


def test_reliable_address_replaces_a_released_one_although_a_third_party_gave_the_first():
    person = create_person()
    add_address(person, HIS, PersonEmail.FROM_APPLICATION, preferred=True)
    for address in (OFFICE, HERS):
        add_address(person, address)

    release_mailbox(person=person, address=OFFICE)

    assert get_addresses(person) == {HIS: False, HERS: True}


def test_profile_is_taken_off_the_site():
    profile = PublicProfile.objects.create(person=create_person(), published=True)

    with record_effects() as effects:
        unpublish_profile(profile)

    assert not reload(profile).published
    assert (effects.actions, effects.emails) == ([], [])
