"""The calendar events of a registration, one for each day of its session.

Outlook acts on one event per e-mail. The e-mails about the registration carry the first day. Each other day
has a short e-mail of its own, sent only when that day is new, changed or cancelled.
"""

from dataclasses import replace
from datetime import datetime

from django.utils import timezone

from cms.core.french import french_date
from cms.mail.calendar import CalendarEvent, ParticipationStatus
from cms.mail.invitations import Invitation, get_announced_times, get_network_organiser, is_up_to_date
from cms.mail.services import queue_email
from training.registration.models import Registration
from training.registration.rules.lifecycle import State


def get_calendar_events(registration: Registration) -> list[CalendarEvent]:
    """Return one event per day of the session, for a confirmed or cancelled registration."""
    if registration.state not in (State.CONFIRMED, State.CANCELLED):
        return []
    return build_day_events(registration, registration.session.course.public_title())


def build_day_events(registration: Registration, title: str) -> list[CalendarEvent]:
    """Return the events of a registration in any state, without a query if its half-days are prefetched."""
    session = registration.session
    sittings = registration.sittings
    if not sittings:
        return []
    cancelled = registration.state == State.CANCELLED
    events = []
    for index, sitting in enumerate(sittings):
        video_url = "" if cancelled or sitting.is_spent_in_room else sitting.slots[0].connection
        events.append(
            CalendarEvent(
                uid=_make_uid(registration, index),
                summary=title,
                starts_at=sitting.starts_at,
                ends_at=sitting.ends_at,
                place=sitting.place,
                description=f"Lien de connexion : {video_url}" if video_url else "",
                url=video_url,
                sequence=registration.change_count,
                cancelled=cancelled,
                changed_at=max(registration.changed_at, session.updated_at),
            )
        )
    return events


def _make_uid(registration: Registration, day_index: int) -> str:
    day_suffix = f"-{day_index + 1}" if day_index else ""
    return f"{registration.session.uid}-{registration.pk}{day_suffix}"


def _get_removed_events(registration: Registration, snapshot: dict) -> list[CalendarEvent]:
    """Return a cancelled event for each day that the session has lost since a snapshot.

    Calendars find an event by its UID, so they all take the hours of the snapshot's last half-day.
    """
    session = registration.session
    indexes = range(len(session.sittings), snapshot.get("appointments", 0))
    if not indexes or registration.state not in (State.CONFIRMED, State.CANCELLED):
        return []
    day, start, end, *_ = snapshot["half_days"][-1]
    return [
        CalendarEvent(
            uid=_make_uid(registration, index),
            summary=session.course.public_title(),
            starts_at=timezone.make_aware(datetime.fromisoformat(f"{day} {start}")),
            ends_at=timezone.make_aware(datetime.fromisoformat(f"{day} {end}")),
            place=snapshot["where"],
            sequence=registration.change_count,
            cancelled=True,
        )
        for index in indexes
    ]


def _as_last_heard(event: CalendarEvent, address: str) -> CalendarEvent:
    """Give a cancelled event the hours that a mailbox knows, which are not the latest after a move."""
    times = get_announced_times(event.uid, address) if event.cancelled and address else None
    return replace(event, starts_at=times[0], ends_at=times[1]) if times else event


def get_invitations(
    registration: Registration, previous_snapshot: dict | None = None, *, address: str = ""
) -> list[Invitation]:
    """Return the meeting requests of a registration. They ask for no answer: the person has signed up."""
    if registration.state == State.CANCELLED and registration.convened_at is None:
        return []  # The person was never told of a seat, so their calendar has nothing to remove.
    events = get_calendar_events(registration) + _get_removed_events(registration, previous_snapshot or {})
    if not events or registration.session.has_ended():
        return []
    organiser = get_network_organiser(registration.session.course.contact_email)
    return [
        Invitation(
            event=_as_last_heard(event, address),
            organiser=organiser,
            attendee_name=str(registration.person),
            status=ParticipationStatus.ACCEPTED,
        )
        for event in events
    ]


def send_day_invitation(registration: Registration, invitation: Invitation, *, to: str) -> None:
    """Queue the e-mail of a day other than the first, unless the person's calendar has it right already."""
    if is_up_to_date(invitation.event, to):
        return
    day = french_date(timezone.localdate(invitation.event.starts_at), "l j F Y")
    queue_email(
        kind="registration.day",
        to=to,
        template="training/registration/emails/day.html",
        context={"event": invitation.event, "person": registration.person, "day": day},
        recipient=registration.person,
        invitation=invitation,
    )
