"""Invitations to register for a session, and what their recipients are told if it moves or is cancelled.

An invitation is an e-mail of the outbox, which is its only record. It holds no seat and registers nobody.
`CourseSession.announced_to_invitees` holds the days and the towns that those invited last heard.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from html import escape
from typing import TYPE_CHECKING, Any
from uuid import uuid4

from django.conf import settings
from django.contrib.contenttypes.models import ContentType
from django.db import transaction
from django.db.models import Q, QuerySet
from django.tasks import task
from django.urls import reverse
from django.utils import timezone

from association.correspondence.audiences import Addressee, group_by_mailbox
from association.correspondence.rules import starts_with_greeting
from association.correspondence.services import format_sender, get_author_name
from association.organisations.models import Organisation
from association.people.models import Person
from cms.core import audit
from cms.core.cleaners import canonical_email
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, apply_to_each
from cms.core.french import format_list, french_date
from cms.core.pacing import pace
from cms.links.tokens import PersonalLink
from cms.mail import opt_outs
from cms.mail.models import Message, State, get_reference
from cms.mail.services import cancel, queue_email
from cms.ops.jobs.recovery import resumable
from training.catalogue.availability import get_status
from training.catalogue.models import CataloguePage, CourseSession
from training.catalogue.rules import SessionStatus
from training.catalogue.timetable import format_towns
from training.registration.services import invitation_refusals, seats
from training.registration.services.attendance_sheet_link import get_session_trainers
from training.registration.services.registering import check_open

if TYPE_CHECKING:
    from association.people.models import User

INVITATION_KIND = "registration.invitation"
NOTICE_KIND = "registration.invitation_changed"
OPTED_OUT = "a refusé les invitations ou les envois du réseau, ou son adresse est bloquée"
SHARED_MAILBOX = "même adresse qu’une autre ligne, qui reçoit l’invitation"
UNDELIVERED_STATES = (State.REJECTED, State.CANCELLED)


class OptOutLink(PersonalLink[CourseSession]):
    """The link by which a mailbox that was invited to a session refuses the next invitations."""

    purpose = "registration.opt_out"
    url_name = "invitation_opt_out"
    may_be_quoted = True

    @classmethod
    def get_queryset(cls) -> QuerySet[CourseSession]:
        return CourseSession.objects.all()

    def get_allowed_recipients(self) -> set[str]:
        messages = _get_messages(self.target).filter(kind__in=[INVITATION_KIND, NOTICE_KIND])
        return set(messages.values_list("address", flat=True))


def _get_messages(session: CourseSession) -> QuerySet[Message]:
    return Message.objects.filter(related_record=get_reference(session))


def get_invitations(session: CourseSession) -> QuerySet[Message]:
    """Return the invitations to a session that were delivered or are on their way."""
    return _get_messages(session).filter(kind=INVITATION_KIND).exclude(state__in=UNDELIVERED_STATES)


def get_open_sessions() -> list[CourseSession]:
    """Return the published sessions that take registrations, if only on the waiting list, earliest first."""
    sessions = CourseSession.objects.online().coming().dated().select_related("course")
    return [session for session in sessions if session.status().accepts_registrations]


def check_can_invite(session: CourseSession) -> None:
    """Raise BusinessRuleError unless whoever is invited to a session can register."""
    check_open(session)
    if not seats.is_online(session):
        raise BusinessRuleError("Cette session n’est pas publiée sur le site.")
    if not _get_sign_up_url(session):
        raise BusinessRuleError("Publiez d’abord la page du catalogue des formations, où l’on s’inscrit.")


def _get_course_url(session: CourseSession) -> str:
    catalogue = CataloguePage.objects.live().first()
    return f"{catalogue.full_url}{session.course.slug}/" if catalogue and catalogue.full_url else ""


def _get_sign_up_url(session: CourseSession) -> str:
    """Return where one registers: on another site, on our form, or else from the page of the course."""
    if session.registration_url:
        return session.registration_url
    course_url = _get_course_url(session)
    if course_url and session.course.provider.is_network:
        return settings.SITE_URL + reverse("session_sign_up", args=[session.pk])
    return course_url


def find_obstacles(
    session: CourseSession, addressees: Sequence[Addressee], *, again: bool = False
) -> list[str]:
    """Return why each addressee is not invited, in French, or "". The number of queries is constant.

    A mailbox gets one invitation, for the first of its addressees.

    Args:
        again: Also invite those who were invited before today.
    """
    person_ids = [addressee.person.pk for addressee in addressees if addressee.person]
    addresses = [canonical_email(addressee.address) for addressee in addressees]
    general_public = set(
        Person.objects.general_public().filter(pk__in=person_ids).values_list("pk", flat=True)
    )
    registrations = session.registrations.not_withdrawn().filter(person__in=person_ids)
    states = {
        row.person_id: row.get_state_display() for row in registrations.only("session", "person", "state")
    }
    opted_out = _find_opted_out(addressees)
    invited_on = _get_invitation_days(session, person_ids, addresses)
    served: set[str] = set()
    obstacles = []
    for addressee, address in zip(addressees, addresses, strict=True):
        person_id = addressee.person.pk if addressee.person else None
        last_day = max((invited_on[key] for key in (person_id, address) if key in invited_on), default=None)
        if person_id in general_public:
            obstacle = "personne connue uniquement par un événement grand public"
        elif person_id in states:
            obstacle = f"a déjà une inscription ({states[person_id].lower()})"
        elif addressee.obstacle:
            obstacle = addressee.obstacle
        elif addressee in opted_out:
            obstacle = OPTED_OUT
        elif last_day == today():
            obstacle = "invitation déjà envoyée aujourd’hui"
        elif last_day and not again:
            obstacle = f"invitation déjà envoyée le {french_date(last_day)}"
        elif address in served:
            obstacle = SHARED_MAILBOX
        else:
            obstacle = ""
            served.add(address)
        obstacles.append(obstacle)
    return obstacles


def _get_record(addressee: Addressee) -> Person | Organisation | None:
    return addressee.person or addressee.organisation


def _find_opted_out(addressees: Sequence[Addressee]) -> set[Addressee]:
    """Return those who refuse invitations or all mailings. One person's refusal closes a shared mailbox."""
    remaining = [addressee for addressee in addressees if addressee.address]
    closed = invitation_refusals.find_refusing(addressee.address for addressee in remaining)
    # The registry takes one record for each address, so a shared mailbox takes one round for each of them.
    while remaining:
        firsts = {addressee.address: _get_record(addressee) for addressee in reversed(remaining)}
        closed |= opt_outs.get_opted_out(firsts)
        remaining = [
            addressee
            for addressee in remaining
            if addressee.address not in closed and _get_record(addressee) != firsts[addressee.address]
        ]
    people = invitation_refusals.find_refusing_people(
        addressee.person for addressee in addressees if addressee.person
    )
    return {
        addressee for addressee in addressees if addressee.address in closed or addressee.person in people
    }


