"""The letter of convocation is kept as it was sent."""

from importlib import import_module

import pytest
from django.apps import apps

from association.governance.meetings.document_kinds import CONVOCATION
from association.governance.meetings.services import convocation, rescheduling
from association.governance.votes.services.resolutions import prepare_election
from cms.core.dated import today
from cms.core.french import french_date
from cms.documents.services import get_versions, read_document, store_missing_documents
from cms.mail.models import Attachment
from tests.association.governance.meetings import scenes
from tests.association.governance.meetings.scenes import flatten, reload, update

MIGRATION = import_module("association.governance.migrations.0028_keep_sent_convocations")


@pytest.fixture
def convened(board):
    """A board meeting in thirty days, whose letter went out with the name of one candidate."""
    meeting = scenes.create_meeting(board.body, "draft", in_days=30)
    item = scenes.add_item(meeting, kind="election")
    election = prepare_election(item=item, seats=[scenes.create_seat(board.body)])
    election.candidates.create(person=scenes.create_person("Candide"))
    convocation.convene(meeting=meeting)
    election.candidates.update(withdrawn=True)
    return reload(meeting)


def get_sent_letters(kind="convocation"):
    rows = Attachment.objects.filter(name="convocation.pdf", message__kind=f"governance.{kind}")
    return [bytes(row.content) for row in rows]


def get_stored_letters(meeting):
    return [version.read() for version in get_versions(CONVOCATION, meeting)]


def test_a_download_and_a_late_invitation_give_the_letter_that_was_sent(convened):
    convocation.invite_guest(meeting=convened, person=scenes.create_person("Tardif"))

    letter = read_document(CONVOCATION, convened)
    assert get_sent_letters() == [letter] * 4
    assert (b"Candide" in letter, b"reconstitu" in letter) == (True, False)


def test_a_move_sends_a_new_version_that_names_the_former_one(convened):
    rescheduling.move_meeting(meeting=convened, place="Salle des fêtes")

    first, second = get_versions(CONVOCATION, convened)
    assert (get_sent_letters()[0], get_sent_letters("meeting_changed")[0]) == (first.read(), second.read())
    assert flatten(f"remplace la {first.version_name}") in scenes.read_document(second.file)
    assert flatten(second.reason) == "Changement : lieu"


def test_the_upgrade_takes_each_version_from_the_e_mails(convened):
    rescheduling.move_meeting(meeting=convened, place="Salle des fêtes")
    convocation.invite_guest(meeting=convened, person=scenes.create_person("Tardif"))
    sent = get_stored_letters(convened)
    convened.issued_documents.all().delete()

    MIGRATION.keep_sent_convocations(apps, None)

    assert get_stored_letters(convened) == sent


def test_a_letter_whose_last_e_mails_are_gone_is_rebuilt_once_and_says_so(convened, board, settings):
    settings.DEMO = False
    rescheduling.move_meeting(meeting=convened, place="Salle des fêtes")
    Attachment.objects.filter(message__kind="governance.meeting_changed").delete()
    convened.issued_documents.all().delete()
    update(board, outside_convocation="par courrier")

    MIGRATION.keep_sent_convocations(apps, None)
    for _ in range(2):
        store_missing_documents()

    (letter,) = get_versions(CONVOCATION, convened)
    assert flatten(f"Lettre reconstituée le {french_date(today())}") in scenes.read_document(letter.file)
    assert get_stored_letters(board) == []
