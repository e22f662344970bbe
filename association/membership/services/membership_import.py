"""Bulk writes of the membership import, and their undoing.

The rows have already been validated one by one (rules/import_rows.py), with the same rules as in the back
office. This module saves their events and college periods, then recomputes the statuses. What happens to a
member on file, and a departure that is still to come, is entered as a life event instead.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from typing import TYPE_CHECKING, cast

from django.core.exceptions import ObjectDoesNotExist
from django.db.models import QuerySet
from django.utils.dateparse import parse_datetime

from association.involvements.events import EventKind
from association.life_events.models import LifeEvent
from association.life_events.registry import get_event_type
from association.life_events.services import record_event
from association.life_events.undoing import cancel_event, check_can_undo, get_steps_to_undo
from association.membership.models import CollegePeriod, Membership, MembershipEvent, Signature
from association.membership.representatives.models import Representative
from association.membership.representatives.services import representatives
from association.membership.rules.lifecycle import DEPARTURE_EVENTS, ENDING_EVENTS, Status
from association.membership.services.statuses import compute_statuses
from association.merging.services.columns import deserialize_values, serialize_row
from association.organisations.models import Organisation
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, get_refusal
from cms.imports.attached_records import find_latest_references

if TYPE_CHECKING:
    from association.people.models import User


BULK_BATCH_SIZE = 500
#: The tables that the journal of an import lists. An undo deletes the rows that it names as created.
CHILD_MODELS: dict[str, type[MembershipEvent | Signature | CollegePeriod]] = {
    "events": MembershipEvent,
    "signatures": Signature,
    "periods": CollegePeriod,
}
MAX_ISO_DATE = date.max.isoformat()
STATUS_FIELDS = ["status", "active_from", "ended_on"]


@dataclass
class MembershipPlan:
    """What one row adds, in its staged form: dates are ISO strings and records are primary keys.

    Attributes:
        membership: None for a new membership.
        period: The college that the member enters, and the date. Its `college` is a name if it is to be
            created, and must be replaced by a primary key before the plan is written.
        missing: French labels of what the membership would still need to be active, if every text were
            required. They are only displayed.
    """

    organisation: int
    membership: int | None = None
    events: list = field(default_factory=list)
    period: dict | None = None
    missing: list = field(default_factory=list)
    signatures_waived: bool = False

    @property
    def ended_on(self) -> str | None:
        return next((event["on"] for event in self.events if event["kind"] in ENDING_EVENTS), None)

    def overlaps(self, other: MembershipPlan) -> bool:
        """Return whether two new memberships have at least one day in common."""
        start = self.events[0]["on"]
        end = self.ended_on or MAX_ISO_DATE
        other_start = other.events[0]["on"]
        other_end = other.ended_on or MAX_ISO_DATE
        return start < other_end and other_start < end


@dataclass
class WrittenMembership:
    """The result of saving one plan.

    Attributes:
        snapshot: What an undo needs to restore, or None for a new membership.
        created: The primary keys of the created rows, by key of CHILD_MODELS. Its "under" and "attached"
            entries record all the related rows, so that an undo can detect later changes. "life_events"
            lists the events that the row has entered, which an undo takes back.
        audit_entries: The (action, {field: [old, new]}) audit log entries, as for the back-office actions.
    """

    membership: Membership
    snapshot: dict | None
    created: dict
    audit_entries: list


@dataclass(frozen=True)
class MembershipToUndo:
    """What an import saved for one membership, as in WrittenMembership. A new one has no `snapshot`."""

    pk: int
    created: dict
    snapshot: dict | None


@dataclass(frozen=True)
class UndoneMembership:
    """A membership that undoing an import has deleted, or else restored."""

    membership: Membership
    is_deleted: bool


def write_memberships(plans: Sequence[MembershipPlan], *, user: User | None) -> list[WrittenMembership]:
    """Save the plans and return one result per plan, in the same order.

    Call this inside a transaction, after locking the organisations and validating the plans again.

    Raises:
        IntegrityError: A database constraint rejects a row.
    """
    life_events = [_build_life_events(plan) for plan in plans]
    plans = [_leave_out(plan, events) for plan, events in zip(plans, life_events, strict=True)]
    memberships = _get_or_create_memberships(plans)
    snapshots = [
        _make_snapshot(membership) if plan.membership else None
        for plan, membership in zip(plans, memberships, strict=True)
    ]
    created: list[dict] = [defaultdict(list) for _ in plans]
    _add_events(plans, memberships, created, user)
    _open_periods(plans, memberships, created)
    _refresh_statuses(memberships, created, snapshots)
    entered = _record_life_events(memberships, life_events, user)
    _end_representatives(plans, memberships, snapshots, user)
    child_ids = _get_child_ids(memberships)
    attached = _get_other_references([membership.pk for membership in memberships])
    written = []
    for plan, membership, snapshot, rows in zip(plans, memberships, snapshots, created, strict=True):
        created_ids = {name: [row.pk for row in rows[name]] for name in CHILD_MODELS}
        related = {
            "under": child_ids[membership.pk],
            "attached": attached[membership.pk],
            "life_events": entered[membership.pk],
        }
        entries = list(_get_audit_entries(plan))
        written.append(WrittenMembership(membership, snapshot, created_ids | related, entries))
    return written


def _build_life_events(plan: MembershipPlan) -> list[LifeEvent]:
    """Return the unsaved change of college and departure of a plan, except a new membership's past."""
    events = []
    if plan.membership and plan.period:
        details = {"college": plan.period["college"], "decision": plan.period["decision"]}
        on = date.fromisoformat(plan.period["start_on"])
        events.append(LifeEvent(kind=EventKind.COLLEGE, on=on, details=details))
    for values in plan.events:
        on = date.fromisoformat(values["on"])
        if values["kind"] in DEPARTURE_EVENTS and (plan.membership or on > today()):
            details = {"cause": values["kind"], "decision": values["decision"], "reason": values["reason"]}
            events.append(LifeEvent(kind=EventKind.LEAVING, on=on, details=details))
    return events


