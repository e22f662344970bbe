"""Attendance entered on an offline phone, which arrives later in a batch and possibly twice."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import timedelta
from typing import TYPE_CHECKING, NamedTuple

from django.utils import timezone

from cms.core.errors import BusinessRuleError, apply_to_each
from training.registration.models import AttendanceMark
from training.registration.services import attendance

if TYPE_CHECKING:
    from training.catalogue.models import CourseSession


#: Only this many of the latest taps are recorded for one person and one half-day.
MAX_TAPS_PER_PERSON_AND_SLOT = 4


class AttendanceTap(NamedTuple):
    """One tap on « Présent » or « Absent ».

    Attributes:
        slot: The id of the half-day.
        registration: The id of the registration.
        last_seen_mark_id: The value of get_last_mark_id() when the page was rendered.
        ago: The time elapsed since the tap. It is relative because the phone's clock may be wrong.
    """

    slot: int
    registration: int
    present: bool
    last_seen_mark_id: int
    ago: timedelta


def record_offline_taps(*, session: CourseSession, taps: Sequence[AttendanceTap]) -> list[str]:
    """Record the taps stored on a trainer's phone, in order, and return the distinct error messages.

    Receiving the same taps again changes nothing.
    """
    slots = {slot.pk: slot for slot in session.slots.all()}
    registrations = {row.pk: row for row in attendance.get_expected_registrations(session)}
    now = timezone.now()
    own_mark_ids: dict[tuple[int, int], int] = {}

    def record_tap(tap: AttendanceTap) -> None:
        key = tap.registration, tap.slot
        if tap.slot not in slots or tap.registration not in registrations:
            raise BusinessRuleError(
                "Une présence saisie sur ce téléphone ne correspond plus à cette session."
            )
        mark = attendance.record_attendance(
            registration=registrations[tap.registration],
            slot=slots[tap.slot],
            present=tap.present,
            method=AttendanceMark.Method.LIST,
            # A trainer who corrects their own earlier tap must not get a conflict with it.
            last_seen_mark_id=max(tap.last_seen_mark_id, own_mark_ids.get(key, 0)),
            made_at=now - tap.ago,
        )
        own_mark_ids[key] = mark.pk

    _, failures = apply_to_each(_keep_latest_taps(taps), record_tap)
    return list(dict.fromkeys(reason for _, reason in failures))


def _keep_latest_taps(taps: Sequence[AttendanceTap]) -> Iterator[AttendanceTap]:
    remaining = Counter((tap.registration, tap.slot) for tap in taps)
    for tap in taps:
        remaining[tap.registration, tap.slot] -= 1
        if remaining[tap.registration, tap.slot] < MAX_TAPS_PER_PERSON_AND_SLOT:
            yield tap
