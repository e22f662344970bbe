"""The service that sends a test e-mail of a draft."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from cms.core.french import spell_out_greeting
from cms.mail.services import queue_raw_email
from newsletter.issues.email import personalize_with_sample, render_issue_email

if TYPE_CHECKING:
    from association.people.models import User
    from newsletter.issues.models import IssuePage


def send_test_issue(*, issue: IssuePage, user: User, to: Iterable[str]) -> None:
    """Queue a test e-mail of an issue for each address. The user's own copy greets them by name."""
    content = render_issue_email(issue)
    name = user.get_full_name()
    for address in to:
        values = {}
        if address == user.email and name:
            values = {"salutation": spell_out_greeting(f"Bonjour {name},"), "nom": name}
        personalized = personalize_with_sample(content, values)
        queue_raw_email(
            kind="sending.trial",
            to=address,
            subject=f"[Test] {personalized.subject}",
            text=personalized.text,
            html=personalized.html,
            reply_to=issue.newsletter.reply_to,
        )
