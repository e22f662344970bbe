"""Tests of the sending of a written message, and of its life in the records."""

import re
from email import message_from_bytes, policy
from unittest.mock import patch

import pytest
from django.utils import timezone

from association.correspondence import rules, services
from association.correspondence.models import Correspondence
from association.groups.mail_audiences import GROUP_MEMBERS
from association.merging.services.merging import merge
from association.people.models import Person
from association.privacy.services.subjects import build_subject
from cms.mail.message_queue import compose_message
from cms.mail.models import Attachment, Message
from cms.mail.services import AttachmentFile
from tests import factories
from tests.association.correspondence.helpers import send
from tests.association.privacy.services.erasure_helpers import erase_rows

pytestmark = pytest.mark.django_db

NOTE = AttachmentFile("Relevé.pdf", "application/pdf", b"%PDF-1")


@pytest.fixture
def writer():
    return factories.UserFactory(first_name="Éva", last_name="Durand", email="eva@reseau.invalid")


def create_people(*mailboxes):
    return [
        factories.create_person(last_name=f"Roux{rank}", email=f"{mailbox}@chu.invalid")
        for rank, mailbox in enumerate(mailboxes)
    ]


def test_mailbox_gets_one_email_and_every_record_shows_it(writer):
    people = create_people("accueil", "accueil", "anne")
    message = send(GROUP_MEMBERS, people, writer, copies=["anne@chu.invalid", "copie@chu.invalid"])
    shared, own, copy = message.emails.order_by("address")
    assert "Bonjour," in shared.text
    assert "Roux2," in own.text
    assert "Pour information. Ce message est adressé à 2 destinataires" in copy.text
    assert set(message.people.all()) == set(people)


def test_email_has_its_writer_a_light_file_and_a_link_to_a_heavy_one(writer, client, monkeypatch):
    monkeypatch.setattr(rules, "MAX_ATTACHED_BYTES", 10)
    heavy = AttachmentFile("Rapport.pdf", "application/pdf", b"%PDF-1 lourd")
    message = send(GROUP_MEMBERS, create_people("anne", "paul"), writer, files=[heavy, NOTE])
    assert Attachment.objects.count() == 2
    queued = message.emails.first()
    email = message_from_bytes(compose_message(queued), policy=policy.default)
    assert email["From"].addresses[0].display_name.startswith("Éva Durand (")
    assert email["Reply-To"] == writer.email
    assert [part.get_filename() for part in email.iter_attachments()] == [NOTE.name]
    path = re.search(r"/piece-jointe/[^/]+/", queued.text)[0]
    assert client.get(path).content == heavy.content
    message.delete()
    assert client.get(path).status_code == 404


def test_interrupted_message_is_finished_without_duplicates(writer):
    def stop_after_one(items):
        yield next(iter(items))
        raise ConnectionError

    with patch.object(services, "pace", stop_after_one), pytest.raises(ConnectionError):
        send(GROUP_MEMBERS, create_people("anne", "paul"), writer)
    assert Message.objects.count() == 1
    Correspondence.objects.update(created_at=timezone.now() - 2 * services.STALLED_AFTER)
    services.resume_stalled_messages()
    assert Message.objects.count() == 2
    assert Correspondence.objects.get().pending_keys is None


def test_merged_people_show_each_message_once(writer):
    survivor, absorbed = create_people("anne", "paul")
    send(GROUP_MEMBERS, [survivor, absorbed], writer)
    send(GROUP_MEMBERS, [absorbed], writer)
    merge(model=Person, survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    assert survivor.correspondence.count() == 2


def test_erasure_deletes_what_was_written_to_the_person_alone(writer):
    anne, paul = create_people("anne", "paul")
    shared = send(GROUP_MEMBERS, [anne, paul], writer)
    send(GROUP_MEMBERS, [anne], writer, files=[NOTE])
    erase_rows("correspondence.Correspondence", build_subject(person=anne))
    assert Correspondence.objects.get() == shared
    assert shared.people.get() == paul
    assert not Attachment.objects.exists()
