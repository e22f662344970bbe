"""Services for editorial calendar reminders, and for reusing monitored items in news."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.utils.html import format_html
from django.utils.text import slugify

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count, french_date
from cms.core.locks import lock_record
from cms.reminders import get_reminder_number
from cms.site.pages.models import NewsIndexPage, NewsPage
from steering.models import PublicationSchedule, WatchItem
from steering.reminders import remind_owner

if TYPE_CHECKING:
    from association.people.models import User


def send_publication_reminders() -> None:
    """Remind the owner of each schedule on its due date, then weekly while it is overdue."""
    for schedule in PublicationSchedule.objects.due():
        last = (
            f"Dernière publication : le {french_date(schedule.last_on)}."
            if schedule.last_on
            else "Aucune publication pour l’instant."
        )
        due_on = cast(date, schedule.due_on)  # A schedule that is due has a due date.
        weeks_late = get_reminder_number(due_on, today(), every_days=7)
        if weeks_late:
            last += f" La suivante a {format_count(weeks_late, 'semaine')} de retard."
        remind_owner(
            schedule,
            f"À publier : {schedule}",
            f"Une publication est prévue {schedule.frequency_label.lower()} pour « {schedule} ». {last}",
            key=f"schedule:{schedule.pk}:{due_on}:{weeks_late}",
        )


def check_not_reused(item: WatchItem) -> None:
    """Raise BusinessRuleError if a news page was already made from the item."""
    if item.news_id:
        raise BusinessRuleError("Cette note est déjà reprise dans une actualité.")


@transaction.atomic
def create_news_draft(*, item: WatchItem, user: User) -> NewsPage:
    """Create a draft news page from a monitored item.

    Raises:
        BusinessRuleError: The item already has a news page, or the user cannot add one.
    """
    item = lock_record(item)
    index = NewsIndexPage.objects.first()
    check_not_reused(item)
    if not (index and index.permissions_for_user(user).can_add_subpage()):
        raise BusinessRuleError(
            "Le site n’a pas de rubrique d’actualités, ou vous n’avez pas le droit d’y ajouter une page."
        )
    citation = (item.url, item.title, item.source, french_date(item.published_on))
    body = [("paragraph", format_html('<p>À lire : <a href="{}">{}</a> ({}, {}).</p>', *citation))]
    item.news = NewsPage(title=item.title, summary=item.summary, body=body, live=False, owner=user)
    item.news.slug = "" if slugify(item.title) else f"veille-{item.pk}"
    item.news.themes = [item.theme] if item.theme else []
    index.add_child(instance=item.news).save_revision(user=user, log_action=True)
    item.save()
    audit.record(item, "steering.make_news", user=user)
    return item.news
