"""Services that convene a meeting, invite guests, send reminders and cancel it."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, datetime, time
from typing import TYPE_CHECKING

from django.conf import settings
from django.db import transaction
from django.utils import timezone

from association.governance.bodies.rules.wording import format_article_reference
from association.governance.meetings.convocation_letter import (
    Signer,
    get_letter_wording,
    propose_signer,
)
from association.governance.meetings.rules.meetings import (
    ConvocationProblem,
    MeetingAction,
    Remedy,
    get_agenda_and_notice_problems,
    get_convener_error,
    is_short_notice,
)
from association.governance.meetings.services.copy_readers import get_unwritten_members, notify_copy_readers
from association.governance.meetings.services.delegates import get_delegate_answers, notify_delegates
from association.governance.meetings.services.document_bundles import build_document_bundles
from association.governance.meetings.services.email_batches import send_convocations, send_emails
from association.governance.meetings.services.issued_convocations import (
    issue_convocation,
    make_convocation_attachment,
)
from association.governance.meetings.services.meeting_emails import (
    Recipient,
    get_expected_recipients,
    get_meeting_email_context,
    get_meeting_recipients,
)
from association.governance.meetings.services.meeting_state import (
    change_state,
    check_action_allowed,
    lock_meeting,
    log_meeting_action,
)
from association.governance.meetings.services.minutes_approval import get_proposed_text
from association.governance.meetings.services.participants import fix_roll, get_roll_to_convene
from association.governance.meetings.services.second_call import (
    get_earliest_day_after_first_call,
    get_too_early_message,
)
from association.governance.meetings.services.withdrawn_invitations import (
    get_open_invitations,
    send_cancellation,
    withdraw_invitations,
)
from association.governance.models import (
    ItemKind,
    Mandate,
    Meeting,
    Participant,
    Proxy,
    Resolution,
    WrittenVote,
)
from association.meetings.emails import NotificationResult, get_calendar_event
from association.meetings.services import (
    ALREADY_REMINDED_MESSAGE,
    NOBODY_TO_REMIND_MESSAGE,
    get_location_errors,
    record_cancellation,
)
from association.people.models import Person, User
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count
from cms.mail.calendar import FILE_NAME, MEDIA_TYPE, build_calendar
from cms.mail.services import AttachmentFile, queue_email

if TYPE_CHECKING:
    from association.membership.models import College
    from association.organisations.models import Organisation

STARTED_MESSAGE = (
    "L’heure de la séance est passée : changez sa date, ou choisissez « Tenir sans envoyer de convocation »."
)
CHANGE_REMOTE_RULE_HINT = (
    "Si les vôtres le permettent, modifiez « Participation à distance » dans les règles de l’instance."
)


def get_convocation_problems(
    meeting: Meeting, roll: list[Participant] | None = None
) -> list[ConvocationProblem]:
    """Return the problems that a convocation sent today would have, blocking ones first.

    Args:
        roll: The result of `get_roll_to_convene()`, if the caller already has it.
    """
    roll = get_roll_to_convene(meeting) if roll is None else roll
    problems = [
        *_get_convener_problems(meeting, roll),
        *get_location_problems(meeting),
        *_get_remote_voting_problems(meeting),
        *_get_regime_problems(meeting),
        *_get_second_call_problems(meeting),
        *_get_vote_problems(meeting),
    ]
    if not roll:
        problems.append(
            ConvocationProblem(_explain_empty_roll(meeting), blocking=True, remedy=Remedy.MEMBERS)
        )
    problems += get_agenda_and_notice_problems(
        on=meeting.day,
        sent_on=timezone.localdate(),
        rules=meeting.rule_set,
        agenda=list(meeting.items.with_document_count()),
    )
    if meeting.starts_at <= timezone.now():
        problems.append(ConvocationProblem(STARTED_MESSAGE, blocking=True, remedy=Remedy.MEETING))
    return sorted(problems, key=lambda problem: not problem.blocking)


def get_location_problems(meeting: Meeting) -> list[ConvocationProblem]:
    """Return the problems, all blocking, with the place, video link or mode of a meeting."""
    problems = [
        ConvocationProblem(text, blocking=True, remedy=Remedy.MEETING)
        for text in get_location_errors(meeting)
    ]
    if meeting.mode != Meeting.Mode.ON_SITE and not meeting.rule_set.remote_attendance:
        text = f"Les statuts n’autorisent pas la participation à distance. {CHANGE_REMOTE_RULE_HINT}"
        problems.append(ConvocationProblem(text, blocking=True, remedy=Remedy.RULES))
    return problems


def get_convocation_recipients(meeting: Meeting, roll: list[Participant]) -> list[Recipient]:
    """Return who would receive a convocation sent today: the given roll and the guests."""
    guests = meeting.participants.filter(is_guest=True).select_related("person", "organisation")
    return get_meeting_recipients(meeting, [*roll, *guests])


def needs_short_notice_reason(meeting: Meeting, sent_on: date | None = None) -> bool:
    """Return whether a convocation, by default sent today, gives less notice than the statutes ask for."""
    return is_short_notice(
        on=meeting.day, sent_on=sent_on or timezone.localdate(), notice_days=meeting.rule_set.notice_days
    )


def clean_short_notice_reason(meeting: Meeting, reason: str, sent_on: date | None = None) -> str:
    """Return the reason to record for a convocation, by default sent today: "" if the notice is kept.

    Raises:
        BusinessRuleError: The notice is short and the reason is blank.
    """
    if not needs_short_notice_reason(meeting, sent_on):
        return ""
    if not reason.strip():
        raise BusinessRuleError(
            f"Le délai de convocation est de {format_count(meeting.rule_set.notice_days, 'jour')} : indiquez "
            "le motif de l’urgence, qui figurera au procès-verbal."
        )
    return reason.strip()


@transaction.atomic
def convene(
    *,
    meeting: Meeting,
    note: str = "",
    short_notice_reason: str = "",
    signer_name: str = "",
    signer_office: str = "",
    user: User | None = None,
) -> NotificationResult:
    """Save the roll and the letter, and e-mail the convocation, once, to each participant and guest.

    Args:
        note: A short message included in the convocation.
        short_notice_reason: Why the meeting is urgent. It is required if the notice is short.
        signer_name: Who signs the letter, as `signer_office`. By default it is the president.

    Raises:
        BusinessRuleError: There are blocking problems, or the meeting is not a draft.
    """
    meeting = lock_meeting(meeting, MeetingAction.CONVENE)
    raise_blocking_problems(get_convocation_problems(meeting))
    reason = clean_short_notice_reason(meeting, short_notice_reason)
    fix_roll(meeting)
    signer = Signer(signer_name, signer_office) if signer_name else propose_signer(meeting)
    change_state(
        meeting,
        MeetingAction.CONVENE,
        "governance.convene",
        user=user,
        convened_at=timezone.now(),
        convocation_note=note.strip(),
        short_notice_reason=reason,
        signer_name=signer.name[:150],
        signer_office=signer.office,
    )
    issue_convocation(meeting)
    result = send_convocations(meeting)
    transaction.on_commit(build_document_bundles.enqueue)
    return result


@transaction.atomic
def record_outside_convocation(
    *, meeting: Meeting, sent_on: date, means: str, short_notice_reason: str = "", user: User | None = None
) -> Meeting:
    """Fix the roll of a meeting convened without Maillage, so that it can be held. Nobody is e-mailed.

    The meeting may have begun or be over.

    Args:
        means: How it was convened, as the minutes will say it: « par e-mail ».
        short_notice_reason: Why the meeting is urgent. It is required if `sent_on` leaves a short notice.

    Raises:
        BusinessRuleError: It is not a draft, `sent_on` is in the future or after the meeting, or the rules
            do not allow its agenda.
    """
    meeting = lock_meeting(meeting, MeetingAction.CONVENE)
    if sent_on > min(meeting.day, timezone.localdate()):
        raise BusinessRuleError("La convocation ne peut être ni postérieure à la séance ni dans le futur.")
    irrelevant = (STARTED_MESSAGE, *get_location_errors(meeting))
    raise_blocking_problems(
        problem for problem in get_convocation_problems(meeting) if problem.text not in irrelevant
    )
    fix_roll(meeting)
    return change_state(
        meeting,
        MeetingAction.CONVENE,
        "governance.convene",
        user=user,
        convened_at=min(timezone.now(), timezone.make_aware(datetime.combine(sent_on, time.max))),
        outside_convocation=means,
        short_notice_reason=clean_short_notice_reason(meeting, short_notice_reason, sent_on),
    )


def send_convocation_preview(
    *,
    meeting: Meeting,
    user: User,
    note: str = "",
    short_notice_reason: str = "",
    signer_name: str = "",
    signer_office: str = "",
) -> str:
    """E-mail a preview of the convocation to the user only, and return their e-mail address."""
    meeting.convocation_note = note.strip()
    meeting.short_notice_reason = short_notice_reason
    meeting.signer_name = signer_name
    meeting.signer_office = signer_office
    # A meeting request would put the draft in the user's calendar.
    calendar_file = AttachmentFile(FILE_NAME, MEDIA_TYPE, build_calendar([get_calendar_event(meeting)]))
    queue_email(
        kind="governance.convocation_copy",
        to=user.email,
        template="association/governance/meetings/emails/convocation_copy.html",
        context=get_meeting_email_context(meeting)
        | {
            "person": Person(first_name=user.first_name, last_name=user.last_name),
            "participant": Participant(meeting=meeting),
            "letter": get_letter_wording(meeting),
            "link": settings.SITE_URL + meeting.get_backoffice_url(),
        },
        attachments=[calendar_file, make_convocation_attachment(meeting)],
    )
    return user.email


def check_can_invite(meeting: Meeting) -> None:
    """Raise BusinessRuleError unless the meeting is a draft or still takes answers."""
    if meeting.state != Meeting.State.DRAFT:
        check_action_allowed(meeting, MeetingAction.ANSWER)


@transaction.atomic
def invite_guest(
    *, meeting: Meeting, person: Person, organisation: Organisation | None = None, user: User | None = None
) -> NotificationResult:
    """Add a non-voting guest, and e-mail them at once if the meeting is already convened.

    Raises:
        BusinessRuleError: The person is already on the roll, or the meeting is already open.
    """
    meeting = lock_meeting(meeting)
    check_can_invite(meeting)
    if meeting.participants.filter(person=person).exists():
        raise BusinessRuleError(f"{person} est déjà sur la liste de cette séance.")
    convened = meeting.state == Meeting.State.CONVENED
    guest = Participant.objects.create(
        meeting=meeting,
        person=person,
        organisation=organisation,
        is_guest=True,
        vote_weight=0,
        invited_at=timezone.now() if convened else None,
    )
    log_meeting_action(meeting, "governance.invite_guest", user, data={"participant": guest.pk})
    if not convened or meeting.outside_convocation:
        return NotificationResult(meeting)
    return send_convocations(meeting, [guest])


@transaction.atomic
def remove_guest(*, guest: Participant, notify: bool = True, user: User | None = None) -> None:
    """Delete a guest with their answers and, unless `notify` is false, take the meeting off their calendar.

    Raises:
        BusinessRuleError: The meeting is already open.
    """
    meeting = lock_meeting(guest.meeting)
    check_can_invite(meeting)
    log_meeting_action(meeting, "governance.remove_guest", user, data={"participant": guest.pk})
    meeting.participants.filter(pk=guest.pk, is_guest=True).delete()
    if notify and guest.person:
        for request in get_open_invitations(meeting, guest.person):
            send_cancellation(meeting, guest.person, request)


@transaction.atomic
def change_guest_organisation(
    *, guest: Participant, organisation: Organisation | None, user: User | None = None
) -> None:
    """Change the organisation under which a guest is listed. Nobody is e-mailed.

    Raises:
        BusinessRuleError: The meeting is already open.
    """
    meeting = lock_meeting(guest.meeting)
    check_can_invite(meeting)
    meeting.participants.filter(pk=guest.pk, is_guest=True).update(organisation=organisation)
    log_meeting_action(meeting, "governance.change_guest", user, data={"participant": guest.pk})


@transaction.atomic
def send_meeting_reminders(
    *, meeting: Meeting, college: College | None = None, user: User | None = None
) -> NotificationResult:
    """E-mail a reminder to the participants who have not answered or voted, each at most once a day.

    Args:
        college: The only college to remind. By default everybody is.

    Raises:
        BusinessRuleError: They have all answered or been reminded today, or the meeting is already open.
    """
    meeting = lock_meeting(meeting, MeetingAction.REMIND)
    unanswered = get_participants_to_remind(meeting, college)
    meeting.reminded_on = timezone.localdate()
    meeting.save(update_fields=["reminded_on", "updated_at"])
    reminded = Participant.objects.filter(pk__in=[participant.pk for participant in unanswered])
    reminded.update(reminded_on=meeting.reminded_on)
    result = send_emails(
        meeting,
        "consultation" if meeting.is_consultation else "reminder",
        get_meeting_recipients(meeting, unanswered),
        occasion=str(meeting.reminded_on),
        is_reminder=True,
    )
    log_meeting_action(meeting, "governance.remind", user, data={"written": result.queued_count})
    return result


def get_participants_to_remind(meeting: Meeting, college: College | None = None) -> list[Participant]:
    """Return those who have not answered and were not reminded today, in one college or in all.

    Raises:
        BusinessRuleError: There is nobody to remind.
    """
    unanswered = get_participants_without_answer(meeting)
    if college:
        unanswered = [participant for participant in unanswered if participant.college_id == college.pk]
    if not unanswered:
        raise BusinessRuleError(NOBODY_TO_REMIND_MESSAGE)
    today = timezone.localdate()
    to_remind = [participant for participant in unanswered if participant.reminded_on != today]
    if not to_remind:
        raise BusinessRuleError(ALREADY_REMINDED_MESSAGE)
    return to_remind


def get_participants_without_answer(meeting: Meeting) -> list[Participant]:
    """Return the participants who have not answered, or not voted in a consultation, in roll order."""
    participants = meeting.participants.on_roll().with_names()
    if meeting.is_consultation:
        voters = WrittenVote.objects.counted_in(meeting).values("participant")
        return list(participants.voting().exclude(pk__in=voters))
    return list(participants.with_answer().filter(answer=""))


@transaction.atomic
def cancel(*, meeting: Meeting, reason: str, user: User | None = None) -> NotificationResult:
    """Cancel a meeting and, if it was convened, e-mail the reason and a calendar cancellation.

    Raises:
        BusinessRuleError: The reason is empty, or the meeting is already open.
    """
    meeting = lock_meeting(meeting, MeetingAction.CANCEL)
    convened = meeting.state == Meeting.State.CONVENED
    record_cancellation(meeting, reason)
    withdraw_invitations(meeting)
    everybody = get_expected_recipients(meeting)
    change_state(meeting, MeetingAction.CANCEL, "governance.cancel_meeting", user=user)
    if not convened:
        return NotificationResult(meeting)
    Proxy.objects.filter(giver__meeting=meeting).update(instruction="")
    notify_delegates(meeting, get_delegate_answers(meeting), "cancelled")
    notify_copy_readers(meeting, get_unwritten_members(everybody), "cancelled")
    return send_emails(meeting, "cancelled", everybody, occasion="once")


def raise_blocking_problems(problems: Iterable[ConvocationProblem]) -> None:
    """Raise BusinessRuleError with the text of all the blocking problems, if there are any."""
    if blocking := [problem.text for problem in problems if problem.blocking]:
        raise BusinessRuleError(" ".join(blocking))


def _explain_empty_roll(meeting: Meeting) -> str:
    message = "Personne ne siège dans cette instance ce jour-là."
    if meeting.body.is_assembly:
        return message
    if Mandate.objects.convertible().filter(seat__body=meeting.body).exists():
        return f"{message} Sur sa fiche, cliquez sur « Prolonger jusqu’au renouvellement »."
    return f"{message} Sur sa fiche, cliquez sur « Saisir les mandats »."


def _get_remote_voting_problems(meeting: Meeting) -> list[ConvocationProblem]:
    """Warn that those who attend by video link will not be able to vote online."""
    rules = meeting.rule_set
    if meeting.mode == Meeting.Mode.ON_SITE or rules.remote_voting or not rules.remote_attendance:
        return []
    text = f"Les participants à distance ne pourront pas voter en ligne. {CHANGE_REMOTE_RULE_HINT}"
    return [ConvocationProblem(text, blocking=False)]


def _get_regime_problems(meeting: Meeting) -> list[ConvocationProblem]:
    """Report the parts of the agenda that have no decision rule, and so no quorum to check."""
    known = {rule.regime for rule in meeting.rule_set.decision_rules.all()}
    unknown_parts = dict.fromkeys(
        item.get_regime_display() for item in meeting.items.all() if item.regime not in known
    )
    return [
        ConvocationProblem(f"Les règles de l’instance ne prévoient pas la partie « {part} ».", blocking=True)
        for part in unknown_parts
    ]


def _get_vote_problems(meeting: Meeting) -> list[ConvocationProblem]:
    """Report decisions without a text and elections without a candidate, which members could not review."""
    resolutions = Resolution.objects.filter(item__meeting=meeting).exclude(state=Resolution.State.WITHDRAWN)
    problems = []
    for kind, message, ready in (
        (ItemKind.DECISION, "Texte à voter non rédigé", resolutions),
        (ItemKind.ELECTION, "Élection encore sans candidat", resolutions.filter(candidates__withdrawn=False)),
    ):
        items = meeting.items.filter(kind=kind).exclude(pk__in=ready.values("item"))
        if not meeting.body.is_assembly:
            # The page on which a smaller body meets proposes this text by itself.
            items = items.exclude(pk__in=[item.pk for item in items if get_proposed_text(item)])
        if titles := ", ".join(f"« {item} »" for item in items):
            remedy = Remedy.ELECTION if kind == ItemKind.ELECTION else Remedy.AGENDA
            problems.append(ConvocationProblem(f"{message} : {titles}.", blocking=False, remedy=remedy))
    if blanks := ", ".join(blank for resolution in resolutions for blank in resolution.blanks):
        message = f"À compléter dans l’ordre du jour : {blanks}."
        problems.append(ConvocationProblem(message, blocking=False, remedy=Remedy.AGENDA))
    return problems


def _get_second_call_problems(meeting: Meeting) -> list[ConvocationProblem]:
    """Report a second meeting held sooner after the first than the statutes allow."""
    if not meeting.is_second_call:
        return []
    earliest = get_earliest_day_after_first_call(meeting)
    if meeting.day >= earliest:
        return []
    return [ConvocationProblem(get_too_early_message(earliest), blocking=True, remedy=Remedy.MEETING)]


def _get_convener_problems(meeting: Meeting, roll: list[Participant]) -> list[ConvocationProblem]:
    """Report that those who convene the meeting are not entitled to."""
    rules = meeting.rule_set
    error = get_convener_error(
        meeting.called_by, rules, requester_count=meeting.requester_count, members=len(roll)
    )
    if not error:
        return []
    article = format_article_reference(rules.callers_article)
    return [ConvocationProblem(f"{error[:-1]}{article}.", blocking=True, remedy=Remedy.MEETING)]