def _get_invitation_days(
    session: CourseSession, person_ids: Sequence[int], addresses: Sequence[str]
) -> dict[int | str | None, date]:
    """Return the day of the last invitation, by e-mail address and by primary key of a person."""
    person_type = ContentType.objects.get_for_model(Person)
    is_theirs = Q(recipient_type=person_type, recipient_id__in=person_ids) | Q(address__in=addresses)
    invitations = get_invitations(session).filter(is_theirs).order_by("created_at")
    days: dict[int | str | None, date] = {}
    for address, type_id, recipient_id, created_at in invitations.values_list(
        "address", "recipient_type", "recipient_id", "created_at"
    ):
        days[address] = timezone.localdate(created_at)
        if type_id == person_type.pk:
            days[recipient_id] = days[address]
    return days


@transaction.atomic
def invite(
    *, session: CourseSession, addressee: Addressee, note: str = "", again: bool = False, user: User
) -> Message:
    """E-mail somebody an invitation to register for a session, in the user's name.

    Args:
        note: The writer's few words, as plain text.
        again: Invite them even if they were invited before today.

    Raises:
        BusinessRuleError: The session is not open, or `find_obstacles()` leaves them out.
    """
    session = seats.lock_session(session.pk)
    check_can_invite(session)
    [obstacle] = find_obstacles(session, [addressee], again=again)
    if obstacle:
        raise BusinessRuleError(describe_obstacle(obstacle))
    notify_invitees_of_changes(session=session)
    _note_announcement(session)
    author_name = get_author_name(user)
    context = {
        "note": note,
        "adds_greeting": not starts_with_greeting(escape(note)),
        "topic": addressee.topic,
        "author_name": author_name,
        "is_full": get_status(session) == SessionStatus.FULL,
    }
    message = _queue(
        session,
        addressee,
        kind=INVITATION_KIND,
        template="training/registration/emails/invitation.html",
        context=_get_facts(session) | context,
        sender=format_sender(author_name),
        reply_to=user.email,
    )
    audit.record(message, "registration.invite", user=user)
    return message


def describe_obstacle(obstacle: str) -> str:
    """Return an obstacle as a sentence."""
    return f"{obstacle[:1].upper()}{obstacle[1:]}."


def _get_facts(session: CourseSession) -> dict[str, object]:
    return {
        "session": session,
        "title": session.course.public_title(),
        "timetable": session.timetable,
        "course_url": _get_course_url(session),
        "sign_up_url": _get_sign_up_url(session),
    }


