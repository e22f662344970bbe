"""Periodic jobs of the membership app."""

from django.db import transaction
from django.utils import timezone

from association.membership.models import Membership
from association.membership.services.memberships import refresh_status
from cms.core.locks import lock_record
from cms.ops.jobs.registry import periodic


@periodic("membership.refresh_standing", label="Mettre à jour les statuts d’adhésion", cron="0 */6 * * *")
def refresh_ended_membership_statuses() -> None:
    """Update the status of memberships whose end date has come, such as a resignation for 31 December."""
    ended_ids = (
        Membership.objects.open().filter(ended_on__lte=timezone.localdate()).values_list("pk", flat=True)
    )
    for pk in ended_ids:
        with transaction.atomic():
            refresh_status(lock_record(pk, Membership.objects))
