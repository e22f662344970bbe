"""Services that prepare a draft meeting: date, place, rule set and agenda."""

from __future__ import annotations

from datetime import datetime
from itertools import pairwise
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Max
from django.utils import timezone

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.meetings.services.minutes_distribution import attach_pending_minutes
from association.governance.models import (
    AgendaDocument,
    AgendaItem,
    Body,
    DecisionRule,
    ItemKind,
    Meeting,
    Resolution,
    RuleSet,
)
from association.meetings.services import validate_meeting
from association.records.changes import apply_changes
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User


VoteState = Resolution.State
#: The fields that an agenda item copies from the body's usual agenda.
COPIED_ITEM_FIELDS = ("regime", "order", "title", "kind", "minutes", "expects_documents")


@transaction.atomic
def plan_meeting(*, body: Body, user: User | None = None, **values: object) -> Meeting:
    """Create a draft meeting with the usual agenda of its body, without notifying anybody.

    The meeting is tied to the rule set in force on its day. One that is already over, and only remains to be
    recorded, starts with an empty agenda.

    Args:
        **values: Meeting fields, including `title`, `starts_at` and `ends_at` (aware datetimes).

    Raises:
        BusinessRuleError: The body has no rule set in force, or the end is before the start.
    """
    meeting = Meeting(body=body, created_by=user, **values)
    validate_meeting(meeting, allow_past=True)
    meeting.rule_set = get_rule_set_in_force(body, meeting.starts_at)
    meeting.save()
    AgendaItem.objects.bulk_create(
        AgendaItem(meeting=meeting, **{name: getattr(usual, name) for name in COPIED_ITEM_FIELDS})
        for usual in body.usual_items.all()
        if not meeting.is_past_end_time
    )
    attach_pending_minutes(meeting)
    log_meeting_action(meeting, "governance.plan_meeting", user)
    return meeting


@transaction.atomic
def update_draft_meeting(*, meeting: Meeting, user: User | None = None, **values: object) -> Meeting:
    """Update a draft meeting and, unless it is a second call, tie it to the rule set in force on its day.

    Raises:
        BusinessRuleError: Nothing changes, the meeting is not a draft, or `plan_meeting()` would refuse the
            values.
    """
    meeting = lock_meeting(meeting, MeetingAction.PREPARE)
    changes = apply_changes(meeting, values)
    validate_meeting(meeting, allow_past=True)
    if not meeting.is_second_call:
        meeting.rule_set = get_rule_set_in_force(meeting.body, meeting.starts_at)
    meeting.save()
    log_meeting_action(meeting, "governance.change_meeting", user, changes=changes)
    return meeting


@transaction.atomic
def add_item(
    *, meeting: Meeting, after: AgendaItem | None = None, user: User | None = None, **values: object
) -> AgendaItem:
    """Add an item to the agenda of a draft meeting.

    Args:
        after: The item to insert it after, in the same part (regime) of the agenda. By default it comes last.
        **values: AgendaItem fields.

    Raises:
        BusinessRuleError: The meeting is not a draft (only announced items may be voted on), or
            `_check_item()` refuses the item.
    """
    meeting = lock_meeting(meeting, MeetingAction.PREPARE)
    item = AgendaItem(meeting=meeting, **values)
    _check_item(meeting, item, is_new_decision=True)
    item.order = _get_last_order(meeting, item.regime) + 1
    item.save()
    items = list(meeting.items.filter(regime=item.regime))
    if after in items:
        added = items.pop()
        items.insert(items.index(after) + 1, added)
        _renumber_items(items)
    log_meeting_action(meeting, "governance.change_agenda", user, changes={"agenda": [None, item.title]})
    return item


@transaction.atomic
def change_item(*, item: AgendaItem, user: User | None = None, **values: object) -> AgendaItem:
    """Update an agenda item of a draft meeting. An item moved to another part comes last in it.

    Raises:
        BusinessRuleError: Nothing changes, the meeting is not a draft, or `_check_item()` refuses the item.
    """
    meeting = lock_meeting(item.meeting, MeetingAction.PREPARE)
    row = meeting.items.get(pk=item.pk)
    changes = apply_changes(row, values)
    _check_item(meeting, row, is_new_decision=not {"title", "kind", "regime"}.isdisjoint(changes))
    is_made_public = "audience" in changes and row.audience == AgendaItem.Audience.EVERYONE
    if is_made_public and (members_document := row.documents.exclude(source_meeting=None).first()):
        raise BusinessRuleError(
            f"« {members_document} » est réservé aux membres : "
            "retirez ce document avant de rendre le point public."
        )
    if "regime" in changes:
        row.order = _get_last_order(meeting, row.regime) + 1
    row.save()
    log_meeting_action(meeting, "governance.change_agenda", user, data={"item": row.pk}, changes=changes)
    return row


