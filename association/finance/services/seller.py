"""The service that completes what invoices say about the network."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from django.db import transaction

from association.finance.models import FinanceSettings
from cms.core import audit
from cms.core.locks import lock_record
from cms.site.pages.models import NetworkSettings

if TYPE_CHECKING:
    from association.people.models import User

#: The settings that an invoice needs, by model.
SELLER_FIELDS: dict[type[NetworkSettings | FinanceSettings], tuple[str, ...]] = {
    NetworkSettings: ("name", "address"),
    FinanceSettings: ("siret", "iban", "how_to_pay"),
}


@transaction.atomic
def complete_seller(*, values: Mapping[str, str], user: User | None = None) -> None:
    """Save the values that are named in `SELLER_FIELDS` and are not blank, and log the changes."""
    for model, names in SELLER_FIELDS.items():
        given = {name: values[name] for name in names if values.get(name)}
        if not given:
            continue
        settings = lock_record(model.load())
        changes = {name: [getattr(settings, name), value] for name, value in given.items()}
        for name, value in given.items():
            setattr(settings, name, value)
        settings.save(update_fields=list(given))
        audit.record(settings, "wagtail.edit", user=user, changes=changes)
