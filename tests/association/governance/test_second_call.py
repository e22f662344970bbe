"""A second call covers only the items that lacked a quorum, after the statutory delay."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.governance.meetings.services import (
    attendance,
    convocation,
    opening_and_closing,
    second_call,
)
from cms.core.errors import BusinessRuleError
from tests.association.governance.backoffice_helpers import (
    get_action_labels,
    get_meeting_detail,
    meeting_action_url,
)
from tests.association.governance.factories import (
    create_assembly,
    end_meeting,
    get_participant,
    mark_present,
    reload_meeting,
    start_meeting,
)
from tests.cms.documents.pdf_parser import parse_pdf

pytestmark = pytest.mark.django_db


def held(*present):
    """Return an open assembly of eight members (quorum: two) with these members present."""
    meeting = start_meeting(create_assembly())
    mark_present(meeting, *present)
    return meeting


def take_up(meeting, title):
    opening_and_closing.start_agenda_item(item=meeting.items.get(title=title))


def without_quorum():
    return opening_and_closing.close_without_quorum(meeting=held())


def call_again(meeting, days=16):
    return second_call.plan_second_call(meeting=meeting, starts_at=timezone.now() + timedelta(days=days))


def decided_by(meeting):
    return [item.title for item in meeting.items.deciding()]


def test_decisions_made_before_quorum_was_lost_remain_valid(secretary_client):
    meeting = held("Hôpitaux 1", "Hôpitaux 2")
    take_up(meeting, "Rapport moral")
    opening_and_closing.save_item_notes(item=meeting.items.get(title="Rapport moral"), notes="Adopté.")
    take_up(meeting, "Programme de travail")
    opening_and_closing.save_item_notes(item=meeting.items.get(kind="patients"), notes="La Ligue a parlé.")
    with pytest.raises(BusinessRuleError, match="Le quorum est atteint"):
        opening_and_closing.close_without_quorum(meeting=meeting)
    attendance.record_departure(participant=get_participant(meeting, "Hôpitaux 1"))
    meeting = opening_and_closing.close_without_quorum(meeting=meeting)
    secretary_client.post(meeting_action_url(meeting, "proces-verbal"))
    text = parse_pdf(secretary_client.get(meeting_action_url(meeting, "minutes")).getvalue()).words
    assert "Adopté." in text and "aucune décision n’a été prise" not in text

    carried_over = decided_by(call_again(meeting))
    assert "Rapport moral" not in carried_over
    assert "Programme de travail" in carried_over, "it was being discussed"
    assert "Budget et cotisations" in carried_over, "nobody came to it"


def test_item_without_quorum_is_carried_over_even_if_later_item_had_quorum(secretary_client):
    meeting = held("Hôpitaux 1")
    take_up(meeting, "Rapport moral")
    mark_present(meeting, "Hôpitaux 2")
    for title in decided_by(meeting):
        if title != "Rapport moral":
            take_up(meeting, title)
    end_meeting(meeting)
    assert "Convoquer une seconde fois" in get_action_labels(secretary_client, meeting)
    second = call_again(meeting)
    assert decided_by(second) == ["Rapport moral"]
    assert second.items.filter(kind="patients").exists()


def test_cancelled_second_call_can_be_planned_again(secretary_client):
    meeting = without_quorum()
    cancelled = call_again(meeting)
    with pytest.raises(BusinessRuleError, match="déjà préparée"):
        call_again(meeting)
    convocation.cancel(meeting=cancelled, reason="Salle prise")
    assert "Convoquer une seconde fois" in get_action_labels(secretary_client, meeting)
    assert reload_meeting(meeting).second_call is None
    other = call_again(meeting)
    assert reload_meeting(meeting).second_call == other
    assert "Convoquée une seconde fois" in get_meeting_detail(secretary_client, meeting)
