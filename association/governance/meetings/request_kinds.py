"""The request to approve an agenda or to sign minutes."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import timedelta
from typing import Any

from django.db.models import Q

from association.correspondence.requests.kinds import PersonRequestKind
from association.governance.meetings.services import approvals
from association.governance.meetings.services.meeting_emails import get_meeting_email_context
from association.governance.meetings.services.meeting_state import lock_meeting
from association.governance.meetings.services.minutes_approval import SIGNATURE_SUBJECTS
from association.governance.models import Approval, Meeting
from association.people.models import Person
from association.people.recipients import Recipient
from cms.core.french import french_date
from cms.requests.kinds import EVERY_ROW, Action, register


@register
class ApprovalRequest(PersonRequestKind[Approval]):
    """Only its person answers it, through `approvals.approve()` or `approvals.request_changes()`.

    Its title, which reminders show, names the body and the day, and nothing of what the meeting is about.
    """

    code = "presidence"
    label = "Validation ou signature"
    model = Approval
    campaign_field = "meeting"
    view_permission = "governance.view_meeting"
    change_permission = "governance.change_meeting"
    related = ("meeting__body", "meeting__rule_set")
    schedule = (timedelta(days=-1),)
    actions = frozenset({Action.WITHDRAW, Action.MOVE_DEADLINE})
    is_signature = True
    link_class = approvals.ApprovalLink
    button_label = "Lire et répondre"
    mail_kind = "governance.approval_request"
    email_template = "association/governance/meetings/emails/approval_request.html"

    def get_expected_filter(self) -> Q:
        """Keep whoever has retired, because they still sign the minutes of the meetings that they chaired."""
        return EVERY_ROW

    def get_open_filter(self) -> Q:
        awaits_agenda = Q(subject=Approval.Subject.AGENDA, meeting__state=Meeting.State.DRAFT)
        return awaits_agenda | Q(subject__in=SIGNATURE_SUBJECTS, meeting__state=Meeting.State.DRAFTED)

    def get_recipients(self, requests: Sequence[Approval]) -> Mapping[int, Sequence[Recipient]]:
        """Write to nobody who cannot approve. That takes queries for each request, but few are awaited."""
        unanswered = [request for request in requests if not request.answered_at]
        return self.get_usual_recipients(list(filter(approvals.can_be_approved, unanswered)))

    def explain_no_recipient(self, request: Approval) -> str:
        if request.person and request.person.preferred_email:
            return "Ne peut plus répondre : refaites la demande, ou faites signer sur papier."
        return super().explain_no_recipient(request)

    def get_readers(self, request: Approval) -> Iterable[Person]:
        return [request.person] if request.person and approvals.is_for_approver(request) else []

    def get_title(self, request: Approval) -> str:
        return f"{request} : {request.meeting.body}, {french_date(request.meeting.day)}"

    def get_email_context(self, request: Approval, recipient: Any) -> dict[str, Any]:
        return super().get_email_context(request, recipient) | get_meeting_email_context(request.meeting)

    def describe_answer(self, request: Approval) -> str:
        return f"{request.get_subject_display()} : {request.outcome.lower()}"

    def lock_campaign(self, campaign: Meeting) -> Meeting:
        return lock_meeting(campaign)
