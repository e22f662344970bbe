"""Nobody gets an e-mail twice, or a newsletter that they left, and each link works or says why not."""

import re
from collections import defaultdict
from datetime import timedelta
from urllib.parse import urlsplit

from django.urls import Resolver404, resolve

from benchmarks.years_drill.background import Mail
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.kinds import SUPERUSER
from benchmarks.years_drill.memory import get_memory
from benchmarks.years_drill.pages import Page
from cms.core.models import AuditEntry
from newsletter.audiences.models import SubscriptionPreference

#: The same text may come again after this long, as a weekly reminder does.
REPEAT_INTERVAL = timedelta(days=6)
#: An e-mail that follows an action this closely was asked for by it.
SENDING_DELAY = timedelta(minutes=10)
#: Each month, this many links of each kind are opened among the new ones, and among the older ones.
NEW_LINK_COUNT, OLD_LINK_COUNT = 2, 1


def get_list_id(mail: Mail) -> str:
    """Return the identifier of the newsletter that an e-mail is an issue of, or ""."""
    match = re.search(r"<(.+)>", str(mail.message["List-Id"] or ""))
    return match[1] if match else ""


def _take_new_mail(drill: Drill, reader: str) -> list[Mail]:
    """Return the e-mails that this check has not seen yet."""
    start, drill.notes[reader] = drill.notes.get(reader, 0), len(drill.mailbox)
    return drill.mailbox[start:]


def check_duplicates(drill: Drill) -> None:
    """Report a message that reaches an address twice, or another one that says the same for no reason."""
    last: dict[tuple[str, ...], Mail] = drill.notes.setdefault("last mail", {})
    for mail in _take_new_mail(drill, "mail compared"):
        identity = (mail.to, str(mail.message["Message-ID"]))
        # Each copy of a newsletter has links of its own.
        content = (mail.to, mail.subject, get_list_id(mail) or mail.text)
        former = last.get(identity) or last.get(content)
        if former and (identity in last or not _is_repeated_on_purpose(former, mail)):
            detail = f"{mail.to} got « {mail.subject} » at {former.sent_at} and at {mail.sent_at}."
            drill.report("e-mail sent twice", detail)
        last[identity] = last[content] = mail


def _is_repeated_on_purpose(former: Mail, mail: Mail) -> bool:
    """Return whether an e-mail with the text of an earlier one is a later reminder, or was just asked for."""
    since = max(former.sent_at, mail.sent_at - SENDING_DELAY)
    actions = AuditEntry.objects.filter(timestamp__gt=since, timestamp__lte=mail.sent_at).exclude(user=None)
    return not get_list_id(mail) and (mail.sent_at - former.sent_at >= REPEAT_INTERVAL or actions.exists())


def check_opt_outs(drill: Drill) -> None:
    """Report an issue sent to a reader who left its newsletter, unless they have subscribed again."""
    for mail in _take_new_mail(drill, "mail checked for opt-outs"):
        for email, list_id, left_at in get_memory(drill).opt_outs:
            if mail.to == email and mail.sent_at > left_at and get_list_id(mail) == list_id:
                again = SubscriptionPreference.objects.filter(is_subscribed=True, at__gt=left_at)
                if not (again.filter(person__emails__address=email) or again.filter(contact__address=email)):
                    detail = f"{email} left at {left_at}, and got « {mail.subject} » at {mail.sent_at}."
                    drill.report("newsletter after opting out", detail)


def _get_link_kind(link: str) -> str:
    try:
        return resolve(urlsplit(link).path).view_name
    except Resolver404:
        return "unknown"


def check_links(drill: Drill) -> None:
    """Open some links of each kind, new and old, and report those that fail without saying why."""
    old: dict[str, list[str]] = drill.notes.setdefault("links", {})
    new: dict[str, list[str]] = defaultdict(list)
    for link in dict.fromkeys(link for mail in _take_new_mail(drill, "mail followed") for link in mail.links):
        new[_get_link_kind(link)].append(link)
    for kind in sorted({*old, *new}):
        for links, count in ((new[kind], NEW_LINK_COUNT), (old.get(kind, []), OLD_LINK_COUNT)):
            for link in drill.random.sample(links, min(count, len(links))):
                if _fails_without_reason(drill, link):
                    drill.report(f"link fails without saying why: {kind}", link)
        old.setdefault(kind, []).extend(new[kind])


def _fails_without_reason(drill: Drill, link: str) -> bool:
    """Return whether a link gets an error page that says no more than that of a URL which never existed."""
    root = "/admin/" if link.startswith("/admin/") else "/"
    reader = drill.visitor() if root == "/" else drill.as_role(SUPERUSER)
    page = reader.get(link)
    return page.status >= 400 and _get_heading(page) in ("", _get_heading(reader.get(f"{root}nulle-part/")))


def _get_heading(page: Page) -> str:
    return page.tree.xpath("normalize-space(//h1)")
