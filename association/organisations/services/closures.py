"""The service that records when an organisation closes or suspends its activity."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.organisations.models import Organisation
from cms.core import audit
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


@transaction.atomic
def set_closure_dates(
    *,
    organisation: Organisation,
    closed_on: date | None,
    suspended_from: date | None,
    suspended_until: date | None,
    user: User | None,
) -> None:
    """Save the dates of an organisation's closure and suspension. None removes a date."""
    organisation = lock_record(organisation)
    dates = {"closed_on": closed_on, "suspended_from": suspended_from, "suspended_until": suspended_until}
    changes = {}
    for name, day in dates.items():
        if day != getattr(organisation, name):
            changes[name] = [getattr(organisation, name), day]
            setattr(organisation, name, day)
    if changes:
        organisation.save()
        audit.record(organisation, "organisations.set_closure_dates", changes=changes, user=user)
