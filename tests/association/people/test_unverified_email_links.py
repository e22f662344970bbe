"""Tests that a link sent to a member-supplied e-mail address is revoked once a trusted one is known."""

import re
from datetime import timedelta

import pytest
from django.utils import timezone

from association.groups.services import meetings
from association.membership.confirmations.services import confirmations
from association.membership.joining.services.applicant_representatives import EMAIL_SOURCE
from association.people.models import Person
from association.people.services.emails import add_email
from association.people.services.new_people import create_person
from cms.mail.models import Message
from tests import factories

pytestmark = pytest.mark.django_db


@pytest.fixture
def paul():
    """Return a member's representative, entered by an applicant, who is also in a working group."""
    person = create_person(
        last_name="Titulaire",
        first_name="Paul",
        email="ailleurs@exemple.invalid",
        source=EMAIL_SOURCE,
        to_confirm=Person.ToConfirm.IDENTITY,
    )
    factories.create_representative(person, factories.create_member().organisation)
    group = factories.create_working_group()
    factories.create_group_role(group, person)
    confirmations.open_campaign(year=2026, deadline=timezone.localdate() + timedelta(days=30))
    meetings.convene(meeting=factories.create_group_meeting(group))
    return person


@pytest.mark.parametrize(
    ("kind", "path"),
    [("membership.confirmation", "/mon-organisation/"), ("groups.convocation", "/reunions/reponse/")],
)
def test_link_sent_to_unverified_email_is_revoked(client, paul, kind, path):
    link = re.search(rf"https?://[^/\s]+({path}[^\s?\"<]+)", Message.objects.get(kind=kind).text)[1]
    assert client.get(link).status_code == 200
    add_email(person=paul, address="paul@exemple.invalid", source="Téléphone")
    assert "05 36" not in client.get(link).text
    assert client.post(link, {"kind": "present"}).status_code in {404, 410}
