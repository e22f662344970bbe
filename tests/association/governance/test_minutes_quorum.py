"""The minutes say in a sentence whether the quorum was reached."""

from io import BytesIO

import pytest
from docx import Document

from association.governance.meetings.minutes_document import render_minutes_docx, render_minutes_pdf
from association.governance.meetings.services import opening_and_closing
from tests.association.governance.factories import (
    create_assembly,
    end_meeting,
    mark_present,
    reload_meeting,
    start_meeting,
)
from tests.association.governance.vote_helpers import build_hand_count, hold_show_of_hands
from tests.cms.documents.pdf_parser import parse_pdf

pytestmark = pytest.mark.django_db


def read_word(meeting):
    return " ".join(
        paragraph.text for paragraph in Document(BytesIO(render_minutes_docx(meeting))).paragraphs
    )


def read_pdf(meeting):
    return parse_pdf(render_minutes_pdf(meeting)).words


@pytest.mark.parametrize("reader", [read_pdf, read_word])
def test_minutes_state_quorum_missing_at_opening_then_reached_for_a_vote(reader):
    meeting = start_meeting(create_assembly())
    mark_present(meeting, "Hôpitaux 1")
    opening_and_closing.start_agenda_item(item=meeting.items.get(title="Rapport moral"))
    mark_present(meeting, "Hôpitaux 2")
    opening_and_closing.start_agenda_item(item=meeting.items.get(title="Programme de travail"))
    hold_show_of_hands(reload_meeting(meeting), build_hand_count(2))
    text = " ".join(reader(end_meeting(meeting)).split())
    assert "À l’ouverture de la séance, le quorum n’est pas atteint" in text
    assert "Le quorum n’est pas atteint : sur 8 membres ayant voix délibérative, 1 est présent" in text
    assert "Le quorum est atteint : sur 8 membres ayant voix délibérative, 2 sont présents" in text
