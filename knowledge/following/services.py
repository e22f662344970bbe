"""Services that start and stop the following of a page, and that write to its followers."""

from typing import Any

from django.db import transaction
from django.db.models import Q
from django.utils import timezone
from wagtail.models import Page
from wagtail.query import PageQuerySet
from wagtail.signals import page_published, page_unpublished

from cms.mail import opt_outs
from cms.mail.mailbox_limits import check_mailbox_limit, reset_mailbox_limit
from cms.mail.services import queue_email
from cms.site.pages.layout.navigation import filter_public_pages
from knowledge.changes.services import version_published
from knowledge.changes.summaries import get_latest_changes
from knowledge.following.emails import render_changes
from knowledge.following.links import CONFIRMATION_DAYS, ConfirmFollowingLink, UnfollowLink
from knowledge.following.models import Follower
from knowledge.following.recipients import get_followers, get_recipients
from knowledge.models import DrugSheetPage, GuidelineLifecycle, GuidelinePage

MAILBOX_PURPOSE = "follow_page"


def get_followable_pages() -> PageQuerySet:
    """Return the guidelines in force and the drug sheets that anybody may read."""
    in_force = GuidelineLifecycle.objects.filter(current_version__isnull=False, withdrawn_on=None)
    is_followable = Q(pk__in=in_force.values("page")) | Q(pk__in=DrugSheetPage.objects.values("pk"))
    return filter_public_pages(Page.objects.filter(is_followable))


@transaction.atomic
def request_following(*, page: Page, email: str) -> None:
    """E-mail the link that confirms a request. Nothing reveals whether the address is known or blocked.

    Args:
        page: One of `get_followable_pages()`.
        email: A lower-case address.

    Raises:
        BusinessRuleError: Too many e-mails were asked for this address.
    """
    check_mailbox_limit(purpose=MAILBOX_PURPOSE, address=email)
    if opt_outs.get_opted_out({email: None}):
        return
    follower, _ = Follower.objects.update_or_create(
        page_id=page.pk, email=email, defaults={"requested_at": timezone.now()}
    )
    context = {
        "is_confirmed": follower.confirmed_at is not None,
        "confirm_url": ConfirmFollowingLink(follower).url,
        "unfollow_url": UnfollowLink(follower).url,
        "days": CONFIRMATION_DAYS,
    }
    queue_email(
        kind="knowledge.follow_request",
        to=email,
        template="knowledge/following/emails/request.html",
        context=_get_page_context(page) | context,
    )


def confirm_following(*, follower: Follower) -> None:
    """Record that the owner of the address asked to follow the page. A second call changes nothing."""
    if Follower.objects.filter(pk=follower.pk, confirmed_at=None).update(confirmed_at=timezone.now()):
        reset_mailbox_limit(purpose=MAILBOX_PURPOSE, address=follower.email)


def stop_following(*, follower: Follower) -> None:
    Follower.objects.filter(pk=follower.pk).delete()


@transaction.atomic
def notify_of_version(*, page: Page, **kwargs: Any) -> None:
    """Send the followers of a page what its new version changes."""
    changes = get_latest_changes(page)
    if changes is None:
        return
    recipients = get_recipients(page)
    context = {"version_label": changes.version_label, "changes_html": render_changes(changes)}
    _send_notices(page, recipients, "knowledge/following/emails/new_version.html", context)
    notified = Follower.objects.filter(pk__in=[follower.pk for follower in recipients])
    notified.update(notified_version=changes.version_label)
    get_followers(page).update(withdrawn_at=None)


@transaction.atomic
def notify_of_withdrawal(*, page: Page, reason: str = "") -> None:
    """Tell the followers of a page that it must no longer be used, unless they already know."""
    recipients = [follower for follower in get_recipients(page) if not follower.withdrawn_at]
    _send_notices(page, recipients, "knowledge/following/emails/withdrawn.html", {"reason": reason})
    Follower.objects.filter(page=page.pk, withdrawn_at=None).update(withdrawn_at=timezone.now())


@transaction.atomic
def notify_of_return(*, page: Page) -> None:
    """Tell those who last heard of a page's withdrawal that it is online again.

    Call it after `notify_of_version`, whose e-mail is enough.
    """
    recipients = [follower for follower in get_recipients(page) if follower.withdrawn_at]
    _send_notices(page, recipients, "knowledge/following/emails/returned.html", {})
    Follower.objects.filter(page=page.pk).exclude(withdrawn_at=None).update(withdrawn_at=None)


def _get_page_context(page: Page) -> dict[str, object]:
    """Return what every e-mail says of the page.

    The title of a sheet for patients stays out of the subject. It would suggest the reader's treatment to
    staff, who see the subjects of sent e-mails.
    """
    page = page.specific
    is_for_patients = isinstance(page, DrugSheetPage) and page.is_for_patients
    return {
        "title": page.title,
        "subject_title": "Fiche médicament" if is_for_patients else page.title,
        "page_url": page.full_url,
        "is_guideline": isinstance(page, GuidelinePage),
        "is_for_patients": is_for_patients,
    }


def _send_notices(page: Page, followers: list[Follower], template: str, context: dict[str, Any]) -> None:
    if not followers:
        return
    context = _get_page_context(page) | context
    for follower in followers:
        url = UnfollowLink(follower).url
        queue_email(
            kind="knowledge.follow_notice",
            to=follower.email,
            template=template,
            context=context | {"unfollow_url": url},
            headers={"List-Unsubscribe": f"<{url}>", "List-Unsubscribe-Post": "List-Unsubscribe=One-Click"},
        )


def _notify_of_published_sheet(instance: DrugSheetPage, **kwargs: Any) -> None:
    notify_of_return(page=instance)


def _notify_of_unpublished_sheet(instance: DrugSheetPage, **kwargs: Any) -> None:
    notify_of_withdrawal(page=instance)


def connect_signals() -> None:
    """Connect the notices. Call it after connecting the receiver that records a drug sheet's changes."""
    version_published.connect(notify_of_version)
    page_published.connect(_notify_of_published_sheet, sender=DrugSheetPage)
    page_unpublished.connect(_notify_of_unpublished_sheet, sender=DrugSheetPage)
