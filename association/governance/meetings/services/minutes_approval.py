"""The approval of minutes, by a vote of a later meeting or by staff, and their entry in the register.

A vote only dates the approval, which a change of the text or of the result withdraws. The register cannot be
undone, so the minutes enter it once they are also signed, or when staff decide.
"""

from __future__ import annotations

from datetime import date
from functools import partial
from typing import TYPE_CHECKING

from django.core.files.base import ContentFile
from django.db import transaction
from django.db.models import Exists, OuterRef, QuerySet
from django.utils import timezone

from association.governance.meetings.document_kinds import MINUTES
from association.governance.meetings.minutes_document import render_minutes_pdf
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.meeting_state import change_state, log_meeting_action
from association.governance.meetings.services.minutes_distribution import APPROVAL_TITLE_PATTERN
from association.governance.models import AgendaItem, Approval, Ballot, Meeting, Resolution
from association.governance.register.services import add_register_entry
from association.governance.votes.rules.model_resolutions import read_minutes_approval, write_minutes_approval
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.documents.services import add_version, read_document

if TYPE_CHECKING:
    from association.people.models import User

SIGNATURE_SUBJECTS = (Approval.Subject.MINUTES, Approval.Subject.SECRETARY)


def _get_unapproved(meeting: Meeting) -> QuerySet[Meeting]:
    """Return the meetings of the same body whose minutes await approval, oldest first."""
    drafted = Meeting.objects.filter(body=meeting.body_id, state=Meeting.State.DRAFTED)
    return drafted.filter(minutes_approved_on=None).order_by("starts_at")


def get_approval_text(meeting: Meeting) -> str:
    """Return the text by which a meeting approves the earlier minutes that await approval."""
    pending = _get_unapproved(meeting).filter(starts_at__lt=meeting.starts_at)
    return write_minutes_approval([held.day for held in pending])


def get_proposed_text(item: AgendaItem) -> str:
    """Return the text to propose under an item that approves minutes and has no text yet, or ""."""
    is_due = APPROVAL_TITLE_PATTERN.search(item.title) and not item.resolutions.all()
    return get_approval_text(item.meeting) if is_due else ""


def get_minutes_left_by_vote(meeting: Meeting) -> QuerySet[Meeting]:
    """Return the meetings, up to this one, left unapproved by a later one that adopted a text on minutes."""
    votes = Resolution.objects.filter(
        state=Resolution.State.ADOPTED,
        item__title__icontains="verba",
        item__meeting__body=meeting.body_id,
        item__meeting__state__in=Meeting.State.held(),
        item__meeting__starts_at__gt=OuterRef("starts_at"),
    )
    return _get_unapproved(meeting).filter(Exists(votes), starts_at__lte=meeting.starts_at)


def approve_voted_minutes(meeting: Meeting, user: User | None) -> None:
    """Approve the earlier minutes that a meeting voted to approve, unless they have changed since the vote.

    This waits for the end of the meeting, because a vote can be held again. The caller must have locked it.
    """
    ballots = Ballot.objects.filter(
        state=Ballot.State.CLOSED,
        resolution__item__meeting=meeting,
        resolution__state=Resolution.State.ADOPTED,
        resolution__text__icontains="verba",
    )
    for ballot in ballots:
        # The ballots of a consultation, or of a meeting entered afterwards, are created after the real vote.
        voted_at = meeting.ends_at if meeting.is_opened_afterwards else ballot.opened_at
        unchanged = _lock_named_meetings(meeting, ballot.resolution.text).filter(
            minutes_drafted_at__lte=meeting.convened_at if meeting.is_consultation else voted_at
        )
        for held in unchanged.filter(state=Meeting.State.DRAFTED, minutes_approved_on=None):
            _date_approval(held, meeting.day, user)
            register_if_complete(held, user)


