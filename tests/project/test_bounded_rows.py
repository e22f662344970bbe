"""Tests that rows added by non-staff users are capped when a page loads them all."""

from datetime import timedelta

import pytest
from django.core.files.base import ContentFile

from association.governance.meetings.services import answers
from association.governance.meetings.services.meeting_emails import ConvocationLink
from association.governance.meetings.services.participants import get_holders_and_deputies
from association.groups.services import actions, active_groups, documents, meetings
from care.entries.services import changes
from care.models import TumorBoard
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.governance.factories import create_assembly, get_participant
from tests.care import factories as care_factories

pytestmark = pytest.mark.django_db


def create_action(role):
    actions.add_action(group=role.group, text="Relire", owner=role.person, due_on=factories.today())


def create_meeting(role):
    now = factories.now()
    meetings.plan(
        group=role.group, title="Point", starts_at=now, ends_at=now + timedelta(hours=1), mode="remote"
    )


def create_document(role):
    documents.add_document(group=role.group, title="Note", upload=ContentFile(b"%PDF-1", "a.pdf"))


@pytest.mark.parametrize("add", [create_action, create_meeting, create_document])
def test_group_rows_are_limited(add, monkeypatch, media):
    monkeypatch.setattr(active_groups, "MAX_ROWS_PER_GROUP", 1)
    role = factories.create_group_role()
    add(role)
    with pytest.raises(BusinessRuleError, match="la limite est atteinte"):
        add(role)


def test_unvalidated_boards_are_limited_except_for_staff(monkeypatch):
    monkeypatch.setattr(changes, "MAX_DRAFTS_PER_FACILITY", 1)
    values = care_factories.build_board_values("Sein")
    changes.create_entry(model=TumorBoard, values=values, checked=False)
    with pytest.raises(BusinessRuleError, match="non validées"):
        changes.create_entry(model=TumorBoard, values=values | {"title": "Foie"}, checked=False)
    changes.create_entry(model=TumorBoard, values=values | {"title": "Foie"}, checked=True)
    other_board = changes.create_entry(
        model=TumorBoard, values=care_factories.build_board_values("Peau"), checked=False
    )
    with pytest.raises(BusinessRuleError, match="non validées"):
        changes.propose(entry=other_board, values={"organisation": values["organisation"]}, checked=False)


def test_convocation_replies_are_limited_except_for_staff(site, monkeypatch):
    monkeypatch.setattr(answers, "MAX_ANSWERS", 1)
    participant = get_participant(create_assembly(), "Hôpitaux 1")
    answers.record_answer(participant=participant, kind="present", via="link")
    with pytest.raises(BusinessRuleError, match="trop souvent"):
        answers.record_answer(participant=participant, kind="absent", via="link")
    answers.record_answer(
        participant=participant,
        kind="proxy",
        holder=get_participant(participant.meeting, "Hôpitaux 2"),
        via="staff",
    )
    answers.record_answer(participant=participant, kind="present", via="link")
    assert not participant.given_proxies.filter(ended_at=None), "a proxy can always be taken back"


def test_reply_limit_resets_when_member_links_are_revoked(site, monkeypatch):
    monkeypatch.setattr(answers, "MAX_ANSWERS", 1)
    meeting = create_assembly()
    participant = get_participant(meeting, "Hôpitaux 1")
    other = get_participant(meeting, "Hôpitaux 2")
    answers.record_answer(participant=participant, kind="present", via="link")
    ConvocationLink.revoke(meeting, get_holders_and_deputies(meeting, [other])[0].everybody)
    with pytest.raises(BusinessRuleError, match="trop souvent"):
        answers.record_answer(participant=participant, kind="absent", via="link")
    ConvocationLink.revoke(meeting, get_holders_and_deputies(meeting, [participant])[0].everybody)
    assert answers.record_answer(participant=participant, kind="absent", via="link").kind == "absent"
