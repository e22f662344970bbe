"""The service that gives an organisation a new name."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from django.db import transaction

from association.organisations.models import Organisation
from cms.core import audit
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

NAME_FIELDS = ("name", "display_name", "short_name")


def get_name_changes(organisation: Organisation, names: Mapping[str, str]) -> dict[str, list[str]]:
    """Return [old, new] for each of the given NAME_FIELDS that differs."""
    pairs = {field: [getattr(organisation, field), names[field]] for field in NAME_FIELDS if field in names}
    return {field: [old, new] for field, (old, new) in pairs.items() if old != new}


@transaction.atomic
def rename_organisation(*, organisation: Organisation, names: Mapping[str, str], user: User | None) -> None:
    """Save some of NAME_FIELDS. The address of its public page stays, and so do the documents issued."""
    organisation = lock_record(organisation)
    if changes := get_name_changes(organisation, names):
        for field in changes:
            setattr(organisation, field, names[field])
        organisation.save()
        audit.record(organisation, "wagtail.edit", user=user, changes=changes)
