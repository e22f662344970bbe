"""The write operations of the catalogue: session alerts, training needs and sessions."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING

from django.conf import settings
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from cms.core import audit
from cms.core.cleaners import canonical_email
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.links.tokens import PersonalLink
from cms.mail.services import queue_email
from training.catalogue.agenda_source import get_catalogue_url
from training.catalogue.models import Course, CourseSession, SessionAlert, SessionSlot, TrainingNeed
from training.catalogue.rules import SessionStatus
from training.charter.services.years import update_funding_year
from training.registration.services import attendance, cancelling, waiting_list

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User
    from cms.site.pages.models import Theme


# Session alerts (« Prévenez-moi ») are requested on a course page, confirmed by an e-mailed link, and sent
# once.

#: An unconfirmed alert is deleted after this delay.
ALERT_CONFIRMATION_DELAY = timedelta(days=3)
#: Any alert is deleted after this delay, even if no session was announced.
ALERT_RETENTION = timedelta(days=730)


class AlertLink(PersonalLink):
    """The link that confirms or cancels a request to be notified of the sessions of a course."""

    purpose = "catalogue.alert"
    url_name = "course_alert_confirm"

    @classmethod
    def get_queryset(cls) -> QuerySet[SessionAlert]:
        return SessionAlert.objects.select_related("course")


@transaction.atomic
def request_alert(*, course: Course, address: str) -> SessionAlert:
    """Record a request to be notified when registration opens, and e-mail its confirmation link.

    An address that has already asked gets the e-mail again, so that nothing reveals who has subscribed.
    """
    alert, _ = SessionAlert.objects.get_or_create(course=course, address=canonical_email(address))
    alert.asked_at = timezone.now()
    alert.save(update_fields=["asked_at"])
    queue_email(
        kind="catalogue.alert_asked",
        to=alert.address,
        template="catalogue/alert_asked",
        context={"title": course.public_title(), "token": AlertLink(alert).token},
        key=f"catalogue.alert_asked:{alert.pk}:{alert.asked_at:%Y%m%d%H}",
    )
    return alert


@transaction.atomic
def confirm_alert(alert: SessionAlert) -> SessionAlert:
    """Mark an alert as confirmed, after its recipient has followed the e-mailed link."""
    alert.confirmed_at = alert.confirmed_at or timezone.now()
    alert.save(update_fields=["confirmed_at"])
    return alert


def send_alerts(now: datetime | None = None) -> int:
    """Notify subscribers of the sessions that have opened for registration, and delete expired alerts.

    Each session is announced once, and the alerts are deleted once sent. Nothing is sent while the catalogue
    page is not public.

    Returns:
        The number of e-mails queued.
    """
    now = now or timezone.now()
    delete_expired_alerts(now)
    catalogue_url = get_catalogue_url()
    if not catalogue_url:
        return 0
    sent_count = 0
    unannounced = (
        CourseSession.objects.online().not_cancelled().dated().filter(announced_at=None, starts_at__gt=now)
    )
    for session in unannounced.select_related("course").order_by("starts_at"):
        if session.status(now) in (SessionStatus.OPEN, SessionStatus.FEW_PLACES):
            sent_count += _announce(session, now, catalogue_url)
    return sent_count


def delete_expired_alerts(now: datetime) -> None:
    SessionAlert.objects.filter(confirmed_at=None, asked_at__lt=now - ALERT_CONFIRMATION_DELAY).delete()
    SessionAlert.objects.filter(asked_at__lt=now - ALERT_RETENTION).delete()


@transaction.atomic
def _announce(session: CourseSession, now: datetime, catalogue_url: str) -> int:
    """Queue the alerts for a session and return their number.

    The session row is locked so that two workers cannot both announce it.
    """
    session = (
        CourseSession.objects.select_for_update(of=("self",)).select_related("course").get(pk=session.pk)
    )
    if session.announced_at or session.cancelled_on:
        return 0
    session.announced_at = now
    session.save(update_fields=["announced_at"])
    alerts = list(session.course.alerts.exclude(confirmed_at=None))
    course_url = f"{settings.SITE_URL}{catalogue_url}{session.course.slug}/"
    for alert in alerts:
        queue_email(
            kind="catalogue.alert",
            to=alert.address,
            template="catalogue/alert",
            context={
                "title": session.course.public_title(),
                "timetable": session.timetable,
                "address": course_url,
            },
            key=f"catalogue.alert:{session.pk}:{alert.pk}",
        )
    session.course.alerts.filter(pk__in=[alert.pk for alert in alerts]).delete()
    return len(alerts)


# Training needs.

State = TrainingNeed.State


@transaction.atomic
def settle_need(
    *,
    need: TrainingNeed,
    state: str,
    course: Course | None = None,
    answer: str = "",
    user: User | None = None,
) -> TrainingNeed:
    """Record the network's response to a training need, and add it to the audit log.

    Raises:
        BusinessRuleError: The need is marked as met without a course, or declined without a reason.
    """
    need = TrainingNeed.objects.select_for_update(of=("self",)).get(pk=need.pk)
    if state == State.MET and course is None:
        raise BusinessRuleError("Choisissez la formation proposée.")
    if state == State.DECLINED and not answer.strip():
        raise BusinessRuleError("Indiquez le motif : il sera visible par la personne dans son espace.")
    changes = {"state": [need.get_state_display(), State(state).label]}
    need.state, need.answer, need.settled_by = state, answer.strip()[:300], user
    need.course = course if state == State.MET else None
    need.save()
    audit.record(need, "catalogue.settle_need", user=user, changes=changes)
    return need


@transaction.atomic
def record_need(
    *,
    person: Person,
    subject: str,
    details: str = "",
    theme: Theme | None = None,
    people: int = 1,
    organisation: Organisation | None = None,
) -> TrainingNeed:
    """Record a training need that a person expresses for themselves or for an organisation.

    The need stores the person's main profession, and the department of the organisation or else of their
    workplace.
    """
    affiliation = person.affiliations.active().select_related("organisation").order_by("start_on").first()
    workplace = organisation or (affiliation.organisation if affiliation else None)
    return TrainingNeed.objects.create(
        person=person,
        subject=subject,
        details=details,
        theme=theme,
        people=people,
        organisation=organisation,
        profession=person.professions.first(),
        department_id=workplace.department_id if workplace else None,
    )


# Sessions: setting their dates from their half-days, cancelling them, repeating them.


@transaction.atomic
def update_session_dates(session: CourseSession) -> CourseSession:
    """Recompute a session's start and end from its saved half-days, then update what depends on them."""
    session = CourseSession.objects.select_for_update(of=("self",)).get(pk=session.pk)
    slots = session.slots.all()
    starts_at = min((slot.starts_at for slot in slots), default=None)
    ends_at = max((slot.ends_at for slot in slots), default=None)
    if (starts_at, ends_at) != (session.starts_at, session.ends_at):
        session.starts_at, session.ends_at = starts_at, ends_at
        session.save(update_fields=["starts_at", "ends_at", "updated_at"])
    update_funding_year(session.course_id)
    waiting_list.update(session)
    return session


