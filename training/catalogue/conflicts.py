"""Scheduling warnings for a session, shown on its detail page."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from datetime import date

from django.db.models import Q

from association.records.working_days import is_public_holiday
from cms.core.french import french_date
from training.catalogue.models import CourseSession, CourseTrainer, SessionSlot, Trainer


def get_schedule_conflicts(session: CourseSession, slots: Collection[SessionSlot]) -> list[str]:
    """Return French warnings about public holidays and double-booked trainers."""
    days = {slot.day for slot in slots}
    holidays = {slot.day for slot in slots if is_public_holiday(slot.day, slot.venue.department_id)}
    return [
        *(f"Le {french_date(day, 'l j F Y')} est férié." for day in sorted(holidays)),
        *_get_trainer_warnings(session, slots, days),
    ]


def _get_trainer_warnings(
    session: CourseSession, slots: Collection[SessionSlot], days: Collection[date]
) -> list[str]:
    others = SessionSlot.objects.filter(day__in=days, session__cancelled_on=None).exclude(session=session.pk)
    teams = _get_teams([session.course_id, *others.values_list("session__course", flat=True)])
    expected = {trainer for slot in slots for trainer in _get_slot_trainers(slot, teams)}
    busy = others.filter(Q(trainers__in=expected) | Q(session__course__team__trainer__in=expected)).distinct()
    warnings = set()
    for other in busy.select_related("session__course").prefetch_related("trainers__person"):
        overlapping = [
            slot for slot in slots if slot.starts_at < other.ends_at and other.starts_at < slot.ends_at
        ]
        for slot in overlapping:
            for trainer in _get_slot_trainers(slot, teams) & _get_slot_trainers(other, teams):
                elsewhere = f"{other.session.course}, {other.venue.location_display}"
                warnings.add(f"{trainer} intervient au même moment ailleurs : {elsewhere}.")
    return sorted(warnings)


def _get_teams(course_ids: Iterable[int]) -> dict[int, set[Trainer]]:
    """Return the trainers who teach each course, by course id."""
    teams = defaultdict(set)
    for member in CourseTrainer.objects.teaching().filter(course__in=course_ids):
        teams[member.course_id].add(member.trainer)
    return teams


def _get_slot_trainers(slot: SessionSlot, teams: Mapping[int, set[Trainer]]) -> set[Trainer]:
    return set(slot.trainers.all()) or teams[slot.session.course_id]
