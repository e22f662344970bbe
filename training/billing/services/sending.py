"""Sending quotes and agreements by e-mail, as PDF attachments."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.people.recipients import Recipient, get_billing_recipient
from cms.core.errors import BusinessRuleError
from cms.core.french import euros
from cms.mail.services import AttachmentFile, queue_email
from training.billing.documents import render_billing_pdf

if TYPE_CHECKING:
    from association.people.models import User
    from cms.mail.models import Message
    from training.billing.models import BillingDocument


def recipient_for(document: BillingDocument) -> Recipient | None:
    """Return a document's recipient: the address entered for the payer, else the one on file, or None."""
    return get_billing_recipient(document.organisation, document.person, document.email)


def send_document(*, document: BillingDocument) -> Message | None:
    """Queue an e-mail with the document attached as a PDF. Return None if there is no recipient."""
    recipient = recipient_for(document)
    if recipient is None:
        return None
    return queue_email(
        kind="billing.paper",
        to=recipient.address,
        template="training/billing/emails/document.html",
        context={
            "document": document,
            "title": document.content["course"]["title"],
            "total": euros(document.total),
            "name": recipient.name,
        },
        recipient=recipient.record,
        related_record=document,
        attachments=[
            AttachmentFile(f"{document.number}.pdf", "application/pdf", render_billing_pdf(document))
        ],
        reply_to=document.session.course.contact_email,
    )


def send_again(*, document: BillingDocument, user: User | None = None) -> None:
    """Send a document again, as a reminder.

    Raises:
        BusinessRuleError: No e-mail address is known for the payer.
    """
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
    recipients = filter(
        None, (recipient_for(document), get_billing_recipient(document.organisation, document.person))
    )
    for recipient in {candidate.address: candidate for candidate in recipients}.values():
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
