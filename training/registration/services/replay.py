"""Sharing the recording of a session with those who had a seat."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from cms.core import audit
from cms.core.errors import BusinessRuleError
from training.registration.services import seats
from training.registration.services.attendance import get_expected_registrations
from training.registration.services.notifications import send_registration_email

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import CourseSession


@transaction.atomic
def share_replay(*, session: CourseSession, replay_url: str, user: User | None = None) -> None:
    """Set the replay link, or withdraw it with an empty one, and notify each participant once.

    Absent people are notified too. The e-mail leads to the participant's own page, so that correcting or
    withdrawing the link needs no second e-mail.

    Raises:
        BusinessRuleError: The session has not started, or is cancelled.
    """
    session = seats.lock_session(session.pk)
    if session.cancelled_on or not session.has_started():
        raise BusinessRuleError("Cette session n’a pas eu lieu.")
    if replay_url != session.replay_url:
        session.replay_url = replay_url
        session.save(update_fields=["replay_url"])
        audit.record(session, "registration.share_replay", user=user)
    if replay_url:
        for registration in get_expected_registrations(session):
            send_registration_email(registration, "replay", "once")
