"""Nobody gets an e-mail twice, or a newsletter that they left, and each link works or says why not."""

import html
import re
from bisect import bisect_right
from collections import defaultdict
from datetime import datetime, timedelta
from urllib.parse import urlsplit

from django.core import signing
from django.urls import Resolver404, resolve
from django.utils.translation import gettext
from wagtail.models import PageLogEntry

from association.correspondence.models import Correspondence
from association.people.models import User
from association.people.services.staff import get_expired_role_groups
from benchmarks.years_drill.background import Mail
from benchmarks.years_drill.browser import PASSWORD
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.kinds import SUPERUSER
from benchmarks.years_drill.memory import get_memory
from benchmarks.years_drill.pages import Page, contains
from cms.mail.models import Message, MessageEvent, get_reference
from knowledge.models import GuidelinePage, GuidelineVersion
from newsletter.audiences.models import SubscriptionPreference

#: The same text may come again after this long, as a weekly reminder does.
REPEAT_INTERVAL = timedelta(days=6)
#: A task that runs this soon after a form was queued by it.
SENDING_DELAY = timedelta(minutes=10)
#: Each month, this many links of each kind are opened among the new ones, and among the older ones.
NEW_LINK_COUNT = 2
OLD_LINK_COUNT = 1
#: What Django signs: a value, perhaps a time, and a signature.
SIGNED_TOKEN = re.compile(r"(?<=[/=])([\w.-]+):(?:\w+:)?[\w-]{43}")
#: The views behind the personal links with which a member votes or signs.
REPRESENTATIVES_LINKS = (
    "governance_convocation",
    "governance_link_vote",
    "governance_approval",
    "sign_texts",
)
#: What the subject says when a followed page has a new version.
NEW_VERSION = "ce qui a changé"


def get_list_id(mail: Mail) -> str:
    """Return the identifier of the newsletter that an e-mail is an issue of, or ""."""
    match = re.search(r"<(.+)>", str(mail.message["List-Id"] or ""))
    return match[1] if match else ""


def _take_new_mail(drill: Drill, reader: str) -> list[Mail]:
    """Return the e-mails that this check has not seen yet."""
    start = drill.notes.get(reader, 0)
    drill.notes[reader] = len(drill.mailbox)
    return drill.mailbox[start:]


def check_duplicates(drill: Drill) -> None:
    """Report a message that reaches an address twice, or another one that says the same for no reason."""
    last: dict[tuple[str, ...], Mail] = drill.notes.setdefault("last mail", {})
    for mail in _take_new_mail(drill, "mail compared"):
        identity = (mail.to, str(mail.message["Message-ID"]))
        # Each copy of a newsletter has links of its own.
        text = re.sub(r"http\S+", "", mail.text) if get_list_id(mail) else mail.text
        content = (mail.to, mail.subject, SIGNED_TOKEN.sub(_mask_token, text))
        former = last.get(identity) or last.get(content)
        if former and not _is_repeated_on_purpose(drill, former, mail):
            detail = f"{mail.to} got « {mail.subject} » at {former.sent_at} and at {mail.sent_at}."
            drill.report("e-mail sent twice", detail)
        last[identity] = last[content] = mail


def _mask_token(token: re.Match[str]) -> str:
    """Return the record that a personal link opens, or "" for another token.

    Whoever sits for two members rightly gets two convocations, which differ only by that record.
    """
    try:
        payload = signing.JSONSerializer().loads(signing.b64_decode(token[1].encode()))
    except ValueError:
        return ""
    return str(payload[0]) if isinstance(payload, list) else ""


def _is_repeated_on_purpose(drill: Drill, former: Mail, mail: Mail) -> bool:
    """Return whether a repeat is a later reminder, or is what somebody asked for with another form."""
    message_id = str(mail.message["Message-ID"])
    if message_id == str(former.message["Message-ID"]):
        resendings = MessageEvent.objects.filter(message__message_id=message_id, kind="resent")
        return resendings.filter(created_at__range=(former.sent_at, mail.sent_at)).exists()
    if get_list_id(mail):
        return False
    is_later = mail.sent_at - former.sent_at >= REPEAT_INTERVAL
    return is_later or _find_request(drill, mail) not in (None, _find_request(drill, former))


