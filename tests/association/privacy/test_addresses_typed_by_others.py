"""Erasure when a member or an applicant has entered another person's e-mail address."""

import pytest

from association.membership.joining.services.applications import ApplicationLink
from association.membership.models import Application
from association.people.services.emails import add_email
from association.privacy.services.erasure import erase_person
from cms.core.errors import BusinessRuleError
from cms.mail import services as outbox
from cms.mail.models import Message
from tests import factories

pytestmark = pytest.mark.django_db


def test_application_link_expires_when_contact_is_erased():
    contact = factories.create_person(email="eva@chu.invalid")
    application = Application.objects.create(
        name="Clinique",
        college=factories.CollegeFactory(),
        contact_email="eva@chu.invalid",
    )
    token = ApplicationLink(application).token
    assert ApplicationLink.load(token).target == application
    erase_person(person=contact)
    assert ApplicationLink.load(token) is None


def test_erasing_fake_record_with_superuser_email_keeps_alerts():
    superuser = factories.UserFactory(is_superuser=True)
    outbox.queue_raw_email(kind="outbox.other", to=superuser.email, subject="Alerte", text="…")
    erase_person(person=factories.create_person(email=superuser.email))
    assert Message.objects.get(address=superuser.email).subject == "Alerte"


def test_stale_form_cannot_add_address_to_erased_record():
    person = factories.create_representative().person  # The record stays, anonymised.
    erase_person(person=person)
    with pytest.raises(BusinessRuleError, match="effacée"):
        add_email(person=person, address="eva@chu.invalid")
