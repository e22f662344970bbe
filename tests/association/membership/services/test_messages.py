"""Tests of the history of what a member was sent."""

from uuid import uuid4

import pytest
from django.contrib.contenttypes.models import ContentType

from association.membership.services.messages import get_sent_messages
from cms.mail import kinds
from cms.mail.models import Message
from tests import factories
from tests.association.finance.rows import ago
from tests.association.membership.rows import create_term

pytestmark = pytest.mark.django_db


def create_message(record, kind="membership.message"):
    model = ContentType.objects.get_for_model(record)
    return Message.objects.create(kind=kind, recipient_type=model, recipient_id=record.pk, message_id=uuid4())


def test_history_holds_the_emails_to_the_organisation_and_to_its_representatives_during_their_term():
    hospital = factories.OrganisationFactory(pk=9001)
    newcomer = create_term(hospital, start_on=ago(0), person=factories.PersonFactory(pk=9002)).person
    leaver = create_term(hospital, kind="deputy", end_on=ago(0)).person
    expected = {create_message(record) for record in (hospital, newcomer, leaver)}
    other = factories.OrganisationFactory(pk=newcomer.pk)
    create_message(other)
    create_message(create_term(other, person=factories.PersonFactory(pk=hospital.pk)).person)
    create_message(create_term(hospital, kind="deputy", end_on=ago(1)).person)
    create_message(create_term(hospital, kind="deputy", start_on=ago(-1)).person)
    create_message(hospital, kinds.get_short_lived_codes()[0])
    assert set(get_sent_messages(hospital.pk)) == expected