@transaction.atomic
def remove_item(*, item: AgendaItem, user: User | None = None) -> None:
    """Soft-delete an item of a draft meeting with its documents, and withdraw its resolutions.

    `restore_item()` undoes all of it.

    Raises:
        BusinessRuleError: The agenda can no longer be changed, or the item is already removed.
    """
    meeting = lock_meeting(item.meeting, MeetingAction.PREPARE)
    row = meeting.items.filter(pk=item.pk).first()
    if row is None:
        raise BusinessRuleError("Ce point n’est plus à l’ordre du jour.")
    now = timezone.now()
    row.documents.update(removed_at=now)
    row.resolutions.filter(state=VoteState.PREPARED).update(state=VoteState.WITHDRAWN, updated_at=now)
    row.removed_at = now
    row.save(update_fields=["removed_at"])
    log_meeting_action(meeting, "governance.change_agenda", user, changes={"agenda": [row.title, None]})


@transaction.atomic
def restore_item(*, item: AgendaItem, user: User | None = None) -> AgendaItem:
    """Restore a removed item to its position, with the documents and resolutions removed with it."""
    meeting = lock_meeting(item.meeting, MeetingAction.PREPARE)
    row = AgendaItem.with_removed.get(pk=item.pk)
    if row.removed_at is not None:
        removed_at = row.removed_at
        row.removed_at = None
        AgendaDocument.with_removed.filter(item=row, removed_at=removed_at).update(removed_at=None)
        # The resolutions withdrawn with the item were stamped with the time of its removal.
        withdrawn = row.resolutions.filter(state=VoteState.WITHDRAWN, updated_at=removed_at)
        withdrawn.update(state=VoteState.PREPARED)
        row.save(update_fields=["removed_at"])
        log_meeting_action(meeting, "governance.change_agenda", user, changes={"agenda": [None, row.title]})
    return row


@transaction.atomic
def move_item(*, item: AgendaItem, up: bool, user: User | None = None) -> None:
    """Swap an item with the previous (`up`) or next one in its part of the agenda."""
    meeting = lock_meeting(item.meeting, MeetingAction.PREPARE)
    items = list(meeting.items.filter(regime=item.regime))
    index = next((index for index, row in enumerate(items) if row.pk == item.pk), None)
    if index is None:
        return
    other_index = index - 1 if up else index + 1
    if not 0 <= other_index < len(items):
        return
    items[index], items[other_index] = items[other_index], items[index]
    _renumber_items(items)
    log_meeting_action(meeting, "governance.change_agenda", user, data={"item": item.pk})


def get_item_before_other_business(
    meeting: Meeting, regime: str = DecisionRule.Regime.ORDINARY
) -> AgendaItem | None:
    """Return the item that precedes « Questions diverses » in a part of the agenda, if there is one."""
    pairs = pairwise(meeting.items.filter(regime=regime))
    return next((item for item, following in pairs if following.kind == ItemKind.OTHER_BUSINESS), None)


def get_rule_set_in_force(body: Body, moment: datetime) -> RuleSet:
    """Return the rule set of a body in force on the local day of `moment`.

    Raises:
        BusinessRuleError: There is none.
    """
    day = timezone.localdate(moment)
    rule_set = RuleSet.objects.filter(body=body).in_force(day).first()
    if rule_set is None:
        raise BusinessRuleError(
            f"{body} : aucune règle n’est en vigueur le {day:%d/%m/%Y}. Dans l’onglet « Règles », ouvrez "
            "les siennes et cliquez sur « Fixer la date d’effet »."
        )
    return rule_set


def _check_item(meeting: Meeting, item: AgendaItem, *, is_new_decision: bool) -> None:
    """Refuse a confidential patients' slot, and a new decision at a second meeting.

    A second meeting has a lower quorum or none, so it may only decide what the first one announced.
    """
    if item.kind == ItemKind.PATIENTS and item.is_confidential:
        raise BusinessRuleError(
            "Ce point ne peut pas être confidentiel : le procès-verbal doit indiquer qui a parlé au nom des "
            "patients."
        )
    if meeting.is_second_call and is_new_decision and item.kind in ItemKind.deciding():
        raise BusinessRuleError(
            "Une seconde séance ne peut délibérer que sur l’ordre du jour de la première. Pour une nouvelle "
            "décision, préparez une autre séance."
        )


def _renumber_items(rows: list[AgendaItem]) -> None:
    """Save each item's position in the list as its `order`."""
    for order, item in enumerate(rows, start=1):
        item.order = order
    AgendaItem.objects.bulk_update(rows, ["order"])


def _get_last_order(meeting: Meeting, regime: str) -> int:
    """Return the highest `order` in a part of the agenda, or 0 if the part is empty."""
    return meeting.items.filter(regime=regime).aggregate(last=Max("order"))["last"] or 0
