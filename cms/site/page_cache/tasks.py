"""The periodic job that invalidates the page cache at midnight and at scheduled changes."""

from datetime import UTC, datetime

from django.utils import timezone

from cms.ops.jobs.registry import periodic
from cms.site.page_cache import versions
from cms.site.pages.serving import scheduled_changes


@periodic("turn_pages", label="Renouvellement du cache des pages", cron="* * * * *")
def expire_cached_pages() -> None:
    """Invalidate the cache after midnight or a scheduled change, and delete the files of old versions."""
    version = versions.get_current_version()  # This call replaces a version that expired at midnight.
    if version is not None:
        next_change_at = scheduled_changes.get_next_change(
            datetime.fromtimestamp(versions.get_start_time(version), UTC)
        )
        if next_change_at and next_change_at <= timezone.now():
            versions.invalidate()
    versions.get_store().sweep()
