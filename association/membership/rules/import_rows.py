"""Rules of the membership import: what a spreadsheet row adds to the database, and why it may be rejected.

These are the rules of the back-office actions (services/memberships.py), applied to several events at once.
Each event is checked on its own date, against the status that results from the earlier ones.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import date
from typing import cast

from association.membership.rules.founding_texts import TextKind, get_missing_requirements
from association.membership.rules.lifecycle import (
    ALLOWED_STATUSES_BY_EVENT,
    DEPARTURE_EVENTS,
    ENDING_EVENTS,
    DatedEvent,
    EventKind,
    Status,
    compute_membership_state,
    get_activation_date,
    get_displayed_date,
    get_end_date,
)


@dataclass(frozen=True)
class EventData(DatedEvent):
    """A membership event with its decision and its reason."""

    decision: str = ""
    reason: str = ""


@dataclass(frozen=True)
class SignatureData:
    """A saved signature of a founding text, whose `kind` is a TextKind. An import adds none."""

    kind: str
    on: date


@dataclass
class CollegePeriodData:
    """The primary key of a college, or the name of one to create, and the day the member enters it."""

    college: int | str
    start_on: date


@dataclass
class MembershipHistory:
    """The saved events, signatures and open college period of a membership. All are empty for a new one."""

    events: list[EventData] = field(default_factory=list)
    signatures: list[SignatureData] = field(default_factory=list)
    period: CollegePeriodData | None = None

    def get_event(self, kind: str) -> EventData | None:
        return next((event for event in self.events if event.kind == kind), None)

    @property
    def ended_on(self) -> date | None:
        return get_end_date(self.events)

    @property
    def is_new(self) -> bool:
        return not self.events

    def signed(self) -> dict[str, date]:
        """Return the date of the first signature of each kind of text."""
        first_dates: dict[str, date] = {}
        for signature in self.signatures:
            first_dates[signature.kind] = min(signature.on, first_dates.get(signature.kind, signature.on))
        return first_dates


@dataclass
class MembershipRowData:
    """The content of a spreadsheet row. A new membership needs an application and a college."""

    events: list[EventData] = field(default_factory=list)
    college: int | str | None = None
    college_since: date | None = None


@dataclass
class MembershipAdditions:
    """What a row adds to a membership. If `errors` holds any error message, the row is rejected."""

    events: list[EventData] = field(default_factory=list)
    period: CollegePeriodData | None = None
    errors: list[str] = field(default_factory=list)
    #: French labels of what the membership would still need to be active today, if every text were required.
    missing: list[str] = field(default_factory=list)

    def __bool__(self) -> bool:
        return bool(self.events or self.period)


def compute_additions(
    history: MembershipHistory,
    row: MembershipRowData,
    today: date,
    required: Collection[str],
) -> MembershipAdditions:
    """Compare a row with the saved history, and return what it adds or why it is rejected.

    Args:
        required: The kinds of text that a member of this network must sign.
    """
    result = MembershipAdditions()
    _add_events(history, row, result)
    _add_period(history, row, today, result)
    if result and history.ended_on and not result.errors:
        result.errors.append(
            f"Cette adhésion est terminée depuis le {_format_date(history.ended_on)} : elle ne peut plus "
            "être complétée."
        )
    if not result.errors:
        result.errors += _validate_event_sequence(history, result, today, required)
    if not result.errors:
        signed = history.signed()
        state = compute_membership_state([*history.events, *result.events], signed, today, TextKind)
        result.missing = get_missing_requirements(state.status, set(TextKind) - signed.keys())
    return result


def _add_events(history: MembershipHistory, row: MembershipRowData, result: MembershipAdditions) -> None:
    for event in row.events:
        saved = history.get_event(event.kind)
        label = EventKind(event.kind).label
        if saved is None and event.kind in ENDING_EVENTS and history.ended_on:
            result.errors.append(
                "Cette adhésion est déjà terminée, avec un autre motif ou une autre date, depuis le "
                f"{_format_date(history.ended_on)}."
            )
        elif saved is None:
            result.events.append(event)
        elif saved.on != event.on:
            saved_on = _format_date(get_displayed_date(saved.kind, saved.on))
            given_on = _format_date(get_displayed_date(event.kind, event.on))
            result.errors.append(f"{label} : enregistrée le {saved_on}, et non le {given_on}.")
        else:
            for new_text, saved_text in ((event.decision, saved.decision), (event.reason, saved.reason)):
                if new_text and new_text != saved_text:
                    result.errors.append(f"{label} : la valeur déjà enregistrée est « {saved_text} ».")


def _add_period(
    history: MembershipHistory, row: MembershipRowData, today: date, result: MembershipAdditions
) -> None:
    if row.college is None:
        if history.is_new:
            result.errors.append("Indiquez le collège.")
    elif history.is_new:
        _enter_college(row.college, row, result)
    elif history.period is None or history.period.college != row.college:
        _change_college(history.period, row.college, row, result)
    elif row.college_since and row.college_since != history.period.start_on:
        result.errors.append(f"Ce collège est enregistré depuis le {_format_date(history.period.start_on)}.")
    if result.period and result.period.start_on > today:
        result.errors.append("L’entrée dans le collège est dans le futur.")


def _enter_college(college: int | str, row: MembershipRowData, result: MembershipAdditions) -> None:
    if not row.events:
        return
    applied_on = row.events[0].on
    result.period = CollegePeriodData(college, row.college_since or applied_on)
    if result.period.start_on < applied_on:
        result.errors.append("L’entrée dans le collège ne peut pas précéder la candidature.")


def _change_college(
    current: CollegePeriodData | None, college: int | str, row: MembershipRowData, result: MembershipAdditions
) -> None:
    if row.college_since is None:
        result.errors.append("Le collège change : indiquez « Collège depuis le ».")
    elif any(event.kind == EventKind.REFUSAL for event in result.events):
        result.errors.append("Une candidature refusée ne change pas de collège : videz ces colonnes.")
    elif current and row.college_since <= current.start_on:
        day = _format_date(current.start_on)
        result.errors.append(f"Le collège actuel court depuis le {day} : choisissez une date ultérieure.")
    else:
        result.period = CollegePeriodData(college, row.college_since)


def _validate_event_sequence(
    history: MembershipHistory, result: MembershipAdditions, today: date, required: Collection[str]
) -> Iterator[str]:
    """Replay the new events after the saved ones, and yield an error for the first that is not allowed."""
    past = list(history.events)
    for event in result.events:
        label = EventKind(event.kind).label
        if event.on > today and event.kind not in DEPARTURE_EVENTS:
            yield f"{label} : le {_format_date(event.on)} est dans le futur."
            return
        if past and event.on < past[-1].on:
            last = f"{EventKind(past[-1].kind).label.lower()}, {_format_date(past[-1].on)}"
            yield f"{label} le {_format_date(event.on)} : plus ancienne que l’événement précédent ({last})."
            return
        if past:
            earlier_signatures = [signature for signature in history.signatures if signature.on <= event.on]
            signed = MembershipHistory(signatures=earlier_signatures).signed()
            # The status is not None, because the earlier events are all dated on or before this one.
            status = cast("Status", compute_membership_state(past, signed, event.on, required).status)
            if status not in ALLOWED_STATUSES_BY_EVENT.get(event.kind, ()):
                yield f"{label} impossible : à cette date, l’adhésion est « {status.label} »."
                return
        start = get_activation_date(past, history.signed(), required)
        if event.kind in ENDING_EVENTS and start and event.on <= start:
            yield f"Membre depuis le {_format_date(start)} : la date de fin doit être postérieure."
            return
        past.append(event)
    yield from _validate_end_date(history, past, result)


def _validate_end_date(
    history: MembershipHistory, past: list[EventData], result: MembershipAdditions
) -> Iterator[str]:
    """Yield errors for college periods dated on or after the end of the membership."""
    end = get_end_date(past)
    if not end:
        return
    if history.period and history.period.start_on >= end:
        yield (
            f"Le collège actuel court depuis le {_format_date(history.period.start_on)} : la date de fin "
            "doit être postérieure."
        )
    if result.period and result.period.start_on >= end:
        yield f"L’entrée dans le collège ne peut pas suivre la fin de l’adhésion ({_format_date(end)})."


def _format_date(day: date) -> str:
    return f"{day:%d/%m/%Y}"


def sort_in_lifecycle_order(events: Iterable[EventData]) -> list[EventData]:
    """Sort the events of a row: application, then admission, then the event that ends the membership."""
    order = [EventKind.APPLICATION, EventKind.ADMISSION, *ENDING_EVENTS]
    return sorted(events, key=lambda event: order.index(EventKind(event.kind)))
