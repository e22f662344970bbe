"""Tests of the page where a lead writes to their group."""

from django.urls import reverse

from association.correspondence.models import Correspondence
from tests.association.correspondence.helpers import queue_pending_messages


def test_only_the_lead_writes_to_the_members(workspace, lead_client):
    url = reverse("lead_write", args=[workspace.group.slug])
    message = {"subject": "Relecture", "body": "Merci."}
    page = lead_client.get(url).text
    assert str(workspace.marc) in page
    assert workspace.marc.preferred_email not in page
    lead_client.post(url, message)
    queue_pending_messages()
    recipients = Correspondence.objects.get().people.all()
    assert workspace.marc in recipients
    assert workspace.paul not in recipients
    lead_client.force_login(workspace.marc.user)
    assert lead_client.post(url, message).status_code == 404