def check_can_cancel(session: CourseSession) -> None:
    """Raise BusinessRuleError if the session is already cancelled, or took place with people."""
    if session.cancelled_on:
        raise BusinessRuleError("Cette session est déjà annulée.")
    if session.status() == SessionStatus.PAST and session.taken:
        raise BusinessRuleError("Cette session a déjà eu lieu : elle ne peut plus être annulée.")


@transaction.atomic
def cancel_session(*, session: CourseSession, reason: str, user: User | None = None) -> CourseSession:
    """Cancel a session and all its registrations.

    Args:
        reason: The reason, which is shown on the public course page.

    Raises:
        BusinessRuleError: The reason is blank, or the session is already cancelled, is past with seats taken,
            or has several half-days and recorded attendance.
    """
    session = (
        CourseSession.objects.select_for_update(of=("self",)).select_related("course").get(pk=session.pk)
    )
    check_can_cancel(session)
    if attendance.get_marked_slot_ids(session.pk) and session.slots.count() > 1:
        raise BusinessRuleError(
            "Cette session ne peut plus être annulée, car des présences y sont enregistrées. Supprimez les "
            "créneaux qui n’auront pas lieu."
        )
    if not reason.strip():
        raise BusinessRuleError("Indiquez le motif : il sera affiché sur la page de la formation.")
    session.cancelled_on, session.cancellation_reason = today(), reason.strip()[:200]
    session.save()
    changes = {"cancelled_on": [None, today()], "cancellation_reason": ["", session.cancellation_reason]}
    audit.record(session, "catalogue.cancel_session", user=user, changes=changes)
    cancelling.cancel_all(session, user)
    update_funding_year(session.course_id)
    return session


#: The venue fields of a session or half-day, then all the fields copied when a session is repeated.
VENUE_FIELDS = ("modality", "place", "address", "city", "department", "room_seats", "remote_link")
REPEATED_FIELDS = (*VENUE_FIELDS, "capacity", "registration_url")


def check_is_dated(session: CourseSession) -> None:
    """Raise BusinessRuleError if the session has no half-day."""
    if session.starts_at is None:
        raise BusinessRuleError("Cette session n’a pas de date : elle ne peut pas être dupliquée.")


@transaction.atomic
def repeat_session(
    *, session: CourseSession, first_day: date, course: Course | None = None, user: User | None = None
) -> CourseSession:
    """Create a copy of a session that starts on another day, and return it.

    The half-days keep their spacing, venues and trainers.

    Args:
        course: The course of the copy, if it is not the session's own.

    Raises:
        BusinessRuleError: The session has no half-days.
    """
    slots = list(session.slots.all())
    check_is_dated(session)
    shift = first_day - min(slot.day for slot in slots)
    new_session = CourseSession.objects.create(
        course=course or session.course, **{name: getattr(session, name) for name in REPEATED_FIELDS}
    )
    for slot in slots:
        venue = {name: getattr(slot, name) for name in VENUE_FIELDS}
        copy = SessionSlot(session=new_session, day=slot.day + shift, start=slot.start, end=slot.end, **venue)
        copy.trainers = slot.trainers.all()
        copy.save()
    new_session = update_session_dates(new_session)
    audit.record(new_session, "catalogue.copy_session", user=user, data={"session": session.pk})
    return new_session


def unassign_former_trainers(course: Course) -> None:
    """Remove trainers who left a course's team from its upcoming half-days. Past half-days keep them."""
    upcoming_slots = SessionSlot.objects.filter(session__course=course, day__gte=today())
    assignments = SessionSlot.trainers.through.objects.filter(sessionslot__in=upcoming_slots)
    assignments.exclude(trainer__in=course.team.teaching().values("trainer")).delete()
