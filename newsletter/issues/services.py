"""Services for newsletters and their issues."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.db.models import Q
from django.utils import timezone
from django.utils.text import slugify
from wagtail.models import Page, Revision

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.modules import is_available
from cms.site.pages.editing.copying import copy_restrictions
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.models import EventPage, NewsPage
from cms.site.pages.sections.site_section_creation import get_or_create_section
from knowledge.guidelines.models.versions import GuidelineLifecycle
from knowledge.models import DrugSheetPage, GuidelinePage
from newsletter.issues.blocks import MAX_ITEMS_PER_BLOCK
from newsletter.issues.issue_content import get_featured_ids
from newsletter.issues.models import SCHEDULED_ISSUE_MESSAGE, IssuePage, Newsletter, NewsletterIndexPage
from newsletter.sending.services.past_campaigns import (
    get_issue_ids_received_by_audience,
    get_latest_campaign_per_audience,
)
from training.catalogue.models import Course
from training.catalogue.offer import get_offered_courses

if TYPE_CHECKING:
    from wagtail.blocks import StreamValue

    from association.people.models import User
    from newsletter.sending.models import Campaign


#: The types of block that feature site content, each with the name of its list field.
FEATURED_LIST_FIELDS = {"picks": "picks", "trainings": "courses"}


@transaction.atomic
def create_issue(
    *,
    newsletter: Newsletter,
    title: str,
    user: User | None = None,
    body: StreamValue | list | None = None,
    **page_fields: object,
) -> IssuePage:
    """Create a draft of the next issue, from the newsletter's template unless `body` is given."""
    index_page = get_or_create_section(NewsletterIndexPage, user)
    issue = IssuePage(title=title, newsletter=newsletter, live=False, owner=user, **page_fields)
    issue.assign_number()
    issue.slug = slugify(f"{newsletter.slug}-{issue.number}-{title}")[:100].strip("-")
    issue.body = newsletter.issue_template if body is None else body
    index_page.add_child(instance=issue)
    issue.save_revision(user=user, log_action=True)
    return issue


@transaction.atomic
def duplicate_issue(
    *, issue: IssuePage, title: str, keeps_featured: bool = False, user: User | None = None
) -> IssuePage:
    """Create the next issue from the body and picture of another's latest draft, with its restrictions.

    Args:
        keeps_featured: Whether to copy the featured pages and courses too.
    """
    draft = issue.get_latest_revision_as_object()
    body = draft.body if keeps_featured else _empty_featured_blocks(draft.body)
    copy = create_issue(newsletter=draft.newsletter, title=title, user=user, body=body, picture=draft.picture)
    copy_restrictions(issue, copy)
    return copy


@transaction.atomic
def save_as_template(*, issue: IssuePage, user: User | None = None) -> Newsletter:
    """Save the latest draft of an issue as the template of its newsletter.

    Blocks of featured pages and courses are kept but emptied, for « Ajouter des contenus » to fill.
    """
    draft = issue.get_latest_revision_as_object()
    newsletter = lock_record(draft.newsletter)
    newsletter.issue_template = _empty_featured_blocks(draft.body)
    newsletter.picture = draft.picture or newsletter.picture
    newsletter.save(update_fields=["issue_template", "picture"])
    audit.record(newsletter, "issues.model", user=user)
    return newsletter


def _empty_featured_blocks(body: StreamValue) -> list[tuple[str, object]]:
    """Return the blocks of a body. Those of featured content keep their title and lose their items."""
    blocks = []
    for block in body:
        value = block.value
        if block.block_type in FEATURED_LIST_FIELDS:
            list_field = FEATURED_LIST_FIELDS[block.block_type]
            value = {"title": value["title"], list_field: []}
        blocks.append((block.block_type, value))
    return blocks


# The code below finds the content that readers have not received yet (« Ajouter des contenus »).

#: The first issue looks this far back for new content.
FIRST_ISSUE_LOOKBACK = timedelta(days=60)
ANNOUNCED_PAGE_TYPES = (NewsPage, GuidelinePage, DrugSheetPage, EventPage)
MAX_SUGGESTIONS = 40
#: Only this many recent issues are checked for content that was already featured.
MAX_ISSUES_CHECKED = 50


@dataclass
class FeaturedContent:
    """The IDs of the pages and courses that an issue features, and whether the audience received it."""

    issue: IssuePage
    was_received: bool
    pages: set[int]
    courses: set[int]

    def get_sent_at(self) -> datetime:
        """Return when the content of a received issue last went out. A private issue is never published."""
        return cast(datetime, self.issue.last_published_at or self.issue.first_published_at)


@dataclass
class NewContent:
    """The pages and courses to suggest for an issue.

    Attributes:
        since: The start of the period that was searched.
        pending_issues: Under "pages" and "courses", by object ID, another issue that features it and that
            this audience has not received.
    """

    since: datetime
    pages: list[Page] = field(default_factory=list)
    courses: list[Course] = field(default_factory=list)
    pending_issues: dict[str, dict[int, IssuePage]] = field(
        default_factory=lambda: {"pages": {}, "courses": {}}
    )


