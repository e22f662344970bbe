"""What an erasure does to messages and letters."""

import pytest

from association.correspondence.models import Correspondence
from association.correspondence.personal_data import DELETED_ORIGINAL_NOTICE
from association.correspondence.services import store_files
from association.privacy.services.erasure import erase_subject
from association.privacy.services.erasure_choices import ErasureChoices
from association.privacy.services.requesters import Requester
from cms.mail.models import Attachment
from cms.mail.services import AttachmentFile
from cms.privacy.subjects import Subject
from tests.association.privacy.services.erasure_helpers import MENTION, NAME, POLICIES, REDACTED, erase_rows
from tests.association.privacy.services.factories import assert_deleted, assert_stored, assert_unchanged
from tests.factories import OrganisationFactory, UserFactory, create_person

pytestmark = pytest.mark.django_db
LABEL = "correspondence.Correspondence"
NAMES = (("Zoé", "Canari"),)


def store(people=(), organisations=(), **fields):
    row = Correspondence.objects.create(**fields)
    row.people.add(*people)
    row.organisations.add(*organisations)
    return row


def test_exchange_with_the_person_alone_is_deleted_and_the_others_lose_them():
    zoe, paul = create_person(), create_person()
    employers = OrganisationFactory.create_batch(2)
    alone = store([zoe], employers[:1])
    store_files(correspondence=alone, files=[AttachmentFile("Relevé.pdf", "application/pdf", b"%PDF-1")])
    with_colleague = store([zoe, paul])
    with_organisations = store([zoe], employers)
    mentioning = store(subject=MENTION, author_name="Paul Merle")

    with assert_unchanged(store([paul])):
        erase_rows(LABEL, Subject(person_id=zoe.pk, names=NAMES))

    assert_deleted(alone)
    assert not Attachment.objects.exists()
    assert (with_colleague.people.get(), with_organisations.organisations.count()) == (paul, 2)
    assert not zoe.correspondence.exists()
    assert_stored(mentioning, subject=REDACTED, author_name="Paul Merle")


def test_writer_loses_only_the_messages_that_they_signed():
    zoe, paul = UserFactory.create_batch(2)
    own = store(author=zoe, author_name="Z. C.", reply_to=zoe.email)
    mentioning = store(author=paul, subject=MENTION)

    erase_rows(LABEL, Subject(user_id=zoe.pk, names=NAMES))

    assert_stored(own, author=None, author_name="", reply_to="")
    assert_stored(mentioning, author=paul.pk)


def test_name_leaves_notes_the_search_and_the_originals_of_emails():
    note = store(kind="note", note=MENTION)
    sent_by_them = store(kind="received", sender=f"{NAME} <zc75@perso.invalid>", received_text="Oui")
    naming_them = store(kind="received", sender="Paul Merle", received_text=MENTION)
    annotated = store(kind="received", sender="Paul Merle", received_text="Oui", note=MENTION)
    scan = store(kind="received", subject=MENTION)
    for letter in (sent_by_them, naming_them, annotated, scan):
        store_files(correspondence=letter, files=[AttachmentFile(MENTION, "application/octet-stream", b"a")])

    erase_rows(LABEL, Subject(names=NAMES))

    assert_stored(note, note=REDACTED)
    assert_stored(sent_by_them, sender="[effacé]")
    assert_stored(naming_them, sender="Paul Merle", received_text=f"{REDACTED}\n\n{DELETED_ORIGINAL_NOTICE}")
    assert not Correspondence.objects.matching("canari")
    assert (sent_by_them.files.count(), naming_them.files.count()) == (0, 0)
    assert annotated.files.get().name == scan.files.get().name == REDACTED


@pytest.mark.parametrize(
    ("sender", "expected"),
    [
        ("CANARI, Zoé <zoe@chu.invalid>", ("CANARI, Zoé", "zoe@chu.invalid")),
        ("zoe@chu.invalid", ("", "zoe@chu.invalid")),
        ("Zoé Canari", ("Zoé Canari", "")),
    ],
)
def test_sender_without_a_record_is_recognised(sender, expected):
    (columns,) = POLICIES[LABEL].get_identity_columns()
    assert columns.parse(sender) == expected


def test_purge_that_nobody_asked_for_keeps_the_original_of_an_email():
    email = store(kind="received", sender=NAME, received_text=MENTION)
    store_files(correspondence=email, files=[AttachmentFile("a.eml", "message/rfc822", b"a")])

    erase_subject(Subject(names=NAMES), is_purge=True)

    assert_stored(email, received_text=REDACTED)
    assert email.files.exists()


def test_staff_read_the_passage_of_a_long_note_before_they_erase_it():
    zoe = create_person(first_name="Zoé", last_name="Canari")
    store(kind="note", note=f"{'Début. ' * 50}{MENTION}.")

    candidates = ErasureChoices(Requester(zoe)).candidates

    (values,) = [candidate.values for candidate in candidates if candidate.policy.model == LABEL]
    assert values["Passage"] == f"{MENTION}."
