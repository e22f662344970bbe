"""The system check of whether the database suits the settings."""

from collections.abc import Sequence

from django.conf import settings
from django.core import checks

from cms.ops.jobs.data_time_zone import describe_mismatch


def check_time_zone(databases: Sequence[str] | None = None, **kwargs: object) -> list[checks.Error]:
    """Stop the commands of a site whose TIME_ZONE is not that of its data."""
    is_wanted = databases is not None or settings.IS_PRODUCTION or settings.ALWAYS_CHECK_INSTALLATION
    mismatch = describe_mismatch() if is_wanted else ""
    return [checks.Error(mismatch, id="installation.E002")] if mismatch else []
