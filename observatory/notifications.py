"""E-mail notifications to the observatory managers."""

from pathlib import PurePath

from association.people.services.staff_recipients import get_staff_emails
from cms.backoffice.roles import Role
from cms.mail.services import queue_email


def notify_observatory_team(template: str, context: dict, *, key: str | int, also: str = "") -> None:
    """Send an e-mail to each observatory manager. Its kind is named after the template's file.

    Args:
        key: The idempotency key. Each recipient gets one e-mail per template and key.
        also: The e-mail address of an additional recipient.
    """
    kind = f"observatory.{PurePath(template).stem}"
    team = get_staff_emails(groups__name=Role.OBSERVATORY_MANAGER.label)
    for email in {team_email.lower() for team_email in (*team, also) if team_email}:
        queue_email(
            kind=kind,
            to=email,
            template=template,
            context=context,
            key=f"{kind}:{key}:{email}",
        )
