"""Correcting the address of a participant, or of whoever placed an order."""

import pytest

from association.involvements.events import EventKind
from association.life_events.undoing import cancel_event
from association.organisations.models import OrganisationContact
from association.people.addresses.doors import change_address
from association.people.models import Person
from cms.backoffice.roles import Role
from cms.core import audit
from tests import factories
from tests.association.finance.rows import create_invoice
from tests.association.governance.row_factories import create_mandate
from tests.association.life_events.helpers import enter_event
from tests.association.people.services.helpers import ADDRESS_CHANGED, create_staff
from tests.effects import record_effects
from tests.training.registration.helpers import OFFICE, build_details, create_confirmed_order
from tests.training.rows import HERSELF, create_seat, refused, reload, update
from training.billing.models import Fee
from training.registration.services import addresses
from training.registration.services.guests import OrderLink
from training.registration.services.links import RegistrationLink

TYPO = "l.marin@hopitl.invalid"
RIGHT = "l.marin@hopital.invalid"
CORRECTED = [(ADDRESS_CHANGED, TYPO), ("registration.confirmed", RIGHT)]


def order_seat(event):
    with record_effects():
        return create_confirmed_order(event, build_details("Marin") | {"email": TYPO}).registrations.get()


@pytest.fixture
def line(event):
    return reload(order_seat(event))


@pytest.fixture
def manager(db):
    return create_staff(Role.TRAINING_MANAGER)


def test_author_of_an_order_corrects_an_address_without_a_second_person(line):
    token = RegistrationLink(line).token
    count = Person.objects.count()
    with record_effects() as effects:
        addresses.correct_typed_address(line=line, address=RIGHT)
    assert effects.emails == CORRECTED
    assert Person.objects.count() == count
    assert reload(line).person.preferred_contact.is_unverified_third_party
    assert addresses.get_typed_addresses(line.order) == {line.person_id: RIGHT}
    assert RegistrationLink.load(token) is None


def test_author_of_an_order_corrects_an_address_only_a_few_times(line):
    for number in range(addresses.MAX_CORRECTIONS_BY_ORDERER):
        addresses.correct_typed_address(line=line, address=f"{number}{RIGHT}")
    with refused("ne se corrige plus"):
        addresses.correct_typed_address(line=line, address=RIGHT)


@pytest.mark.parametrize("reason", ["account", "used_link", "seat", "staff"])
def test_author_of_an_order_cannot_redirect_somebody_who_is_known_otherwise(line, manager, reason):
    person = line.person
    if reason == "account":
        update(person, user=factories.UserFactory())
    elif reason == "used_link":
        with audit.PersonalLinkLogContext(user=None, sent_to=person):
            audit.record(line, "registration.correct_name")
    elif reason == "seat":
        create_mandate(person)
    else:
        addresses.correct_address(registration=line, address="lise@prive.invalid", user=manager)
        assert addresses.get_typed_addresses(line.order) == {}
    with refused("ne se corrige plus"):
        addresses.correct_typed_address(line=reload(line), address=RIGHT)


def test_training_manager_corrects_the_address_of_a_participant(line, manager):
    with record_effects() as effects:
        addresses.correct_address(registration=line, address=RIGHT, user=manager)
    assert effects.emails == CORRECTED


@pytest.mark.parametrize("role", ["officer", "colleague", "contact"])
def test_training_manager_cannot_redirect_somebody_who_has_another_role(line, manager, role):
    if role == "officer":
        create_mandate(line.person)
    elif role == "colleague":
        update(line.person, user=create_staff(Role.ACCOUNTANT))
    else:
        OrganisationContact.objects.create(organisation=factories.OrganisationFactory(), email=TYPO)
    with refused("autres rôles"):
        addresses.correct_address(registration=reload(line), address=RIGHT, user=manager)


def test_order_goes_to_another_mailbox_with_a_new_link(line, manager):
    token = OrderLink(line.order).token
    with record_effects() as effects:
        addresses.correct_orderer_address(order=line.order, address=RIGHT, user=manager)
    assert OrderLink.load(token) is None
    assert (effects.actions, effects.emails) == (
        ["registration.move_order"],
        [("registration.order_summary", RIGHT)],
    )


@pytest.mark.parametrize("is_own", [True, False])
def test_order_follows_a_new_address_only_if_it_is_for_the_person_alone(line, is_own):
    order = line.order
    update(order, email=TYPO, ordered_by=str(line.person))
    if not is_own:
        create_seat(order.session, "Aubry", order=order)
    change_address(person=line.person, former=TYPO, address=RIGHT, user=None)
    assert reload(order).email == (RIGHT if is_own else TYPO)


def test_author_of_an_order_takes_nothing_that_bears_the_address_that_they_typed(line):
    hospital = factories.OrganisationFactory(email=TYPO)
    invoice = create_invoice(organisation=hospital, email=TYPO)
    other_order = create_confirmed_order(line.session, "Aubry", email=TYPO)
    update(other_order, ordered_by=str(line.person))
    addresses.correct_typed_address(line=line, address=RIGHT)
    assert [reload(row).email for row in (hospital, invoice, other_order)] == [TYPO] * 3


@pytest.mark.parametrize("move", ["none", "earlier", "together"])
def test_order_for_colleagues_follows_its_author_unless_they_leave_the_employer(line, move):
    order = line.order
    author = factories.create_person(first_name="Claude", last_name="Petit", email=OFFICE)
    post = factories.create_affiliation(author)
    token = OrderLink(order).token
    details = {"former": OFFICE, "address": RIGHT}
    if move == "earlier":
        enter_event(EventKind.POST_END, author, organisation=post.organisation)
    with record_effects() as effects:
        if move == "together":
            employers = {
                "organisation": post.organisation,
                "new_organisation": factories.OrganisationFactory(),
            }
            event = enter_event(EventKind.EMPLOYER, author, details=details, **employers)
        else:
            event = enter_event(EventKind.EMAIL, author, details=details)
    follows = move == "none"
    assert (OrderLink.load(token) is None) == follows
    assert (("registration.order_summary", RIGHT) in effects.emails) == follows
    assert event.steps.filter(outcome="keep_orders").exists() != follows
    assert cancel_event(event=event, user=None) == []
    assert OrderLink.load(token)


def test_order_placed_from_the_mailbox_under_another_name_is_said_to_stay(line):
    colleague = factories.create_person(first_name="Sam", last_name="Roux", email=OFFICE)
    event = enter_event(EventKind.EMAIL, colleague, details={"former": OFFICE, "address": RIGHT})
    assert reload(line.order).email == OFFICE
    assert event.steps.filter(outcome="keep_orders").exists()


@pytest.mark.parametrize("has_own_billing_address", [False, True])
def test_moved_order_takes_along_the_billing_address_that_was_its_own(event, line, has_own_billing_address):
    billing = "compta@hopital.invalid" if has_own_billing_address else line.order.email
    seat = create_seat(event, "Blanc", fee=HERSELF | {"billing_email": billing}, order=line.order)
    with record_effects() as effects:
        addresses.move_order(line.order, RIGHT, None)
    assert reload(line.order).email == RIGHT
    assert Fee.objects.get(registration=seat).billing_email == (billing if has_own_billing_address else RIGHT)
    assert (effects.actions, effects.emails) == (["registration.move_order"] * 2, [])
