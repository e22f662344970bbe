"""What becomes of a scheduled version when its page is published, unpublished or deleted before the date.

Wagtail cancels it in silence. Here it is kept if the user meant something else, and otherwise its
cancellation is written in the page's history and announced.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, cast

from allauth.core import context
from django.conf import settings
from django.contrib import messages
from django.urls import reverse
from django.utils.html import format_html
from wagtail.models import Page, Revision

from cms.core.french import french_date
from cms.mail.services import queue_email
from cms.site.pages.scheduled_publishing import get_scheduled_revisions_from

SCHEDULE_CANCELLED_KIND = "pages.schedule_cancelled"


def get_scheduled_revision(page: Page) -> Revision | None:
    """Return the scheduled revision as it is stored. `Page.scheduled_revision` is cached."""
    return Revision.page_revisions.filter(object_id=str(page.pk), approved_go_live_at__isnull=False).first()


def format_schedule(revision: Revision) -> str:
    return french_date(revision.approved_go_live_at, "j F Y à H:i")


def cancel_schedule(revision: Revision, reason: str) -> None:
    """Cancel a scheduled publication, and notify the current user and the author of that version.

    If the author has left, the page's owner gets the e-mail.

    Args:
        reason: One or more French sentences.
    """
    request = context.request
    user = request.user if request and request.user.is_authenticated else None
    page = cast(Page, revision.content_object)
    moment = format_schedule(revision)
    path = reverse("wagtailadmin_pages:revisions_revert", args=[page.pk, revision.pk])
    revision.approved_go_live_at = None
    revision.save(user=user, update_fields=["approved_go_live_at"])  # Wagtail logs the cancellation.
    if user:
        text = f"La publication de « {page.title} » programmée le {moment} est annulée. {reason}"
        messages.warning(request, format_html('{} <a href="{}">Ouvrir cette version</a>', text, path))
    _notify_author(revision, moment=moment, reason=reason, address=settings.SITE_URL + path)


def announce_deleted_schedules(page: Page, **kwargs: Any) -> None:
    """Notify the authors of the scheduled versions of a page and its descendants, which go to the trash.

    The dates are left as they are, so that restoring the page undoes its deletion.
    """
    for revision in get_scheduled_revisions_from(page):
        _notify_author(
            revision,
            moment=format_schedule(revision),
            reason="La page a été supprimée.",
            address=settings.SITE_URL + reverse("trash:index"),
            is_in_trash=True,
        )


def _notify_author(revision: Revision, **details: object) -> None:
    """E-mail the author of a version that will not be published, unless they are the current user."""
    page = cast(Page, revision.content_object)
    user = context.request.user if context.request else None
    staff = (person for person in (revision.user, page.owner) if person and person.works_in_back_office)
    recipient = next(staff, None)
    if recipient and recipient != user:
        queue_email(
            kind=SCHEDULE_CANCELLED_KIND,
            to=recipient.email,
            template="cms/site/pages/emails/schedule_cancelled.html",
            context={"name": recipient.get_full_name(), "page": page, **details},
        )


@contextmanager
def protect_schedule(page: Page, previous_revision: Revision | None = None) -> Iterator[None]:
    """Keep or cancel the schedule that the enclosed publication overrides.

    Args:
        previous_revision: The version that was chosen in the history, if any. Publishing one that is older
            than the scheduled version only corrects the page until then.
    """
    former = get_scheduled_revision(page)
    yield
    if former is None:
        return
    if current := get_scheduled_revision(page):
        if current.approved_go_live_at != former.approved_go_live_at:
            cancel_schedule(former, f"Une autre la remplace, le {format_schedule(current)}.")
    elif previous_revision and _is_older(previous_revision, former):
        _schedule_again(former)
    elif not Page.objects.filter(pk=page.pk, live_revision=former).exists():
        cancel_schedule(former, "La page vient d’être publiée sans attendre cette date.")


def _is_older(revision: Revision, other: Revision) -> bool:
    return (revision.created_at, revision.pk) < (other.created_at, other.pk)


def _schedule_again(revision: Revision) -> None:
    """Schedule a copy of a revision, so that it is the latest one and the editor still opens on it."""
    page = Page.objects.get(pk=revision.object_id).specific.with_content_json(revision.content)
    page.save_revision(
        user=revision.user, approved_go_live_at=revision.approved_go_live_at, log_action=True, clean=False
    )
    if request := context.request:
        link = reverse("wagtailadmin_pages:edit", args=[page.pk])
        message = (
            "La version programmée sera toujours publiée le {}, sans cette correction. "
            '<a href="{}">Corriger aussi la version programmée</a>'
        )
        messages.warning(request, format_html(message, format_schedule(revision), link))


def remember_schedule(instance: object, raw: bool, update_fields: object, **kwargs: Any) -> None:
    """Note the schedule of a page that is saved offline: Wagtail erases it before it sends `unpublished`."""
    if isinstance(instance, Page) and instance.pk and not (instance.live or raw or update_fields):
        instance.former_schedule = get_scheduled_revision(instance)  # type: ignore[attr-defined]


def settle_schedule_after_unpublishing(instance: object, **kwargs: Any) -> None:
    """Keep the next version of a page that merely expired. Cancel that of a page that was withdrawn."""
    revision = getattr(instance, "former_schedule", None)
    if revision is None:
        return
    if getattr(instance, "expired", False):
        revision.save(update_fields=["approved_go_live_at"])
    else:
        cancel_schedule(revision, "La page a été dépubliée.")
