"""Written consultations: a body decides without meeting.

It is a Meeting with `is_consultation`, so it has the same roll, quorum, ballots, minutes and register.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date, time, timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.governance.bodies.signatories import get_president
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services import agenda_documents, agendas, minutes, quorum
from association.governance.meetings.services.convocation import (
    clean_short_notice_reason,
    get_participants_without_answer,
    send_meeting_reminders,
)
from association.governance.meetings.services.email_batches import send_convocations, send_emails
from association.governance.meetings.services.meeting_emails import get_meeting_recipients
from association.governance.meetings.services.meeting_state import (
    add_later_change,
    change_state,
    check_action_allowed,
    is_over,
    lock_meeting,
    log_meeting_action,
)
from association.governance.meetings.services.minutes_approval import approve_voted_minutes
from association.governance.meetings.services.participants import fix_roll
from association.governance.meetings.services.roll_updates import (
    note_unapplied_changes,
    update_representatives,
)
from association.governance.models import (
    Body,
    DecisionRule,
    ItemKind,
    Meeting,
    QuorumRecord,
)
from association.governance.votes.result_wording import describe_ballot_result
from association.governance.votes.services.ballots import create_ballot_locked
from association.governance.votes.services.counting import count_written_ballot
from association.governance.votes.services.written_votes import get_texts_to_vote
from association.meetings.schedule import make_datetime_range
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.core.locks import lock_record
from cms.core.models import AuditEntry

if TYPE_CHECKING:
    from django.core.files import File

    from association.meetings.emails import NotificationResult
    from association.people.models import User

#: The reminder is sent on the morning before the last day, or halfway through a shorter consultation.
REMINDER_LEAD_TIME = timedelta(hours=39)


@transaction.atomic
def start_consultation(
    *,
    body: Body,
    title: str,
    texts: Sequence[str],
    last_day: date,
    documents: Iterable[tuple[str, File]] = (),
    note: str = "",
    short_notice_reason: str = "",
    regime: str = DecisionRule.Regime.ORDINARY,
    user: User | None = None,
) -> NotificationResult:
    """Create a written consultation and e-mail each member its texts, with a personal link to vote.

    Its roll, its rules and its president are those of today.

    Args:
        last_day: The last day to vote, included.
        documents: (title, validated upload) pairs.
        short_notice_reason: Why it is urgent. It is required if the last day comes before the body's notice.
        regime: The kind of decision, which sets the quorum and the majority.

    Raises:
        BusinessRuleError: The last day has passed, the same consultation is in progress, the body has no rule
            for this kind of decision, an assembly's statutes do not allow voting by correspondence, a short
            notice has no reason, or nobody can vote.
    """
    if last_day < timezone.localdate():
        raise BusinessRuleError("La date limite est déjà passée.")
    lock_record(body)  # A double click waits here.
    if get_open_consultations().filter(body=body, title=title).exists():
        raise BusinessRuleError(f"La consultation « {title} » est déjà en cours.")
    meeting = Meeting(body=body, title=title, is_consultation=True, mode=Meeting.Mode.REMOTE, created_by=user)
    _set_last_day(meeting, last_day)
    meeting.rule_set = agendas.get_rule_set_in_force(body, timezone.now())
    if not meeting.rule_set.decision_rules.filter(regime=regime).exists():
        raise BusinessRuleError("Les règles de cette instance ne prévoient pas ce type de décision.")
    if body.is_assembly and not meeting.rule_set.advance_voting:
        raise BusinessRuleError(
            "Une assemblée générale ne peut être consultée par écrit que si ses règles admettent le vote par "
            "correspondance."
        )
    meeting.short_notice_reason = clean_short_notice_reason(meeting, short_notice_reason)
    meeting.president = get_president(body)
    meeting.save()
    item = meeting.items.create(title=title, kind=ItemKind.DECISION, regime=regime)
    for order, text in enumerate(texts, start=1):
        item.resolutions.create(text=text, order=order)
    fix_roll(meeting)
    if not meeting.participants.voting().exists():
        raise BusinessRuleError("Personne n’a voix délibérative dans cette instance.")
    for document_title, upload in documents:
        agenda_documents.add_document(item=item, title=document_title, upload=upload, user=user)
    values = {"convened_at": timezone.now(), "convocation_note": note.strip()}
    change_state(meeting, MeetingAction.CONVENE, "governance.start_consultation", user=user, **values)
    return send_convocations(meeting)


def get_open_consultations() -> QuerySet[Meeting]:
    return Meeting.objects.filter(is_consultation=True, state=Meeting.State.CONVENED)


def process_open_consultations() -> None:
    """Close the consultations whose last day has ended, and send the reminders that are due."""
    for meeting in get_open_consultations():
        lead_time = min(
            REMINDER_LEAD_TIME, (meeting.ends_at - (meeting.convened_at or meeting.starts_at)) / 2
        )
        remind_at = meeting.ends_at - lead_time
        # The e-mail that announces an extension also serves as a reminder.
        is_reminded = (
            AuditEntry.objects.for_instance(meeting)
            .filter(
                action__in=("governance.remind", "governance.extend_consultation"),
                timestamp__date__gte=timezone.localdate(remind_at),
            )
            .exists()
        )
        if is_over(meeting):
            close_consultation(meeting=meeting)
        elif timezone.now() >= remind_at and not is_reminded and get_participants_without_answer(meeting):
            send_meeting_reminders(meeting=meeting)


def check_is_in_progress(meeting: Meeting) -> None:
    """Raise BusinessRuleError unless the meeting is a written consultation in progress."""
    if not meeting.is_consultation:
        raise BusinessRuleError("Cette séance n’est pas une consultation écrite.")
    check_action_allowed(meeting, MeetingAction.CLOSE_CONSULTATION)


@transaction.atomic
def extend_consultation(
    *, meeting: Meeting, last_day: date, reason: str, user: User | None = None
) -> NotificationResult:
    """Put off the last day of a consultation, note why for the minutes, and e-mail the members.

    Votes and links stay valid, and the automatic reminder follows the new day.

    Raises:
        BusinessRuleError: It is not in progress, or `last_day` has passed or is no later than before.
    """
    meeting = lock_meeting(meeting)
    check_is_in_progress(meeting)
    today = timezone.localdate()
    former_day = meeting.day
    reason = " ".join(reason.split()).rstrip(".")
    if last_day <= former_day or last_day < today:
        raise BusinessRuleError(f"Choisissez un jour à venir, postérieur au {french_date(former_day)}.")
    _set_last_day(meeting, last_day)
    meeting.save()
    add_later_change(
        meeting,
        f"Le {french_date(today)}, le dernier jour du vote a été reporté du {french_date(former_day)} au "
        f"{french_date(last_day)}, pour le motif suivant : {reason}.",
    )
    log_meeting_action(meeting, "governance.extend_consultation", user, changes={"reason": ["", reason]})
    recipients = get_meeting_recipients(meeting)
    return send_emails(meeting, "consultation", recipients, occasion=f"until{last_day}", extended_for=reason)


@transaction.atomic
def close_consultation(*, meeting: Meeting, user: User | None = None) -> NotificationResult:
    """Count a consultation, e-mail its results to the members and draft its minutes.

    The roll is the saved one, as on its page. The members who voted, abstentions included, make the quorum.
    Without it, no vote is counted.

    Raises:
        BusinessRuleError: It is not in progress, or it is closed early while a member has not voted.
    """
    meeting = lock_meeting(meeting)
    check_is_in_progress(meeting)
    if not is_over(meeting):
        if get_participants_without_answer(meeting):
            raise BusinessRuleError("Des membres n’ont pas encore voté : attendez la date limite.")
        add_later_change(
            meeting,
            "Tous les membres ayant voté, le vote a été clos avant son terme, fixé au "
            f"{french_date(meeting.day)} inclus.",
        )
        _set_last_day(meeting, timezone.localdate())
    update_representatives(meeting)
    note_unapplied_changes(meeting)
    president = meeting.president
    meeting.chair = president.formal_name[:150] if president else ""
    meeting.secretary = str(meeting.created_by or "")[:150]
    meeting.opened_at = meeting.convened_at
    meeting.save()
    attendance = quorum.get_attendance_snapshot(meeting)
    (status,) = quorum.get_current_quorums(meeting, attendance)
    QuorumRecord.objects.bulk_create(quorum.build_quorum_records(meeting, [status], user=user))
    presiding = meeting.participants.voting().filter(person=president).first() if president else None
    results = []
    for resolution in get_texts_to_vote(meeting) if status.reached else ():
        ballot = create_ballot_locked(
            meeting, resolution, attendance, status.explanation, by_phone=True, user=user
        )
        results.append(
            [resolution.text, describe_ballot_result(count_written_ballot(ballot, presiding, user))]
        )
    values = {"closed_at": timezone.now(), "without_quorum": not status.reached}
    change_state(
        meeting, MeetingAction.CLOSE_CONSULTATION, "governance.close_consultation", user=user, **values
    )
    approve_voted_minutes(meeting, user)
    minutes.draft_minutes(meeting=meeting, user=user)
    recipients = get_meeting_recipients(meeting)
    return send_emails(meeting, "consultation_result", recipients, occasion="once", results=results)


def _set_last_day(meeting: Meeting, day: date) -> None:
    whole_day = make_datetime_range(day, time.min, time(23, 59, 59))
    meeting.starts_at = whole_day.starts_at
    meeting.ends_at = whole_day.ends_at