def _queue(session: CourseSession, addressee: Addressee, *, context: dict, **options: Any) -> Message:
    address = canonical_email(addressee.address)
    url = OptOutLink(session, address).url
    return queue_email(
        to=address,
        context=context | {"name": addressee.name, "opt_out_url": url},
        recipient=_get_record(addressee),
        related_record=session,
        headers={"List-Unsubscribe": f"<{url}>", "List-Unsubscribe-Post": "List-Unsubscribe=One-Click"},
        **options,
    )


# Those who were invited may have kept the date, or have registered on another site.


def _get_announcement(session: CourseSession) -> dict[str, str]:
    """Return the days and the towns of a session. Another room or hour is not worth an e-mail."""
    sittings = session.sittings
    days = dict.fromkeys(french_date(sitting.slots[0].day, "l j F Y") for sitting in sittings)
    return {"days": format_list(days), "towns": format_towns(sittings)}


def _note_announcement(session: CourseSession) -> None:
    announcement = _get_announcement(session)
    if announcement != session.announced_to_invitees:
        session.announced_to_invitees = announcement
        CourseSession.objects.filter(pk=session.pk).update(announced_to_invitees=announcement)


def has_moved_since_invitations(session: CourseSession) -> bool:
    """Return whether those invited to a coming session know other days or another town."""
    if not session.announced_to_invitees or session.cancelled_on or session.has_started():
        return False
    return session.announced_to_invitees != _get_announcement(session)


@transaction.atomic
def notify_invitees_of_changes(*, session: CourseSession) -> None:
    """Have the worker tell those invited of the new days or town, if they know others."""
    if not has_moved_since_invitations(session):
        return
    locked = seats.lock_session(session.pk)
    if has_moved_since_invitations(locked):
        _enqueue_notices(locked)
        _note_announcement(locked)
    session.announced_to_invitees = locked.announced_to_invitees


def notify_invitees_of_cancellation(session: CourseSession) -> None:
    """Have the worker tell those invited to a locked session that it is cancelled, unless it is over."""
    if session.announced_to_invitees and not session.has_ended():
        _enqueue_notices(session)


def _enqueue_notices(session: CourseSession) -> None:
    last = get_invitations(session).order_by("pk").only("pk").last()
    if last:
        send_notices.enqueue(session.pk, last.pk, session.announced_to_invitees, uuid4().hex)


def get_invitees(session: CourseSession, invitations: QuerySet[Message]) -> list[Addressee]:
    """Return who got these invitations and hears of the session in no other way, once for each mailbox."""
    person_type = ContentType.objects.get_for_model(Person)
    to_people = invitations.filter(recipient_type=person_type)
    people = Person.objects.not_erased().filter(pk__in=to_people.values("recipient_id"))
    people = people.exclude(pk__in=session.registrations.filter(person__isnull=False).values("person"))
    speakers = get_session_trainers(session)
    addressees = [
        Addressee.for_person(person) for person in people.prefetch_related("emails") if person not in speakers
    ]
    to_contacts = invitations.filter(recipient_type=ContentType.objects.get_for_model(Organisation))
    organisations = Organisation.objects.filter(pk__in=to_contacts.values("recipient_id")).in_bulk()
    for address, key in to_contacts.values_list("address", "recipient_id"):
        addressees.append(Addressee(address, organisation=organisations.get(key)))
    opted_out = _find_opted_out(addressees)
    mailboxes = group_by_mailbox(addressee for addressee in addressees if addressee not in opted_out)
    return [first for first, *_ in mailboxes.values()]


@resumable
@task(backend="background")
def send_notices(session_id: int, last_invitation_id: int, former: dict[str, str], change_id: str) -> None:
    """Tell those invited that a session has moved or is cancelled. A second run adds only what is missing.

    Args:
        last_invitation_id: The invitations after this one already said what is new.
        former: What they had heard.
        change_id: A random name for the change, which goes into the keys of its e-mails.
    """
    session = CourseSession.objects.select_related("course").filter(pk=session_id).first()
    if session is None:
        return
    invitations = get_invitations(session).filter(pk__lte=last_invitation_id)
    if session.cancelled_on:
        unsent = invitations.filter(state__in=[State.QUEUED, State.CLAIMED])
        apply_to_each(pace(unsent.only("pk")), lambda message: cancel(message=message, user=None))
    context = _get_facts(session) | {"former": former}
    # A session that moved and was then cancelled is announced as cancelled, once.
    change = "cancelled" if session.cancelled_on else change_id
    for addressee in pace(get_invitees(session, invitations)):
        _queue(
            session,
            addressee,
            kind=NOTICE_KIND,
            template="training/registration/emails/invitation_changed.html",
            context=context,
            reply_to=session.course.contact_email,
            key=f"{NOTICE_KIND}:{session_id}:{change}:{addressee.address}",
        )
