"""The service that gives a person a new name."""

from django.db import transaction

from association.people.models import Person, User
from association.people.services.account_names import sync_account_name
from association.records.changes import apply_changes
from cms.core import audit

NAME_FIELDS = ("title", "first_name", "last_name")


@transaction.atomic
def rename_person(*, person: Person, user: User | None = None, **names: str) -> Person:
    """Give new values to any of NAME_FIELDS. The account follows, unless it has a staff name.

    Raises:
        BusinessRuleError: Nothing changes.
    """
    person = Person.objects.locked(person)
    changes = apply_changes(person, names)
    person.save()
    audit.record(person, "people.rename", user=user, changes=changes)
    spread_name(person)
    return person


def spread_name(person: Person) -> None:
    if person.user:
        sync_account_name(user=person.user)
