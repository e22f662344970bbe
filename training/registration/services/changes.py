"""Automatic notification of session changes to registered people, who may then cancel freely.

Each registration stores a snapshot of the session as last notified. A new date, place or link is e-mailed
15 minutes after the last edit, so that a mistake corrected at once sends nothing. Other differences wait for
staff to ask.
"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, prefetch_related_objects
from django.tasks import task
from django.utils import timezone

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.pacing import pace
from cms.ops.jobs.recovery import resumable
from training.catalogue.models import CourseSession
from training.registration.rules.changes import (
    describe_session_changes,
    describe_workshop_changes,
    must_be_announced,
)
from training.registration.rules.lifecycle import State
from training.registration.services.inviting import notify_invitees_of_changes
from training.registration.services.notifications import (
    add_agreed_price,
    get_session_snapshot,
    needs_phone_call,
    send_registration_email,
)
from training.registration.services.order_notifications import notify_payers_and_orderers
from training.registration.services.speaker_notices import notify_speakers_of_changes
from training.registration.services.transitions import lock_and_reload

if TYPE_CHECKING:
    from association.people.models import User
    from training.registration.models import Registration


#: How long a session must remain unedited before its changes are notified.
CHANGE_NOTIFICATION_DELAY = timedelta(minutes=15)


def get_unnotified_changes(
    session: CourseSession, *, automatic: bool = False
) -> dict[Registration, list[str]]:
    """Return the registrations with changes still to be notified, each with its French sentences.

    Args:
        automatic: Keep only the people who are told even if staff do not ask for it.
    """
    if session.cancelled_on or session.has_ended():
        return {}
    snapshot = get_session_snapshot(session)
    upcoming = session.registrations.filter(
        state__in=State.upcoming(), needs_notification=False, person__isnull=False
    )
    if session.has_started():
        upcoming = upcoming.filter(state=State.CONFIRMED)
    outdated = [
        registration
        for registration in upcoming.select_related("fee", "ticket_type")
        if registration.notified_snapshot != add_agreed_price(snapshot, registration.agreed_price)
    ]
    prefetch_related_objects(outdated, "options")
    changes = {}
    for registration in outdated:
        own_snapshot = add_agreed_price(snapshot, registration.agreed_price)
        if automatic and not _must_be_notified(registration, own_snapshot):
            continue
        if sentences := _describe_changes(registration, own_snapshot):
            changes[registration] = sentences
    return changes


def _get_known_details(registration: Registration) -> dict:
    """Return the snapshot last sent to a person, without the room if they attend remotely."""
    snapshot = registration.notified_snapshot
    if registration.is_remote:
        return {name: value for name, value in snapshot.items() if name != "where"}
    return snapshot


def _must_be_notified(registration: Registration, snapshot: dict) -> bool:
    before = _get_known_details(registration)
    if registration.state != State.CONFIRMED:
        return must_be_announced(_without_video_link(before), snapshot)
    chosen = [str(option.pk) for option in registration.options.all()]
    return must_be_announced(before, snapshot, chosen)


def _describe_changes(registration: Registration, snapshot: dict) -> list[str]:
    """Describe the changes since the last notification. Links and workshops concern confirmed people."""
    before = _get_known_details(registration)
    if registration.state != State.CONFIRMED:
        return describe_session_changes(_without_video_link(before), snapshot)
    chosen = {str(option.pk): option.label for option in registration.options.all()}
    return describe_session_changes(before, snapshot) + describe_workshop_changes(before, snapshot, chosen)


def _without_video_link(snapshot: dict) -> dict:
    """Drop the video-conference link from a snapshot, since a new link is not a reason to cancel."""
    return {name: value for name, value in snapshot.items() if name != "link"}


def notify_session_changes(*, session: CourseSession, automatic: bool = False) -> int:
    """E-mail the changes to the participants, payers, orderers and speakers, and count the e-mails.

    Those who were only invited are left to the worker, and are not counted.
    """
    count = 0
    for registration in pace(get_unnotified_changes(session, automatic=automatic)):
        if _notify_participant(registration):
            count += 1
    notify_invitees_of_changes(session=session)
    told = notify_payers_and_orderers(session=session)
    return count + len(told) + notify_speakers_of_changes(session=session, told=told)


@resumable
@task(backend="background")
def notify_session_changes_later(key: int) -> None:
    """Run notify_session_changes() in the worker, because a congress has hundreds of e-mails to render."""
    for session in CourseSession.objects.filter(pk=key):
        notify_session_changes(session=session)


@transaction.atomic
def _notify_participant(registration: Registration) -> bool:
    """Notify one person of the changes and return whether an e-mail was queued.

    Unless only the video link or a workshop changed, they may now cancel until the session starts. A person
    without an e-mail address gets `needs_notification`, so that staff call them.
    """
    registration = lock_and_reload(registration)
    session = registration.session
    snapshot = add_agreed_price(get_session_snapshot(session), registration.agreed_price)
    news = _describe_changes(registration, snapshot)
    if not news:
        return False
    registration.change_count += 1
    before = registration.notified_snapshot
    if describe_session_changes(_without_video_link(before), snapshot):
        registration.can_cancel_freely = True
    registration.notified_snapshot = snapshot
    registration.needs_notification = needs_phone_call(registration.person)
    registration.save(
        update_fields=["change_count", "notified_snapshot", "needs_notification", "can_cancel_freely"]
    )
    message = send_registration_email(
        registration, "moved", registration.change_count, previous_snapshot=before, news=news
    )
    return message is not None


def check_needs_notification(registration: Registration) -> None:
    """Raise BusinessRuleError if the person has already been notified."""
    if not registration.needs_notification:
        raise BusinessRuleError("Cette personne est déjà prévenue.")


@transaction.atomic
def mark_as_notified(*, registration: Registration, user: User | None = None) -> Registration:
    """Record that staff gave a person their state and the session details other than by e-mail.

    Raises:
        BusinessRuleError: The person has already been notified.
    """
    registration = lock_and_reload(registration)
    session = registration.session
    check_needs_notification(registration)
    registration.needs_notification = False
    registration.notified_snapshot = add_agreed_price(
        get_session_snapshot(session), registration.agreed_price
    )
    if registration.state == State.CONFIRMED and registration.convened_at is None:
        registration.convened_at = timezone.now()
        registration.is_convened_orally = True
    registration.save(
        update_fields=["needs_notification", "notified_snapshot", "convened_at", "is_convened_orally"]
    )
    audit.record(registration, "registration.told", user=user)
    return registration


def notify_all_session_changes(now: datetime | None = None) -> int:
    """Notify the changes of the unfinished sessions not edited recently and return the number of e-mails."""
    now = now or timezone.now()
    upcoming = CourseSession.objects.not_cancelled().filter(Q(ends_at__gt=now) | Q(starts_at=None))
    is_awaited = (
        Q(registrations__state__in=State.upcoming())
        | Q(registrations__fee__is_cancelled_late=True)
        | ~Q(announced_to_speakers={})
        | ~Q(announced_to_invitees={})
    )
    sessions = upcoming.filter(is_awaited).distinct().select_related("course")
    count = 0
    for session in sessions:
        last_edited_at = max(session.updated_at, session.course.updated_at)
        if last_edited_at + CHANGE_NOTIFICATION_DELAY <= now:
            count += notify_session_changes(session=session, automatic=True)
    return count
