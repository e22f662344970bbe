"""E-mails about a registration: its state, programme changes and reminders.

Changes to the session itself are notified by changes.py.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from decimal import Decimal
from functools import partial
from typing import TYPE_CHECKING, Any, cast

from django.db import transaction
from django.db.models import Q, QuerySet
from django.tasks import task
from django.utils import timezone

from association.people.models import PersonEmail
from cms.core.french import format_list
from cms.documents.qr_codes import qr_code_png
from cms.mail.identity import cache_identity
from cms.mail.services import AttachmentFile, has_reached_daily_limit, queue_email
from cms.ops.jobs.recovery import resumable
from cms.reminders import get_due_reminder
from training.billing.models import Fee
from training.catalogue.availability import get_statuses
from training.catalogue.models import Course, CourseSession
from training.catalogue.rules import SessionStatus
from training.catalogue.timetable import Timetable, get_common_place
from training.registration.models import Option, Registration, SignUpRequest
from training.registration.rules.changes import format_session_days
from training.registration.rules.deadlines import compute_cancellation_deadline, has_missed_too_many_offers
from training.registration.rules.lifecycle import State
from training.registration.services import seats
from training.registration.services.invitations import get_invitations, send_day_invitation
from training.registration.services.links import RegistrationLink, get_badge_url
from training.registration.services.terms import get_sign_up_terms, get_workshops

if TYPE_CHECKING:
    from association.people.models import Person
    from cms.mail.models import Message


#: The states that have an e-mail template of the same name in training/registration/emails/.
NOTIFIED_STATES = State.upcoming() | State.withdrawn()
#: The e-mails that confirm the seat, place and dates. The first one sent counts as the « convocation ».
CONVOCATION_TEMPLATES = (State.CONFIRMED, "reminder")
#: The e-mails that carry the entry code. A change of ticket may bring somebody to the door.
TEMPLATES_WITH_ENTRY_CODE = (*CONVOCATION_TEMPLATES, "changed")
#: The e-mails that announce a new seat, a lost one or a change. The other days are sent only with these.
TEMPLATES_WITH_DAYS = (State.CONFIRMED, State.CANCELLED, "moved", "speaker_left")
#: A notification that is still unsent this long after the change is sent by the scheduled job.
NOTIFICATION_RETRY_DELAY = timedelta(minutes=2)


#: The maximum number of alternative sessions suggested in an e-mail.
MAX_ALTERNATIVE_SESSIONS = 3


def get_session_snapshot(session: CourseSession) -> dict:
    """Return the session details sent to participants, as JSON values that rules/changes.py compares."""
    sittings = session.sittings
    place = get_common_place(sittings)
    half_days = []
    for sitting in sittings:
        for slot in sitting.slots:
            half_day = [f"{slot.day}", f"{slot.start:%H:%M}", f"{slot.end:%H:%M}"]
            if not place:
                half_day.append(sitting.place)
            half_days.append(half_day)
    if not place:
        place = "plusieurs lieux" if sittings else session.location_display
    workshops = get_workshops(session.course)
    return {
        "half_days": half_days,
        "where": place,
        "modality": session.get_modality_display().lower(),
        "link": list(session.connections),
        "session_hours": f"{session.hours:.2f}",
        "online": seats.is_online(session),
        "appointments": len(sittings),
        "workshops": {str(option.pk): option.details for option in workshops},
        "workshop_schedules": {
            str(option.pk): _get_schedule(option)
            for option in workshops
            if option.day or option.start or option.room
        },
    }


def _get_schedule(workshop: Option) -> str:
    """Return a text that changes whenever a workshop moves. Stored snapshots are compared with it."""
    schedule = f"{workshop.start} {workshop.end} {workshop.room}"
    return f"{schedule} {workshop.day}" if workshop.day else schedule


def add_agreed_price(session_facts: dict, price: Decimal) -> dict:
    """Add a person's agreed price, which catalogue changes do not affect, to a session snapshot."""
    return session_facts | {"price": f"{price:.2f}"}


def needs_phone_call(person: Person | None) -> bool:
    """Return whether an active person must be notified by telephone, for lack of a usable e-mail address."""
    return person is not None and person.departed_on is None and person.preferred_contact is None


@transaction.atomic
def notify(registration_id: int, **extra_context: Any) -> Message | None:
    """E-mail a person the state of their registration, unless they have already been notified.

    Without an e-mail address, `needs_notification` stays true until staff call (see mark_as_notified()).
    """
    unnotified = Registration.objects.select_for_update(of=("self",)).filter(
        pk=registration_id, needs_notification=True
    )
    related = ("session__course", "person__user", "asked_by", "fee", "ticket_type")
    registration = unnotified.select_related(*related).first()
    if registration is None:
        return None
    if registration.state in NOTIFIED_STATES and needs_phone_call(registration.person):
        return None
    snapshot = add_agreed_price(get_session_snapshot(registration.session), registration.agreed_price)
    Registration.objects.filter(pk=registration_id).update(
        needs_notification=False, notified_snapshot=snapshot
    )
    if registration.state not in NOTIFIED_STATES:
        return None
    return send_registration_email(
        registration,
        "called" if registration.offered_to_all_at else registration.state,
        registration.change_count,
        previous_snapshot=registration.notified_snapshot,
        **extra_context,
    )


