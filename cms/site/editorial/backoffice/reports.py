"""Reports for editors: pages to review, broken links and images without a description."""

from __future__ import annotations

from datetime import date, datetime

import django_filters
from django.contrib.auth import get_user_model
from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.urls import path, reverse
from django.utils import timezone
from django.utils.html import format_html
from django.utils.timezone import localdate
from wagtail import hooks
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column, TitleColumn
from wagtail.admin.views.reports import PageReportView, ReportView
from wagtail.images.models import Image
from wagtail.models import Page, ReferenceIndex
from wagtail.permissions import policy_registry

from cms.backoffice.display import Tone, status_tag
from cms.core.french import format_count
from cms.core.modules import filter_available_pages
from cms.site.editorial.models import PageLink
from cms.site.editorial.pages_to_review import (
    FOLLOW_UP_FILTERS,
    annotate_review_due,
    exclude_root_page,
)

# Shared helpers and base classes.


def get_staff_users(request: HttpRequest) -> QuerySet:
    """Return the users with back-office access, as the choices of a filter."""
    return (
        get_user_model()
        .objects.filter(Q(groups__permissions__codename="access_admin") | Q(is_superuser=True))
        .distinct()
        .order_by("last_name", "first_name")
    )


def get_owner_name(page: Page) -> str:
    return (page.owner.get_full_name() or page.owner.email) if page.owner else ""


def get_page_type_name(page: Page) -> str:
    return page.cached_content_type.name


def format_report_date(day: date | None) -> str:
    return f"{day:%d/%m/%Y}" if day else ""


def format_local_date(timestamp: datetime | None) -> str:
    return format_report_date(localdate(timestamp)) if timestamp else ""


def get_page_edit_url(page: Page) -> str:
    return reverse("wagtailadmin_pages:edit", args=[page.pk])


class EditorsReport(ReportView):
    """Base class of the reports for page editors, shown as a table and exportable."""

    results_template_name = "wagtailadmin/reports/base_report_results.html"
    any_permission_required = ["add", "change", "publish"]
    default_ordering = None

    @property
    def permission_policy(self):
        return policy_registry.get_by_type(Page)


# « Images sans description »: images without alternative text for screen readers.


def filter_without_description(images: QuerySet[Image]) -> QuerySet[Image]:
    return images.filter(description="")


class ImageFilterSet(WagtailFilterSet):
    usage = django_filters.ChoiceFilter(
        label="Utilisation",
        method="used",
        empty_label="Toutes",
        choices=[("oui", "Utilisées dans une page"), ("non", "Non utilisées")],
    )

    class Meta:
        model = Image
        fields = ["collection"]

    def used(self, images, name, value):
        return images.filter(usages__gt=0) if value == "oui" else images.filter(usages=0)


class ImagesReport(EditorsReport):
    page_title = "Images sans description"
    header_icon = "image"
    model = Image
    index_url_name = "editorial_images"
    index_results_url_name = "editorial_images_results"
    filterset_class = ImageFilterSet
    any_permission_required = ["add", "change"]
    columns = [
        TitleColumn(
            "title", label="Image", get_url=lambda image: reverse("wagtailimages:edit", args=[image.pk])
        ),
        Column("usages", label="Utilisations"),
        Column("created_at", label="Ajoutée le", accessor=lambda image: format_local_date(image.created_at)),
    ]
    list_export = ["title", "usages", "created_at"]
    export_headings = {"title": "Image", "usages": "Utilisations", "created_at": "Ajoutée le"}

    @property
    def permission_policy(self):
        return policy_registry.get_by_type(Image)

    def get_queryset(self):
        allowed = self.permission_policy.instances_user_has_any_permission_for(
            self.request.user, self.any_permission_required
        )
        usages = ReferenceIndex.usage_count_subquery(Image)
        self.queryset = (
            filter_without_description(allowed).annotate(usages=usages).order_by("-usages", "title", "pk")
        )
        return self.queryset


# « Liens morts »: dead links and the reason for each.


def filter_dead_links(links: QuerySet[PageLink]) -> QuerySet[PageLink]:
    links = links.filter(page__in=filter_available_pages(Page.objects.all()))
    return links.filter(Q(external_url=None) | Q(external_url__is_dead=True))


class LinkFilterSet(WagtailFilterSet):
    owner = django_filters.ModelChoiceFilter(
        label="Responsable de la page", field_name="page__owner", queryset=get_staff_users
    )

    class Meta:
        model = PageLink
        fields = ["kind"]


def format_link_target(link: PageLink) -> str:
    if link.external_url_id is None:
        return link.target
    return format_html('<a href="{}" rel="noreferrer">{}</a>', link.target, link.target)


