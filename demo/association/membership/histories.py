"""Membership histories, generated without the database. The same name always gives the same history."""

from dataclasses import dataclass, field
from datetime import date, timedelta

from association.membership.rules.lifecycle import ENDING_EVENTS, DatedEvent, EventKind
from demo.key_dates import AGREEMENTS, BOARD_MEETINGS, CHARTERS, FOUNDING
from demo.utils.randomness import seeded_random

AGREEMENT = "founding_agreement"
CHARTER = "network_charter"
VERSIONS = {AGREEMENT: AGREEMENTS, CHARTER: CHARTERS}

#: Current college → previous college, for organisations that moved.
CAME_FROM = {"usagers": "autres-membres", "liberaux": "autres-membres", "autres-membres": "liberaux"}


@dataclass
class History:
    """Events, signatures (text kind, version, day) and college periods (college, first day, end)."""

    facts: list[DatedEvent] = field(default_factory=list)
    reasons: dict[EventKind, str] = field(default_factory=dict)
    signatures: list[tuple[str, str, date]] = field(default_factory=list)
    periods: list[tuple[str, date, date | None]] = field(default_factory=list)

    def happen(self, kind, on, reason=""):
        self.facts.append(DatedEvent(kind, on))
        if reason:
            self.reasons[kind] = reason

    def day_of(self, kind):
        return next((fact.on for fact in self.facts if fact.kind == kind), None)

    def signed(self):
        """Return the date of the first signature of each kind of text."""
        return {kind: day for kind, _, day in reversed(self.signatures)}


def generate_history(name, college, outcome="active"):
    """Return the history of an organisation, ending with `outcome` (see organisations.csv)."""
    rng = seeded_random(name)
    history = History()
    if outcome in ("candidate", "refused"):
        _apply_lately(history, rng, outcome)
    elif outcome == "admitted":
        _await_signatures(history, rng)
    else:
        # The other outcomes need a member that joined before they happened.
        meetings = BOARD_MEETINGS[:-1] if outcome == "active" else BOARD_MEETINGS[:18]
        _join(history, rng, meetings)
        OUTCOMES.get(outcome, _stay)(history, rng)
        _sign_new_versions(history, rng)
    _set_college_periods(history, college, outcome)
    history.signatures.sort(key=lambda signature: signature[2])
    return history


def _draw_duration(rng, fewest, most):
    return timedelta(days=rng.randint(fewest, most))


def _apply_lately(history, rng, outcome):
    applied = date(2026, 7, 1) + _draw_duration(rng, 0, 100)
    if outcome == "refused":
        meeting = date(2024, 12, 13)
        applied = meeting - _draw_duration(rng, 30, 90)
    history.happen(EventKind.APPLICATION, applied)
    if outcome == "refused":
        history.happen(EventKind.REFUSAL, meeting, "Activité sans lien avec la cancérologie.")
    elif rng.random() < 0.5:
        _sign(history, AGREEMENT, applied)


def _await_signatures(history, rng):
    meeting = BOARD_MEETINGS[-1]
    history.happen(EventKind.APPLICATION, meeting - _draw_duration(rng, 30, 90))
    history.happen(EventKind.ADMISSION, meeting)
    if rng.random() < 0.6:
        _sign(history, AGREEMENT, meeting + _draw_duration(rng, 5, 60))


def _join(history, rng, meetings):
    """Add an admission: at the founding for two members in three, or else by a board decision."""
    if rng.random() < 0.66:
        history.happen(EventKind.APPLICATION, FOUNDING)
        history.happen(EventKind.ADMISSION, FOUNDING)
        signed = FOUNDING if rng.random() < 0.6 else FOUNDING + _draw_duration(rng, 8, 85)
        for kind in VERSIONS:
            _sign(history, kind, signed)
        return
    meeting = rng.choice(meetings)
    applied = meeting - _draw_duration(rng, 35, 75)
    history.happen(EventKind.APPLICATION, applied)
    history.happen(EventKind.ADMISSION, meeting)
    for kind in VERSIONS:
        before = rng.random() < 0.5
        _sign(
            history,
            kind,
            applied + _draw_duration(rng, 2, 30) if before else meeting + _draw_duration(rng, 3, 50),
        )


def _sign(history, kind, day):
    """Sign the version in force on that day."""
    version = [version for version, adopted_on, _ in VERSIONS[kind] if adopted_on <= day][-1]
    history.signatures.append((kind, version, day))


def _sign_new_versions(history, rng):
    """Nine in ten sign a new version in the year after its adoption."""
    last = history.facts[-1].on if history.facts[-1].kind in ENDING_EVENTS else date(2026, 10, 31)
    for kind, versions in VERSIONS.items():
        latest, adopted_on, _ = versions[-1]
        signed = {version for text, version, _ in history.signatures if text == kind}
        day = adopted_on + _draw_duration(rng, 15, 365)
        if latest not in signed and day < last and rng.random() < 0.9:
            history.signatures.append((kind, latest, day))


def _stay(history, rng):
    """Add no event: the membership stays active."""


def _suspend(history, rng):
    history.happen(EventKind.SUSPENSION, date(2025, 12, 12), "Représentation vacante depuis plus d’un an.")


def _suspend_and_return(history, rng):
    vacancy = date(2024, 12, 13)
    history.happen(EventKind.SUSPENSION, vacancy, "Représentation vacante depuis plus d’un an.")
    back = rng.choice([date(2025, 3, 14), date(2025, 6, 20)])
    history.happen(EventKind.REINSTATEMENT, back, "Nouvelle représentante désignée.")


def _resign(history, rng):
    history.happen(
        EventKind.RESIGNATION, date(rng.choice([2024, 2025]), 12, 31), "Fin d’activité dans la région."
    )


def _dissolve(history, rng):
    history.happen(EventKind.DISSOLUTION, date(2024, 6, 30), "Dissolution votée par son assemblée générale.")


def _merge(history, rng):
    history.happen(EventKind.MERGER, date(2025, 1, 1), "Regroupement avec une structure voisine.")


def _exclude(history, rng):
    reason = "Engagements de la charte non tenus ; la structure a été entendue le 3 juin 2025."
    history.happen(EventKind.EXCLUSION, date(2025, 6, 20), reason)


OUTCOMES = {
    "suspended": _suspend,
    "reinstated": _suspend_and_return,
    "resigned": _resign,
    "dissolved": _dissolve,
    "merged": _merge,
    "excluded": _exclude,
}


def _set_college_periods(history, college, outcome):
    """Set one college period from the application onwards, or two for a member that moved."""
    start = history.facts[0].on
    last = history.facts[-1]
    end = last.on if last.kind in ENDING_EVENTS else None
    if outcome == "moved":
        moved_on = date(2025, 1, 1)
        history.periods = [(CAME_FROM[college], start, moved_on), (college, moved_on, end)]
    else:
        history.periods = [(college, start, end)]
