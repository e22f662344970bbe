"""Which record an account is given, by a verified address or by Pro Santé Connect."""

import pytest
from django.utils import timezone

from association.people.models import Person, PersonEmail, Profession
from association.people.services.account_linking import (
    get_psc_rpps,
    is_rpps_trusted,
    link_by_verified_address,
)
from cms.core import audit
from tests.association.people.accounts.fake_psc import build_claims
from tests.association.people.services.helpers import (
    ADDRESS_CHANGED,
    NOTICE,
    OTHER_RPPS,
    RPPS,
    add_address,
    get_addresses,
    note_merge,
    reload,
)
from tests.effects import record_effects
from tests.factories import UserFactory, create_person, today
from tests.shared_fixtures import shared_fixture

EMAIL = "eva@chu.invalid"
OTHER = "autre@chu.invalid"
STAFF = "Saisie par l’équipe"
TRAINING = PersonEmail.FROM_TRAINING
APPLICATION = PersonEmail.FROM_APPLICATION
NEW = "a new record"

pytestmark = pytest.mark.usefixtures("bystander")


@shared_fixture
def bystander():
    """A namesake known at another address, and first in every list."""
    person = create_person(first_name="Éva", last_name="Durand", source=TRAINING)
    add_address(person, "homonyme@chu.invalid", TRAINING)
    abel = create_person(last_name="Abel", email="abel@chu.invalid", user=UserFactory())
    claims = build_claims(OTHER_RPPS, first_name="Luc", last_name="Abel")
    abel.user.socialaccount_set.create(provider="psc", uid="10000000006", extra_data={"userinfo": claims})
    return person


def create_account(name="Éva Durand", **fields):
    first_name, _, last_name = name.partition(" ")
    return UserFactory(first_name=first_name, last_name=last_name, **{"email": EMAIL} | fields)


def create_record(name="Éva Durand", source=STAFF, address_source=None, **fields):
    first_name, _, last_name = name.partition(" ")
    person = create_person(first_name=first_name, last_name=last_name, source=source, **fields)
    add_address(person, EMAIL, address_source or source, preferred=True)
    return person


def give_card(user):
    claims = build_claims(RPPS, first_name="Éva", last_name="Durand")
    user.socialaccount_set.create(provider="psc", uid=RPPS, extra_data={"userinfo": claims})
    return user


def type_rpps(person):
    audit.record(person, "people.edit_own_profile", changes={"rpps": [None, person.rpps]})


def test_account_is_linked_once_and_the_other_reliable_addresses_are_told():
    person = create_record("Éva Durand-Roy")
    add_address(person, OTHER)
    add_address(person, "tiers@chu.invalid", TRAINING)
    user = create_account()

    with record_effects() as effects:
        assert link_by_verified_address(user=user) == person
        verified_at = person.emails.get(address=EMAIL).verified_at
        assert link_by_verified_address(user=user) == person

    assert (reload(person).user, str(reload(user))) == (user, "Éva Durand-Roy")
    assert verified_at is not None
    assert person.emails.get(address=EMAIL).verified_at == verified_at
    assert (effects.actions, effects.emails) == (["people.link_account"], [(NOTICE, OTHER)])
    assert EMAIL not in str(effects.entries[0].data)


def test_newcomer_gets_a_record_that_staff_must_confirm_whatever_the_name():
    person = link_by_verified_address(user=create_account())

    assert (str(person), person.source, person.to_confirm) == ("Éva Durand", Person.SIGNED_UP, "identity")
    assert get_addresses(person) == {EMAIL: True}


@pytest.mark.parametrize("account", [{"is_active": False}, {"verified": False}, {"name": ""}])
def test_closed_unverified_or_nameless_account_gets_no_new_record(account):
    assert link_by_verified_address(user=create_account(**account)) is None


@pytest.mark.parametrize(
    "get_fields",
    [lambda: {"user": UserFactory()}, lambda: {"departed_on": today()}, lambda: {"source": Person.ERASED}],
    ids=["another account", "departed", "erased"],
)
def test_record_that_is_taken_or_gone_is_not_linked(get_fields):
    person = create_record(**get_fields())

    assert link_by_verified_address(user=create_account()) is None
    assert reload(person).user == person.user


