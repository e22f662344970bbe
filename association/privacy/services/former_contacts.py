"""Former contacts: people who no longer have any link with the network."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from django.db.models import QuerySet

from association.people.models import Person
from association.privacy.services.erasure import erase_person
from cms.core.errors import apply_to_each
from cms.privacy.table_policies import get_table_policies


def get_former_contacts(cutoff: datetime) -> QuerySet[Person]:
    """Return the people without an account whose record and last link with the network predate the cutoff."""
    people = Person.objects.not_erased().filter(user=None, created_at__lt=cutoff, updated_at__lt=cutoff)
    for policy in get_table_policies():
        if policy.active_filter is None:
            continue
        for path in policy.person:
            active_links = policy.model_class._default_manager.filter(
                policy.active_filter(cutoff), **{f"{path}__isnull": False}
            )
            people = people.exclude(pk__in=active_links.values(path))
    return people


def erase_former_contacts(rows: Iterable[Person]) -> int:
    """Erase the people and return the number erased. Any who cannot be are left for the next run."""
    erased = apply_to_each(list(rows), lambda person: erase_person(person=person)).done
    return len(erased)
