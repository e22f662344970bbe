"""Who reads a message, a letter or a note: each row names the permission that it takes."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db.models import Model

from association.correspondence.audiences import get_audiences

if TYPE_CHECKING:
    from association.people.models import User


@dataclass(frozen=True)
class RecordAccess:
    """The permissions of a kind of record. A note takes `view`, or `change` if it is confidential."""

    add: str
    change: str
    view: str

    @property
    def opening_permissions(self) -> tuple[str, ...]:
        """Any one of these opens the record."""
        return (self.view, self.change, self.add)

    def is_open_to(self, user: User) -> bool:
        return any(user.has_perm(permission) for permission in self.opening_permissions)


PEOPLE = RecordAccess(add="people.add_person", change="people.change_person", view="people.view_person")
ORGANISATIONS = RecordAccess(
    add="organisations.add_organisation",
    change="organisations.change_organisation",
    view="organisations.view_organisation",
)
RECORDS = (PEOPLE, ORGANISATIONS)
CONFIDENTIAL_PERMISSIONS = (PEOPLE.change, ORGANISATIONS.change)
OPENING_PERMISSIONS = (*PEOPLE.opening_permissions, *ORGANISATIONS.opening_permissions)


def get_read_permission(record: Model, *, is_confidential: bool) -> str:
    """Return the permission that reads a note or a letter of a record."""
    access = PEOPLE if record._meta.label == "people.Person" else ORGANISATIONS
    return access.change if is_confidential else access.view


def get_read_permissions(user: User) -> list[str]:
    """Return the values of `read_permission` that a user satisfies."""
    restricted = {*CONFIDENTIAL_PERMISSIONS, *(audience.read_permission for audience in get_audiences())}
    granted = [permission for permission in sorted(restricted) if user.has_perm(permission)]
    return granted + [access.view for access in RECORDS if access.is_open_to(user)]


def get_author_permissions(user: User) -> list[str]:
    """Return the values of `read_permission` that do not keep an author from their own note."""
    return [access.change for access in RECORDS if access.is_open_to(user)]


def can_change_record(user: User, read_permission: str) -> bool:
    """Return whether a user may change the kind of record whose notes take this permission."""
    return any(
        user.has_perm(access.change) for access in RECORDS if read_permission in (access.view, access.change)
    )