def _leave_out(plan: MembershipPlan, life_events: Sequence[LifeEvent]) -> MembershipPlan:
    """Return the part of a plan that is written in bulk."""
    kinds = {event.kind for event in life_events}
    if EventKind.COLLEGE in kinds:
        plan = replace(plan, period=None)
    if EventKind.LEAVING in kinds:
        plan = replace(plan, events=[event for event in plan.events if event["kind"] not in DEPARTURE_EVENTS])
    return plan


def _record_life_events(
    memberships: list[Membership], life_events: list[list[LifeEvent]], user: User | None
) -> dict[int, list[int]]:
    """Enter the events of each membership, and return their keys by that of the membership."""
    entered = defaultdict(list)
    for membership, events in zip(memberships, life_events, strict=True):
        for event in events:
            event.organisation = membership.organisation
            try:
                entered[membership.pk].append(record_event(event=event, user=user).pk)
            except BusinessRuleError as error:
                raise BusinessRuleError(f"« {membership} » : {error}") from None
        if events:
            membership.refresh_from_db(fields=[*STATUS_FIELDS, "updated_at"])
    return entered


def _get_or_create_memberships(plans: Sequence[MembershipPlan]) -> list[Membership]:
    """Return the membership of each plan: the existing one, locked, or a new one."""
    organisations = Organisation.objects.in_bulk([plan.organisation for plan in plans])
    existing: dict[int | None, Membership] = {
        m.pk: m
        for m in Membership.objects.select_for_update(of=("self",))
        .filter(pk__in=[plan.membership for plan in plans if plan.membership])
        .order_by("pk")
    }
    memberships = [
        existing.get(plan.membership)
        or Membership(
            organisation=organisations[plan.organisation],
            status=Status.CANDIDATE,
            ended_on=plan.ended_on,
            signatures_waived=plan.signatures_waived,
        )
        for plan in plans
    ]
    Membership.objects.bulk_create([m for m in memberships if m.pk is None], batch_size=BULK_BATCH_SIZE)
    for membership, plan in zip(memberships, plans, strict=True):
        membership.organisation = organisations[plan.organisation]
    return memberships