class DeadLinksReport(EditorsReport):
    page_title = "Liens morts"
    header_icon = "link"
    model = PageLink
    index_url_name = "editorial_links"
    index_results_url_name = "editorial_links_results"
    filterset_class = LinkFilterSet
    columns = [
        TitleColumn(
            "page",
            label="Page",
            accessor=lambda link: link.page.title,
            get_url=lambda link: get_page_edit_url(link.page),
        ),
        Column("target", label="Destination", accessor=format_link_target),
        Column("problem_display", label="Problème"),
        Column("kind", label="Nature", accessor="get_kind_display"),
        Column("found_at", label="Détecté le", accessor=lambda link: format_local_date(link.found_at)),
    ]
    list_export = ["page.title", "target", "problem_display", "get_kind_display", "found_at"]
    export_headings = {
        "page.title": "Page",
        "target": "Destination",
        "problem_display": "Problème",
        "get_kind_display": "Nature",
        "found_at": "Détecté le",
    }

    def get_queryset(self):
        policy = policy_registry.get_by_type(Page)
        pages = policy.instances_user_has_any_permission_for(self.request.user, self.any_permission_required)
        links = filter_dead_links(PageLink.objects.filter(page__in=pages.order_by().values("pk")))
        self.queryset = links.select_related("page", "external_url").order_by("page__title", "pk")
        return self.queryset


# « Suivi des pages ».


def describe_review_date(page: Page) -> str:
    days = (timezone.localdate() - page.due_on).days if page.due_on and page.live else 0
    delay = f" ({format_count(days, 'jour')} de retard)" if days > 0 else ""
    return format_report_date(page.due_on) + delay


class FollowUpFilterSet(WagtailFilterSet):
    owner = django_filters.ModelChoiceFilter(label="Responsable", queryset=get_staff_users)
    situation = django_filters.ChoiceFilter(
        label="Statut",
        method="narrow",
        empty_label="Toutes",
        choices=[(value, label) for value, (label, _) in FOLLOW_UP_FILTERS.items()],
    )
    par = django_filters.ModelChoiceFilter(
        label="Modifiée en dernier par", field_name="latest_revision__user", queryset=get_staff_users
    )

    class Meta:
        model = Page
        fields = ["owner"]

    def narrow(self, pages, name, value):
        return FOLLOW_UP_FILTERS[value][1](pages)


class FollowUpReport(EditorsReport, PageReportView):
    """The pages that a user may work on, in one query for all page types."""

    context_object_name = "pages"
    page_title = "Suivi des pages"
    header_icon = "doc-full-inverse"
    index_url_name = "editorial_follow_up"
    index_results_url_name = "editorial_follow_up_results"
    filterset_class = FollowUpFilterSet
    columns = [
        TitleColumn(
            "title",
            label="Page",
            accessor=lambda page: page.draft_title or page.title,
            get_url=get_page_edit_url,
        ),
        Column("status", label="Statut", accessor=lambda page: render_page_status(page)),
        Column(
            "changed",
            label="Modifiée le",
            accessor=lambda page: format_local_date(page.latest_revision_created_at),
        ),
        Column(
            "go_live_at",
            label="Date de publication",
            accessor=lambda page: format_local_date(page.go_live_at),
        ),
        Column(
            "expire_at", label="Date d’expiration", accessor=lambda page: format_local_date(page.expire_at)
        ),
        Column("due_on", label="À relire avant le", accessor=describe_review_date),
        Column("owner", label="Responsable", accessor=get_owner_name),
        Column("kind", label="Nature", accessor=get_page_type_name),
    ]
    list_export = ["title", "live", "latest_revision_created_at", "go_live_at", "expire_at", "due_on",
                   "owner", "content_type"]  # fmt: skip
    export_headings = {
        "title": "Page",
        "live": "Publiée",
        "latest_revision_created_at": "Modifiée le",
        "go_live_at": "Date de publication",
        "expire_at": "Date d’expiration",
        "due_on": "À relire avant le",
        "owner": "Responsable",
        "content_type": "Nature",
    }

    def get_queryset(self):
        pages = self.permission_policy.instances_user_has_any_permission_for(
            self.request.user, self.any_permission_required
        )
        pages = annotate_review_due(exclude_root_page(pages)).select_related(
            "owner", "content_type", "latest_revision"
        )
        self.queryset = pages.order_by("-latest_revision_created_at", "-pk")
        return self.queryset


def render_page_status(page: Page) -> str:
    if not page.live:
        return status_tag("Brouillon", Tone.NEUTRAL)
    if page.has_unpublished_changes:
        return status_tag("Publiée + brouillon", Tone.INFO)
    return status_tag("Publiée", Tone.SUCCESS)


# URLs and menu items.

#: Each entry is (view, URL slug).
REPORTS = (
    (FollowUpReport, "suivi-des-pages"),
    (DeadLinksReport, "liens-morts"),
    (ImagesReport, "images-sans-description"),
)


@hooks.register("register_admin_urls")
def register_report_urls():
    patterns = []
    for view, slug in REPORTS:
        patterns += [
            path(f"reports/{slug}/", view.as_view(), name=view.index_url_name),
            path(
                f"reports/{slug}/results/",
                view.as_view(results_only=True),
                name=view.index_results_url_name,
            ),
        ]
    return patterns
