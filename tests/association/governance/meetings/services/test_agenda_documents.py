"""The documents of an agenda, and the announcement of those that come late."""

import re

import pytest
from django.core.files.base import ContentFile
from django.utils import timezone

from association.governance.meetings.services import agenda_documents
from tests.association.governance.meetings.scenes import (
    HOUR,
    actions,
    add_document,
    add_item,
    emails,
    invite,
    read_file,
    refusal,
    reload,
    update,
)
from tests.effects import record_effects


def test_a_document_is_attached_renamed_removed_and_restored(board):
    item = update(board, state="draft", convened_at=None).items.get()
    other = add_document(item, "Brouillon", removed_at=timezone.now())
    upload = ContentFile(b"%PDF", "a.pdf")

    with record_effects() as effects:
        document = agenda_documents.add_document(item=item, title=" Comptes ", upload=upload)
        for _ in range(2):
            agenda_documents.rename_document(document=document, title="Bilan")
        agenda_documents.remove_document(document=document)
        assert not item.documents.exists()
        for _ in range(2):
            agenda_documents.restore_document(document=reload(document))

    assert (item.documents.get().title, read_file(item.documents.get().file)) == ("Bilan", b"%PDF")
    assert reload(other).removed_at
    assert [list(entry.values["paper"]) for entry in effects.entries] == [
        [None, "Comptes"],
        ["Comptes", "Bilan"],
        ["Bilan", None],
        [None, "Bilan"],
    ]
    assert effects.emails == []


def test_only_a_document_that_the_convocation_did_not_list_can_still_change(board):
    item = board.items.get()
    listed = update(add_document(item, "Comptes"), uploaded_at=board.convened_at - HOUR)
    late = add_document(item, "Erreur")

    with refusal("Donnez un titre"):
        agenda_documents.rename_document(document=late, title=" ")
    with refusal("La convocation annonce"):
        agenda_documents.remove_document(document=listed)
    agenda_documents.remove_document(document=late)
    with refusal("plus disponible"):
        agenda_documents.remove_document(document=late)

    assert item.documents.get() == listed


def test_late_documents_are_announced_once_except_the_confidential_ones(board, neighbour, petit):
    item = board.items.get()
    update(add_document(item, "Comptes"), uploaded_at=board.convened_at - HOUR)
    add_document(item, "Bilan")
    add_document(add_item(board, audience="confidential"), "Litige")
    add_document(neighbour.items.get(), "Ailleurs")
    invite(petit)

    with record_effects() as effects:
        agenda_documents.announce_documents(meeting=board)

    assert effects.actions == actions("announce_documents")
    assert effects.emails == emails(documents_added="Petit Roux Vidal")
    assert re.findall("Comptes|Bilan|Litige|Ailleurs", effects.messages[0].text) == ["Bilan"]
    with refusal("déjà été annoncés"):
        agenda_documents.announce_documents(meeting=board)


@pytest.mark.parametrize("fields", [{"state": "open"}, {"outside_convocation": "par courrier"}])
def test_nothing_is_announced_in_session_or_for_a_meeting_convened_outside(board, fields):
    add_document(board.items.get(), "Bilan")

    assert agenda_documents.get_unannounced_documents(update(board, **fields)) == []


def test_a_document_of_a_draft_can_change_whatever_its_date(board):
    document = update(add_document(board.items.get(), "Comptes"), uploaded_at=board.convened_at - HOUR)
    update(board, state="draft")

    agenda_documents.rename_document(document=document, title="Bilan")

    assert reload(document).title == "Bilan"