def test_link_never_changes_and_a_new_address_joins_the_record():
    user = create_account()
    person = create_person(email=OTHER, user=user)
    owner = create_record()

    assert link_by_verified_address(user=user) == person
    assert get_addresses(person) == {OTHER: True, EMAIL: False}
    assert reload(owner).user is None


def test_address_given_by_a_third_party_is_told_that_the_verified_one_replaces_it():
    person = create_person(user=create_account())
    add_address(person, OTHER, TRAINING)

    with record_effects() as effects:
        link_by_verified_address(user=person.user)

    assert reload(person).preferred_email == EMAIL
    assert effects.emails == [(ADDRESS_CHANGED, OTHER)]


@pytest.mark.parametrize(
    ("records", "chosen"),
    [
        pytest.param([("Éva Durand", STAFF), ("Paul Petit", STAFF)], None, id="shared mailbox"),
        pytest.param([("Paul Petit", STAFF)], 0, id="reliable address under another name"),
        pytest.param([("Éva Durand", STAFF, PersonEmail.FROM_SPACE)], NEW, id="typed and never verified"),
        pytest.param([("Éva Durand", TRAINING), ("Éva Durand", STAFF)], 1, id="owner before guest"),
        pytest.param([("Paul Petit", STAFF), ("Éva Durand", TRAINING)], 1, id="guest at a shared mailbox"),
        pytest.param(
            [("Éva Durand", STAFF), ("Luc Roy", STAFF), ("Éva Durand", TRAINING)], None, id="owners"
        ),
        pytest.param(
            [("Luc Roy", STAFF), ("Éva Durand", TRAINING), ("Éva Durant", TRAINING)], None, id="guests"
        ),
        pytest.param([("Paul Petit", STAFF), ("Luc Roy", TRAINING)], 0, id="guest of another name"),
        pytest.param([("Paul Petit", STAFF), ("Éva Durand", STAFF, TRAINING)], 0, id="known, not a guest"),
        pytest.param([("Paul Petit", STAFF), ("Éva Durand", TRAINING, APPLICATION)], 0, id="applicant"),
        pytest.param([("Éva Durant", TRAINING)], 0, id="typo in an order"),
        pytest.param([("Paul Durand", TRAINING)], NEW, id="relative in an order"),
        pytest.param([("Éva Martin", APPLICATION)], 0, id="former name in an application"),
        pytest.param([("Paul Petit", APPLICATION)], NEW, id="stranger in an application"),
        pytest.param([("Paul Petit", TRAINING), ("Eva DURAND", TRAINING)], 1, id="name among guests"),
        pytest.param([("Paul Petit", TRAINING), ("Luc Roy", TRAINING)], NEW, id="none of the guests"),
        pytest.param([("Éva Durand", TRAINING), ("Éva Durand", TRAINING)], 0, id="ordered twice"),
        pytest.param([("Éva Durand", TRAINING), ("Éva Durand", APPLICATION)], 1, id="application first"),
        pytest.param(
            [("Éva Durand", APPLICATION), ("Éva Durand", Person.SIGNED_UP, TRAINING)], NEW, id="two"
        ),
        pytest.param([("Éva Durand", TRAINING), ("Ève Duranda", TRAINING), ("Vea Durand", TRAINING)], NEW),
    ],
)
def test_record_is_chosen_by_the_reliability_of_its_address_then_by_name(records, chosen):
    people = [create_record(*record) for record in records]

    person = link_by_verified_address(user=create_account())

    if chosen == NEW:
        assert person not in (None, *people)
    else:
        assert person == (None if chosen is None else people[chosen])


def test_nameless_account_is_given_the_only_record_with_its_address():
    person = create_record("Paul Petit", TRAINING)

    assert link_by_verified_address(user=create_account(name="")) == person


def test_address_given_by_a_third_party_opens_no_merged_record():
    person = create_record(source=TRAINING)
    note_merge(person)

    assert link_by_verified_address(user=create_account()) != person


