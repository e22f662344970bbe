from association.governance.meetings.services import approvals
from association.governance.models import Approval, Meeting
from cms.requests.kinds import get_kind
from cms.requests.services import move_deadline
from tests import factories
from tests.association.governance.meetings import scenes
from tests.association.row_factories import days_from_today
from tests.cms.requests.scenarios import ADDRESS, Scenario


def build(fixtures):
    president = factories.create_person(email=ADDRESS)
    body = scenes.create_body()
    scenes.create_seat(body, president, office="president")
    meeting = scenes.create_meeting(body, "draft", in_days=40)
    approval = approvals.request_approval(meeting=meeting, subject="agenda")
    move_deadline(kind=get_kind(Approval), campaign=meeting, due_on=days_from_today(9))
    return Scenario(
        approval,
        president,
        answer=lambda: approvals.approve(approval=approval, content_hash=approval.content_hash),
        close=lambda: Meeting.objects.filter(pk=meeting.pk).update(state="convened"),
    )
