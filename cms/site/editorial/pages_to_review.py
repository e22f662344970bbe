"""Filters for the pages that need attention: drafts, due for review, scheduled, expiring or ownerless.

Each function takes and returns a queryset of Wagtail pages. The dashboard panels count the results and the
reports list them. The review date is a column of each page type, and annotate_review_due() reads them all in
one query.
"""

from __future__ import annotations

from datetime import timedelta

from django.apps import apps
from django.contrib.auth import get_user_model
from django.contrib.contenttypes.models import ContentType
from django.db.models import CharField, DateField, Exists, F, OuterRef, Q, QuerySet, Value
from django.db.models.functions import Cast, Coalesce
from django.utils import timezone
from wagtail.models import Page, WorkflowState

from cms.core.modules import filter_available_pages
from cms.site.pages.models import BasePage

#: How far in advance editors are warned of a review date or an expiry date.
ADVANCE_NOTICE = timedelta(days=30)
SITE_DEPTH = 2  # The depth of the home page, below Wagtail's root.


def exclude_root_page(pages: QuerySet[Page]) -> QuerySet[Page]:
    """Keep the pages of the site: neither Wagtail's root, nor those of the modules that are off."""
    return filter_available_pages(pages).filter(depth__gte=SITE_DEPTH)


def annotate_review_due(pages: QuerySet[Page]) -> QuerySet[Page]:
    """Annotate pages of any type with due_on: their review date, or None."""
    page_models = [model for model in apps.get_models() if issubclass(model, BasePage)]
    columns = [F(f"{model._meta.model_name}__review_due") for model in page_models]
    null_date = Value(None, output_field=DateField())
    return pages.annotate(due_on=Coalesce(*columns, null_date, output_field=DateField()))


def filter_due_for_review(pages: QuerySet[Page], within: timedelta = ADVANCE_NOTICE) -> QuerySet[Page]:
    """Return the live pages whose review date is past or within a period, the most urgent first."""
    due = annotate_review_due(exclude_root_page(pages)).filter(due_on__lte=timezone.localdate() + within)
    return due.filter(live=True).order_by("due_on", "title", "pk")


def filter_overdue(pages: QuerySet[Page]) -> QuerySet[Page]:
    """Return the live pages whose review date is past. A page is not overdue on that date."""
    return filter_due_for_review(pages, timedelta(days=-1))


def filter_drafts(pages: QuerySet[Page]) -> QuerySet[Page]:
    """Return the pages with changes that are not published, in a workflow or scheduled."""
    content_type = ContentType.objects.get_for_model(Page)
    workflows_in_progress = WorkflowState.objects.filter(
        base_content_type=content_type,
        object_id=Cast(OuterRef("pk"), CharField()),
        status=WorkflowState.STATUS_IN_PROGRESS,
    )
    changed = exclude_root_page(pages).filter(has_unpublished_changes=True)
    # A withdrawn guideline is marked as changed, though nobody has written a draft of it.
    changed = changed.exclude(live=True, latest_revision=F("live_revision"))
    changed = changed.exclude(latest_revision__approved_go_live_at__isnull=False)
    return changed.exclude(Exists(workflows_in_progress))


def filter_scheduled(pages: QuerySet[Page]) -> QuerySet[Page]:
    """Return the pages that are approved for publication at a later date."""
    return exclude_root_page(pages).annotate_approved_schedule().filter(_approved_schedule=True)


def filter_expiring(pages: QuerySet[Page]) -> QuerySet[Page]:
    """Return the live pages that expire within ADVANCE_NOTICE."""
    return exclude_root_page(pages).filter(live=True, expire_at__lte=timezone.now() + ADVANCE_NOTICE)


def filter_without_owner(pages: QuerySet[Page]) -> QuerySet[Page]:
    """Return the live pages that have no owner, or whose owner is inactive or no longer has a role."""
    staff = get_user_model().objects.filter(Q(groups__isnull=False) | Q(is_superuser=True), is_active=True)
    return exclude_root_page(pages).filter(live=True).exclude(owner__in=staff)


#: The filters of the follow-up report: query string value → (label, filter function).
FOLLOW_UP_FILTERS = {
    "a-relire": ("À relire dans les 30 jours", filter_due_for_review),
    "retard": ("En retard de relecture", filter_overdue),
    "brouillon": ("En brouillon", filter_drafts),
    "programmee": ("Publication programmée", filter_scheduled),
    "expire": ("Expire dans les 30 jours", filter_expiring),
    "sans-responsable": ("Publiée, sans responsable", filter_without_owner),
}
