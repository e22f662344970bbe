"""Tests of the « Écrire » screen and of the page of a message."""

import re

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse, reverse_lazy

from association.correspondence.models import Correspondence
from association.membership.mail_audiences import MEMBERS
from cms.backoffice.roles import Role
from cms.mail.models import Message
from cms.mail.services import AttachmentFile
from tests import factories
from tests.association.correspondence.helpers import send

pytestmark = pytest.mark.django_db

URL = reverse_lazy("organisation:write")
MESSAGE = {"subject": "Assemblée", "body": "<p>Mon long texte</p>", "roles": "holder"}


@pytest.fixture
def clinic():
    return factories.create_member(factories.OrganisationFactory(email="accueil@chu.invalid")).organisation


def get_kept_files(response):
    return {"attachments-kept": re.findall(r'name="attachments-kept" value="([^"]+)"', response.text)}


def test_text_and_valid_file_survive_a_refusal_then_a_test(clinic, staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    uploads = [SimpleUploadedFile("Relevé.pdf", b"%PDF-1"), SimpleUploadedFile("faux.pdf", b"MZ")]
    refused = client.post(URL, MESSAGE | {"attachments": uploads, "copies": "anne@chu"})
    assert "« faux.pdf » n’est pas joint" in refused.text
    assert "« anne@chu » n’est pas une adresse" in refused.text
    assert "Mon long texte" in refused.text
    assert not Correspondence.objects.exists()

    tested = client.post(URL, MESSAGE | get_kept_files(refused) | {"step": "test", "copies": "a@chu.invalid"})
    test = Message.objects.get(kind=MEMBERS.code)
    assert (test.address, test.subject) == (tested.wsgi_request.user.email, "[Test] Assemblée")
    assert "Mon long texte" in tested.text
    assert not clinic.correspondence.exists()

    client.post(URL, MESSAGE | get_kept_files(tested))
    file = Correspondence.objects.sent().get().files.get()
    assert (file.name, bytes(file.content)) == ("Relevé.pdf", b"%PDF-1")


def test_kept_file_that_is_chosen_again_is_attached_once(clinic, staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    tested = client.post(
        URL, MESSAGE | {"attachments": SimpleUploadedFile("a.pdf", b"%PDF-1"), "step": "test"}
    )
    uploads = [SimpleUploadedFile("a.pdf", b"%PDF-1"), SimpleUploadedFile("a.pdf", b"%PDF-2")]
    client.post(URL, MESSAGE | get_kept_files(tested) | {"attachments": uploads})
    files = Correspondence.objects.sent().get().files.defer(None)
    assert sorted(bytes(file.content) for file in files) == [b"%PDF-1", b"%PDF-2"]


def test_message_and_its_file_are_read_and_reused_only_with_its_permission(clinic, staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    files = [AttachmentFile("a.pdf", "application/pdf", b"%PDF-1")]
    earlier = send(MEMBERS, [clinic], factories.UserFactory(), roles=["holder"], files=files)
    file_url = reverse("correspondence_file", args=[earlier.pk, earlier.files.get().pk])
    assert earlier.get_backoffice_url() in client.get(clinic.get_backoffice_url()).text
    assert file_url in client.get(earlier.get_backoffice_url()).text
    assert client.get(file_url).content == b"%PDF-1"
    reuse = {"step": "reuse", "reuse": earlier.pk, "roles": "holder"}
    data = client.post(URL, reuse).context["form"].data.dict() | {"step": ""}
    client.post(URL, data)
    again = Correspondence.objects.exclude(pk=earlier.pk).get()
    assert (again.body, again.files.get().name) == (earlier.body, "a.pdf")

    Correspondence.objects.update(read_permission="auth.delete_permission")
    assert client.get(file_url).status_code == 404
    assert earlier.subject not in client.post(URL, reuse).text
    assert client.post(URL, data).context["form"].errors
