"""A second call covers only the items that lacked a quorum, after the statutory delay."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.governance.meetings.services import (
    agendas,
    attendance,
    convocation,
    opening_and_closing,
    proxies,
    second_call,
)
from association.governance.meetings.services.quorum import get_current_quorums
from association.governance.models import Meeting, Presence
from cms.core.errors import BusinessRuleError
from tests.association.governance import bulk_factories
from tests.association.governance.backoffice_helpers import (
    get_action_labels,
    get_meeting_detail,
    meeting_action_url,
)
from tests.association.governance.factories import (
    create_assembly,
    create_bodies,
    create_draft_meeting,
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


def test_second_call_refuses_new_or_changed_decision_items():
    second = call_again(without_quorum())
    for fields in ({"title": "Dissolution", "kind": "decision"}, {"title": "Un élu", "kind": "election"}):
        with pytest.raises(BusinessRuleError, match="peut délibérer que sur l’ordre du jour"):
            agendas.add_item(meeting=second, **fields)
    for change in ({"title": "Dissolution"}, {"regime": "extraordinary"}):
        with pytest.raises(BusinessRuleError, match="peut délibérer que sur l’ordre du jour"):
            agendas.change_item(item=second.items.get(title="Rapport moral"), **change)
    agendas.add_item(meeting=second, title="Un point d’information")
    agendas.change_item(item=second.items.get(title="Rapport moral"), minutes=30)


def test_second_call_moved_before_statutory_delay_cannot_be_convened():
    meeting = without_quorum()
    meeting.rule_set.notice_days = 3
    meeting.rule_set.save()
    second = call_again(meeting)
    sooner = second.starts_at - timedelta(days=9)
    agendas.update_draft_meeting(meeting=second, starts_at=sooner, ends_at=sooner + timedelta(hours=1))
    with pytest.raises(BusinessRuleError, match="La seconde séance peut se tenir au plus tôt le"):
        convocation.convene(meeting=second)


def test_only_delay_of_carried_over_items_applies():
    meeting = create_assembly(convened=False)
    meeting.rule_set.decision_rules.filter(regime="dissolution").update(second_call_days=60)
    agendas.add_item(meeting=meeting, title="Dissolution", kind="decision", regime="dissolution")
    convocation.convene(meeting=meeting)
    meeting = opening_and_closing.close_without_quorum(meeting=start_meeting(meeting))
    with pytest.raises(BusinessRuleError, match="au plus tôt"):
        call_again(meeting)
    other = hold_meeting_without_quorum(meeting.body)
    assert call_again(other).is_second_call


def hold_meeting_without_quorum(body):
    meeting = create_draft_meeting(body)
    convocation.convene(meeting=meeting)
    return opening_and_closing.close_without_quorum(meeting=start_meeting(meeting))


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


def test_second_call_fifteen_days_after_missed_quorum_needs_no_quorum():
    """The meeting is convened only to amend the statutes, with no ordinary decision."""
    bulk_factories.create_members(180, "Établissements", "Libéraux", "Usagers")
    meeting = create_draft_meeting(create_bodies()["assembly"], title="Modification des statuts")
    meeting.items.exclude(kind="patients").delete()
    agendas.add_item(meeting=meeting, title="Nouveaux statuts", kind="decision", regime="extraordinary")
    convocation.convene(meeting=meeting)
    meeting = start_meeting(meeting)
    participants = list(meeting.participants.order_by("pk"))
    Presence.objects.bulk_create(
        Presence(participant=participant, arrived_at=timezone.now()) for participant in participants[:43]
    )
    holder = next(
        participant
        for participant in participants[:43]
        if participant.college_id == participants[44].college_id
    )
    proxies.give_proxy(giver=participants[44], holder=holder, via="staff")
    (current,) = get_current_quorums(meeting)
    assert (current.quorum.whole.counted, current.quorum.whole.required) == (44, 45) and not current.reached
    assert "il en manque 1" in current.explanation
    arrived = attendance.record_arrival(participant=participants[43])
    assert get_current_quorums(meeting)[0].reached
    attendance.record_departure(participant=arrived.participant)

    opening_and_closing.close_without_quorum(meeting=meeting)
    with pytest.raises(BusinessRuleError, match="au plus tôt"):
        call_again(meeting, days=14)
    second = call_again(meeting, days=15)
    convocation.convene(meeting=second)
    second = start_meeting(second)
    assert not get_current_quorums(second)[0].reached, "nobody is there yet"
    attendance.record_arrival(participant=second.participants.first())
    assert get_current_quorums(second)[0].reached


def test_later_departure_does_not_change_recorded_quorum_of_item():
    """The quorum of an item is the one recorded when the item was started."""
    meeting = held("Hôpitaux 1", "Hôpitaux 2")
    item = meeting.items.get(title="Rapport moral")
    opening_and_closing.start_agenda_item(item=item)
    attendance.record_departure(participant=get_participant(meeting, "Hôpitaux 1"))
    (stamp,) = item.quorum_records.all()
    assert stamp.reached and stamp.present == 2

    end_meeting(meeting)
    for record in (attendance.record_arrival, attendance.record_departure):
        with pytest.raises(BusinessRuleError, match="Cette séance est levée"):
            record(participant=get_participant(meeting, "Hôpitaux 2"))
    assert get_participant(meeting, "Hôpitaux 2").presences.get().left_at is not None


def test_meeting_cannot_close_without_quorum_before_its_start_time():
    meeting = create_assembly()
    starts_at = timezone.now() + timedelta(hours=2)
    Meeting.objects.update(starts_at=starts_at, ends_at=starts_at + timedelta(hours=2))
    meeting = opening_and_closing.open_meeting(meeting=meeting)
    with pytest.raises(BusinessRuleError, match="la carence ne peut pas être constatée avant"):
        opening_and_closing.close_without_quorum(meeting=meeting)
    assert reload_meeting(meeting).state == "open"
