"""Crisis directories, which are published at once, without waiting for the health authority."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, QuerySet

from care.entries.services import changes
from care.entries.services.confirmations import confirm_entries, publish_confirmations
from care.models import CareService, Change, CrisisDirectory, EntryConfirmation
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.site.editorial.models import Crisis

if TYPE_CHECKING:
    from association.people.models import User


NO_CRISIS = "Aucune crise n’est en cours : déclarez-la d’abord dans le kit de crise."


def get_ongoing_crisis() -> Crisis | None:
    return Crisis.objects.filter(state=Crisis.State.ON).first()


def get_eligible_services(kind: str) -> QuerySet[CareService]:
    """Return the services of a kind that a crisis directory may list: public ones and checked drafts."""
    checked = Change.objects.filter(field=Change.OPENING, state__in=(Change.State.CHECKED, Change.State.SENT))
    eligible = Q(validated_on__isnull=False) | Q(pk__in=checked.values("entry"))
    return CareService.objects.running().filter(eligible, kind=kind).select_related("organisation")


@transaction.atomic
def open_directory(
    *, kind: str, note: str, services: Iterable[CareService], user: User | None = None
) -> None:
    """Add a directory to the crisis page, and record that these services were confirmed today.

    Drafts among them are published provisionally; their opening still goes to the authority.

    Raises:
        BusinessRuleError: No crisis is in progress.
    """
    crisis = Crisis.objects.select_for_update(of=("self",), no_key=True).filter(state=Crisis.State.ON).first()
    if crisis is None:
        raise BusinessRuleError(NO_CRISIS)
    CrisisDirectory.objects.update_or_create(crisis=crisis, kind=kind, defaults={"note": note})
    services = [changes.lock_entry(service) for service in sorted(services, key=lambda service: service.pk)]
    eligible_ids = set(get_eligible_services(kind).values_list("pk", flat=True))
    services = [service for service in services if service.pk in eligible_ids]
    for service in services:
        if service.validated_on is None:
            service.validated_on = today()
            service.is_provisional = True
            service.save()
            audit.record(service, "care.publish_in_crisis", user=user)
    confirm_entries(entries=services, method=EntryConfirmation.Method.REPORTED_TO_STAFF, user=user)
    publish_confirmations()


def close_directory(*, kind: str) -> None:
    """Remove a directory from the crisis page. Its services stay in the regular directory."""
    CrisisDirectory.open_now().filter(kind=kind).delete()
