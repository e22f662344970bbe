"""The note box, and the screens that correct and delete what it took."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from association.correspondence.models import Correspondence
from cms.backoffice.roles import Role
from tests import factories

pytestmark = pytest.mark.django_db
EMAIL = b"From: a@chu.invalid\r\nSubject: Accord\r\n\r\n<b>Bonjour</b>"


@pytest.mark.parametrize("create_record", [factories.create_person, factories.OrganisationFactory])
def test_reader_of_a_record_files_an_email_then_corrects_and_deletes_it(staff_client, create_record):
    record = create_record()
    client = staff_client(Role.TRAINING_MANAGER)
    url = reverse(f"{record._meta.model_name}:note", args=[record.pk])
    data = {"text": "À <suivre>", "is_confidential": "on"}

    refused = client.post(url, data | {"letter": SimpleUploadedFile("a.msg", EMAIL)}).text
    assert "illisible" in refused
    assert "À &lt;suivre&gt;" in refused

    page = client.post(url, data | {"letter": SimpleUploadedFile("a.eml", EMAIL)}, follow=True).text
    letter = record.correspondence.get()
    assert f'action="{url}"' in page
    for text in (page, client.get(letter.get_backoffice_url()).text):
        assert "&lt;b&gt;Bonjour" in text
    assert "Accord" in client.get(reverse("global_search"), {"q": "bonjour"}).text
    file_url = reverse("correspondence_file", args=[letter.pk, letter.files.get().pk])
    assert client.get(file_url).content == EMAIL

    correction = data | {"subject": "Convention", "dated_on": "2024-05-03"}
    client.post(reverse("correspondence_correct", args=[letter.pk]), correction)
    assert record.correspondence.get().subject == "Convention"
    for _ in range(2):
        assert client.post(reverse("correspondence_delete", args=[letter.pk])).status_code == 302
    assert not Correspondence.objects.exists()


def test_confidential_letter_is_not_there_for_a_colleague(staff_client):
    letter = factories.create_person().correspondence.create(
        kind="received", read_permission="people.change_person"
    )
    client = staff_client(Role.NEWSLETTER_MANAGER)
    for name in ("detail", "correct", "delete"):
        assert client.get(reverse(f"correspondence_{name}", args=[letter.pk])).status_code == 404