@resumable
@task(backend="background")
def notify_later(key: int) -> None:
    """Run notify() in the worker, because rendering an e-mail takes longer than assigning a seat."""
    notify(key)


@cache_identity()
def send_registration_email(
    registration: Registration,
    template: str,
    key_suffix: str | int,
    *,
    previous_snapshot: dict | None = None,
    attachments: Sequence[AttachmentFile] = (),
    **extra_context: object,
) -> Message | None:
    """Queue an e-mail about a registration, or return None if the person has no e-mail address.

    Args:
        key_suffix: The end of the deduplication key. A registration gets one e-mail per template and suffix.
        previous_snapshot: The session as the person knew it. The days that it has lost are cancelled.
    """
    person = registration.person
    session = registration.session
    email = get_registration_contact(registration)
    if email is None:
        return None
    confirmed = _get_confirmed_addresses(registration)
    is_unverified = email.is_unverified_third_party and not confirmed.filter(email=email.address).exists()
    if template in CONVOCATION_TEMPLATES:
        Registration.objects.filter(pk=registration.pk, convened_at=None).update(convened_at=timezone.now())
    invitations = get_invitations(registration, previous_snapshot, address=email.address)
    kind = f"registration.{template}"
    # The days share the limit of the e-mail that they go with, so that a long course arrives whole.
    is_withheld = is_unverified and has_reached_daily_limit(kind, email.address)
    if template in TEMPLATES_WITH_DAYS and not is_withheld:
        for invitation in invitations[1:]:
            send_day_invitation(registration, invitation, to=email.address)
    if template in TEMPLATES_WITH_ENTRY_CODE and registration.has_entry_code:
        image = qr_code_png(get_badge_url(registration))
        attachments = [*attachments, AttachmentFile("code-d-entree.png", "image/png", image)]
    context = get_registration_email_context(registration, email.address)
    if previous_snapshot and template != "moved":
        context |= _get_heard_context(registration, previous_snapshot)
    return queue_email(
        kind=kind,
        to=email.address,
        has_unverified_recipient=is_unverified,
        template=f"training/registration/emails/{template}.html",
        context=context | extra_context,
        recipient=person,
        attachments=attachments,
        invitation=invitations[0] if invitations else None,
        key=f"registration:{registration.pk}:{template}:{key_suffix}",
        reply_to=session.course.contact_email,
    )


def _get_heard_context(registration: Registration, heard: dict) -> dict[str, object]:
    """Return what an e-mail says to somebody who has yet to hear that the session has other dates.

    The end of a registration names the dates that they know. Any other e-mail gives both.
    """
    if "half_days" not in heard:
        return {}
    days = format_session_days(heard["half_days"])
    if days == format_session_days(get_session_snapshot(registration.session)["half_days"]):
        return {}
    if registration.state in State.withdrawn():
        return {"timetable": Timetable([days], heard.get("where", ""))}
    return {"former_days": days}


def get_registration_contact(registration: Registration) -> PersonEmail | None:
    """Return the address that a guest confirmed, else the preferred one, which may be a secretary's."""
    person = registration.person
    preferred = person.preferred_contact if person else None
    if preferred is None:
        return None
    confirmed = _get_confirmed_addresses(registration)
    return PersonEmail.objects.trusted().filter(person=person, address__in=confirmed).first() or preferred


def _get_confirmed_addresses(registration: Registration) -> QuerySet:
    is_own = Q(registration=registration) | Q(pk=registration.order_id)
    return SignUpRequest.objects.filter(is_own).values("email")


def get_registration_email_context(registration: Registration, sent_to: str = "") -> dict[str, object]:
    """Return the template context shared by all e-mails about a registration."""
    session = registration.session
    deadline = get_cancellation_deadline(registration)
    return {
        "registration": registration,
        "session": session,
        "title": session.course.public_title(),
        "timetable": registration.timetable,
        "person": registration.person,
        "signed_up_by": _get_registrar_name(registration),
        "pays_alone": Fee.objects.filter(registration=registration, payer=Fee.Payer.PERSON).exists,
        "address": RegistrationLink(registration, sent_to=sent_to).url,
        "cancel_before": deadline if deadline and deadline > timezone.now() else None,
        "last_offer": has_missed_too_many_offers(registration.missed_offer_count + 1),
        "other_dates": partial(get_alternative_sessions, session),
    }


