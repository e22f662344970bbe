"""The lifecycle of a membership: its status on any date is computed from its events and signatures."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import TextChoices


class EventKind(TextChoices):
    APPLICATION = "application", "Candidature"
    ADMISSION = "admission", "Admission"
    REFUSAL = "refusal", "Refus"
    SUSPENSION = "suspension", "Suspension"
    REINSTATEMENT = "reinstated", "Levée de la suspension"
    RESIGNATION = "resignation", "Démission"
    EXCLUSION = "exclusion", "Radiation"
    DISSOLUTION = "dissolution", "Dissolution"
    MERGER = "merger", "Fusion"


class Status(TextChoices):
    CANDIDATE = "candidate", "Candidat"
    ADMITTED = "admitted", "Admis, signatures attendues"
    ACTIVE = "active", "Actif"
    SUSPENDED = "suspended", "Suspendu"
    REFUSED = "refused", "Candidature refusée"
    RESIGNED = "resigned", "Démissionnaire"
    EXCLUDED = "excluded", "Radié"
    DISSOLVED = "dissolved", "Dissous"
    MERGED = "merged", "Fusionné"

    @classmethod
    def open(cls) -> frozenset[Status]:
        """Return the statuses of a membership that has not ended."""
        return frozenset({cls.CANDIDATE, cls.ADMITTED, cls.ACTIVE, cls.SUSPENDED})


#: The events that end a membership, each with the resulting status.
ENDING_EVENTS: dict[str, Status] = {
    EventKind.REFUSAL: Status.REFUSED,
    EventKind.RESIGNATION: Status.RESIGNED,
    EventKind.EXCLUSION: Status.EXCLUDED,
    EventKind.DISSOLUTION: Status.DISSOLVED,
    EventKind.MERGER: Status.MERGED,
}
#: The endings that people date by the last day of membership. They may be in the future.
DEPARTURE_EVENTS = frozenset(ENDING_EVENTS) - {EventKind.REFUSAL}

#: The statuses from which each event is allowed.
ALLOWED_STATUSES_BY_EVENT: dict[str, frozenset[Status]] = {
    EventKind.ADMISSION: frozenset({Status.CANDIDATE}),
    EventKind.REFUSAL: frozenset({Status.CANDIDATE}),
    EventKind.SUSPENSION: frozenset({Status.ACTIVE}),
    EventKind.REINSTATEMENT: frozenset({Status.SUSPENDED}),
    EventKind.RESIGNATION: Status.open(),
    EventKind.EXCLUSION: frozenset({Status.ADMITTED, Status.ACTIVE, Status.SUSPENDED}),
    EventKind.DISSOLUTION: Status.open(),
    EventKind.MERGER: Status.open(),
}


@dataclass(frozen=True)
class DatedEvent:
    """The kind and date of an event. Events of the same date keep the order of their recording."""

    kind: str
    on: date


@dataclass(frozen=True)
class MembershipState:
    """The status of a membership on a date, with the dates on which it becomes active and ends."""

    status: Status | None
    active_from: date | None
    ended_on: date | None


def get_activation_date(
    events: Iterable[DatedEvent], signed: dict[str, date], required: Collection[str]
) -> date | None:
    """Return the first date on which a membership is admitted and has signed all the required texts.

    Admission and signatures may come in any order. The result is None if one of them is missing, or if the
    membership ends on or before that date.
    """
    admissions = [event.on for event in events if event.kind == EventKind.ADMISSION]
    if not admissions or not signed.keys() >= set(required):
        return None
    start = max([admissions[0], *(signed[text] for text in required)])
    end = get_end_date(events)
    return None if end and end <= start else start


def get_displayed_date(kind: str, on: date) -> date:
    """Return the date that people give for an event. For a departure, it is the last day of membership."""
    return on - timedelta(days=1) if kind in DEPARTURE_EVENTS else on


def get_effective_date(kind: str, displayed_on: date) -> date:
    """Return the day on which an event takes effect. This is the inverse of get_displayed_date()."""
    return displayed_on + timedelta(days=1) if kind in DEPARTURE_EVENTS else displayed_on


def get_end_date(events: Iterable[DatedEvent]) -> date | None:
    """Return the date on which a membership ends, or None. Its last day is the day before."""
    return next((event.on for event in events if event.kind in ENDING_EVENTS), None)


def compute_membership_state(
    events: Iterable[DatedEvent], signed: dict[str, date], on: date, required: Collection[str]
) -> MembershipState:
    """Compute the state of a membership on a date.

    Args:
        events: Sorted by date, then in the order in which they were recorded.
        signed: The date of the first signature of each kind of text.
        required: The kinds of text that a member of this network must sign.

    Returns:
        A state whose `status` is None before the application. Its `active_from` and `ended_on` do not depend
        on `on`.
    """
    events = list(events)
    start = get_activation_date(events, signed, required)
    end = get_end_date(events)
    return MembershipState(_compute_status(events, start, on), start, end)


def _compute_status(events: list[DatedEvent], start: date | None, on: date) -> Status | None:
    past = [event for event in events if event.on <= on]
    if not past:
        return None
    for event in past:
        if event.kind in ENDING_EVENTS:
            return ENDING_EVENTS[event.kind]
    kinds = [event.kind for event in past]
    if EventKind.ADMISSION not in kinds:
        return Status.CANDIDATE
    if start is None or on < start:
        return Status.ADMITTED
    suspension_events = [kind for kind in kinds if kind in (EventKind.SUSPENSION, EventKind.REINSTATEMENT)]
    if suspension_events and suspension_events[-1] == EventKind.SUSPENSION:
        return Status.SUSPENDED
    return Status.ACTIVE
