"""Plays an event or a merge, checks it, undoes it, checks it again, and rolls all of it back."""

from contextlib import contextmanager, nullcontext
from dataclasses import dataclass, replace
from unittest.mock import patch

import time_machine
from django.db import connection, transaction
from django.utils import timezone

from association.involvements.outcomes import Keep
from association.involvements.registry import Reading, get_all_involvements
from association.life_events import plans
from association.life_events.registry import get_event_type
from association.life_events.services import Choice, apply_due_events, record_event
from association.life_events.undoing import cancel_event
from association.merging.services.merging import merge
from association.merging.services.undoing import undo
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.effects import record_effects
from tests.project.life_events import accesses, books, emails
from tests.project.life_events.exceptions import ISSUED_TRACES, OWN_WRITES, OWNER_COLUMNS, TRACES
from tests.project.life_events.tables import ADDED, Snapshot


@dataclass(frozen=True)
class Timing:
    """When an event takes effect, in days from today, and whether its day comes before it is cancelled."""

    name: str
    days: int
    waits: bool = False


TODAY = Timing("today", 0)
LATE = Timing("entered late", -10)
WITHDRAWN = Timing("withdrawn before its day", 2)
ON_ITS_DAY = Timing("applied on its day", 2, waits=True)


def get_name(item, outcome):
    return f"{item.involvement_code} {outcome.code}".strip()


def only_involvements(involvements):
    ordered = [involvement for involvement in get_all_involvements() if involvement in involvements]
    return patch.object(plans, "get_all_involvements", return_value=ordered)


def list_rows(record, user):
    """Return {involvement code: the keys of its rows} for those of which a record has any."""
    reading = Reading(record, user)
    rows = {
        kind: set(kind.filter_by_record(kind.get_rows(), reading).values_list("pk", flat=True))
        for kind in get_all_involvements()
        if kind.get_paths(reading)
    }
    return {kind.code: keys for kind, keys in rows.items() if keys}


