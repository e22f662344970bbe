"""The periodic job of date polls."""

from django.utils import timezone

from association.meetings.models import DatePoll
from cms.ops.jobs.registry import periodic


@periodic("meetings.expired_polls", label="Suppression des sondages de dates expirés", cron="20 4 * * *")
def delete_expired_polls() -> None:
    DatePoll.objects.filter(expires_at__lt=timezone.now()).delete()
