"""The system check of whether the database suits the settings."""

from django.core import checks

from cms.ops.jobs.data_time_zone import describe_mismatch


def check_time_zone(**kwargs: object) -> list[checks.Error]:
    """Stop the commands of a site whose TIME_ZONE is not that of its data."""
    mismatch = describe_mismatch()
    return [checks.Error(mismatch, id="installation.E002")] if mismatch else []
