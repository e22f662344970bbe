"""Services for crises, the link checker and the publishing rules."""

from __future__ import annotations

import hashlib
import time
from collections.abc import Iterator
from datetime import date, timedelta
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from django.conf import settings
from django.db import IntegrityError, transaction
from django.urls import reverse
from django.utils import timezone
from modelcluster.models import get_all_child_relations
from wagtail.models import Page, get_page_models

from cms.backoffice.roles import sync_roles
from cms.core import audit
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.mail.services import queue_email
from cms.reminders import get_reminder_number
from cms.site.editorial import crisis_kit
from cms.site.editorial.crisis_kit import Announcement
from cms.site.editorial.links import external_links
from cms.site.editorial.links.internal_links import InternalLinkChecker
from cms.site.editorial.models import Crisis, ExternalURL, PageLink, PublishingRules
from cms.site.editorial.rules import describe_http_failure, plan_next_check
from cms.site.pages.link_extraction import extract_links

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser

    from cms.mail.models import Message


# Crises: announcement, updates, end and reminders.

CRISIS_REMINDER_KIND = "editorial.crisis_reminder"
OTHER_CRISIS_MESSAGE = "Une autre crise est en cours : terminez-la avant d’en annoncer une nouvelle."


def get_current_announcement(crisis: Crisis) -> Announcement:
    """Return the announcement that is published now, or the prepared one if the crisis has not started."""
    text = crisis.page.get_live_or_draft().text if crisis.page else ""
    return Announcement(crisis.title, crisis.message, text)


@transaction.atomic
def create_and_start_crisis(*, announcement: Announcement, user: AbstractUser) -> Crisis:
    """Create and announce a crisis that was not prepared in advance.

    Raises:
        BusinessRuleError: See start_crisis().
    """
    crisis = Crisis.objects.create(title=announcement.title, message=announcement.message)
    return start_crisis(crisis=crisis, announcement=announcement, user=user)


@transaction.atomic
def start_crisis(*, crisis: Crisis, user: AbstractUser, announcement: Announcement | None = None) -> Crisis:
    """Start a prepared crisis and run every part of the crisis kit, in one transaction.

    Args:
        announcement: Defaults to the prepared content.

    Raises:
        BusinessRuleError: The crisis has already started, another one is on, or a part rejects it.
    """
    crisis = lock_record(crisis)
    check_prepared(crisis)
    if Crisis.objects.filter(state=Crisis.State.ON).exists():
        raise BusinessRuleError(OTHER_CRISIS_MESSAGE)
    crisis.state = Crisis.State.ON
    crisis.begun_at = timezone.now()
    crisis.begun_by = user
    try:
        with transaction.atomic():
            crisis.save(update_fields=["state", "begun_at", "begun_by"])
    except IntegrityError as error:  # Another user started another crisis at the same time.
        raise BusinessRuleError(OTHER_CRISIS_MESSAGE) from error
    _announce(crisis, announcement or get_current_announcement(crisis), user)
    audit.record(crisis, "editorial.switch_on", user=user)
    return crisis


@transaction.atomic
def update_crisis(
    *, crisis: Crisis, announcement: Announcement, seen_version: str, user: AbstractUser
) -> Crisis:
    """Publish a new announcement for the crisis in progress.

    Args:
        seen_version: The version token of the crisis that the user had on screen. It keeps a double click
            from e-mailing everybody twice.

    Raises:
        BusinessRuleError: The crisis is not on, it was updated meanwhile, or a part rejects the update.
    """
    crisis = lock_record(crisis)
    check_in_progress(crisis)
    if seen_version != crisis.version:
        raise BusinessRuleError("Cette crise vient d’être mise à jour : consultez sa dernière version.")
    changes = {"title": [crisis.title, announcement.title], "message": [crisis.message, announcement.message]}
    _announce(crisis, announcement, user)
    changes = {name: pair for name, pair in changes.items() if pair[0] != pair[1]}
    audit.record(crisis, "editorial.update", user=user, changes=changes)
    return crisis


def _announce(crisis: Crisis, announcement: Announcement, user: AbstractUser) -> None:
    for part in crisis_kit.get_parts():
        part.announce(crisis, announcement, user)
    crisis.title = announcement.title
    crisis.message = announcement.message
    crisis.updated_at = timezone.now()
    crisis.save(update_fields=["title", "message", "updated_at", "page"])


