"""Services that e-mail the minutes to the members, and attach them to the meeting that will approve them."""

from __future__ import annotations

import re
from functools import partial
from typing import TYPE_CHECKING
from uuid import uuid4

from django.core.files.base import ContentFile
from django.db import transaction
from django.utils import timezone

from association.governance.meetings.minutes_document import render_minutes_pdf
from association.governance.meetings.services.email_batches import send_emails
from association.governance.meetings.services.meeting_emails import Recipient, get_meeting_recipients
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.models import AgendaDocument, AgendaItem, Approval, Meeting, ReplacedMinutes
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list, french_date
from cms.documents.archives import read_file

if TYPE_CHECKING:
    from association.meetings.emails import NotificationResult
    from association.people.models import User


State = Meeting.State
#: Matches the title of the agenda item under which earlier minutes are approved.
APPROVAL_TITLE_PATTERN = re.compile(r"(approbation|adoption).*\b(proc[eè]s.verba|pv\b)", re.IGNORECASE)
SIGNER_COMPLEMENTS: dict[str, str] = {
    Approval.Subject.MINUTES: "de la présidence",
    Approval.Subject.SECRETARY: "du secrétariat de séance",
}


def get_minutes_recipients(meeting: Meeting) -> list[Recipient]:
    """Return the members who were convened, whether or not they attended. Guests do not get the minutes."""
    members = meeting.participants.on_roll().with_names().filter(is_guest=False).exclude(invited_at=None)
    return get_meeting_recipients(meeting, members)


def check_can_send(meeting: Meeting) -> None:
    """Raise BusinessRuleError unless the minutes are generated and were not sent yet."""
    if not meeting.has_minutes:
        raise BusinessRuleError("Établissez d’abord le procès-verbal.")
    if meeting.minutes_sent_at:
        raise BusinessRuleError("Le procès-verbal a déjà été envoyé.")


def describe_missing_signatures(meeting: Meeting) -> str:
    """Return « Il manque la signature du secrétariat de séance. », or "" if none can still be given."""
    if meeting.state != State.DRAFTED:
        return ""
    signers = [SIGNER_COMPLEMENTS[subject] for subject in meeting.get_unsigned_subjects()]
    return f"Il manque la signature {format_list(signers)}." if signers else ""


@transaction.atomic
def send_minutes(*, meeting: Meeting, reason: str = "", user: User | None = None) -> NotificationResult:
    """E-mail each member, once, a personal link that always opens the latest version of the minutes.

    Args:
        reason: Why the minutes leave although a signature is missing. It goes to the audit log.

    Raises:
        BusinessRuleError: The minutes are not generated yet or were already sent, or they lack a signature
            and no reason is given.
    """
    meeting = lock_meeting(meeting)
    check_can_send(meeting)
    missing_signatures = describe_missing_signatures(meeting)
    if missing_signatures and not reason:
        raise BusinessRuleError(f"{missing_signatures} Attendez-la, ou indiquez le motif de cet envoi.")
    meeting.minutes_sent_at = timezone.now()
    meeting.save(update_fields=["minutes_sent_at", "updated_at"])
    changes = {"reason": [None, reason]} if reason else None
    log_meeting_action(meeting, "governance.send_minutes", user, changes=changes)
    recipients = get_minutes_recipients(meeting)
    return send_emails(meeting, "minutes", recipients, occasion="once", missing_signatures=missing_signatures)


def notify_correction(former: ReplacedMinutes) -> None:
    """Tell the members that a signed version is no longer valid, if the minutes were sent to them."""
    if former.meeting.minutes_sent_at:
        recipients = get_minutes_recipients(former.meeting)
        send_emails(
            former.meeting, "minutes", recipients, occasion=f"v{former.version}", correction=former.statement
        )


def attach_pending_minutes(meeting: Meeting) -> None:
    """Attach to a new meeting the minutes that it will be the first to be able to approve."""
    for held in Meeting.objects.filter(body=meeting.body_id, state=State.DRAFTED).order_by("starts_at"):
        item = _find_approval_item(held)
        if item and item.meeting_id == meeting.pk:
            _attach(held, item)


def attach_to_next_meeting(held: Meeting) -> None:
    """Attach newly generated minutes to the next meeting, or replace the version that it already has.

    The caller must have locked `held`.
    """
    if item := _find_approval_item(held):
        _attach(held, item)


def _find_approval_item(held: Meeting) -> AgendaItem | None:
    """Return the first item that approves minutes among the upcoming meetings of the same body."""
    items = AgendaItem.objects.filter(
        meeting__body=held.body_id,
        meeting__state__in=(State.DRAFT, State.CONVENED),
        meeting__starts_at__gt=held.starts_at,
    ).order_by("meeting__starts_at", "order")
    return next((item for item in items if APPROVAL_TITLE_PATTERN.search(item.title)), None)


def _attach(held: Meeting, item: AgendaItem) -> None:
    """Copy the minutes into a document of the item, marked as a draft until every signer has signed.

    A document that staff removed stays removed. A public item gets none, because guests would read it.
    Minutes that a vote has already approved are not attached.
    """
    if item.audience == AgendaItem.Audience.EVERYONE or held.minutes_approved_on:
        return
    if held.has_all_signatures and held.minutes:
        try:
            content = ContentFile(read_file(held.minutes))
        except FileNotFoundError:
            return
    else:
        content = ContentFile(render_minutes_pdf(held, draft=True))
    document = AgendaDocument.with_removed.filter(item=item, source_meeting=held).first() or AgendaDocument(
        item=item, source_meeting=held, title=f"Procès-verbal du {french_date(held.day)}"
    )
    if document.file:
        transaction.on_commit(partial(document.file.storage.delete, document.file.name))
    document.file.save(f"{uuid4().hex}.pdf", content)
