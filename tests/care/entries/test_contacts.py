"""Who is written to about an entry."""

from datetime import timedelta

import pytest

from care.entries.services import contacts
from care.models import CareService, DirectoryContact
from cms.mail.models import Message
from tests.care.factories import LONG_AGO, create_centre, create_entry, create_facility, days_from_today
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import create_person, today

pytestmark = pytest.mark.django_db


def add_contact(organisation, email, start_on=LONG_AGO, end_on=None, **person_fields):
    return DirectoryContact.objects.create(
        organisation=organisation,
        person=create_person(email=email, **person_fields),
        start_on=start_on,
        end_on=end_on,
    )


def test_board_goes_to_its_current_secretaries_a_service_to_its_manager_and_else_to_the_facility():
    parent = create_facility()
    hospital = create_facility(email="direction@ch.invalid", kind="site", parent=parent)
    centre = create_centre()
    add_contact(parent, "siege@ch.invalid")
    add_contact(centre, "maryse@3c.invalid")
    add_contact(hospital, None)
    add_contact(hospital, "ancienne@ch.invalid", end_on=today())
    add_contact(hospital, "partie@ch.invalid", departed_on=today())
    board = create_entry(organisation=hospital, centre=centre)
    managed = create_entry(CareService, hospital, contact_email="Claire@ch.invalid")
    unmanaged = create_entry(CareService, hospital)
    alone = create_entry(organisation=create_facility(email="accueil@clinique.invalid"))
    grouped = contacts.group_entries_by_contact([board, managed, unmanaged, alone, create_entry()])
    assert {email: entries for email, (_, entries) in grouped.items()} == {
        "siege@ch.invalid": [board],
        "maryse@3c.invalid": [board],
        "claire@ch.invalid": [managed],
        "direction@ch.invalid": [unmanaged],
        "accueil@clinique.invalid": [alone],
    }
    assert [contact.organisation for contact in contacts.get_current_contacts([centre])] == [centre]


def test_contact_gets_one_email_for_boards_and_one_with_a_personal_link_for_services():
    hospital = create_facility(email="direction@ch.invalid")
    entries = [create_entry(organisation=hospital), create_entry(organisation=hospital)]
    entries.append(create_entry(CareService, hospital))
    with record_effects() as effects:
        assert contacts.email_entry_contacts(entries, "reminder") == 2
    assert effects.emails == [("care.reminder", "direction@ch.invalid")] * 2
    boards, services = (message.text for message in effects.messages)
    assert "/espace/rcp/" in boards
    assert "/annuaires/mes-fiches/" in services


def test_interval_spares_only_the_contact_who_recently_got_that_kind_of_email():
    def remind(entry, key):
        return contacts.email_entry_contacts([entry], "reminder", key=key, min_interval=timedelta(days=7))

    first, second = (create_entry(organisation=create_facility(email=f"{name}@ch.invalid")) for name in "ab")
    contacts.email_entry_contacts([second], "published", key="x")
    assert [remind(first, "a"), remind(first, "b"), remind(second, "b")] == [1, 0, 1]
    advance_clock(timedelta(days=7, minutes=1))
    assert remind(first, "c") == 1
    assert Message.objects.filter(kind="care.reminder").count() == 3


def test_present_or_future_contact_is_welcomed_once():
    hospital = create_facility()
    present = add_contact(hospital, "presente@ch.invalid")
    future = add_contact(hospital, "future@ch.invalid", start_on=days_from_today(9))
    former = add_contact(hospital, "ancienne@ch.invalid", end_on=today())
    with record_effects() as effects:
        for contact in (present, present, future, former, add_contact(hospital, None)):
            contacts.send_contact_welcome(contact)
    assert effects.emails == [
        ("care.contact_welcome", "future@ch.invalid"),
        ("care.contact_welcome", "presente@ch.invalid"),
    ]


def test_contact_who_has_left_the_network_is_not_current():
    hospital = create_facility()
    add_contact(hospital, "partie@ch.invalid", departed_on=today())
    assert not contacts.get_current_contacts([hospital])
