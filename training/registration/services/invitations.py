"""The calendar events of a registration, one for each day of its session.

Outlook acts on one event per e-mail. The e-mails about the registration carry the first day. Each other day
has a short e-mail of its own, sent only when that day is new, changed or cancelled.
"""

from django.utils import timezone

from cms.core.french import french_date
from cms.mail.calendar import CalendarEvent, ParticipationStatus
from cms.mail.invitations import Invitation, get_network_organiser, is_up_to_date
from cms.mail.services import queue_email
from training.registration.models import Registration
from training.registration.rules.lifecycle import State


def get_calendar_events(registration: Registration, days_known: int = 0) -> list[CalendarEvent]:
    """Return one event per day of the session, for a confirmed or cancelled registration.

    Args:
        days_known: The number of days that the person was last sent. Those in excess come back cancelled.
    """
    session = registration.session
    sittings = session.sittings
    if not sittings or registration.state not in (State.CONFIRMED, State.CANCELLED):
        return []
    title = session.course.public_title()
    removed_days = [sittings[-1]] * (days_known - len(sittings))
    events = []
    for index, sitting in enumerate([*sittings, *removed_days]):
        cancelled = registration.state == State.CANCELLED or index >= len(sittings)
        video_url = "" if cancelled else sitting.slots[0].connection
        day_suffix = f"-{index + 1}" if index else ""
        events.append(
            CalendarEvent(
                uid=f"{session.uid}-{registration.pk}{day_suffix}",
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


def get_invitations(registration: Registration, days_known: int = 0) -> list[Invitation]:
    """Return the meeting requests of a registration. They ask for no answer: the person has signed up."""
    if registration.state == State.CANCELLED and registration.convened_at is None:
        return []  # The person was never told of a seat, so their calendar has nothing to remove.
    events = get_calendar_events(registration, days_known)
    if not events or registration.session.has_ended():
        return []
    organiser = get_network_organiser(registration.session.course.contact_email)
    return [
        Invitation(
            event=event,
            organiser=organiser,
            attendee_name=str(registration.person),
            status=ParticipationStatus.ACCEPTED,
        )
        for event in events
    ]


def send_day_invitation(
    registration: Registration,
    invitation: Invitation,
    *,
    to: str,
    is_unverified: bool,
) -> None:
    """Queue the e-mail of a day other than the first, unless the person's calendar has it right already."""
    if is_up_to_date(invitation.event, to):
        return
    day = french_date(timezone.localdate(invitation.event.starts_at), "l j F Y")
    queue_email(
        kind="registration.day",
        to=to,
        has_unverified_recipient=is_unverified,
        template="training/registration/emails/day.html",
        context={"event": invitation.event, "person": registration.person, "day": day},
        recipient=registration.person,
        invitation=invitation,
    )