def _make_snapshot(membership: Membership) -> dict:
    """Return what an undo restores, in JSON form. The status is omitted because an undo recomputes it."""
    return {"updated_at": membership.updated_at.isoformat(), "reopened": []}


def _add_events(
    plans: Sequence[MembershipPlan], memberships: list[Membership], created: list[dict], user: User | None
) -> None:
    events = []
    for plan, membership, rows in zip(plans, memberships, created, strict=True):
        for values in plan.events:
            event = MembershipEvent(
                membership=membership,
                kind=values["kind"],
                on=date.fromisoformat(values["on"]),
                decision=values["decision"],
                reason=values["reason"],
                recorded_by=user,
            )
            rows["events"].append(event)
            events.append(event)
    MembershipEvent.objects.bulk_create(events, batch_size=BULK_BATCH_SIZE)


def _open_periods(
    plans: Sequence[MembershipPlan], memberships: list[Membership], created: list[dict]
) -> None:
    """Give each new membership its college."""
    opened = []
    for plan, membership, rows in zip(plans, memberships, created, strict=True):
        if plan.period:
            period = CollegePeriod(
                membership=membership,
                college_id=plan.period["college"],
                start_on=date.fromisoformat(plan.period["start_on"]),
                decision=plan.period["decision"],
            )
            rows["periods"].append(period)
            opened.append(period)
    CollegePeriod.objects.bulk_create(opened, batch_size=BULK_BATCH_SIZE)


def _refresh_statuses(
    memberships: list[Membership], created: list[dict], snapshots: list[dict | None]
) -> None:
    """Recompute and save the statuses and dates, and close the college period of ended memberships."""
    compute_statuses(memberships)
    open_periods = CollegePeriod.objects.filter(membership__in=[m.pk for m in memberships], end_on=None)
    periods = {period.membership_id: period for period in open_periods}
    closed = []
    for membership, rows, snapshot in zip(memberships, created, snapshots, strict=True):
        period = periods.get(membership.pk)
        if membership.ended_on and period:
            period.end_on = membership.ended_on
            closed.append(period)
            if snapshot is not None and period.pk not in {row.pk for row in rows["periods"]}:
                snapshot["reopened"].append(period.pk)
    CollegePeriod.objects.bulk_update(closed, ["end_on"], batch_size=BULK_BATCH_SIZE)
    # An upsert sets updated_at, which an undo later compares to detect changes.
    Membership.objects.bulk_create(
        memberships,
        batch_size=BULK_BATCH_SIZE,
        update_conflicts=True,
        unique_fields=["id"],
        update_fields=[*STATUS_FIELDS, "updated_at"],
    )


def _end_representatives(
    plans: Sequence[MembershipPlan],
    memberships: list[Membership],
    snapshots: list[dict | None],
    user: User | None,
) -> None:
    """End the terms of the representatives of each existing application that a row refuses."""
    for plan, membership, snapshot in zip(plans, memberships, snapshots, strict=True):
        if snapshot is not None and plan.ended_on and membership.ended_on:
            ended = representatives.end_with_membership(
                organisation=membership.organisation, on=membership.ended_on, user=user
            )
            snapshot["representatives"] = [[row.pk, serialize_row(row)] for row in ended]


def _get_child_ids(memberships: Iterable[Membership]) -> dict[int, dict[str, list[int]]]:
    """Return the primary keys of the events, signatures and periods of each membership, by membership id."""
    child_ids: dict[int, dict[str, list[int]]] = {
        m.pk: {name: [] for name in CHILD_MODELS} for m in memberships
    }
    for name, model in CHILD_MODELS.items():
        rows = model.objects.filter(membership__in=list(child_ids)).order_by("pk")
        for pk, membership in rows.values_list("pk", "membership_id"):
            child_ids[membership][name].append(pk)
    return child_ids


def _get_other_references(membership_ids: list[int]) -> dict[int, list[list[str]]]:
    """Return, by membership id, a [label, highest primary key] pair for each other model that refers to it.

    Dues and signing links are such models.
    """
    attached = defaultdict(list)
    for reference in find_latest_references(
        Membership, membership_ids, excluded_models=CHILD_MODELS.values()
    ):
        attached[reference.record_pk].append([reference.model_name, reference.referring_pk])
    return attached


