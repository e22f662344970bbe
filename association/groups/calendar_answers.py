"""The answers that invitees give to a group's meeting from their calendars."""

from association.groups.models import GroupMeeting, Invitee
from association.groups.services import meetings
from association.groups.services.meeting_emails import STATUS_BY_ANSWER
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.mail.calendar import ParticipationStatus
from cms.mail.calendar_replies import WITHDRAWN_MESSAGE, CalendarAnswer, register_answer_handler


def record_calendar_answer(answer: CalendarAnswer) -> bool:
    """Record an acceptance or a refusal, and return whether the answer on file changed."""
    meeting = GroupMeeting.objects.filter(invitees=answer.record_id).first()
    if meeting is None:
        raise BusinessRuleError(WITHDRAWN_MESSAGE)
    meeting = lock_record(meeting)
    invitee = meeting.invitees.filter(pk=answer.record_id, person__emails__address=answer.address).first()
    if invitee is None:
        raise BusinessRuleError(WITHDRAWN_MESSAGE)
    if answer.is_older_than(invitee.answered_at) or answer.status == STATUS_BY_ANSWER[invitee.answer]:
        return False
    if answer.status == ParticipationStatus.DECLINED:
        value = Invitee.Answer.NO
    elif meeting.mode == GroupMeeting.Mode.REMOTE:
        value = Invitee.Answer.REMOTE
    else:
        value = Invitee.Answer.ON_SITE
    meetings.answer(invitee=invitee, answer=value)
    return True


register_answer_handler(Invitee, record_calendar_answer)
