"""The minutes of a meeting: notes, PDF and approval."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from dataclasses import asdict
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import prefetch_related_objects
from django.utils import timezone

from association.governance.meetings.minutes_document import build_minutes, render_minutes_pdf
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.meeting_state import (
    change_state,
    check_action_allowed,
    lock_meeting,
    log_meeting_action,
)
from association.governance.meetings.services.minutes_approval import (
    enter_in_register,
    issue_minutes,
    register_if_complete,
    replace_minutes_file,
)
from association.governance.meetings.services.minutes_distribution import (
    attach_to_next_meeting,
    notify_correction,
)
from association.governance.meetings.services.officers import get_chair_names
from association.governance.meetings.services.opening_and_closing import save_item_notes
from association.governance.models import Meeting
from association.people.models import Person, User
from association.records.names import normalize_for_search
from cms.core.errors import BusinessRuleError, check_length
from cms.core.french import format_list
from cms.documents.archives import read_file

if TYPE_CHECKING:
    from django.core.files import File


def hash_notes(text: str) -> str:
    """Return a short hash of a text, which names the version that somebody approves."""
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def get_minutes_hash(meeting: Meeting) -> str:
    """Return a hash of the current content of the minutes: notes, names and results, but no signature."""
    prefetch_related_objects([meeting], "officers")
    return hash_notes(repr(build_minutes(meeting)))


def has_outdated_signature(meeting: Meeting) -> bool:
    """Return whether generating the minutes again would give another text than the one that was signed."""
    return bool(meeting.signed_hash) and meeting.signed_hash != get_minutes_hash(meeting)


def check_minutes_unsigned(meeting: Meeting) -> None:
    """Raise BusinessRuleError unless the minutes are generated, and neither signed nor approved."""
    check_action_allowed(meeting, MeetingAction.APPROVE_MINUTES)
    if meeting.signed_hash:
        raise BusinessRuleError("Le procès-verbal est déjà signé.")


def check_takes_notes(meeting: Meeting) -> None:
    """Raise BusinessRuleError unless the meeting had debates, and its minutes can still change."""
    check_action_allowed(meeting, MeetingAction.COUNT)
    if meeting.without_quorum:
        raise BusinessRuleError("Faute de quorum, cette séance n’a pas de débats à résumer.")


@transaction.atomic
def save_minutes_notes(
    *,
    meeting: Meeting,
    notes: Mapping[int, str],
    chair: str,
    secretary: str,
    user: User | None = None,
) -> Meeting:
    """Save the notes on the agenda items of an open or closed meeting, and the names of the signers.

    Minutes that were already drafted are generated again.

    Args:
        notes: The text of each item, by its ID.

    Raises:
        BusinessRuleError: `check_takes_notes()` refuses, or a signer was absent.
    """
    meeting = lock_meeting(meeting)
    check_takes_notes(meeting)
    items = {item.pk: item for item in meeting.items.all()}
    changed = {items[pk]: text for pk, text in notes.items() if items[pk].notes != text.strip()}
    for item, text in changed.items():
        save_item_notes(item=item, notes=text, user=user)
    signers = {"chair": check_length(chair, 150), "secretary": check_length(secretary, 150)}
    former = asdict(meeting.get_signers())
    signer_changes = {role: [former[role], name] for role, name in signers.items() if name != former[role]}
    _check_signers(meeting, {role: name for role, (_, name) in signer_changes.items() if name})
    if signer_changes:
        Meeting.objects.filter(pk=meeting.pk).update(**{name: signers[name] for name in signer_changes})
        log_meeting_action(meeting, "governance.change_meeting", user, changes=signer_changes)
    if meeting.state == Meeting.State.DRAFTED and (changed or signer_changes):
        parts = [f"du point « {item} »" for item in changed]
        if signer_changes:
            parts.append("des signataires")
        return draft_minutes(meeting=meeting, reason=f"modification {format_list(parts)}", user=user)
    return lock_meeting(meeting)


@transaction.atomic
def draft_minutes(*, meeting: Meeting, reason: str = "", user: User | None = None) -> Meeting:
    """Generate, or regenerate, the PDF minutes of a closed meeting or its record of non-quorum.

    They are attached to the next meeting. A signed file is never written again: if the text differs, that
    file is kept, a new version is to be signed, and the members who received the minutes are told.

    Args:
        reason: What was just corrected, if anything. The new version of signed minutes prints it, with
            those of the other corrections made before it is signed.

    Raises:
        BusinessRuleError: The meeting is not closed, or its minutes are approved.
    """
    meeting = lock_meeting(meeting, MeetingAction.DRAFT_MINUTES)
    signers = meeting.get_signers()
    meeting.chair = signers.chair
    meeting.secretary = signers.secretary
    if has_outdated_signature(meeting):
        _start_new_version(meeting, reason or "mise à jour des noms ou de la présentation", user)
    elif meeting.signed_hash:
        return meeting
    elif (former := meeting.replaced_minutes.last()) and reason not in former.reason:
        former.reason += f" ; {reason}"
        former.save(update_fields=["reason"])
    replace_minutes_file(meeting, render_minutes_pdf(meeting), get_minutes_hash(meeting), user=user)
    attach_to_next_meeting(meeting)
    return change_state(
        meeting,
        MeetingAction.DRAFT_MINUTES,
        "governance.draft_minutes",
        user=user,
        chair=meeting.chair,
        secretary=meeting.secretary,
    )


@transaction.atomic
def attach_signed_minutes(*, meeting: Meeting, signed: File, user: User | None = None) -> Meeting:
    """Make the scan of minutes signed on paper their file. Signatures asked or given online do not cover it.

    If another file was signed, this one is a new version. Minutes that a vote approved enter the register.

    Raises:
        BusinessRuleError: The minutes are not generated, or are approved.
    """
    meeting = lock_meeting(meeting, MeetingAction.APPROVE_MINUTES)
    signed.seek(0)
    content = signed.read()
    if meeting.signed_hash:
        if meeting.minutes and read_file(meeting.minutes) == content:  # The form was sent twice.
            return meeting
        _start_new_version(meeting, "remplacement par un exemplaire signé sur papier", user)
    meeting.approvals.exclude(subject="agenda").delete()
    current = get_minutes_hash(meeting)
    # A first scan is that of the generated file, even if a name has changed since.
    replace_minutes_file(
        meeting, content, current if meeting.signed_hash else meeting.minutes_hash, current, user=user
    )
    attach_to_next_meeting(meeting)
    log_meeting_action(meeting, "governance.attach_signed_minutes", user)
    register_if_complete(meeting, user)
    return meeting


@transaction.atomic
def approve_minutes(
    *,
    meeting: Meeting,
    on: date,
    content_hash: str | None = None,
    user: User | None = None,
) -> Meeting:
    """Record the approval of the minutes and add them to the register, which freezes the meeting.

    Args:
        content_hash: The `get_minutes_hash()` of the meeting when the user last displayed it.

    Raises:
        BusinessRuleError: `on` is before the meeting or in the future, or the minutes have changed since
            `content_hash`.
    """
    meeting = lock_meeting(meeting, MeetingAction.APPROVE_MINUTES)
    if content_hash is not None and content_hash != get_minutes_hash(meeting):
        raise BusinessRuleError(
            "Le procès-verbal vient d’être modifié : générez-le à nouveau, relisez-le, puis rouvrez cette "
            "page."
        )
    if not meeting.day <= on <= timezone.localdate():
        raise BusinessRuleError(
            "La date d’approbation ne peut être ni antérieure à la séance ni dans le futur."
        )
    return enter_in_register(meeting, on, user)


def _start_new_version(meeting: Meeting, reason: str, user: User | None) -> None:
    """Archive the signed file, whose signatures cover no other, and tell the members who received it."""
    meeting.approvals.exclude(subject="agenda").exclude(approved_at=None).delete()
    issue_minutes(meeting)
    notify_correction(meeting.replaced_minutes.create(version=meeting.minutes_version, reason=reason))
    meeting.minutes_version += 1
    log_meeting_action(meeting, "governance.withdraw_signature", user)


def _check_signers(meeting: Meeting, names: dict[str, str]) -> None:
    """Refuse a chair who did not attend, and a secretary who was convened and did not attend.

    Args:
        names: The new name of the "chair", the "secretary" or both. The secretary may be an employee.
    """
    if "chair" in names and names["chair"] not in get_chair_names(meeting):
        raise BusinessRuleError("Choisissez la présidence de séance parmi les personnes présentes.")
    if "secretary" in names:
        convened = Person.objects.filter(convocations__meeting=meeting)
        for person in convened.exclude(meeting_presences__participant__meeting=meeting):
            if normalize_for_search(names["secretary"]) in (
                normalize_for_search(str(person)),
                normalize_for_search(person.formal_name),
            ):
                raise BusinessRuleError(
                    f"{person} n’a pas assisté à cette séance et ne peut pas signer son procès-verbal."
                )