@transaction.atomic
def end_crisis(*, crisis: Crisis, user: AbstractUser) -> Crisis:
    """End the crisis in progress and stop every part of the crisis kit, in one transaction.

    Raises:
        BusinessRuleError: The crisis is not on, or a part rejects the change.
    """
    crisis = lock_record(crisis)
    check_in_progress(crisis)
    crisis.state = Crisis.State.OVER
    crisis.ended_at = timezone.now()
    crisis.ended_by = user
    crisis.save(update_fields=["state", "ended_at", "ended_by"])
    for part in crisis_kit.get_parts():
        part.switch_off(crisis)
    audit.record(crisis, "editorial.switch_off", user=user)
    return crisis


def send_crisis_reminder(on: date | None = None) -> Message | None:
    """Remind the owner of the crisis page to update it, if a reminder is due.

    Each reminder is queued once, however often this runs.

    Returns:
        The e-mail of the current reminder, or None.
    """
    on = on or timezone.localdate()
    crisis = Crisis.objects.filter(state=Crisis.State.ON).select_related("page__owner", "begun_by").first()
    if crisis is None or crisis.page is None:
        return None
    number = get_reminder_number(timezone.localdate(crisis.begun_at), on, every_days=crisis.remind_every)
    user = _get_reminder_recipient(crisis.page.owner, crisis.begun_by)
    if not number or user is None:
        return None
    edit_path = reverse("wagtailadmin_pages:edit", args=[crisis.page_id])
    return queue_email(
        kind=CRISIS_REMINDER_KIND,
        to=user.email,
        template="cms/site/editorial/emails/crisis_reminder.html",
        context={
            "first_name": user.first_name,
            "crisis": crisis,
            "days": (on - timezone.localdate(crisis.begun_at)).days,
            "updated_on": timezone.localdate(crisis.page.last_published_at or crisis.begun_at),
            "address": f"{settings.SITE_URL}{edit_path}",
        },
        key=f"{CRISIS_REMINDER_KIND}:{crisis.pk}:{number}",
    )


def _get_reminder_recipient(*candidates: AbstractUser | None) -> AbstractUser | None:
    """Return the first of the users who has back-office access."""
    return next((user for user in candidates if getattr(user, "works_in_back_office", False)), None)


def check_prepared(crisis: Crisis) -> None:
    """Raise BusinessRuleError if a crisis has already been announced."""
    _require_state(crisis, Crisis.State.PREPARED)


def check_in_progress(crisis: Crisis) -> None:
    """Raise BusinessRuleError unless a crisis is in progress."""
    _require_state(crisis, Crisis.State.ON)


def _require_state(crisis: Crisis, state: Crisis.State) -> None:
    if crisis.state != state:
        raise BusinessRuleError(f"Cette crise est maintenant « {crisis.get_state_display().lower()} ».")


# The link checker.

PAGE_CHUNK_SIZE = 200
#: Each host gets at most one request per second, and a run is limited in time because other jobs are waiting.
HOST_PAUSE_SECONDS = 1.0
MAX_RUN_SECONDS = 45.0
#: A URL is postponed by this much before it is checked, so that one that crashes the run does not block the
#: others.
CRASH_RETRY_DELAY = timedelta(days=1)


def collect_page_links() -> None:
    """Rebuild the list of links from every live page.

    The check history of an external URL is preserved. A URL that no page links to any more is deleted.
    """
    checker = InternalLinkChecker()
    external: set[tuple[int, str]] = set()
    broken: set[tuple[int, str, str, str]] = set()
    for page in _iter_live_pages():
        for link in extract_links(page):
            if link.kind == "image":
                continue
            url = str(link.target)
            if link.kind == "url" and not checker.is_internal(url):
                if _is_checkable_url(url):
                    external.add((page.pk, url))
                continue
            check = checker.check_link(link.kind, link.target)
            if check.problem:
                kind = PageLink.Kind.DOCUMENT if link.kind == "document" else PageLink.Kind.PAGE
                broken.add((page.pk, kind, check.label[:MAX_URL_LENGTH], check.problem))
    _sync_link_tables(external, broken)


def _iter_live_pages() -> Iterator[Page]:
    labels = set(Page.objects.live().values_list("content_type__app_label", "content_type__model"))
    for model in get_page_models():
        if model is not Page and (model._meta.app_label, model._meta.model_name) in labels:
            children = [relation.get_accessor_name() for relation in get_all_child_relations(model)]
            pages = model._default_manager.filter(live=True).order_by("pk").prefetch_related(*children)
            yield from pages.iterator(chunk_size=PAGE_CHUNK_SIZE)