def get_cancellation_deadline(registration: Registration) -> datetime | None:
    """Return the time from which cancelling is no longer free, or None for an undated session.

    After it, a flat price stays owed, and only staff can cancel a seat in a training. A notice that was
    lengthened since the person signed up does not apply to them.
    """
    session = registration.session
    if session.starts_at is None:
        return None
    terms = get_sign_up_terms(session.course).deadline_settings
    if registration.agreed_price:
        days = min(registration.fee.notice_days, terms.cancellation_notice_days)
        terms = terms._replace(cancellation_notice_days=days)
    return compute_cancellation_deadline(
        session.starts_at,
        terms,
        freely=registration.can_cancel_freely or not registration.agreed_price,
    )


@dataclass(frozen=True)
class AlternativeSession:
    session: CourseSession
    dates_display: str
    is_full: bool


def get_alternative_sessions(session: CourseSession) -> list[AlternativeSession]:
    """Return the next few open sessions of the same course, each with its formatted dates."""
    others = (
        CourseSession.objects.online().not_cancelled().filter(course=session.course_id).exclude(pk=session.pk)
    )
    upcoming = others.filter(starts_at__gt=timezone.now()).order_by("starts_at")
    statuses = get_statuses(upcoming)
    alternatives = [
        AlternativeSession(other, format_list(other.timetable.days), statuses[other.pk] == SessionStatus.FULL)
        for other in upcoming
        if statuses[other.pk].accepts_registrations
    ]
    return alternatives[:MAX_ALTERNATIVE_SESSIONS]


def _get_registrar_name(registration: Registration) -> str:
    """Return the name of whoever registered the person, or an empty string for a self-registration."""
    if order := registration.order:
        return "" if order.ordered_by == str(registration.person) else order.ordered_by
    registrar = registration.asked_by
    if registrar is None or registrar == registration.participant.user:
        return ""
    return registrar.get_full_name() or "le réseau"


def apply_programme_changes(
    course: Course, news: Sequence[str], *, notify: bool, is_funding_only: bool
) -> None:
    """Let registered people cancel freely after a change to a course's signed programme.

    Args:
        news: One French sentence per change.
        notify: Also e-mail them the changes.
        is_funding_only: Whether nothing but the funding changed, which the e-mail then says.
    """
    if not news:
        return
    upcoming = Registration.objects.filter(state__in=State.upcoming(), session__course=course)
    registrations = upcoming.filter(session__starts_at__gt=timezone.now()).select_related(
        "session__course", "person"
    )
    for registration in registrations:
        with transaction.atomic():
            seats.lock_session(registration.session_id)
            Registration.objects.filter(pk=registration.pk).update(can_cancel_freely=True)
            # A speaker who joined or left has been told so in other words.
            own_name = f"{registration.person.formal_name} " if registration.person else None
            own_news = [sentence for sentence in news if not (own_name and sentence.startswith(own_name))]
            if notify and own_news:
                send_registration_email(
                    registration,
                    "programme",
                    f"{timezone.now():%Y%m%d%H%M%S}",
                    news=own_news,
                    is_funding_only=is_funding_only,
                )


def send_missed_notifications(now: datetime | None = None) -> int:
    """Send the notifications that are still outstanding and return their number.

    This covers a server that stopped after the commit, and people who have gained an e-mail address since.
    """
    now = now or timezone.now()
    unnotified = Registration.objects.needing_notification(now).filter(
        changed_at__lt=now - NOTIFICATION_RETRY_DELAY
    )
    sent_count = 0
    for pk in list(unnotified.values_list("pk", flat=True)):
        if notify(pk) is not None:
            sent_count += 1
    return sent_count


def send_session_reminders(now: datetime | None = None) -> int:
    """Send the reminders that are due according to each course's settings and return their number."""
    now = now or timezone.now()
    sent_count = 0
    upcoming = Registration.objects.filter(state=State.CONFIRMED, session__starts_at__gt=now)
    related = ("session__course__sign_up_terms", "person", "ticket_type")
    for registration in upcoming.select_related(*related).order_by("session", "pk"):
        session = registration.session
        days_before = sorted(get_sign_up_terms(session.course).reminder_days, reverse=True)
        due = get_due_reminder(
            {days: timedelta(days=-days) for days in days_before},
            cast(datetime, session.starts_at),
            now,
            last_sent=max(filter(None, (registration.changed_at, registration.reminded_at))),
            max_delay=timedelta(days=1),
        )
        if due is not None:
            with transaction.atomic():
                Registration.objects.filter(pk=registration.pk).update(reminded_at=now)
                send_registration_email(
                    registration, "reminder", f"{due}:{session.starts_at:%Y%m%d}", days=due
                )
            sent_count += 1
    return sent_count
