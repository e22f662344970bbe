"""The public pages that another page links to, with a warning for withdrawn or overdue guidelines."""

from collections.abc import Collection

from django.utils import timezone
from wagtail.models import Page

from cms.site.pages.layout.navigation import filter_public_pages
from knowledge.guidelines.models.versions import GuidelineLifecycle
from knowledge.guidelines.rules import PublicStatus


def get_public_linked_pages(page_ids: Collection[int]) -> dict[int, Page]:
    """Return the public pages among these ids, by id.

    Each page gets a `warning_status` attribute: the PublicStatus of a withdrawn or overdue guideline, else
    None.
    """
    if not page_ids:
        return {}
    pages = filter_public_pages(Page.objects.filter(pk__in=page_ids)).in_bulk()
    today = timezone.localdate()
    lifecycles = GuidelineLifecycle.objects.filter(page__in=pages).select_related("current_version")
    statuses = {
        row.page_id: row.public_status_on(today) for row in lifecycles.defer("current_version__content")
    }
    for page_id, page in pages.items():
        public_status = statuses.get(page_id)
        page.warning_status = public_status if public_status in PublicStatus.warning_statuses() else None
    return pages
