"""The services that save a course together with its only session: from one form, or as a copy."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from datetime import date
from itertools import zip_longest
from typing import TYPE_CHECKING, Any

from django.db import transaction

from cms.backoffice.changes import diff_values, get_editable_values, get_stored_values
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.site.pages.models import NetworkSettings, Theme
from training.catalogue import rules
from training.catalogue.models import (
    Course,
    CourseSession,
    CourseTrainer,
    SessionSlot,
    Trainer,
    TrainingProvider,
)
from training.catalogue.services import repeat_session, update_session_dates
from training.catalogue.team import follow_team
from training.catalogue.timetable import count_hours
from training.charter.services.versions import update_charter
from training.registration.models import SignUpTerms
from training.registration.services.attendance import check_can_change_slots, clear_moved_slots

if TYPE_CHECKING:
    from association.people.models import User


def get_course_defaults() -> dict[str, Any]:
    """Return the provider and the contacts of a new course: the network, and those of its latest course."""
    latest = Course.objects.filter(provider__is_network=True).order_by("-pk").first()
    if latest:
        contact_email = latest.contact_email
        accessibility_contact = latest.accessibility_contact
    else:
        contact_email = NetworkSettings.current().email
        accessibility_contact = "Pour tout besoin d’aménagement, écrivez-nous."
    return {
        "provider": TrainingProvider.objects.filter(is_network=True).first(),
        "contact_email": contact_email,
        "accessibility_contact": accessibility_contact,
    }


@transaction.atomic
def create_course_with_session(
    *,
    course: Course,
    session: CourseSession,
    periods: Sequence[rules.Slot],
    speakers: Iterable[Trainer] = (),
    leads: Collection[Trainer] = (),
    themes: Iterable[Theme] = (),
    user: User,
) -> Course:
    """Save a new course of the network with its session, and open its funding charter.

    Args:
        course: The unsaved course. Its provider and its length are set here.
        session: The unsaved session. Its modality follows from its venue and its link.
        periods: The hours of each day, which are split into half-days if needed.
        leads: The speakers who are scientific leads.

    Raises:
        BusinessRuleError: A course with this title already takes place on that day.
    """
    provider = TrainingProvider.objects.filter(is_network=True).first()
    if provider is None:
        # A provider may have the network's name without being marked as the network.
        provider, _ = TrainingProvider.objects.update_or_create(
            name=NetworkSettings.current().name, defaults={"is_network": True}
        )
    course.provider = provider
    _check_not_created_yet(course, periods[0].day)
    slots = [SessionSlot(**slot._asdict()) for period in periods for slot in rules.split_into_slots(period)]
    course.hours = count_hours(slots)
    course.themes = themes
    _set_team(course, speakers, leads)
    course.save()
    session.modality = _infer_modality(session)
    session.course = course
    session.slots = slots
    session.save()
    update_session_dates(session)
    for record in (course, session):
        audit.record(record, "wagtail.create", user=user)
    update_charter(course=course, user=user)
    return course


def get_only_session(course: Course) -> CourseSession | None:
    """Return the session of a course of the network that has one date. They are one record on screen."""
    sessions = list(course.sessions.all()[:2]) if course.provider.is_network else []
    return sessions[0] if len(sessions) == 1 and sessions[0].starts_at else None


@transaction.atomic
def update_course_with_session(
    *,
    course: Course,
    session: CourseSession,
    periods: Sequence[rules.Slot],
    speakers: Iterable[Trainer],
    leads: Collection[Trainer],
    notify: bool = False,
    user: User,
) -> Course:
    """Save a course and its only session, log what changed, and bring its funding charter in line.

    Args:
        course: The changed course, which the caller read under a lock, after that of the session.
        periods: The hours of each day. A day that keeps its hours keeps its half-days.
        notify: E-mail a change of programme to the registered people, if it is published at once.

    Raises:
        BusinessRuleError: The attendance of a half-day forbids its change.
    """
    course_before = get_stored_values(Course, course.pk)
    session_before = get_stored_values(CourseSession, session.pk)
    if _move_slots(session, periods):
        course.hours = count_hours(session.slots.all())
    _set_team(course, speakers, leads)
    course.save()
    if any(session_before[name] != getattr(session, name) for name in ("place", "city", "remote_link")):
        session.modality = _infer_modality(session)
    session.save()
    for record, before in ((course, course_before), (session, session_before)):
        if changes := diff_values(record, before, get_editable_values(record)):
            audit.record(record, "backoffice.edit", changes=changes, user=user)
    update_session_dates(session)
    follow_team(course=course, notify=notify, user=user)
    return course


def _infer_modality(session: CourseSession) -> str:
    if not session.remote_link:
        return session.Modality.ON_SITE
    return session.Modality.HYBRID if session.place or session.city else session.Modality.REMOTE


def _set_team(course: Course, speakers: Iterable[Trainer], leads: Collection[Trainer]) -> None:
    """Set the unsaved team of a course. Those who stay keep their rank, their subject and their role."""
    Role = CourseTrainer.Role
    trainers = {trainer.pk: trainer for trainer in (*speakers, *leads)}
    lead_ids = {trainer.pk for trainer in leads}
    members = [member for member in course.team.all() if member.trainer_id in trainers]
    kept_ids = {member.trainer_id for member in members}
    members += [CourseTrainer(trainer=trainer) for key, trainer in trainers.items() if key not in kept_ids]
    team: dict[tuple[int, str], CourseTrainer] = {}
    for member in members:
        roles = {other.role for other in members if other.trainer_id == member.trainer_id}
        if member.trainer_id in lead_ids and Role.LEAD not in roles:
            member.role = Role.LEAD
        elif member.trainer_id not in lead_ids and member.role == Role.LEAD:
            if Role.SPEAKER in roles:
                continue
            member.role = Role.SPEAKER
        member.sort_order = len(team)
        team[member.trainer_id, member.role] = member
    course.team = list(team.values())


def _move_slots(session: CourseSession, periods: Sequence[rules.Slot]) -> bool:
    """Make the unsaved half-days of a session match the hours of each day, and return whether any changed.

    A half-day that moves keeps its own venue and trainers.
    """
    slots = list(session.slots.all())
    stored = rules.merge_into_periods(slot.as_period for slot in slots)
    old_periods = [period for period in stored if period not in periods]
    new_periods = [period for period in periods if period not in stored]
    if not (old_periods or new_periods):
        return False
    new_days: dict[int, date | None] = {}
    old_slots = {period: [slot for slot in slots if slot.day == period.day] for period in old_periods}
    kept = [slot for slot in slots if all(slot.day != period.day for period in old_periods)]
    for old, new in zip_longest(old_periods, new_periods):
        day_slots = old_slots.get(old, [])
        for slot, hours in zip_longest(day_slots, _get_new_hours(day_slots, old, new)):
            if slot and slot.as_period != hours:
                new_days[slot.pk] = hours.day if hours else None
            if hours:
                moved = slot or SessionSlot()
                moved.day, moved.start, moved.end = hours
                kept.append(moved)
    check_can_change_slots(session, new_days)
    clear_moved_slots(new_days)
    session.slots.set(kept)
    return True


def _get_new_hours(
    slots: Sequence[SessionSlot], old: rules.Slot | None, new: rules.Slot | None
) -> list[rules.Slot]:
    """Return the half-days of a changed day. Its breaks stay where they are if they still fit."""
    if new is None:
        return []
    if old is not None:
        hours = [slot.as_period._replace(day=new.day) for slot in slots]
        hours[0] = hours[0]._replace(start=new.start)
        hours[-1] = hours[-1]._replace(end=new.end)
        if not rules.get_slots_error(hours):
            return hours
    return rules.split_into_slots(new)


@transaction.atomic
def duplicate_course(*, course: Course, title: str, first_day: date, user: User) -> Course:
    """Copy a course, with its team, its registration settings and its latest session, and return the copy.

    The copy is not published. Registrations and funding are not copied.

    Raises:
        BusinessRuleError: A course with this title already takes place on that day.
    """
    copy, _ = course.copy_cluster(exclude_fields=["id", "slug", "code", "keeps_page"])
    copy.title = title
    _check_not_created_yet(copy, first_day)
    copy.save()
    for terms in SignUpTerms.objects.filter(course=course):
        copied_terms, _ = terms.copy_cluster(exclude_fields=["id", "course"])
        copied_terms.course = copy
        copied_terms.save()
    if session := course.sessions.dated().order_by("starts_at").last():
        repeat_session(session=session, first_day=first_day, course=copy, user=user)
    audit.record(copy, "wagtail.create", user=user)
    update_charter(course=copy, user=user)
    return copy


def _check_not_created_yet(course: Course, day: date) -> None:
    """Reject the second submission of a form. Locking the provider makes it wait for the first one."""
    lock_record(course.provider_id, TrainingProvider.objects)
    if SessionSlot.objects.filter(
        session__course__title=course.title, session__cancelled_on=None, day=day
    ).exists():
        raise BusinessRuleError(f"« {course.title} » figure déjà au catalogue à cette date.")