class Trial:
    """It gathers the faults, so that one run shows them all.

    Attributes:
        reached: (involvement code, outcome) for each outcome that was applied to a row.
    """

    def __init__(self, cast, links, holdings):
        self.cast = cast
        self.links = links
        self.holdings = holdings
        self.faults = {}
        self.reached = set()
        self.case = ""
        self.snapshot = Snapshot()
        self.balances = books.get_balances()

    def note(self, faults):
        for fault in faults:
            self.faults.setdefault(fault, self.case)

    def describe_faults(self):
        return "\n".join(f"{fault} [{case}]" for fault, case in sorted(self.faults.items()))

    @contextmanager
    def rolled_back(self, case):
        self.case = case
        self.snapshot.written.clear()
        with transaction.atomic(), connection.execute_wrapper(self.snapshot):
            try:
                yield
            except BusinessRuleError as error:
                self.note([f"refused: {error}"])
            transaction.set_rollback(True)

    def play_event(self, timing, event, decisions, *, is_whole=True):
        """Enter an event with (item, outcome) for each item, and cancel it.

        Args:
            is_whole: If False, the event sees only the involvements of these items, which is much quicker.
        """
        unusual = [get_name(item, outcome) for item, outcome in decisions if outcome is not item.usual]
        case = ", ".join([timing.name, *unusual])
        choices = {item.key: Choice(outcome.code, self.cast.successor) for item, outcome in decisions}
        told = self.list_told(event, decisions)
        scope = nullcontext() if is_whole else only_involvements({item.involvement for item, _ in decisions})
        with scope, time_machine.travel(timezone.now()) as clock, self.rolled_back(case):
            messages = self.run(record_event, event=event, user=self.cast.user, choices=choices)
            if timing.waits:
                clock.shift(event.on - today())
                messages += self.run(apply_due_events)
            applied = self.check_steps(event, decisions)
            self.check_unaffected(event, decisions, self.check_books())
            if event.on <= today():
                self.note(emails.find_wrong_emails(messages, told))
                self.check_accesses(event, decisions, is_whole)
            self.run(cancel_event, event=event, user=self.cast.user)
            self.check_undone(event, applied)

    def play_merge(self, case, survivor, absorbed, chosen=None):
        with self.rolled_back(case):
            records = {"model": type(survivor), "survivor_id": survivor.pk, "absorbed_id": absorbed.pk}
            with record_effects():
                merged = merge(**records, chosen=chosen, user=self.cast.user)
            self.check_books(OWNER_COLUMNS)
            connection.check_constraints(self.snapshot.written)
            self.run(undo, merge=merged, user=self.cast.user)
            self.check_restored(self.check_books(), TRACES.get("merge", ()))

    def run(self, service, **arguments):
        """Call a service, then the tasks that it queues, and return their e-mails."""
        with record_effects() as request:
            service(**arguments)
        with record_effects() as worker:
            emails.run_worker()
        return request.messages + worker.messages

    def list_told(self, event, decisions):
        told = []
        for item, outcome in decisions:
            successor = self.cast.successor if outcome.needs_successor else item.change.successor
            parties = outcome.get_told(item.row, replace(item.change, on=event.on, successor=successor))
            told += [(get_name(item, outcome), party) for party in parties if party]
        return told

    def check_steps(self, event, decisions):
        """Note the outcomes that were reached, and return {key: name} for them."""
        steps = {step.key: step for step in event.steps.all()}
        self.note(f"{key} is left to decide: {step.refusal}" for key, step in steps.items() if step.refusal)
        applied = {}
        for item, outcome in decisions:
            step = steps.get(item.key)
            # An outcome that only says what happens may find its row already changed by another.
            if (step and step.applied_at) or isinstance(outcome, Keep):
                applied[item.key] = get_name(item, outcome)
                if event.on <= today():
                    self.reached.add((item.involvement_code, outcome))
        return applied

    def check_books(self, free_columns=()):
        differences = self.snapshot.list_differences()
        self.note(books.find_imbalances())
        self.note(books.find_changed_documents(differences, free_columns))
        return differences

    def check_unaffected(self, event, decisions, differences):
        """No row of the record may change if every involvement of its table is declared unaffected."""
        kinds = {change.kind for change in get_event_type(event.kind).get_changes(event)}
        involvements = get_all_involvements()
        affected = {kind.model for kind in involvements if kinds & kind.outcomes.keys()} | {
            type(event.record)
        }
        held = self.holdings[event.record]
        self.note(
            f"{kind.code} is declared unaffected, but changed: {difference}"
            for kind in involvements
            for difference in differences
            if kind.model not in affected
            and str(difference) not in OWN_WRITES.get(event.kind, ())
            and difference.label == kind.model._meta.label
            and difference.pk in held.get(kind.code, ())
        )

    def check_accesses(self, event, decisions, is_whole):
        for part, change in enumerate(get_event_type(event.kind).get_changes(event)):
            own = [(item, outcome) for item, outcome in decisions if item.part == part]
            self.note(
                accesses.find_kept_accesses(change, own, self.links, self.cast.doctor, is_whole=is_whole)
            )

    def check_undone(self, event, applied):
        differences = self.check_books()
        allowed = {trace for name in applied.values() for trace in TRACES.get(name, ())}
        remaining = event.steps.filter(state="remains")
        has_issued = f"finance.Invoice.{ADDED}" in map(str, differences)
        for step in remaining:
            name = applied[step.key]
            allowed.update(ISSUED_TRACES.get(name, ()))
            if not has_issued or name not in ISSUED_TRACES:
                self.note([f"{name} cannot be undone: {step.refusal}"])
        self.check_restored(differences, allowed)
        if not remaining and books.get_balances() != self.balances:
            self.note(["what is left to pay is not restored"])

    def check_restored(self, differences, allowed):
        self.note(
            f"not restored: {difference}" for difference in differences if str(difference) not in allowed
        )
