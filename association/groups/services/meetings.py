"""Services that plan, change, convene and cancel group meetings, and handle invitations and answers.

No e-mail is sent until the meeting is convened. The services that send e-mails return a NotificationResult,
which lists the people without an e-mail address so that somebody can phone them.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone
from wagtail.log_actions import registry as log_registry

from association.groups.models import GroupMeeting, GroupRole, Invitee, WorkingGroup
from association.groups.rules.meetings import ANSWERS_BY_MODE, GroupMeetingAction, get_action_error
from association.groups.services import recipients
from association.groups.services.active_groups import check_row_limit, filter_last_year
from association.groups.services.invitations import sync_meeting_invitations, withdraw_invitations
from association.groups.services.meeting_emails import send_emails
from association.meetings.changes import describe_changes, get_logistics
from association.meetings.emails import NotificationResult
from association.meetings.schedule import Slot
from association.meetings.services import (
    get_location_errors,
    record_cancellation,
    record_reminder,
    validate_meeting,
)
from association.records.changes import apply_changes
from cms.core import audit
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import Person, User


State = GroupMeeting.State
EDITABLE_FIELDS = ("title", "starts_at", "ends_at", "mode", "place", "link", "agenda")
#: Changing one of these fields resets the invitees' answers.
FIELDS_RESETTING_ANSWERS = {"starts_at", "ends_at", "mode"}
#: The same announcement made twice within this time is a double click.
DOUBLE_CLICK_DELAY = timedelta(minutes=1)
EMPTY_GROUP_MESSAGE = (
    "Le groupe n’a aucun membre ce jour-là : il n’y a personne à convoquer. Ajoutez d’abord ses membres."
)


@transaction.atomic
def plan(
    *,
    group: WorkingGroup,
    title: str,
    starts_at: datetime,
    ends_at: datetime,
    mode: str,
    place: str = "",
    link: str = "",
    agenda: str = "",
    user: User | None = None,
) -> GroupMeeting:
    """Create a draft meeting, without notifying anybody. It may be in the past.

    Args:
        mode: A GroupMeeting.Mode.
        agenda: One item per line.

    Raises:
        BusinessRuleError: The title is empty, the end is not after the start, or the group is closed on that
            day, has too many meetings or already has this one.
    """
    group = lock_record(group)
    meeting = GroupMeeting(
        group=group,
        title=title.strip(),
        starts_at=starts_at,
        ends_at=ends_at,
        mode=mode,
        place=place.strip(),
        link=link.strip(),
        agenda=agenda.strip(),
        created_by=user,
    )
    validate_meeting(meeting, allow_past=True)
    _check_group_exists(meeting)
    check_row_limit(filter_last_year(group.meetings.all()), "réunions préparées en un an")
    _check_not_duplicate(meeting)
    meeting.save()
    _log(meeting, "groups.plan_meeting", user)
    return meeting


@transaction.atomic
def change(
    *, meeting: GroupMeeting, notify: bool = False, user: User | None = None, **values: str | datetime
) -> NotificationResult:
    """Change any of the EDITABLE_FIELDS of a meeting.

    If the date, place or link of a convened meeting changes, the invitees get an e-mail that says how, with
    an updated calendar file. Their answers are reset if the time or the mode changes, and the list follows
    the members of the new day.

    Args:
        notify: E-mail the invitees even if only the title or the agenda changes, or nothing does.

    Raises:
        BusinessRuleError: The meeting is held or cancelled, there is nothing to save or to announce, a value
            is invalid, or the new day would be rejected by `plan()` (for a draft) or by `convene()`.
    """
    unknown = set(values) - set(EDITABLE_FIELDS)
    if unknown:
        raise TypeError(f"not fields of a meeting: {sorted(unknown)}")
    lock_record(meeting.group)
    meeting = lock_record(meeting, GroupMeeting.objects.select_related("group"))
    check_action_allowed(meeting, GroupMeetingAction.CHANGE)
    values = {name: value.strip() if isinstance(value, str) else value for name, value in values.items()}
    before = get_logistics(meeting)
    former_slot = Slot(meeting.starts_at, meeting.ends_at)
    is_notice_only = notify and all(getattr(meeting, name) == value for name, value in values.items())
    if is_notice_only and _was_just_announced(meeting):
        raise BusinessRuleError("Les invités viennent d’être prévenus.")
    changes = {} if is_notice_only else apply_changes(meeting, values)
    validate_meeting(meeting, allow_past=meeting.state == State.DRAFT)
    if meeting.state == State.DRAFT:
        if "starts_at" in changes:
            _check_group_exists(meeting)
        meeting.save()
        _log(meeting, "groups.change_meeting", user, changes=changes)
        return NotificationResult(meeting)
    _check_location(meeting)
    if "starts_at" in changes:
        _check_group_is_active(meeting)
    announced_changes = describe_changes(before, get_logistics(meeting))
    if not announced_changes and not notify:
        meeting.save()
        _log(meeting, "groups.change_meeting", user, changes=changes)
        return NotificationResult(meeting)
    meeting.sequence += 1
    again = bool(FIELDS_RESETTING_ANSWERS & set(changes))
    if again:
        meeting.invitees.update(answer="", answered_at=None)
    meeting.save()
    result = send_emails(
        meeting,
        recipients.get_invited(meeting),
        "meeting_changed",
        occasion=meeting.sequence,
        again=again,
        changes=announced_changes,
        changed_fields=list(changes),
        former_slot=former_slot,
    )
    result += sync_meeting_invitations(meeting=meeting, former_slot=former_slot, user=user)
    _log(meeting, "groups.change_meeting", user, changes=changes, data=_get_email_counts(result))
    return result


@transaction.atomic
def convene(*, meeting: GroupMeeting, user: User | None = None) -> NotificationResult:
    """Invite the members of the group on the day of the meeting, and the guests already listed.

    Each gets one e-mail with a calendar file.

    Raises:
        BusinessRuleError: The meeting is not a draft, has started, or lacks its place or link; the group is
            suspended or closed on that day; or there is nobody to invite.
    """
    lock_record(meeting.group)
    meeting = lock_record(meeting, GroupMeeting.objects.select_related("group"))
    check_action_allowed(meeting, GroupMeetingAction.CONVENE)
    _check_location(meeting)
    _check_group_is_active(meeting)
    everybody = recipients.get_invitees_to_convene(meeting)
    if not everybody:
        raise BusinessRuleError(EMPTY_GROUP_MESSAGE)
    now = timezone.now()
    meeting.state = State.CONVENED
    meeting.convened_at = now
    meeting.save(update_fields=["state", "convened_at", "updated_at"])
    listed_person_ids = set(meeting.invitees.values_list("person_id", flat=True))
    Invitee.objects.bulk_create(
        invitee for invitee in everybody if invitee.person_id not in listed_person_ids
    )
    meeting.invitees.update(invited_at=now)
    result = send_emails(meeting, recipients.get_invited(meeting), "convocation", occasion="first")
    _log(
        meeting, "groups.convene_meeting", user, data=_get_email_counts(result) | {"invited": len(everybody)}
    )
    return result


@transaction.atomic
def invite(*, meeting: GroupMeeting, person: Person, user: User | None = None) -> NotificationResult:
    """Invite one more person, in their role in the group on that day, or as a guest.

    If the meeting is a draft, the guest is only listed, and is e-mailed when it is convened.

    Raises:
        BusinessRuleError: The meeting has started or is cancelled, the person is already listed, or the
            meeting is a draft and the person is a member, who will be invited anyway.
    """
    meeting = lock_record(meeting)
    check_action_allowed(meeting, GroupMeetingAction.INVITE)
    if meeting.invitees.filter(person=person).exists():
        raise BusinessRuleError(f"{person} est déjà dans la liste de cette réunion.")
    invitee = recipients.build_invitee(meeting, person)
    convened = meeting.state == State.CONVENED
    if not convened and invitee.role in GroupRole.Role.member_roles():
        raise BusinessRuleError(f"{person} fait partie du groupe : la convocation lui sera envoyée.")
    invitee.invited_at = timezone.now() if convened else None
    invitee.save()
    if convened:
        result = send_emails(meeting, [invitee], "convocation", occasion="first")
    else:
        result = NotificationResult(meeting)
    _log(
        meeting,
        "groups.invite",
        user,
        data=_get_email_counts(result) | {"invitee": invitee.pk, "person": person.pk},
    )
    return result


@transaction.atomic
def remove_guest(*, meeting: GroupMeeting, guest: Invitee, user: User | None = None) -> NotificationResult:
    """Take a guest off the list of a meeting. If it is convened, they get a calendar cancellation.

    Raises:
        BusinessRuleError: The meeting has started or is cancelled, or the person is not one of its guests.
    """
    meeting = lock_record(meeting)
    check_action_allowed(meeting, GroupMeetingAction.INVITE)
    guests = list(recipients.get_guests(meeting).filter(pk=guest.pk))
    if not guests:
        raise BusinessRuleError("Cette personne ne figure pas parmi les invités extérieurs au groupe.")
    return withdraw_invitations(meeting=meeting, invitees=guests, user=user)


@transaction.atomic
def cancel(*, meeting: GroupMeeting, reason: str, user: User | None = None) -> NotificationResult:
    """Cancel a meeting, and e-mail the invitees the reason and a calendar cancellation.

    Raises:
        BusinessRuleError: The reason is empty, or the meeting is held or already cancelled.
    """
    meeting = lock_record(meeting)
    check_action_allowed(meeting, GroupMeetingAction.CANCEL)
    convened = meeting.state == State.CONVENED
    record_cancellation(meeting, reason)
    meeting.state = State.CANCELLED
    meeting.save(update_fields=["state", "updated_at"])
    result = NotificationResult(meeting)
    if convened:
        result = send_emails(meeting, recipients.get_invited(meeting), "meeting_cancelled", occasion="once")
    _log(
        meeting,
        "groups.cancel_meeting",
        user,
        data=_get_email_counts(result),
        changes={"reason": ["", reason.strip()]},
    )
    return result


@transaction.atomic
def remind(*, meeting: GroupMeeting, user: User | None = None) -> NotificationResult:
    """E-mail a reminder to the invitees who have not answered, at most once a day.

    Raises:
        BusinessRuleError: The meeting is not convened or has started, everybody has answered, or a reminder
            was sent today.
    """
    meeting = lock_record(meeting)
    check_action_allowed(meeting, GroupMeetingAction.REMIND)
    unanswered = list(recipients.get_unanswered(meeting))
    reminded_on = record_reminder(meeting, unanswered)
    result = send_emails(meeting, unanswered, "meeting_reminder", occasion=reminded_on.isoformat())
    _log(meeting, "groups.remind_meeting", user, data=_get_email_counts(result))
    return result


@transaction.atomic
def answer(*, invitee: Invitee, answer: str, user: User | None = None) -> Invitee:
    """Record an invitee's answer (an Invitee.Answer). It can be changed until the meeting starts.

    Raises:
        BusinessRuleError: The meeting has started or is cancelled, the answer does not fit its mode, or the
            person is no longer in the group.
    """
    meeting = lock_record(invitee.meeting)
    check_action_allowed(meeting, GroupMeetingAction.ANSWER)
    if answer not in ANSWERS_BY_MODE[meeting.mode]:
        raise BusinessRuleError("Choisissez l’une des réponses proposées.")
    rows = Invitee.objects.still_valid().select_related("meeting__group", "person")
    try:
        invitee = rows.get(pk=invitee.pk)
    except Invitee.DoesNotExist:
        raise BusinessRuleError(
            "Cette invitation est retirée : la personne ne fait plus partie du groupe ce jour-là."
        ) from None
    if invitee.answer != answer:
        invitee.answer = answer
        invitee.answered_at = timezone.now()
        invitee.save(update_fields=["answer", "answered_at"])
        _log(meeting, "groups.answer", user, data={"invitee": invitee.pk})
    return invitee


@transaction.atomic
def record_answers(
    *, meeting: GroupMeeting, answers: Mapping[Invitee, str], user: User | None = None
) -> GroupMeeting:
    """Record the answers that several invitees of a meeting gave outside the site.

    Raises:
        BusinessRuleError: See `answer()`.
    """
    meeting = lock_record(meeting)
    for invitee, value in answers.items():
        answer(invitee=invitee, answer=value, user=user)
    return meeting


def check_action_allowed(meeting: GroupMeeting, action: GroupMeetingAction) -> None:
    """Raise BusinessRuleError if an action is not allowed on the meeting now."""
    error = get_action_error(action, state=meeting.state, starts_at=meeting.starts_at, now=timezone.now())
    if error:
        raise BusinessRuleError(error)


def is_action_allowed(meeting: GroupMeeting, action: GroupMeetingAction) -> bool:
    """Return whether an action is allowed now. It runs no query, so listings can call it for each row."""
    return not get_refusal(check_action_allowed, meeting, action)


def _was_just_announced(meeting: GroupMeeting) -> bool:
    """Return whether the latest change was e-mailed a moment ago, with no document added since."""
    entries = log_registry.get_logs_for_instance(meeting).filter(
        action="groups.change_meeting", timestamp__gte=timezone.now() - DOUBLE_CLICK_DELAY
    )
    latest = entries.order_by("pk").last()
    if latest is None or "written" not in latest.data:
        return False
    return not meeting.documents.filter(uploaded_at__gt=latest.timestamp).exists()


def _check_not_duplicate(meeting: GroupMeeting) -> None:
    others = meeting.group.meetings.exclude(state=State.CANCELLED)
    if others.filter(title=meeting.title, starts_at=meeting.starts_at).exists():
        raise BusinessRuleError(
            f"La réunion « {meeting.title} » est déjà enregistrée à cette date et à cette heure. Pour la "
            "corriger, utilisez « Modifier la réunion »."
        )


def _check_group_exists(meeting: GroupMeeting) -> None:
    if not WorkingGroup.objects.running(meeting.day).filter(pk=meeting.group_id).exists():
        raise BusinessRuleError(f"Le groupe {meeting.group} n’existe pas à cette date.")


def _check_group_is_active(meeting: GroupMeeting) -> None:
    group = WorkingGroup.objects.with_status(meeting.day).get(pk=meeting.group_id)
    if group.status != "active":
        raise BusinessRuleError(
            "Le groupe est suspendu ou clos le jour de la réunion : elle ne peut pas être convoquée."
        )


def _check_location(meeting: GroupMeeting) -> None:
    if errors := get_location_errors(meeting):
        raise BusinessRuleError(" ".join(errors))


def _get_email_counts(result: NotificationResult) -> dict[str, int]:
    return {"written": result.queued_count, "without_address": len(result.without_email)}


def _log(
    meeting: GroupMeeting,
    action: str,
    user: User | None,
    *,
    data: dict | None = None,
    changes: dict | None = None,
) -> None:
    audit.record(meeting, action, user=user, data={"group": meeting.group_id} | (data or {}), changes=changes)
