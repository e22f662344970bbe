"""Services that send a test e-mail of a draft, or an exact copy of one recipient's e-mail."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from django.conf import settings

from cms.core.errors import BusinessRuleError
from cms.mail.services import queue_raw_email
from cms.mail.transports import (
    ConnectionInterruptedError,
    MessageRefusedError,
    ServerUnreachableError,
    make_transport,
    require_envelope_address,
)
from newsletter.issues.email import personalize_with_sample, render_issue_email
from newsletter.sending.mail_queue import LocalMailbox
from newsletter.sending.mime import get_composer

if TYPE_CHECKING:
    from association.people.models import User
    from newsletter.issues.models import IssuePage
    from newsletter.sending.models import Delivery


def send_test_issue(*, issue: IssuePage, user: User, to: Iterable[str]) -> None:
    """Queue a test e-mail of an issue for each address. The user's own copy greets them by name."""
    content, name = render_issue_email(issue), user.get_full_name()
    for address in to:
        is_own_address = address == user.email and name
        personalized = personalize_with_sample(
            content, {"salutation": f"Bonjour {name},", "nom": name} if is_own_address else {}
        )
        queue_raw_email(
            kind="sending.trial",
            to=address,
            subject=f"[Test] {personalized.subject}",
            text=personalized.text,
            html=personalized.html,
            reply_to=issue.newsletter.reply_to,
        )


def send_copy(*, delivery: Delivery, to: str) -> None:
    """Send an exact copy of a delivery's e-mail at once, without its personal links and bounce tracking.

    Raises:
        BusinessRuleError: The mail server did not accept it.
    """
    composer = get_composer(delivery.campaign_id)
    smtp = make_transport(local=LocalMailbox)
    try:
        smtp.send_mail_from(require_envelope_address(settings.NEWSLETTER_BOUNCE_ADDRESS))
        smtp.read_mail_from_reply()
        smtp.send_rcpt_to(require_envelope_address(to))
        smtp.read_rcpt_to_reply()
        smtp.send_data_command()
        smtp.send(composer.message(delivery, require_envelope_address(delivery.address), copy=True))
        smtp.send_final_dot()
        smtp.read_final_reply()
    except (ServerUnreachableError, MessageRefusedError, ConnectionInterruptedError) as error:
        raise BusinessRuleError(
            "Le serveur d’envoi n’a pas accepté cet e-mail : réessayez dans un moment."
        ) from error
    finally:
        smtp.close()