def _get_audit_entries(plan: MembershipPlan) -> Iterator[tuple[str, dict[str, list]]]:
    for event in plan.events:
        changes = {name: [None, event[name]] for name in ("on", "decision", "reason") if event[name]}
        yield f"membership.{event['kind']}", changes


# Undoing an import.


def find_undo_blockers(written: Mapping[int, dict]) -> dict[int, str]:
    """Find the memberships whose import cannot be undone because they have changed since.

    Args:
        written: The `WrittenMembership.created` of each membership, by primary key.

    Returns:
        A French message by primary key, in which "{}" stands for the name of the member.
    """
    reasons = {
        pk: f"« {{}} » a été modifiée depuis : {label}."
        for pk, rows in _get_other_references(list(written)).items()
        for label, last_pk in rows
        if [label, last_pk] not in written[pk].get("attached", ())
    }
    child_ids = _get_child_ids(Membership.objects.filter(pk__in=written))
    scanned = Signature.objects.filter(membership__in=written).exclude(scan="")
    for pk in scanned.values_list("membership_id", flat=True):
        if written[pk]["signatures"]:
            reasons[pk] = "un exemplaire signé a été joint à l’adhésion de « {} »."
    for pk, rows in child_ids.items():
        if rows != written[pk]["under"]:
            reasons[pk] = "l’adhésion de « {} » a été modifiée depuis."
        elif written[pk].get("cancelled_dues") or not all(map(_can_undo, _get_life_events(written[pk]))):
            reasons[pk] = "un changement de « {} » a eu des suites : annulez-le depuis sa fiche."
    return reasons


def _get_life_events(created: dict) -> QuerySet[LifeEvent]:
    """Return the events that an import entered for a membership and that still stand, the last one first."""
    events = LifeEvent.objects.filter(pk__in=created.get("life_events", ()))
    return events.exclude(state=LifeEvent.State.CANCELLED).order_by("-pk")


def _can_undo(event: LifeEvent) -> bool:
    changes = get_event_type(event.kind).get_changes(event)
    steps = get_steps_to_undo(event)
    return not any(get_refusal(check_can_undo, step, changes[step.part], event.created_by) for step in steps)


def remove_additions(written: Sequence[MembershipToUndo], *, user: User | None) -> list[UndoneMembership]:
    """Undo what an import saved. Return the deleted memberships, then the restored ones."""
    for item in written:
        for event in _get_life_events(item.created):
            cancel_event(event=event, user=user)
    memberships = Membership.objects.select_related("organisation").in_bulk([item.pk for item in written])
    for name in ("signatures", "events", "periods"):
        rows = [row for item in written for row in item.created[name]]
        CHILD_MODELS[name].objects.filter(pk__in=rows).delete()
    reopened = []
    restored = []
    deleted = []
    for item in written:
        membership = memberships[item.pk]
        snapshot = item.snapshot
        if snapshot is None:
            deleted.append(membership)
            continue
        reopened += snapshot["reopened"]
        for key, values in snapshot.get("representatives", ()):
            # The term may have been reassigned, or the person may have left.
            with suppress(BusinessRuleError, ObjectDoesNotExist):
                term = Representative(pk=key, **deserialize_values(Representative, values))
                representatives.restore(row=term)
        membership.updated_at = cast(datetime, parse_datetime(snapshot["updated_at"]))
        restored.append(membership)
    compute_statuses(restored)
    CollegePeriod.objects.filter(pk__in=[int(pk) for pk in reopened]).update(end_on=None)
    if restored:
        # An upsert would overwrite the restored updated_at.
        Membership.objects.bulk_update(restored, [*STATUS_FIELDS, "updated_at"], batch_size=100)
    Membership.objects.filter(pk__in=[membership.pk for membership in deleted]).delete()
    results = [UndoneMembership(membership, is_deleted=True) for membership in deleted]
    results += [UndoneMembership(membership, is_deleted=False) for membership in restored]
    return results
