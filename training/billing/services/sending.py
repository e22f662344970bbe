"""Sending billing documents by e-mail, as PDF attachments."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.membership.representatives.services import Recipient, get_organisation_recipient
from cms.core.errors import BusinessRuleError
from cms.core.french import euros
from cms.mail.services import AttachmentFile, queue_email
from training.billing.documents import render_billing_pdf

if TYPE_CHECKING:
    from association.people.models import User
    from cms.mail.models import Message
    from training.billing.models import Paper


def recipient_for(paper: Paper) -> Recipient | None:
    """Return a document's recipient: the address entered for the payer, else the one on file, or None."""
    if paper.email:
        return Recipient(paper.email, "", paper.organisation or paper.person)
    return _get_recipient_on_file(paper)


def _get_recipient_on_file(paper: Paper) -> Recipient | None:
    if paper.person:
        address = paper.person.preferred_email
        return Recipient(address, paper.person.formal_name, paper.person) if address else None
    return paper.organisation and get_organisation_recipient(paper.organisation)


def send(*, paper: Paper) -> Message | None:
    """Queue an e-mail with the document attached as a PDF. Return None if there is no recipient."""
    recipient = recipient_for(paper)
    if recipient is None:
        return None
    return queue_email(
        kind="billing.paper",
        to=recipient.address,
        template="billing/paper",
        context={
            "paper": paper,
            "title": paper.content["course"]["title"],
            "total": euros(paper.total),
            "name": recipient.name,
        },
        recipient=recipient.record,
        about=paper,
        attachments=[
            AttachmentFile(f"{paper.full_number}.pdf", "application/pdf", render_billing_pdf(paper))
        ],
        reply_to=paper.session.course.contact_email,
    )


def send_again(*, paper: Paper, user: User | None = None) -> None:
    """Send a document again, as a reminder.

    Raises:
        BusinessRuleError: No e-mail address is known for the payer.
    """
    if send(paper=paper) is None:
        raise BusinessRuleError(
            "Aucune adresse e-mail n’est enregistrée : imprimez le document et envoyez-le par courrier."
        )


def notify_agreement_recorded(*, paper: Paper, by: str) -> None:
    """Notify the payer that staff recorded their acceptance of a document.

    The e-mail goes to the document's recipient, and also to the payer's address on file if it differs.

    Args:
        by: The name of the person who accepted.
    """
    recipients = filter(None, (recipient_for(paper), _get_recipient_on_file(paper)))
    for recipient in {candidate.address: candidate for candidate in recipients}.values():
        queue_email(
            kind="billing.agreement_noted",
            to=recipient.address,
            template="billing/agreement_noted",
            context={
                "paper": paper,
                "by": by,
                "title": paper.content["course"]["title"],
                "total": euros(paper.total),
            },
            recipient=recipient.record,
            reply_to=paper.session.course.contact_email,
        )
