"""Letters received: filing on a record, formats, privacy and deletion."""

from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from association.correspondence.backoffice import RECENT_COUNT
from association.correspondence.letter_views import LetterForm
from association.correspondence.models import Correspondence
from cms.backoffice.file_types import COMPOUND_FILE_SIGNATURE
from cms.backoffice.roles import Role
from cms.mail.models import Attachment
from tests import factories

EMAIL = b"Received: from chu.invalid\r\nFrom: a@chu.invalid\r\n\r\nBonjour"


def make_compound_file(stream_names):
    return COMPOUND_FILE_SIGNATURE + stream_names.encode("utf-16-le")


@pytest.mark.django_db
@pytest.mark.parametrize("create_record", [factories.create_person, factories.OrganisationFactory])
def test_letter_is_filed_once_kept_private_and_deleted(backoffice_client, staff_client, create_record):
    record = create_record()
    namespace = record._meta.model_name
    for _ in range(2):
        data = {"file": SimpleUploadedFile("Accord.eml", EMAIL), "dated_on": "03/05/2024", "note": "<b> Oui"}
        backoffice_client.post(reverse(f"{namespace}:file_letter", args=[record.pk]), data)
    letter = record.correspondence.get()
    assert letter.dated_on == date(2024, 5, 3)
    assert "&lt;b&gt; Oui" in backoffice_client.get(letter.get_backoffice_url()).text
    file_url = reverse("correspondence_file", args=[letter.pk, letter.files.get().pk])
    assert backoffice_client.get(file_url).content == EMAIL
    delete_url = reverse(f"{namespace}:delete_letter", args=[record.pk, letter.pk])
    assert delete_url in backoffice_client.get(record.get_backoffice_url()).text

    reader = staff_client(Role.NEWSLETTER_MANAGER)
    page = reader.get(record.get_backoffice_url()).text
    assert "Accord.eml" not in page
    assert "Classer un courrier" not in page
    assert reader.get(file_url).status_code == 404
    reader.post(delete_url)
    backoffice_client.post(reverse(f"{namespace}:delete_letter", args=[create_record().pk, letter.pk]))
    assert letter.files.exists()

    for _ in range(2):
        assert backoffice_client.post(delete_url).status_code == 302
    assert not Correspondence.objects.exists()
    assert not Attachment.objects.exists()


@pytest.mark.django_db
def test_older_letters_are_folded(backoffice_client):
    person = factories.create_person()
    for rank in range(RECENT_COUNT + 1):
        person.correspondence.create(
            kind="received", subject=f"Pli {rank}", read_permission="people.change_person"
        )
    page = backoffice_client.get(person.get_backoffice_url()).text
    assert page.index("Pli 1") < page.index("Correspondance plus ancienne") < page.index("Pli 0")


@pytest.mark.parametrize(
    ("name", "content", "is_accepted"),
    [
        ("lettre.pdf", b"%PDF-1.4", True),
        ("scan.TIF", b"II*\0", True),
        ("outlook.msg", make_compound_file("__properties_version1.0"), True),
        ("word.doc", make_compound_file("WordDocument"), True),
        ("macro.doc", make_compound_file("WordDocument _VBA_PROJECT"), False),
        ("word.msg", make_compound_file("WordDocument"), False),
        ("page.eml", b"<html></html>", False),
        ("script.bat", EMAIL, False),
    ],
)
def test_letter_is_recognised_by_its_content(name, content, is_accepted):
    form = LetterForm({"dated_on": "03/05/2024"}, {"file": SimpleUploadedFile(name, content)})
    assert form.is_valid() == is_accepted


def test_form_says_how_long_a_letter_is_kept(backoffice_client):
    url = reverse("person:file_letter", args=[factories.create_person().pk])
    assert "conservé trois ans" in backoffice_client.get(url).text


def test_author_without_a_name_is_shown_by_address():
    author = factories.UserFactory.build(email="eva@reseau.invalid")
    assert Correspondence(author=author).author_label == "eva@reseau.invalid"
