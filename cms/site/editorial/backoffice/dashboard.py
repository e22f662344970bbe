"""Dashboard panels for editors: pages to review, drafts, dead links and so on. Each links to a list."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import TYPE_CHECKING

from django.db.models import QuerySet
from django.urls import reverse
from django.utils import timezone
from wagtail.images.models import Image
from wagtail.models import Page

from cms.backoffice import dashboard
from cms.site.editorial.backoffice.reports import (
    filter_dead_links,
    filter_without_description,
    format_report_date,
    get_page_edit_url,
)
from cms.site.editorial.models import Crisis, PageLink
from cms.site.editorial.pages_to_review import (
    filter_drafts,
    filter_due_for_review,
    filter_expiring,
    filter_overdue,
    filter_scheduled,
    filter_without_owner,
)
from cms.site.pages.backoffice import MAX_PANEL_ROWS

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


def build_pages_panel(
    title: str,
    pages: QuerySet[Page],
    url: str,
    get_label: Callable[[Page], str] = lambda page: page.title,
    **options,
) -> dashboard.DashboardPanel:
    """Build a panel of pages, with one query for the count and one for the first few pages."""
    return dashboard.build_panel(
        title, pages, url, describe=get_label, get_url=get_page_edit_url, max_lines=MAX_PANEL_ROWS, **options
    )


@dashboard.register(permission="editorial.switch_crisis", priority=dashboard.Priority.HIGH)
def ongoing_crisis_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    """Show the crisis in progress, because its banner is easy to forget."""
    crises = Crisis.objects.filter(state=Crisis.State.ON)
    lines = [(crisis.title, reverse("crisis:inspect", args=[crisis.pk])) for crisis in crises]
    return dashboard.DashboardPanel(
        "Crise en cours", len(lines), reverse("crisis:index"), lines, is_urgent=True
    )


@dashboard.register(permission="wagtailadmin.access_admin")
def my_pages_to_review_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    return build_pages_panel(
        "Mes pages à relire, en retard ou d’ici 30 jours",
        filter_due_for_review(Page.objects.filter(owner=user)),
        reverse("editorial_follow_up", query={"owner": user.pk, "situation": "a-relire"}),
        lambda page: f"{page.title}, {describe_due_date(page.due_on)}",
    )


def describe_due_date(due_on: date) -> str:
    if due_on < timezone.localdate():
        return f"en retard depuis le {format_report_date(due_on)}"

    return f"avant le {format_report_date(due_on)}"


@dashboard.register(permission="wagtailcore.publish_page")
def overdue_pages_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    return build_pages_panel(
        "Pages en retard de relecture",
        filter_overdue(Page.objects.all()),
        reverse("editorial_follow_up", query={"situation": "retard"}),
        lambda page: f"{page.title}, depuis le {format_report_date(page.due_on)}",
    )


@dashboard.register(permission="wagtailadmin.access_admin")
def my_drafts_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    pages = filter_drafts(Page.objects.filter(latest_revision__user=user)).order_by(
        "-latest_revision_created_at"
    )
    url = reverse("editorial_follow_up", query={"situation": "brouillon", "par": user.pk})
    return build_pages_panel("Mes brouillons", pages, url, lambda page: page.draft_title)


@dashboard.register(permission="wagtailcore.add_page", priority=dashboard.Priority.LOW)
def scheduled_pages_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    return build_pages_panel(
        "Publications programmées",
        filter_scheduled(Page.objects.all()).order_by("go_live_at"),
        reverse("editorial_follow_up", query={"situation": "programmee"}),
        lambda page: page.draft_title,
    )


@dashboard.register(permission="wagtailcore.publish_page")
def expiring_pages_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    return build_pages_panel(
        "Pages dépubliées dans les 30 prochains jours",
        filter_expiring(Page.objects.all()).order_by("expire_at"),
        reverse("editorial_follow_up", query={"situation": "expire"}),
    )


@dashboard.register(permission="wagtailcore.add_page", priority=dashboard.Priority.LOW)
def dead_links_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    links = filter_dead_links(PageLink.objects.all())
    lines = [
        (f"{link.page.title} : {link.target}", get_page_edit_url(link.page))
        for link in links.select_related("page").order_by("page__title", "pk")[:MAX_PANEL_ROWS]
    ]
    return dashboard.DashboardPanel("Liens morts", links.count(), reverse("editorial_links"), lines)


@dashboard.register(permission="wagtailcore.add_page", priority=dashboard.Priority.LOW)
def images_without_description_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    images = filter_without_description(Image.objects.all())
    lines = [
        (title, reverse("wagtailimages:edit", args=[key]))
        for key, title in images.order_by("-pk").values_list("pk", "title")[:MAX_PANEL_ROWS]
    ]
    return dashboard.DashboardPanel(
        "Images sans description", images.count(), reverse("editorial_images"), lines
    )


@dashboard.register(permission="wagtailcore.publish_page", priority=dashboard.Priority.LOW)
def pages_without_owner_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    return build_pages_panel(
        "Pages sans responsable",
        filter_without_owner(Page.objects.all()).order_by("title"),
        reverse("editorial_follow_up", query={"situation": "sans-responsable"}),
    )