def test_card_finds_its_record_before_the_address_does():
    create_record()
    person = create_person(rpps=RPPS)

    assert link_by_verified_address(user=give_card(create_account())) == person


def test_card_opens_no_record_that_has_another_account():
    person = create_person(rpps=RPPS, user=UserFactory())

    assert link_by_verified_address(user=give_card(create_account())) is None
    assert reload(person).rpps == RPPS


@pytest.mark.parametrize(
    ("rpps", "has_card", "is_linked"),
    [(None, True, True), (OTHER_RPPS, False, True), (OTHER_RPPS, True, False)],
)
def test_address_opens_no_record_whose_number_contradicts_the_card(rpps, has_card, is_linked):
    person = create_record(rpps=rpps)
    user = give_card(create_account()) if has_card else create_account()

    assert link_by_verified_address(user=user) == (person if is_linked else None)


def test_card_takes_its_number_back_from_whoever_merely_typed_it():
    claimant = create_person(rpps=RPPS, user=UserFactory())
    type_rpps(claimant)
    person = create_record(user=give_card(create_account()))

    with record_effects() as effects:
        link_by_verified_address(user=person.user)

    assert (reload(claimant).rpps, reload(person).rpps) == (None, RPPS)
    assert (effects.actions, effects.emails) == (["people.note_rpps", "people.note_rpps"], [])


@pytest.mark.parametrize(("own", "of_colleague"), [(OTHER_RPPS, None), (None, RPPS)])
def test_card_replaces_no_number_that_staff_entered(own, of_colleague):
    colleague = create_person(rpps=of_colleague)
    person = create_record(rpps=own, user=give_card(create_account()))

    link_by_verified_address(user=person.user)

    assert (reload(person).rpps, reload(colleague).rpps) == (own, of_colleague)


@pytest.mark.parametrize(
    ("fields", "has_profession", "left_to_confirm"),
    [
        ({}, False, ""),
        ({}, True, "work"),
        ({"title": "dr"}, False, "identity"),
        ({"name": "Éva Célèbre"}, False, "identity"),
        ({"to_confirm": ""}, True, ""),
    ],
)
def test_card_confirms_the_name_but_not_the_title_or_the_work(fields, has_profession, left_to_confirm):
    user = create_account()
    user.socialaccount_set.create(provider="equipe", uid="lea")
    person = create_record(user=give_card(user), **{"to_confirm": "identity"} | fields)
    if has_profession:
        person.professions.add(Profession.objects.first())

    link_by_verified_address(user=user)

    assert (reload(person).rpps, reload(person).to_confirm) == (RPPS, left_to_confirm)


def test_number_comes_only_from_a_valid_card_of_the_account():
    holder = give_card(create_account())
    other = UserFactory()
    other.socialaccount_set.create(provider="equipe", uid=OTHER_RPPS)
    other.socialaccount_set.create(provider="psc", uid="illisible")

    assert (get_psc_rpps(holder), get_psc_rpps(other)) == (RPPS, None)


def test_number_typed_by_the_account_holder_is_trusted_only_with_the_card():
    person = create_record(rpps=RPPS, user=create_account())
    audit.record(person, "people.note_rpps", changes={"rpps": [None, RPPS]})
    audit.record(person, "people.edit_own_profile", changes={"phone": ["", "05 61 00 00 00"]})
    without_account = create_person(rpps=OTHER_RPPS)
    type_rpps(without_account)
    assert is_rpps_trusted(person)
    assert is_rpps_trusted(without_account)

    merge = note_merge(person, without_account.pk)
    assert not is_rpps_trusted(person)

    merge.undone_at = timezone.now()
    merge.save()
    type_rpps(person)
    assert not is_rpps_trusted(person)

    give_card(person.user)
    assert is_rpps_trusted(person)


def test_holder_of_a_card_keeps_the_number_that_they_had_typed():
    person = create_record(rpps=RPPS, user=give_card(create_account()))
    type_rpps(person)

    with record_effects() as effects:
        assert link_by_verified_address(user=person.user) == person

    assert (reload(person).rpps, effects.actions) == (RPPS, [])
