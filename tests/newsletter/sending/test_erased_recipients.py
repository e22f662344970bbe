"""Tests that recipient lists keep no personal data of erased people."""

from contextlib import nullcontext
from threading import Event
from unittest import mock

import pytest

from association.privacy.services.erasure import erase_person
from association.privacy.services.remaining_mentions import find_remaining_mentions
from cms.privacy.subjects import Subject
from newsletter.audiences.models import Contact
from newsletter.sending.models import Delivery
from newsletter.sending.services import preparing
from tests import factories
from tests.concurrency import run_concurrently
from tests.newsletter.conftest import create_press_contacts
from tests.newsletter.saved_lists import get_sender
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

NAME = {"first_name": "Lucie", "last_name": "Armand"}
HER = Subject(names=(tuple(NAME.values()),))


@shared_fixture
def received(issue, press):
    create_press_contacts("avant@presse.invalid")
    Contact.objects.update(name="Lucie Armand")
    preparing.prepare_campaign(issue=issue, saved_lists=[press], user=get_sender())
    assert "sending.Delivery" in find_remaining_mentions(HER)


def test_erasure_removes_former_address_of_contact(received):
    Contact.objects.update(address="apres@presse.invalid")
    erase_person(person=factories.create_person(email="apres@presse.invalid", **NAME))
    assert list(Delivery.objects.values_list("address", "values")) == [("", {})]


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("waits", [True, False], ids=["as it is", "without the lock"])
def test_mailing_prepared_during_erasure_does_not_restore_name(issue, press, waits):
    create_press_contacts("lucie@presse.invalid", "autre@presse.invalid")
    person = factories.create_person(email="lucie@presse.invalid", **NAME)
    has_read = Event()
    has_erased = Event()
    create_campaign = preparing._create_campaign

    def freeze_slowly(*read, **options):
        has_read.set()
        has_erased.wait(timeout=3 if waits else 30)
        return create_campaign(*read, **options)

    def erase():
        has_read.wait(timeout=20)
        erase_person(person=person)
        has_erased.set()

    unlocked = nullcontext() if waits else mock.patch.object(preparing, "wait_for_erasures")
    with unlocked, mock.patch.object(preparing, "_create_campaign", freeze_slowly):
        outcomes = run_concurrently(
            lambda: preparing.prepare_campaign(issue=issue, saved_lists=[press], user=get_sender()), erase
        )
    is_clean = outcomes == ["done", "done"] and not Delivery.objects.filter(address__startswith="lucie")
    assert is_clean is waits
