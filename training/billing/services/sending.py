"""Sending quotes and agreements by e-mail, as PDF attachments, and notifying payers of changes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from association.people.recipients import Recipient, get_billing_recipient
from cms.core.errors import BusinessRuleError
from cms.core.french import euros
from cms.documents.services import store_document
from cms.mail.services import AttachmentFile, queue_email
from training.billing.content import get_session_details
from training.billing.document_kinds import QUOTE_OR_AGREEMENT
from training.billing.models import Fee
from training.billing.services.payers import Payer, get_session_payers
from training.registration.services.seats import lock_session

if TYPE_CHECKING:
    from association.people.models import User
    from cms.mail.models import Message
    from training.billing.models import BillingDocument
    from training.catalogue.models import CourseSession


def recipient_for(document: BillingDocument | Payer) -> Recipient | None:
    """Return a document's recipient: the address entered for the payer, else the one on file, or None."""
    return get_billing_recipient(document.organisation, document.person, document.email)


def send_document(*, document: BillingDocument) -> Message | None:
    """Queue an e-mail with the document attached as a PDF. Return None if there is no recipient."""
    recipient = recipient_for(document)
    if recipient is None:
        return None
    stored = store_document(kind=QUOTE_OR_AGREEMENT, record=document)
    return queue_email(
        kind="billing.paper",
        to=recipient.address,
        template="training/billing/emails/document.html",
        context={
            "document": document,
            "title": document.content["course"]["title"],
            "total": euros(document.total),
            "name": recipient.name,
            "has_espace": document.person.user_id if document.person else not document.email,
        },
        recipient=recipient.record,
        related_record=document,
        attachments=[AttachmentFile(f"{document.number}.pdf", "application/pdf", stored.read())],
        reply_to=document.session.course.contact_email,
    )


def check_in_force(document: BillingDocument) -> None:
    """Raise BusinessRuleError if the document is replaced or its session is cancelled."""
    if reason := document.closing_reason:
        raise BusinessRuleError(f"« {document} » n’est plus valable : {reason.lower()}.")


def send_again(*, document: BillingDocument, user: User | None = None) -> None:
    """Send a document again, as a reminder.

    Raises:
        BusinessRuleError: The document is no longer in force, or no e-mail address is known for the payer.
    """
    check_in_force(document)
    if send_document(document=document) is None:
        raise BusinessRuleError(
            "Aucune adresse e-mail n’est enregistrée : imprimez le document et envoyez-le par courrier."
        )


def notify_agreement_recorded(*, document: BillingDocument, by: str) -> None:
    """Notify the payer that staff recorded their acceptance of a document.

    The e-mail goes to the document's recipient, and also to the payer's address on file if it differs.

    Args:
        by: The name of the person who accepted.
    """
    addressee = recipient_for(document)
    on_file = get_billing_recipient(document.organisation, document.person)
    recipients_by_address = {recipient.address: recipient for recipient in (addressee, on_file) if recipient}
    for recipient in recipients_by_address.values():
        queue_email(
            kind="billing.agreement_noted",
            to=recipient.address,
            template="training/billing/emails/agreement_noted.html",
            context={
                "document": document,
                "by": by,
                "title": document.content["course"]["title"],
                "total": euros(document.total),
            },
            recipient=recipient.record,
            reply_to=document.session.course.contact_email,
        )


@transaction.atomic
def notify_payers(*, session: CourseSession) -> set[str]:
    """Notify the payers who have a document that a session has moved or is cancelled. Return the addresses.

    Each address gets one e-mail per change. People who pay for themselves are notified as participants. Call
    it before cancelling the registrations, after which the session has no payers.
    """
    announced = Fee.objects.filter(registration__session=session).exclude(announced_session={})
    if not announced.exists():
        return set()
    session = lock_session(session.pk)
    details = {} if session.cancelled_on else get_session_details(session)
    stale = announced.exclude(announced_session=details).in_bulk()
    addresses = set()
    payers = get_session_payers(session) if stale else []
    for payer in payers:
        before = next((fee.announced_session for fee in payer.fees if fee.pk in stale), details)
        if payer.person or before == details:
            continue
        recipient = recipient_for(payer)
        if recipient and recipient.address not in addresses:
            addresses.add(recipient.address)
            queue_email(
                kind="billing.session_changed",
                to=recipient.address,
                template="training/billing/emails/session_changed.html",
                context={
                    "session": session,
                    "title": session.course.public_title(),
                    "before": before,
                    "after": details,
                    "payer": payer,
                },
                recipient=recipient.record,
                reply_to=session.course.contact_email,
            )
    announced.filter(pk__in=stale).update(announced_session=details)
    return addresses
