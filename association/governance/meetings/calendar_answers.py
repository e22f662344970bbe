"""The answers given to a convocation from a calendar. They say who comes, and touch no vote and no proxy."""

from contextlib import suppress

from association.governance.meetings.convocation import Convocation
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.answers import record_answer, withdraw_deputy
from association.governance.meetings.services.meeting_emails import (
    ConvocationLink,
    get_participation_status,
    load_participant_and_person,
)
from association.governance.meetings.services.meeting_state import lock_meeting
from association.governance.models import Answer, Meeting, Participant
from cms.core.errors import BusinessRuleError
from cms.mail.calendar import ParticipationStatus
from cms.mail.calendar_replies import WITHDRAWN_MESSAGE, CalendarAnswer, register_answer_handler


def record_calendar_answer(answer: CalendarAnswer) -> bool:
    """Record an acceptance or a refusal, and return whether an answer on file changed.

    Somebody who represents several members has one invitation. Their answer also goes to the other members
    that can take it.
    """
    convocation = _lock_convocation(answer)
    changes = [_record_answer(convocation, answer)]
    for other in convocation.joint:
        with suppress(BusinessRuleError):
            changes.append(_record_answer(other, answer))
    return any(changes)


def _record_answer(convocation: Convocation, answer: CalendarAnswer) -> bool:
    participant = convocation.participant
    person = convocation.person
    latest = convocation.latest_answer
    if latest and answer.is_older_than(latest.answered_at):
        return False
    if answer.status == get_participation_status(latest, person):
        return False
    is_declined = answer.status == ParticipationStatus.DECLINED
    if convocation.proxy:
        raise BusinessRuleError("Ce membre a donné un pouvoir, qui reste valable.")
    if is_declined and convocation.held_proxies:
        raise BusinessRuleError(
            "Ce membre détient un pouvoir : il doit répondre par le lien de sa convocation."
        )
    if convocation.is_expected_deputy:
        withdraw_deputy(participant=participant, deputy=person, via=Answer.Via.CALENDAR)
        return True
    if not convocation.can_answer:
        raise BusinessRuleError("C’est au titulaire de répondre.")
    if latest and latest.kind in (Answer.Kind.DEPUTY, Answer.Kind.DELEGATE):
        substitute = "un délégué" if latest.delegate else "son suppléant"
        raise BusinessRuleError(f"Ce membre a annoncé {substitute}, qui reste attendu.")
    if is_declined:
        kind = Answer.Kind.ABSENT
    elif participant.meeting.mode == Meeting.Mode.REMOTE:
        kind = Answer.Kind.REMOTE
    else:
        kind = Answer.Kind.PRESENT
    record_answer(participant=participant, kind=kind, via=Answer.Via.CALENDAR, by=person)
    return True


def _lock_convocation(answer: CalendarAnswer) -> Convocation:
    """Lock the meeting and return the person's convocation, if their mailbox may still answer it."""
    loaded = load_participant_and_person(answer.record_id, answer.recipient_id, "convocation")
    if loaded is None:
        raise BusinessRuleError(WITHDRAWN_MESSAGE)
    participant, person = loaded
    participant.meeting = lock_meeting(participant.meeting, MeetingAction.ANSWER)
    if participant.removed_at or not person.emails.filter(address=answer.address).exists():
        raise BusinessRuleError(WITHDRAWN_MESSAGE)
    # Links are replaced when an e-mail has leaked, and the organiser's address was in that e-mail too.
    if ConvocationLink.get_revocations(participant.meeting_id).filter(recipient_id=person.pk).exists():
        raise BusinessRuleError("Le lien de ce membre a été remplacé : il doit répondre par le nouveau lien.")
    return Convocation(participant, person)


register_answer_handler(Participant, record_calendar_answer)
