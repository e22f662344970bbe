"""The files that may name an erased person: filed e-mails are read, and staff are shown the others."""

import pytest

from association.correspondence.models import Correspondence
from association.correspondence.notes import read_unread_emails
from association.correspondence.received_emails import NO_TEXT_NOTICE
from association.correspondence.services import store_files
from association.privacy.services import requests, unread_files
from association.privacy.services.remaining_mentions import has_mentions_to_correct, merge_search_results
from cms.mail.services import AttachmentFile
from tests.association.privacy.services.erasure_helpers import MENTION, erase_rows
from tests.effects import record_effects
from tests.factories import UserFactory, create_person


def file_letter(name, content=b"%PDF-1", **fields):
    letter = Correspondence.objects.create(kind="received", **fields)
    store_files(correspondence=letter, files=[AttachmentFile(name, "application/octet-stream", content)])
    return letter


def test_email_that_was_filed_without_its_text_is_read_once_and_then_erased(subject):
    email = file_letter("Réponse.EML", f"From: paul@chu.invalid\r\n\r\n{MENTION}".encode())
    damaged = file_letter("Abîmé.msg")
    scan = file_letter("Lettre.pdf")

    with record_effects() as effects:
        assert [read_unread_emails(), read_unread_emails()] == [2, 0]
    erase_rows("correspondence.Correspondence", subject)

    damaged.refresh_from_db()
    assert damaged.received_text == NO_TEXT_NOTICE
    assert [letter.files.count() for letter in (email, damaged, scan)] == [0, 1, 1]
    assert (effects.actions, effects.emails) == ([], [])


@pytest.mark.slow
def test_files_of_an_entry_that_named_the_person_are_listed_until_staff_delete_them(today):
    staff = UserFactory()
    person = create_person(first_name="Zoé", last_name="Canari")
    letter = file_letter("Lettre.pdf", note=MENTION)
    file_letter("Autre.pdf")
    request = requests.receive_request(person=person, received_on=today, by=staff)

    request = requests.grant_request(request=request, by=staff)

    assert list(unread_files.get_listed_files(request)) == list(letter.files)
    assert has_mentions_to_correct(merge_search_results(request.remaining_mentions, {}))


def test_deleted_file_leaves_the_list_and_its_letter_stays(today):
    staff = UserFactory()
    request = requests.receive_request(person=create_person(), received_on=today, by=staff)
    deleted, kept, unlisted = (file_letter("Lettre.pdf").files.get() for _ in range(3))
    request.remaining_mentions = unread_files.describe_remaining_files([deleted.pk, kept.pk])
    request.save()

    with record_effects() as effects:
        unread_files.delete_files(request=request, attachments=[deleted, unlisted], user=staff)

    request.refresh_from_db()
    assert request.remaining_mentions[unread_files.LABEL]["keys"] == [kept.pk]
    assert [letter.files.count() for letter in Correspondence.objects.order_by("pk")] == [0, 1, 1]
    assert (effects.actions, effects.emails) == (["privacy.delete_files"], [])
