"""Who is sent the link to their calendar, and how its links end."""

import pytest

from association.organisations.models import OrganisationContact
from association.people.models import Person, PersonEmail
from association.people.personal_calendar.services import (
    CalendarFeedLink,
    CalendarPageLink,
    can_offer_calendar,
    revoke_calendar_links,
    send_calendar_link,
)
from tests.association.people.services.helpers import add_address
from tests.effects import record_effects
from tests.factories import OrganisationFactory, create_person

pytestmark = pytest.mark.django_db
EMAIL = "anne@chu.invalid"


def test_link_goes_only_to_a_reliable_mailbox_of_the_person_alone():
    anne = create_person(email=EMAIL)
    add_address(anne, "cadre@chu.invalid", PersonEmail.FROM_TRAINING)
    for name in ("secretariat", "direction", "compta", "accueil"):
        add_address(anne, f"{name}@chu.invalid")
    create_person(email="secretariat@chu.invalid")
    create_person(email="patiente@exemple.invalid", source=Person.GENERAL_PUBLIC)
    hospital = OrganisationFactory(email="Direction@chu.invalid", billing_email="compta@chu.invalid")
    OrganisationContact.objects.create(organisation=OrganisationFactory(), email="accueil@chu.invalid")
    addresses = {"inconnue@chu.invalid", *PersonEmail.objects.values_list("address", flat=True)}

    with record_effects() as effects:
        for address in addresses:
            send_calendar_link(address=address)

    assert effects.emails == [
        ("people.calendar_link", "accueil@chu.invalid"),
        ("people.calendar_link", EMAIL),
    ]
    assert not can_offer_calendar(create_person(), EMAIL)
    assert not can_offer_calendar(anne, hospital.email)


def test_feed_keeps_its_address_until_the_links_of_its_owner_are_revoked():
    anne, paul = create_person(), create_person()
    feed = CalendarFeedLink.get_current(anne).token
    page = CalendarPageLink(anne).token
    other_feed = CalendarFeedLink.get_current(paul).token
    assert CalendarFeedLink.get_current(anne).token == feed

    with record_effects() as effects:
        revoke_calendar_links(person=anne)

    assert (CalendarFeedLink.load(feed), CalendarPageLink.load(page)) == (None, None)
    assert CalendarFeedLink.load(CalendarFeedLink.get_current(anne).token).target == anne
    assert CalendarFeedLink.load(other_feed).target == paul
    assert (effects.actions, effects.emails) == (["people.revoke_calendar"], [])
