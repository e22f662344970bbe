"""The filters of the list of e-mails."""

import pytest
from django.contrib.contenttypes.models import ContentType

from association.people.models import Affiliation
from cms.mail.models import COMPOSITION_ERROR, Message
from tests import factories

pytestmark = pytest.mark.django_db


def message(address="anne@exemple.invalid", **fields):
    return Message.objects.create(address=address, message_id=Message.objects.count(), **fields)


def test_messages_of_a_record_are_those_sent_to_it_or_to_its_addresses():
    person = factories.create_person()
    person_type, other_type = (ContentType.objects.get_for_model(model) for model in (person, Affiliation))
    own = {message(recipient_type=person_type, recipient_id=person.pk), message("paul@exemple.invalid")}
    message(recipient_type=person_type, recipient_id=person.pk + 1)
    message(recipient_type=other_type, recipient_id=person.pk)
    assert set(Message.objects.sent_to(person, ["Paul@exemple.invalid"])) == own


def test_message_matches_if_its_address_or_subject_has_every_word():
    found = message(subject="Convocation")
    message(subject="Facture")
    message("paul@exemple.invalid", subject="Convocation")
    assert list(Message.objects.matching("ANNE convocation")) == [found]


def test_queued_message_is_blocked_after_a_composition_error_a_refusal_or_five_attempts():
    blocked = {
        message(reply=f"{COMPOSITION_ERROR} KeyError"),
        message(smtp_code=550, attempts=1),
        message(attempts=5),
    }
    message(reply="Boîte pleine", smtp_code=452, attempts=4)
    message(reply=COMPOSITION_ERROR, state="cancelled")
    assert set(Message.objects.blocked()) == blocked