def _find_request(drill: Drill, mail: Mail) -> datetime | None:
    """Return when the form was sent that queued an e-mail, by itself or through a task, or None."""
    message = Message.objects.filter(message_id=str(mail.message["Message-ID"])).first()
    queued_at = message.created_at if message else mail.sent_at
    if not (count := bisect_right(drill.posted_at, queued_at)):
        return None
    posted_at = drill.posted_at[count - 1]
    # Tasks run at the same instant as the sender, and periodic jobs a second earlier.
    is_by_task = queued_at == mail.sent_at and queued_at - posted_at <= SENDING_DELAY
    return posted_at if queued_at == posted_at or is_by_task else None


def check_opt_outs(drill: Drill) -> None:
    """Report an issue sent to a reader who left its newsletter, unless they have subscribed again."""
    for mail in _take_new_mail(drill, "mail checked for opt-outs"):
        for email, list_id, left_at in get_memory(drill).opt_outs:
            if mail.to == email and mail.sent_at > left_at and get_list_id(mail) == list_id:
                again = SubscriptionPreference.objects.filter(is_subscribed=True, at__gt=left_at)
                if not (again.filter(person__emails__address=email) or again.filter(contact__address=email)):
                    detail = f"{email} left at {left_at}, and got « {mail.subject} » at {mail.sent_at}."
                    drill.report("newsletter after opting out", detail)


def check_copies(drill: Drill) -> None:
    """Report a link that votes or signs in the mailbox of a member's correspondent."""
    for mail in _take_new_mail(drill, "mail checked for copies"):
        if mail.to in get_memory(drill).assistants:
            for link in mail.links:
                if _get_link_kind(link) in REPRESENTATIVES_LINKS:
                    drill.report("correspondent can vote or sign", f"{mail.to}, « {mail.subject} »: {link}")


def check_attachments(drill: Drill) -> None:
    """Report a message of the staff, or its copy, that arrives without the file that they attached."""
    for mail in _take_new_mail(drill, "mail checked for attachments"):
        for subject, content in get_memory(drill).attachments.items():
            if mail.subject.endswith(subject):
                files = [part.get_payload(decode=True) for part in mail.message.walk()]
                if content not in files and not _is_reused(mail, subject):
                    drill.report("attachment is lost", f"{mail.to} got « {mail.subject} » without it.")


def _is_reused(mail: Mail, subject: str) -> bool:
    """Return whether a mail is of a later message with this subject, whose writer may untick the file."""
    first = Correspondence.objects.filter(subject=subject).order_by("pk")[:1]
    emails = Message.objects.filter(message_id=mail.message["Message-ID"]).exclude(related_record="")
    return emails.exclude(related_record__in=[get_reference(message) for message in first]).exists()


def check_followers(drill: Drill) -> None:
    """Report a follower who is not told of each new version once, and one who is told after leaving."""
    for email, (page_id, since) in get_memory(drill).followers.items():
        mails = [mail for mail in drill.mailbox if mail.to == email]
        exits = [link for mail in mails for link in mail.links if _get_link_kind(link) == "unfollow_page"]
        until = min((drill.first_posts.get(link, drill.now) for link in exits), default=drill.now)
        versions = GuidelineVersion.objects.filter(page=page_id, published_at__range=(since, until))
        notices = [mail for mail in mails if contains(mail.subject, NEW_VERSION)]
        is_public = GuidelinePage.objects.live().public().filter(pk=page_id).exists()
        if len(notices) > len(versions) or (len(notices) < len(versions) and is_public):
            detail = f"{email} got {len(notices)} notices for {len(versions)} versions of page {page_id}."
            drill.report("follower is wrongly told", detail)


