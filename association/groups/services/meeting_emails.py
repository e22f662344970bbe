"""E-mails about a group meeting, with a calendar file and a personal link to answer."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta

from django.conf import settings
from django.db.models import QuerySet
from django.utils import timezone

from association.groups.file_links import GroupFileLink
from association.groups.models import GroupDocument, GroupMeeting, GroupRole, Invitee
from association.groups.rules.meetings import format_meeting_name, split_agenda
from association.meetings.emails import (
    NotificationResult,
    get_calendar_event,
    get_email_context,
    get_organiser,
    get_outdated_context,
)
from association.meetings.schedule import Slot
from association.people.models import Person
from association.people.services.departures import get_email_before_departure
from cms.links.tokens import PersonalLink
from cms.mail.calendar import CalendarUser, ParticipationStatus
from cms.mail.identity import cache_identity
from cms.mail.invitations import Invitation, get_network_organiser
from cms.mail.services import queue_email

#: The link expires this long after the meeting, because a group often reuses its videoconference URL.
LINK_LIFETIME_AFTER_MEETING = timedelta(days=1)
#: These e-mails name the date that their reader last heard.
CORRECTING_KINDS = ("invitation_withdrawn", "meeting_cancelled", "meeting_changed")
STATUS_BY_ANSWER = {
    "": ParticipationStatus.NEEDS_ACTION,
    Invitee.Answer.ON_SITE: ParticipationStatus.ACCEPTED,
    Invitee.Answer.REMOTE: ParticipationStatus.ACCEPTED,
    Invitee.Answer.NO: ParticipationStatus.DECLINED,
}


class MeetingAnswerLink(PersonalLink):
    """The link by which an invitee answers the invitation to a meeting of a group."""

    purpose = "groups.answer"
    url_name = "meeting_answer"
    may_be_quoted = True
    target: Invitee

    @classmethod
    def get_queryset(cls) -> QuerySet[Invitee]:
        invitees = Invitee.objects.still_valid().select_related("meeting__group", "person")
        return invitees.filter(meeting__ends_at__gte=timezone.now() - LINK_LIFETIME_AFTER_MEETING)

    def get_recipient(self) -> Person:
        return self.target.person


def get_group_organiser(meeting: GroupMeeting) -> CalendarUser:
    """Return who reads the replies: the creator while a member or on the staff, a lead, or the network."""
    roles = GroupRole.objects.active(timezone.localdate()).excluding_guests().filter(group=meeting.group_id)
    creator = meeting.created_by
    if creator and creator.is_active:
        is_member = roles.filter(person__user=creator).exists()
        if is_member or creator.has_perm("groups.change_groupmeeting"):
            return get_organiser(meeting)
    leads = roles.filter(role=GroupRole.Role.LEAD).select_related("person")
    for lead in leads.order_by("start_on", "pk"):
        if email := lead.person.preferred_email:
            return CalendarUser(str(lead.person), email)
    return get_network_organiser()


def get_withdrawal_email(person: Person) -> str | None:
    """Return the address for a calendar cancellation, which even somebody who left the profession gets."""
    if person.departure_reason == Person.DepartureReason.LEFT:
        return get_email_before_departure(person)
    return person.preferred_email


@cache_identity()
def send_emails(
    meeting: GroupMeeting,
    invitees: Iterable[Invitee],
    kind: str,
    *,
    occasion: str | int | None,
    withdrawn: bool = False,
    former_slot: Slot | None = None,
    **context: object,
) -> NotificationResult:
    """Queue one kind of e-mail, such as "convocation", for each invitee who has an e-mail address.

    Args:
        occasion: Part of the idempotency key: an invitee gets one e-mail per kind and occasion. It is None
            where adding or deleting the invitee already makes the e-mail happen once.
        withdrawn: Attach a calendar file that removes the event, even if the meeting still takes place.
        former_slot: The date that the meeting had, if it has just moved.
        **context: Extra template context.
    """
    result = NotificationResult(meeting)
    event = get_calendar_event(meeting, withdrawn=withdrawn)
    organiser = get_group_organiser(meeting)
    documents = list(meeting.documents.all())
    for invitee in invitees:
        email = get_withdrawal_email(invitee.person) if withdrawn else invitee.person.preferred_email
        if not email:
            result.without_email.append(invitee.person)
            continue
        heard = get_outdated_context(meeting, email, default=former_slot) if kind in CORRECTING_KINDS else {}
        queue_email(
            kind=f"groups.{kind}",
            to=email,
            template=f"association/groups/emails/{kind}.html",
            context=get_invitee_email_context(meeting, invitee, documents) | heard | context,
            recipient=invitee.person,
            invitation=Invitation(
                event=event,
                organiser=organiser,
                attendee_name=str(invitee.person),
                status=STATUS_BY_ANSWER[invitee.answer],
                record=invitee,
            ),
            key=None if occasion is None else f"groups.{kind}:{invitee.pk}:{occasion}",
        )
        result.queued_count += 1
    return result


def get_invitee_email_context(
    meeting: GroupMeeting, invitee: Invitee, documents: Iterable[GroupDocument] = ()
) -> dict:
    """Return the template context of the e-mails about a meeting, for one invitee."""
    is_guest = invitee.role == GroupRole.Role.GUEST
    links = [
        (document.title, GroupFileLink(meeting.group, invitee.person, document).url) for document in documents
    ]
    path = MeetingAnswerLink(invitee).path
    return get_email_context(meeting) | {
        "person": invitee.person,
        "meeting_name": format_meeting_name(meeting.title),
        "is_guest": is_guest,
        "documents": [] if is_guest else links,
        "meeting_url": f"{settings.SITE_URL}{path}",
        "agenda": split_agenda(meeting.agenda),
        "answer": invitee.get_answer_display(),
        "answers": [
            (label, f"{settings.SITE_URL}{path}?reponse={value}") for value, label in meeting.answer_choices
        ],
    }
