"""The record of somebody who is named by an e-mail address and a name, and may not be on file yet."""

from dataclasses import dataclass

from django.db import transaction
from django.utils import timezone

from association.groups.models import WorkingGroup
from association.people.models import Person, PersonEmail, User
from association.people.personal_data import is_referenced
from association.people.rules.duplicates import is_same_name
from association.people.rules.names import make_person_name_key
from association.people.services.new_people import create_person
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

OTHER_NAME_MESSAGE = (
    "Cette adresse est déjà enregistrée sous un autre nom. Vérifiez le nom ou, si la boîte est partagée, "
    "utilisez une adresse individuelle."
)


@dataclass(frozen=True)
class Colleague:
    """An e-mail address and a name, as somebody typed them."""

    email: str
    last_name: str
    first_name: str = ""
    #: A value of `Person.Title`, or "".
    title: str = ""

    def has_name_of(self, person: Person) -> bool:
        """Return whether this is the person's name, allowing for typos and initials."""
        return is_same_name(make_person_name_key(self.last_name, self.first_name), person.name_key)


def find_email_owner(colleague: Colleague) -> Person | None:
    """Return the person on file at a colleague's address. The name only chooses among those who share it."""
    owners = list(Person.objects.not_erased().with_email(colleague.email).order_by("pk"))
    if len(owners) == 1:
        return owners[0]
    return next((owner for owner in owners if colleague.has_name_of(owner)), None)


def find_colleague(colleague: Colleague) -> Person | None:
    """Return the person who has this address and this name, or None if nobody has the address.

    Raises:
        BusinessRuleError: The address is on file only under other names.
    """
    if not Person.objects.not_erased().with_email(colleague.email).exists():
        return None
    owner = find_email_owner(colleague)
    if owner is None or not colleague.has_name_of(owner):
        raise BusinessRuleError(OTHER_NAME_MESSAGE)
    return owner


@transaction.atomic
def get_or_create_colleague(
    *,
    group: WorkingGroup,
    colleague: Colleague,
    source: str,
    is_verified: bool = False,
    user: User | None = None,
) -> Person:
    """Return the person on file, unchanged, or create one. A name alone never finds a record.

    Args:
        group: The group to lock, so that a double click creates one person.
        is_verified: Whether staff gave the name. Otherwise a new record awaits their confirmation.

    Raises:
        BusinessRuleError: The address is somebody else's, or the person has left the network.
    """
    lock_record(group)
    if person := find_colleague(colleague):
        person.check_not_departed()
        return person
    return create_person(
        last_name=colleague.last_name,
        first_name=colleague.first_name,
        title=colleague.title,
        email=colleague.email,
        source=source,
        to_confirm="" if is_verified else Person.ToConfirm.IDENTITY,
        user=user,
    )


@transaction.atomic
def delete_mistaken_colleague(*, person: Person, user: User | None = None) -> None:
    """Delete a record that a lead created today, if nobody confirmed it and nothing refers to it any more.

    Otherwise, a mistyped address would stay on file under the name of a real person.
    """
    candidates = Person.objects.select_for_update().filter(
        pk=person.pk, source=Person.NAMED_BY_LEAD, to_confirm=Person.ToConfirm.IDENTITY, user=None
    )
    record = candidates.first()
    if record is None or timezone.localdate(record.created_at) != today():
        return
    if not is_referenced(record, ignored_model=PersonEmail):
        audit.record(record, "wagtail.delete", user=user)
        audit.erase_values(record)
        record.delete()
