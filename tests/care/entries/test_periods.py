"""The services that begin and end contacts and attachments to a 3C."""

import pytest

from care.entries.services import periods
from care.models import CentreAttachment, DirectoryContact
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.care.factories import create_centre, create_facility, days_from_today
from tests.effects import record_effects

pytestmark = pytest.mark.django_db


def test_contact_is_welcomed_and_is_deleted_if_it_ends_on_its_first_day():
    person = factories.create_person(email="maryse@3c.invalid")
    contact = DirectoryContact(person=person, organisation=create_facility())
    with record_effects() as effects:
        periods.add_contact(contact=contact)
        periods.end_period(row=contact, on=contact.start_on)
    assert not DirectoryContact.objects.exists()
    assert effects.actions == ["wagtail.create", "wagtail.delete"]
    assert effects.emails == [("care.contact_welcome", "maryse@3c.invalid")]


def test_attachment_is_replaced_only_by_one_to_a_3c():
    facility = create_facility()
    create_centre(facility)

    def replace(centre):
        following = CentreAttachment(facility=facility, centre=centre, start_on=days_from_today(0))
        periods.replace_attachment(attachment=CentreAttachment.objects.get(), following=following)

    with pytest.raises(BusinessRuleError, match="3C"):
        replace(create_facility())
    centre = create_centre()
    with record_effects() as effects:
        replace(centre)
    assert CentreAttachment.objects.active().get().centre == centre
    assert (effects.actions, effects.emails) == (["wagtail.edit", "wagtail.create"], [])
