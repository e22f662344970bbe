"""Tests of an organisation's new name, and of the addresses that it holds of somebody who leaves."""

import pytest

from association.involvements.events import EventKind
from association.life_events.services import Choice
from association.life_events.undoing import cancel_event
from association.organisations.backoffice.event_forms import RenamingForm
from association.people.models import PersonEmail
from association.people.organisation_links import OrganisationLink
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.rows import create_invoice
from tests.association.life_events.helpers import enter_event
from tests.association.membership.rows import create_contact, create_membership, reload
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
MARIE = "marie@ch.invalid"


@shared_fixture
def hospital():
    organisation = create_membership(email="Marie@ch.invalid").organisation
    create_contact(organisation, role="correspondent", name="Marie", email=MARIE)
    return organisation


@shared_fixture
def assistant(hospital):
    person = factories.create_person(email=MARIE)
    factories.create_affiliation(person, hospital)
    return person


def get_readers(organisation):
    return set(OrganisationLink(reload(organisation), "").get_allowed_recipients())


def test_new_name_is_searched_keeps_the_public_address_and_is_undone(hospital):
    form = RenamingForm(
        {"name": "CH NEUF", "display_name": "Hôpital neuf", "on": "01/07/2025"}, record=hospital, user=None
    )
    assert form.is_valid()
    name, slug = hospital.name, hospital.slug
    with record_effects() as effects:
        event = enter_event(EventKind.RENAMING, hospital, details=form.build_event().details)
    renamed = reload(hospital)
    assert (str(renamed), renamed.slug, effects.emails) == ("Hôpital neuf", slug, [])
    assert "neuf" in renamed.search_text
    with pytest.raises(BusinessRuleError, match="déjà ce nom"):
        enter_event(EventKind.RENAMING, hospital, details=event.details)
    cancel_event(event=event, user=None)
    assert reload(hospital).name == name and "neuf" not in reload(hospital).search_text


@pytest.mark.parametrize("kind", [EventKind.POST_END, EventKind.RETIREMENT, EventKind.DEATH])
def test_address_of_somebody_who_leaves_no_longer_opens_the_page_nor_gets_reminders(
    hospital, assistant, kind
):
    invoice = create_invoice(100, organisation=hospital, email=MARIE)
    event = enter_event(kind, assistant, organisation=hospital)
    assert (get_readers(hospital), reload(invoice).email) == (set(), "")
    assert cancel_event(event=event, user=None) == []
    assert (get_readers(hospital), reload(invoice).email) == ({MARIE}, MARIE)


def test_move_spares_other_organisations_and_addresses_that_are_not_proved_hers(hospital, assistant):
    elsewhere = create_contact(factories.OrganisationFactory(), role="billing", email=MARIE)
    claimed = create_contact(hospital, role="billing", email="compta@ch.invalid")
    PersonEmail.objects.create(person=assistant, address=claimed.email, source=PersonEmail.FROM_SPACE)
    enter_event(EventKind.POST_END, assistant, organisation=hospital)
    assert (reload(elsewhere).email, get_readers(hospital)) == (MARIE, {claimed.email})


def test_role_passes_to_a_successor_and_a_shared_mailbox_stays(hospital, assistant):
    successor = factories.create_person(email="luc@ch.invalid")
    choose = {"contact_address": Choice("pass", successor), "general_address": "keep"}
    user = factories.UserFactory(is_superuser=True)
    enter_event(EventKind.POST_END, assistant, organisation=hospital, user=user, choose=choose)
    contact = reload(hospital).contacts.get()
    assert (contact.name, contact.email) == (str(successor), "luc@ch.invalid")
    assert reload(hospital).email == "Marie@ch.invalid"


def test_new_address_takes_the_place_of_the_lost_one(hospital, assistant):
    invoice = create_invoice(100, organisation=hospital, email=MARIE)
    enter_event(EventKind.EMAIL, assistant, details={"former": MARIE, "address": "m.petit@ch.invalid"})
    assert (
        get_readers(hospital) == {reload(hospital).email} == {reload(invoice).email} == {"m.petit@ch.invalid"}
    )