def _get_link_kind(link: str) -> str:
    try:
        return resolve(urlsplit(link).path).view_name
    except Resolver404:
        return "unknown"


def check_links(drill: Drill) -> None:
    """Open some links of each kind, new and old, and report those that fail without saying why."""
    old: dict[str, list[tuple[str, str]]] = drill.notes.setdefault("links", {})
    new: dict[str, list[tuple[str, str]]] = defaultdict(list)
    recipients = {link: mail.to for mail in _take_new_mail(drill, "mail followed") for link in mail.links}
    for link, to in recipients.items():
        new[_get_link_kind(link)].append((link, to))
    steady = _find_steady_accounts(drill)
    for kind in sorted({*old, *new}):
        for links, count in ((new[kind], NEW_LINK_COUNT), (old.get(kind, []), OLD_LINK_COUNT)):
            for link, to in drill.random.sample(links, min(count, len(links))):
                if failure := _open_link(drill, link, to, must_admit=links is new[kind] and to in steady):
                    drill.report(f"link {failure}: {kind}", f"{link}, sent to {to}")
        old.setdefault(kind, []).extend(new[kind])


def _find_steady_accounts(drill: Drill) -> set[str]:
    """Return the addresses of the accounts whose rights are those of last month."""
    rights = {
        user.email: (user.is_superuser, sorted(group.pk for group in user.groups.all()))
        for user in User.objects.prefetch_related("groups")
    }
    former = drill.notes.get("rights", {})
    drill.notes["rights"] = rights
    return {email for email in rights if former.get(email) == rights[email]}


def _find_account(address: str, link: str) -> User | None:
    """Return the account with which the recipient of a link signs in, if the link needs one and they can."""
    accounts = User.objects.filter(is_active=True, emailaddress__email=address, emailaddress__verified=True)
    user = accounts.filter(email=address).first() if link.startswith(("/admin/", "/espace/")) else None
    if user is None or not user.check_password(PASSWORD):
        return None
    is_staff = user.has_perm("wagtailadmin.access_admin") and not get_expired_role_groups(user)
    return user if is_staff or not link.startswith("/admin/") else None


def _open_link(drill: Drill, link: str, to: str, *, must_admit: bool) -> str:
    """Open a link as its recipient, and return how it fails, or "".

    The superuser stands in for a recipient who has no access to the back office, such as a shared mailbox.
    """
    root = "/admin/" if link.startswith("/admin/") else "/"
    user = _find_account(to, link)
    reader = drill.as_user(user) if user else drill.visitor() if root == "/" else drill.as_role(SUPERUSER)
    page = reader.get(link)
    if page.status >= 400:
        # It must say more than the error page of a URL which never existed.
        is_silent = _get_heading(page) in ("", _get_heading(reader.get(f"{root}nulle-part/")))
        is_silent = is_silent and not _was_unpublished_since(drill, link)
    elif urlsplit(page.url).path == root != urlsplit(link).path:
        if user and must_admit and any(_is_about_rights(text) for text in page.messages):
            return "is refused to its recipient"
        is_silent = not page.messages
    else:
        is_silent = page.status == 200 and not (page.text if page.is_html else page.content)
    return "fails without saying why" if is_silent else ""


def _was_unpublished_since(drill: Drill, link: str) -> bool:
    """Return whether a link leads to a page that staff took off the site after the last e-mail to cite it."""
    sent_at = max(mail.sent_at for mail in drill.mailbox if link in mail.links)
    withdrawals = PageLogEntry.objects.filter(action="wagtail.unpublish", timestamp__gt=sent_at)
    return withdrawals.filter(page__url_path__endswith=urlsplit(link).path, page__live=False).exists()


def _is_about_rights(message: str) -> bool:
    refusal = gettext("Sorry, you do not have permission to access this area.")
    return contains(html.unescape(message), refusal)


def _get_heading(page: Page) -> str:
    return page.tree.xpath("normalize-space(//h1)")
