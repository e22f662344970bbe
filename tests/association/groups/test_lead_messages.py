"""Tests of the page where a lead writes to their group."""

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from association.correspondence.models import Correspondence
from association.groups.services.lead_messages import get_sent_items
from tests import factories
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


def test_sends_and_tests_count_towards_the_mailing_limit(workspace, lead_client, set_rate_limit):
    set_rate_limit("group_mailing", "2/d/user")
    url = reverse("lead_write", args=[workspace.group.slug])
    for step in ("refresh", "test", ""):
        lead_client.post(url, {"subject": "Relecture", "body": "Merci.", "step": step})
    page = lead_client.post(url, {"subject": "Suite", "body": "Texte à garder"}).text
    assert "Réessayez demain" in page
    assert "Texte à garder" in page
    assert Correspondence.objects.sent().get().subject == "Relecture"


def test_lead_finds_their_messages_and_who_was_not_reached(workspace, lead_client):
    absent = factories.create_group_role(workspace.group, factories.create_person()).person
    url = reverse("lead_write", args=[workspace.group.slug])
    file = SimpleUploadedFile("Fiche.pdf", b"%PDF-1.4")
    lead_client.post(url, {"subject": "Relecture", "body": "À relire.", "attachments": file})
    queue_pending_messages()
    Correspondence.objects.get().emails.filter(recipient_id=workspace.marc.pk).update(state="rejected")
    page = lead_client.get(url)
    assert "À relire." in page.text
    assert "Fiche.pdf" in page.text
    assert page.context["sent_items"][0].unreached == [absent.formal_name, workspace.marc.formal_name]
    assert not get_sent_items(workspace.group, workspace.marc.user)
    assert not get_sent_items(factories.create_group_role().group, workspace.anne.user)
