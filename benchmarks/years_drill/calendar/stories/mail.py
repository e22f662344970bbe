"""E-mails that the mail server refuses, delays or loses, and a newsletter whose sending is paused."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from datetime import timedelta

from association.membership.models import Membership
from benchmarks.years_drill.calendar.network import get_representatives
from benchmarks.years_drill.calendar.newsletters import get_recipient_keys, write_issue
from benchmarks.years_drill.calendar.steps import hand_over
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.pages import url
from cms.backoffice.roles import Role
from cms.mail.models import Message
from cms.mail.transports import ConnectionInterruptedError, MessageRefusedError, RecipientRefusedError
from newsletter.issues.models import IssuePage
from newsletter.sending.models import Campaign


def _get_addresses() -> list[str]:
    return [person.preferred_email for person in get_representatives()]


def lose_emails(drill: Drill) -> None:
    """Write to the members while the mail server misbehaves, and leave the failed e-mails to the staff."""
    since = drill.now
    secretary = drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    mishaps = [
        RecipientRefusedError(552, "5.2.2 Mailbox full"),
        MessageRefusedError(451, "4.3.0 Try again later"),
        ConnectionInterruptedError("timed out", after_content=True),
    ] * 2
    members = list(Membership.objects.active().order_by("pk").values_list("organisation", flat=True))
    page = secretary.submit(url("organisation:write", selected=members), button="Envoyer")
    if not page.has_acted:
        secretary.submit(page, button="Envoyer")
    with _misbehaving(drill, dict(zip(_get_addresses(), mishaps, strict=False))):
        for _ in range(3):  # The sender stops at each interruption.
            drill.send_mail()
    failed = Message.objects.filter(created_at__gte=since).exclude(state="sent").order_by("pk")
    hand_over(drill, *(url("message:inspect", message) for message in failed[:3]), url("message:index"))


def interrupt_issue(drill: Drill) -> None:
    """Pause an issue and resume it. One e-mail is then left uncertain. Its copy is scheduled for later."""
    manager = drill.as_role(Role.NEWSLETTER_MANAGER)
    campaign = _send(drill, write_issue(drill))
    lost = ConnectionInterruptedError("timed out", after_content=True)
    with _misbehaving(drill, dict.fromkeys(_get_addresses()[-2:], lost)):
        manager.submit(url("campaign:pause", campaign))
        manager.submit(url("campaign:reprendre", campaign))
        drill.wait(timedelta(minutes=15))
        drill.wait(timedelta(minutes=15))
    hand_over(drill, url("wagtailadmin_pages:edit", campaign.issue))
    title = drill.values.title()
    editor = manager.submit(url("issue_duplicate", campaign.issue), {"title": title, "keeps_featured": True})
    manager.submit(editor, {"preheader": "Ce qui reste"}, button="Enregistrer le brouillon")
    later = _send(
        drill, IssuePage.objects.get(title=title), scheduled_at=f"{drill.today + timedelta(days=2)}T10:00"
    )
    hand_over(drill, url("wagtailadmin_pages:edit", later.issue))


def _send(drill: Drill, issue: IssuePage, **query: str) -> Campaign:
    path = url("issue_send", issue, recipients=get_recipient_keys(), **query)
    drill.as_role(Role.NEWSLETTER_MANAGER).submit(path)
    return Campaign.objects.filter(issue=issue).latest("pk")


@contextmanager
def _misbehaving(drill: Drill, mishaps: Mapping[str, Exception]) -> Iterator[None]:
    drill.background.mishaps.update(mishaps)
    try:
        yield
    finally:
        drill.background.mishaps.clear()
