"""Services for editorial calendar reminders, and for reusing monitored items in news and newsletters."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.utils.html import format_html
from django.utils.text import slugify
from wagtail.models import Page

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.reminders import get_reminder_number
from cms.site.pages.models import NewsIndexPage, NewsPage
from newsletter.issues.models import IssuePage
from steering.models import PublicationSchedule, WatchItem
from steering.reminders import remind_owner
from steering.services import lock_record

if TYPE_CHECKING:
    from association.people.models import User


#: The title of the newsletter section that receives monitored items.
WATCH_SECTION_TITLE = "Veille"


def send_publication_reminders() -> None:
    """Remind the owner of each schedule on its due date, then weekly while it is overdue."""
    for schedule in PublicationSchedule.objects.due():
        last = (
            f"Dernière publication : le {french_date(schedule.last_on)}."
            if schedule.last_on
            else "Aucune publication pour l’instant."
        )
        due_on = cast(date, schedule.due_on)  # A schedule that is due has a due date.
        key = f"schedule:{schedule.pk}:{due_on}:{get_reminder_number(due_on, today(), every_days=7)}"
        remind_owner(
            schedule,
            f"À publier : {schedule}",
            f"Une publication est prévue {schedule.frequency_label.lower()} pour « {schedule} ». {last}",
            key=key,
        )


def get_writable_news_index(user: User) -> NewsIndexPage | None:
    """Return the news index page if the user may add pages under it, else None."""
    index = NewsIndexPage.objects.first()
    return index if index and index.permissions_for_user(user).can_add_subpage() else None


def get_editable_draft_issues(user: User) -> list[IssuePage]:
    """Return those of the three latest never-published newsletter issues that the user can edit now."""
    drafts = IssuePage.objects.filter(first_published_at=None).order_by("-pk")[:3]
    return [
        draft
        for draft in drafts
        if draft.permissions_for_user(user).can_edit()
        and not ((lock := draft.get_lock()) and lock.for_user(user))
    ]


def _format_citation(item: WatchItem) -> str:
    day = french_date(item.published_on)
    return format_html('<a href="{}">{}</a> ({}, {})', item.url, item.title, item.source, day)


@transaction.atomic
def create_news_draft(*, item: WatchItem, user: User) -> NewsPage:
    """Create a draft news page from a monitored item.

    Raises:
        BusinessRuleError: The item already has a news page, or the user cannot add one.
    """
    item, index = lock_record(item), get_writable_news_index(user)
    if item.news_id:
        raise BusinessRuleError("Cette note est déjà reprise dans une actualité.")
    if index is None:
        raise BusinessRuleError(
            "Le site n’a pas de rubrique d’actualités, ou vous n’avez pas le droit d’y ajouter une page."
        )
    body = [("paragraph", format_html("<p>À lire : {}.</p>", _format_citation(item)))]
    item.news = NewsPage(title=item.title, summary=item.summary, body=body, live=False, owner=user)
    item.news.slug = "" if slugify(item.title) else f"veille-{item.pk}"
    item.news.themes = [item.theme] if item.theme else []
    index.add_child(instance=item.news).save_revision(user=user, log_action=True)
    item.save()
    audit.record(item, "steering.make_news", user=user)
    return item.news


@transaction.atomic
def add_to_newsletter_issue(*, item: WatchItem, issue: IssuePage, user: User) -> None:
    """Add a monitored item to the « Veille » section of a draft newsletter issue.

    Raises:
        BusinessRuleError: The item is already in an issue, or the user cannot edit this draft.
    """
    item = lock_record(item)
    Page.objects.select_for_update().get(pk=issue.pk)
    if item.issue_id:
        raise BusinessRuleError("Cette note est déjà reprise dans une newsletter.")
    editable_issues = {candidate.pk: candidate for candidate in get_editable_draft_issues(user)}
    if issue.pk not in editable_issues:
        raise BusinessRuleError(
            "Ce numéro est déjà publié ou en relecture, ou vous n’avez pas le droit de le modifier."
        )
    issue = editable_issues[issue.pk]
    draft = issue.get_latest_revision_as_object()
    blocks = list(draft.body.raw_data)
    section = next(
        (
            candidate
            for candidate in blocks
            if candidate["type"] == "editorial" and candidate["value"]["title"] == WATCH_SECTION_TITLE
        ),
        None,
    )
    if section is None:
        blocks.append(
            section := {
                "type": "editorial",
                "value": {"title": WATCH_SECTION_TITLE, "text": "", "signature": ""},
            }
        )
    section["value"]["text"] += str(format_html("<p>{}. {}</p>", _format_citation(item), item.summary))
    draft.body = draft._meta.get_field("body").to_python(blocks)
    draft.save_revision(user=user, log_action=True)
    item.issue = issue
    item.save()
    audit.record(item, "steering.add_to_letter", user=user)
