"""Tests of the sending of a written message, and of its life in the records."""

import re
from dataclasses import replace
from email import message_from_bytes, policy
from unittest.mock import patch

import pytest
from django.utils import timezone

from association.correspondence import rules, services
from association.correspondence.audiences import Addressee
from association.correspondence.mail_audiences import PEOPLE
from association.correspondence.models import Correspondence
from association.groups.mail_audiences import GROUP_MEMBERS
from association.merging.services.merging import merge
from association.people.models import Person
from cms.core.errors import BusinessRuleError
from cms.mail.message_queue import compose_message
from cms.mail.models import Attachment, Message
from cms.mail.services import AttachmentFile
from tests import factories
from tests.association.correspondence.helpers import send
from tests.effects import record_effects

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


def make_draft(people, **fields):
    return services.Draft(PEOPLE, [person.pk for person in people], "Journée régionale", "Venez.", **fields)


def test_repeated_submission_stores_one_message_and_leaves_its_emails_to_the_worker(writer):
    anne, paul = create_people("anne", "paul")
    draft = make_draft([anne], files=[NOTE], submission="page")

    with record_effects() as effects:
        message = services.send_message(draft=draft, user=writer, audit_data={"list": 4})
        assert services.send_message(draft=replace(draft, keys=[anne.pk, paul.pk]), user=writer) == message

    assert (message.pending_keys, message.files.get().name) == ([anne.pk], NOTE.name)
    assert (effects.actions, effects.emails) == (["correspondence.send"], [])
    assert effects.entries[0].data == {"records": 1, "list": 4}
    other_file = replace(draft, files=[AttachmentFile(NOTE.name, NOTE.content_type, b"%PDF-2")])
    others = [other_file, make_draft([anne]), make_draft([paul])]
    assert len({services.send_message(draft=other, user=writer) for other in others} - {message}) == 3


def test_message_is_refused_only_if_nobody_at_all_can_be_reached(writer, monkeypatch):
    monkeypatch.setattr(services, "SAMPLE_SIZE", 1)
    silent = factories.create_person()

    with pytest.raises(BusinessRuleError, match="Aucun de ces destinataires"):
        services.send_message(draft=make_draft([silent]), user=writer)

    assert services.send_message(draft=make_draft([silent, *create_people("anne")]), user=writer).pk


@pytest.mark.parametrize(("mailboxes", "greeting"), [(["anne"], "Roux0,"), ([], "Bonjour,")])
def test_trial_goes_to_the_writer_alone_as_a_recipient_would_get_it(writer, mailboxes, greeting):
    draft = make_draft(create_people(*mailboxes), copies=["copie@chu.invalid"])

    with record_effects() as effects:
        services.send_test(draft=draft, user=writer)

    assert (effects.actions, effects.emails) == ([], [(PEOPLE.code, writer.email)])
    assert greeting in effects.messages[0].text
    assert Correspondence.objects.get().pending_keys is None


@pytest.mark.parametrize(("body", "has_greeting"), [("Chers collègues, venez.", True), ("Venez.", False)])
def test_no_greeting_is_added_to_the_writers_own_or_against_their_choice(writer, body, has_greeting):
    services.send_test(draft=replace(make_draft([]), body=body, has_greeting=has_greeting), user=writer)

    assert "Bonjour" not in Message.objects.get().text


def test_worker_queues_each_email_once_and_files_it_under_its_person_or_organisation(writer, monkeypatch):
    (anne,) = create_people("anne")
    hospital = factories.OrganisationFactory()
    addressees = [
        Addressee("anne@chu.invalid", anne, hospital),
        Addressee("accueil@chu.invalid", None, hospital),
    ]
    audience = replace(PEOPLE, get_addressees=lambda keys, roles: addressees)
    monkeypatch.setattr(services, "get_audience", lambda code: audience)
    other = services.send_message(draft=make_draft([anne], submission="autre"), user=writer)
    message = services.send_message(draft=make_draft([anne]), user=writer)

    with record_effects() as effects:
        for key in (message.pk, message.pk, 0):
            services.queue_message_emails.call(key)

    assert [
        (email.address, email.recipient_type.model, email.recipient_id) for email in effects.messages
    ] == [
        ("anne@chu.invalid", "person", anne.pk),
        ("accueil@chu.invalid", "organisation", hospital.pk),
    ]
    assert (message.people.get(), message.organisations.get()) == (anne, hospital)
    assert Correspondence.objects.get(pending_keys__isnull=False) == other


def test_message_that_its_task_may_still_be_sending_is_not_resumed(writer):
    services.send_message(draft=make_draft(create_people("anne")), user=writer)

    services.resume_stalled_messages()

    assert not Message.objects.exists()


def test_only_the_heaviest_files_become_links_and_light_ones_are_not_listed_as_such(writer, monkeypatch):
    monkeypatch.setattr(rules, "MAX_ATTACHED_BYTES", len(NOTE.content))
    heavy = AttachmentFile("Rapport.pdf", "application/pdf", b"%PDF-1 lourd")
    letter = Correspondence.objects.create(kind="received")

    services.store_files(correspondence=letter, files=[heavy, NOTE])
    services.send_test(draft=make_draft([], files=[heavy, NOTE]), user=writer)

    assert dict(letter.files.values_list("name", "is_linked")) == {heavy.name: True, NOTE.name: False}
    assert Message.objects.get().text.count("/piece-jointe/") == 1


def test_author_is_named_by_their_record_or_else_by_their_account(writer):
    create_people("anne")
    assert services.get_author_name(writer) == "Éva Durand"

    factories.create_person(first_name="Éva", last_name="Roy", user=writer)
    assert services.get_author_name(writer) == "Éva Roy"