def find_new_content(
    issue: IssuePage,
    *,
    readers: Campaign | None = None,
    since: datetime | None = None,
    now: datetime | None = None,
) -> NewContent:
    """Return the content that the audience of an issue has not received yet.

    That is what was first published after the last received issue that featured site content, and the
    guidelines that have a new version since they were featured.

    Args:
        readers: A past campaign to the same audience. Defaults to the newsletter's largest one.
        since: Overrides the start of the period.
    """
    readers = readers or next(iter(get_latest_campaign_per_audience(issue.newsletter)), None)
    received_ids = get_issue_ids_received_by_audience(readers) if readers else None
    rows = (
        IssuePage.objects.filter(newsletter=issue.newsletter)
        .exclude(pk=issue.pk)
        .order_by("-pk")[:MAX_ISSUES_CHECKED]
    )
    others = [
        _get_featured_content(other, received_ids is None or other.pk in received_ids) for other in rows
    ]
    draft = _get_featured_content(issue.get_latest_revision_as_object(), was_received=False)
    received = [other for other in others if other.was_received and other.issue.first_published_at]
    publication_times = [other.issue.first_published_at for other in received if other.pages or other.courses]
    since = since or max(
        filter(None, publication_times), default=(now or timezone.now()) - FIRST_ISSUE_LOOKBACK
    )

    pages = draft.pages.union(*(other.pages for other in received))
    new = Q(first_published_at__gt=since) & ~Q(pk__in=pages)
    revised = _get_revised_guideline_ids(since, received) - draft.pages
    fresh = filter_public_pages(Page.objects.type(*ANNOUNCED_PAGE_TYPES)).filter(new | Q(pk__in=revised))
    fresh = fresh.filter(guidelinepage__lifecycle__withdrawn_on=None)
    online = Course.objects.online().filter(charters__published_at__gt=since).distinct()
    courses = online.exclude(pk__in=draft.courses.union(*(other.courses for other in received)))
    # A course that has no date to come would prevent the issue from being sent.
    offered = get_offered_courses(courses, now or timezone.now()) if is_available(Course) else {}
    new_content = NewContent(
        since,
        list(fresh.order_by("-first_published_at").specific()[:MAX_SUGGESTIONS]),
        [row.course for row in offered.values() if row.next_session][:MAX_SUGGESTIONS],
    )
    for other in others:
        if other not in received:
            new_content.pending_issues["pages"] |= dict.fromkeys(other.pages, other.issue)
            new_content.pending_issues["courses"] |= dict.fromkeys(other.courses, other.issue)
    return new_content


def _get_featured_content(issue: IssuePage, was_received: bool) -> FeaturedContent:
    """Return what an issue features: as published if the audience received it, or else as last drafted."""
    if not (was_received and issue.live):
        issue = issue.get_latest_revision_as_object()
    featured = get_featured_ids(issue.body)
    return FeaturedContent(issue, was_received, featured.pages, featured.courses)


def _get_revised_guideline_ids(since: datetime, received: list[FeaturedContent]) -> set[int]:
    """Return the IDs of the guidelines whose current version is newer than any issue that featured them."""
    rows = GuidelineLifecycle.objects.filter(current_version__published_at__gt=since, withdrawn_on=None)
    return {
        page
        for page, at in rows.values_list("page", "current_version__published_at")
        if not any(page in featured.pages and featured.get_sent_at() > at for featured in received)
    }


def add_content(
    *, issue: IssuePage, pages: Sequence[Page], courses: Sequence[Course], user: User | None
) -> Revision:
    """Add pages and courses to an issue as a new draft, in its empty blocks or else in new ones at the end.

    Raises:
        BusinessRuleError: There is nothing to add, or the issue is locked for this user.
    """
    if user and issue.permissions_for_user(user).page_locked():
        raise BusinessRuleError("Ce numéro est verrouillé : rien n’a été ajouté.")
    if user and issue.is_reserved_to_senders(user):
        raise BusinessRuleError(SCHEDULED_ISSUE_MESSAGE)
    if not pages and not courses:
        raise BusinessRuleError("Rien n’est coché : rien n’a été ajouté.")
    draft = issue.get_latest_revision_as_object()
    blocks = list(draft.body.raw_data)
    picks = [
        {"page": page.pk, "title": "", "summary": "", "image": None, "with_image": True} for page in pages
    ]
    _add_to_blocks(blocks, "picks", {"title": "À lire sur le site"}, "picks", picks)
    picks = [{"course": course.pk, "title": "", "summary": ""} for course in courses]
    _add_to_blocks(blocks, "trainings", {"title": "Formations"}, "courses", picks)
    draft.body = draft._meta.get_field("body").to_python(blocks)
    return draft.save_revision(user=user, log_action=True)


def _add_to_blocks(
    blocks: list[dict], block_type: str, defaults: dict, list_field: str, picks: list[dict]
) -> None:
    """Put items into the empty blocks of a type, then into new ones, within the limit of items per block."""
    for start in range(0, len(picks), MAX_ITEMS_PER_BLOCK):
        empty_blocks = (
            block for block in blocks if block["type"] == block_type and not block["value"][list_field]
        )
        part = next(empty_blocks, None)
        if part is None:
            part = {"type": block_type, "value": dict(defaults)}
            blocks.append(part)
        part["value"][list_field] = picks[start : start + MAX_ITEMS_PER_BLOCK]
