"""A convocation link is revoked when staff replace it."""

from datetime import timedelta

import pytest
import time_machine
from django.test import Client
from django.utils import timezone

from association.governance.meetings.services.meeting_emails import ConvocationLink
from association.merging.services.merging import merge
from tests import factories
from tests.association.governance.factories import create_assembly, get_participant
from tests.cms.mail.helpers import extract_link, get_emails_to

pytestmark = pytest.mark.django_db


def opens(link):
    return Client().get(link).status_code == 200


def test_replacing_link_revokes_forwarded_convocation_and_issues_new_link(site, client):
    meeting = create_assembly()
    participant = get_participant(meeting, "Hôpitaux 1")
    other = get_participant(meeting, "Hôpitaux 2")
    with time_machine.travel(timezone.now() - timedelta(minutes=1)):
        forwarded = ConvocationLink(participant, participant.person).url
        other_link = ConvocationLink(other, other.person).url
    client.force_login(factories.UserFactory(is_superuser=True))
    client.post(f"/admin/meeting/remplacer-un-lien/{meeting.pk}/", {"participant": participant.pk})
    message = get_emails_to(participant.person.preferred_email)[-1]
    assert message.subject.startswith("Votre nouveau lien")
    links = (forwarded, extract_link(message, "/seances/"), other_link)
    assert list(map(opens, links)) == [False, True, True]
    merge(
        model="people.Person",
        survivor_id=factories.create_person().pk,
        absorbed_id=participant.person_id,
        user=None,
    )
    assert list(map(opens, links)) == [False, True, True]