def _is_checkable_url(url: str) -> bool:
    try:
        parts = urlsplit(url)
        return parts.scheme in ("http", "https") and bool(parts.hostname) and len(url) <= MAX_URL_LENGTH
    except ValueError:
        return False


def hash_url(url: str) -> str:
    return hashlib.sha256(url.encode()).hexdigest()


@transaction.atomic
def _sync_link_tables(external: set[tuple[int, str]], broken: set[tuple[int, str, str, str]]) -> None:
    """Make the tables hold exactly these links, writing only the rows that differ.

    Args:
        external: (page id, URL) pairs.
        broken: (page id, kind, target, problem) tuples.
    """
    now = timezone.now()
    urls = {hash_url(url): url for _, url in external}
    ExternalURL.objects.bulk_create(
        [
            ExternalURL(url=url, digest=key, host=(urlsplit(url).hostname or "")[:255], due_at=now)
            for key, url in urls.items()
        ],
        ignore_conflicts=True,
    )
    addresses = {address.digest: address for address in ExternalURL.objects.all()}
    wanted = {(page, "outside", url, "") for page, url in external} | broken
    existing = {
        (link.page_id, link.kind, link.target, link.problem): link.pk for link in PageLink.objects.all()
    }
    PageLink.objects.filter(pk__in=[existing[row] for row in existing.keys() - wanted]).delete()
    PageLink.objects.bulk_create(
        PageLink(
            page_id=page,
            kind=kind,
            target=target,
            problem=problem,
            external_url=addresses[hash_url(target)] if kind == "outside" else None,
        )
        for page, kind, target, problem in sorted(wanted - existing.keys())
    )
    ExternalURL.objects.filter(links=None).delete()


def check_external_urls(pause: float = HOST_PAUSE_SECONDS, max_seconds: float = MAX_RUN_SECONDS) -> int:
    """Check the external URLs that are due, one at a time, and return how many were checked.

    Does nothing unless CHECK_EXTERNAL_LINKS is set.

    Args:
        pause: The minimum number of seconds between two checks on the same host.
    """
    if not settings.CHECK_EXTERNAL_LINKS:
        return 0
    deadline = time.monotonic() + max_seconds
    checked_count = 0
    last_request_at: dict[str, float] = {}
    for address in ExternalURL.objects.filter(due_at__lte=timezone.now()).order_by("due_at", "digest"):
        if time.monotonic() > deadline:
            break
        wait = last_request_at.get(address.host, -pause) + pause - time.monotonic()
        if address.host in last_request_at and wait > 0:
            time.sleep(wait)
        _check_url(address)
        last_request_at[address.host] = time.monotonic()
        checked_count += 1
    return checked_count


def _check_url(address: ExternalURL) -> None:
    """Request one URL and save the result, unless its row was deleted meanwhile."""
    ExternalURL.objects.filter(pk=address.pk).update(due_at=timezone.now() + CRASH_RETRY_DELAY)
    try:
        reason = describe_http_failure(external_links.fetch_status(address.url))
    except external_links.UnreachableURLError as failure:
        reason = str(failure)
    plan = plan_next_check(address.failures, bool(reason))
    now = timezone.now()
    ExternalURL.objects.filter(pk=address.pk).update(
        checked_at=now,
        # One minute less keeps the time of day from drifting.
        due_at=now + plan.delay - timedelta(minutes=1),
        failures=plan.failures,
        is_dead=plan.is_dead,
        reason=reason,
    )


# Publishing rules.
@transaction.atomic
def set_publishing_rules(*, reviewed_by: str, user: AbstractUser | None = None) -> PublishingRules:
    """Save whether pages need a review, and update the permissions of the roles.

    When no review is needed, the « Communication » role may publish too.

    Args:
        reviewed_by: A value of PublishingRules.Reviewer.
    """
    rules = lock_record(PublishingRules.load())
    before = rules.get_reviewed_by_display()
    rules.reviewed_by = reviewed_by
    rules.save()
    changes = {"reviewed_by": [before, rules.get_reviewed_by_display()]}
    audit.record(rules, "editorial.say_who_publishes", user=user, changes=changes)
    sync_roles()
    return rules
