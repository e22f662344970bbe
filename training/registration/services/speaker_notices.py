"""E-mails to the speakers of a session when it moves or is cancelled, or when they leave its team.

`CourseSession.announced_to_speakers` holds what each of them last heard. They are taken to know the session
as it was when its page went online, or when they joined. Nobody is written to about a draft, or about the
course of another provider. A speaker who is registered gets the e-mail of participants instead.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import TYPE_CHECKING

from django.db import transaction

from association.people.models import Person
from cms.core.french import format_list
from cms.mail.services import queue_email
from training.catalogue.models import Course, CourseSession
from training.catalogue.querysets import CourseSessionQuerySet
from training.registration.rules.changes import describe_session_changes, format_session_days
from training.registration.services import seats
from training.registration.services.attendance_sheet_link import get_session_trainers

if TYPE_CHECKING:
    from training.catalogue.models import Trainer


def get_speaker_snapshot(session: CourseSession) -> dict:
    """Return when and where a session takes place, as JSON values that rules/changes.py compares."""
    places = dict.fromkeys(sitting.place for sitting in session.sittings)
    return {
        "half_days": [
            [f"{slot.day}", f"{slot.start:%H:%M}", f"{slot.end:%H:%M}"] for slot in session.slots.all()
        ],
        "where": format_list(list(places) or [session.location_display]),
    }


def get_coming_sessions(course: Course) -> CourseSessionQuerySet:
    """Return the sessions of a course that are neither cancelled nor over, earliest first."""
    return CourseSession.objects.coming().filter(course=course).order_by("starts_at", "pk")


def is_announced(session: CourseSession) -> bool:
    """Return whether the network runs a session and has published it, so that its speakers rely on it."""
    if session.announced_to_speakers:
        return True
    return session.course.provider.is_network and seats.is_online(session)


def get_heard(session: CourseSession, trainer: Trainer) -> dict:
    """Return the snapshot that a trainer last heard, which is empty if they have no part in the session."""
    return dict(session.announced_to_speakers.get(str(trainer.pk), {}))


def note_team(session: CourseSession, *, knows_present: bool = False) -> None:
    """Record today's team on a locked session. A newcomer knows it as it is.

    Args:
        knows_present: Whether the others do too.
    """
    if not is_announced(session):
        return
    snapshot = get_speaker_snapshot(session)
    speakers = get_session_trainers(session)
    announced: dict[str, dict] = {}
    for member in session.course.team.teaching():
        heard = {} if knows_present else get_heard(session, member.trainer)
        announced[str(member.trainer_id)] = (heard or snapshot) if member.trainer.person in speakers else {}
    if announced != session.announced_to_speakers:
        session.announced_to_speakers = announced
        CourseSession.objects.filter(pk=session.pk).update(announced_to_speakers=announced)


def note_first_team(course: Course) -> None:
    """Record the team on the coming sessions of a course that has just been published."""
    for session in get_coming_sessions(course).dated():
        if not session.announced_to_speakers:
            note_team(session)


def get_speakers_to_notify(session: CourseSession) -> list[Person]:
    """Return the speakers whom no registration keeps informed, with or without an e-mail address."""
    if session.has_ended() or not is_announced(session):
        return []
    registered = set(session.registrations.upcoming().values_list("person", flat=True))
    speakers = [person for person in get_session_trainers(session) if not person.has_departed()]
    return sorted((person for person in speakers if person.pk not in registered), key=str)


def get_unnotified_speakers(session: CourseSession) -> dict[Person, list[str]]:
    """Return the speakers who know other dates or another place, each with the French sentences to read."""
    if session.cancelled_on or session.has_ended() or not session.announced_to_speakers:
        return {}
    snapshot = get_speaker_snapshot(session)
    if all(heard in ({}, snapshot) for heard in session.announced_to_speakers.values()):
        return {}
    news = {
        person: describe_session_changes(get_heard(session, person.trainer), snapshot)
        for person in get_speakers_to_notify(session)
    }
    return {person: sentences for person, sentences in news.items() if sentences}


@transaction.atomic
def notify_speakers_of_changes(*, session: CourseSession, told: Collection[str] = ()) -> int:
    """E-mail the new dates or place to the speakers who know others, and count the e-mails.

    Args:
        told: The addresses that have just been told of it in another capacity.
    """
    session = seats.lock_session(session.pk)
    if session.cancelled_on:
        return 0
    count = 0
    for person, news in get_unnotified_speakers(session).items():
        if _send(person, session.course, "moved", told, news=news, timetable=session.timetable):
            count += 1
    note_team(session, knows_present=True)
    return count


def notify_speakers_of_cancellation(session: CourseSession, told: Collection[str]) -> None:
    """E-mail the speakers of a cancelled session. Call it before cancelling the registrations."""
    snapshot = get_speaker_snapshot(session)
    for person in get_speakers_to_notify(session):
        heard = snapshot | get_heard(session, person.trainer)
        _send(person, session.course, "cancelled", told, session=session, dates=[describe_dates(heard)])


def notify_former_speaker(trainer: Trainer, heard: Mapping[CourseSession, dict]) -> None:
    """Tell a trainer who has left the team, in one e-mail, of the sessions where nobody expects them."""
    if not heard:
        return
    course = next(iter(heard)).course
    is_registered = trainer.person.registrations.upcoming().filter(session__in=heard).exists()
    dates = [describe_dates(snapshot) for snapshot in heard.values()]
    _send(trainer.person, course, "left", (), dates=dates, is_registered=is_registered)


def describe_dates(snapshot: dict) -> str:
    """Return the days and the place of a snapshot, in French."""
    days = format_session_days(snapshot["half_days"])
    return f"{days} ({snapshot['where']})" if snapshot.get("where") else days


def _send(person: Person, course: Course, template: str, told: Collection[str], **context: object) -> bool:
    address = person.preferred_email
    if address is None or address.lower() in told:
        return False
    queue_email(
        kind="registration.speaker",
        to=address,
        template=f"training/registration/emails/speaker_{template}.html",
        context={"person": person, "course": course, "title": course.public_title(), **context},
        recipient=person,
        reply_to=course.contact_email,
    )
    return True