def withdraw_voted_approval(resolution: Resolution, user: User | None) -> None:
    """Withdraw the approval of minutes that a resolution gave, now that a corrected count rejects it.

    Raises:
        BusinessRuleError: These minutes are in the register.
    """
    meeting = resolution.item.meeting
    for held in _lock_named_meetings(meeting, resolution.text).filter(minutes_approved_on=meeting.day):
        if held.state == Meeting.State.APPROVED:
            raise BusinessRuleError(
                f"Correction impossible : ce vote a fait entrer le procès-verbal du {french_date(held.day)} "
                "au registre, qui ne se modifie pas. Signalez l’erreur dans le résumé des débats."
            )
        _date_approval(held, None, user)


def _lock_named_meetings(meeting: Meeting, text: str) -> QuerySet[Meeting]:
    """Return the earlier meetings whose minutes a text approves, if it is the proposed sentence.

    A sentence without a date is about the previous meeting.
    """
    earlier = Meeting.objects.filter(
        body=meeting.body_id, state__in=Meeting.State.held(), starts_at__lt=meeting.starts_at
    ).order_by("starts_at")
    days = read_minutes_approval(text, [held.day for held in earlier])
    previous = [held.pk for held in earlier if not held.is_consultation][-1:]
    named = previous if days == [] else [held.pk for held in earlier if held.day in (days or ())]
    return earlier.filter(pk__in=named).select_for_update()


def _date_approval(meeting: Meeting, on: date | None, user: User | None) -> None:
    meeting.minutes_approved_on = on
    meeting.save(update_fields=["minutes_approved_on", "updated_at"])
    log_meeting_action(meeting, "governance.vote_minutes" if on else "governance.withdraw_minutes_vote", user)


def register_if_complete(meeting: Meeting, user: User | None) -> None:
    """Add the minutes of a locked meeting to the register if they are approved and lack no signature."""
    if meeting.minutes_approved_on and not meeting.get_unsigned_subjects():
        enter_in_register(meeting, meeting.minutes_approved_on, user)


def enter_in_register(meeting: Meeting, on: date, user: User | None) -> Meeting:
    """Seal the minutes of a locked meeting.

    A file that was signed or voted on is sealed as it is. Others get the date.
    """
    is_kept = meeting.signed_hash or meeting.minutes_approved_on
    change_state(
        meeting,
        MeetingAction.APPROVE_MINUTES,
        "governance.approve_minutes",
        user=user,
        minutes_approved_on=on,
    )
    if not is_kept:
        replace_minutes_file(meeting, render_minutes_pdf(meeting), meeting.minutes_hash, user=user)
    issue_minutes(meeting)
    add_register_entry(meeting, read_document(MINUTES, meeting), user=user)
    return meeting


def replace_minutes_file(
    meeting: Meeting, content: bytes, text_hash: str, signed_hash: str = "", *, user: User | None
) -> None:
    """Store a new minutes file in place of the pending one. With all its signatures, it is issued.

    Args:
        text_hash: The hash of its text. No earlier vote covers a text that has changed.
        signed_hash: If the new file is signed, the hash of its content.
    """
    if text_hash != meeting.minutes_hash:
        meeting.minutes_hash = text_hash
        meeting.minutes_drafted_at = timezone.now()
        if meeting.minutes_approved_on:
            _date_approval(meeting, None, user)
    _discard_pending_minutes(meeting)
    meeting.signed_hash = signed_hash
    meeting.pending_minutes.save(f"seance-{meeting.pk}.pdf", ContentFile(content))
    if meeting.has_all_signatures:
        issue_minutes(meeting)


def issue_minutes(meeting: Meeting) -> None:
    """Keep the pending file of a locked meeting for good, as its next version. There may be none."""
    if not meeting.pending_minutes:
        return
    with meeting.pending_minutes.storage.open(meeting.pending_minutes.name) as file:
        add_version(kind=MINUTES, record=meeting, content=file.read())
    _discard_pending_minutes(meeting)
    meeting.save(update_fields=["pending_minutes"])


def _discard_pending_minutes(meeting: Meeting) -> None:
    if name := meeting.pending_minutes.name:
        transaction.on_commit(partial(meeting.pending_minutes.storage.delete, name))
    meeting.pending_minutes = ""
