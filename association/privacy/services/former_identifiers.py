"""A person's former or self-declared names, e-mail addresses, phone numbers and RPPS number.

They are only used to search for mentions that remain after an erasure, never to erase: they may have been
mistakes, and belong to somebody else.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from association.merging.personal_data import get_former_account_ids, get_merged_person_ids
from association.merging.services.lookups import iter_absorbed_records
from association.people.models import Person, PersonEmail, User
from cms.core.models import AuditEntry

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


#: Only this many of the most recent former names, e-mail addresses or phone numbers are searched for.
MAX_FORMER_VALUES = 10


def add_former_identifiers(subject: Subject) -> Subject:
    """Return a copy of the subject that includes its former and unverified identifiers.

    Call it before the erasure, which clears the history that they are read from.
    """
    # The stubs refuse None as a primary key, which matches no row.
    people = Person.objects.filter(pk__in=[subject.person_id])  # type: ignore[misc]
    current_names = list(people.values_list("first_name", "last_name"))
    accounts = [subject.user_id, *get_former_account_ids(subject.person_id)]
    account_names = User.objects.filter(pk__in=accounts).values_list("first_name", "last_name")  # type: ignore[misc]
    merged_names = [
        (values["first_name"], values["last_name"])
        for surviving_id, values in iter_absorbed_records(Person)
        if surviving_id == subject.person_id
    ]
    changes = _get_identity_changes(subject.person_id)
    former_names = [
        former_name
        for name in {*current_names, *merged_names}
        for former_name in list(_iter_former_names(name, changes))[:MAX_FORMER_VALUES]
    ]
    return replace(
        subject,
        rpps=people.values_list("rpps", flat=True).first() or "",
        names=tuple(sorted({*current_names, *account_names, *merged_names, *former_names})),
        emails=tuple(sorted({*subject.emails, *_get_former_emails(changes), *_get_unshared_emails(subject)})),
    )


def get_former_phone_numbers(person_id: int) -> list[str]:
    """Return the phone numbers of the records merged into a person, and the latest ones in its history."""
    merged = [
        values.get("phone")
        for surviving_id, values in iter_absorbed_records(Person)
        if surviving_id == person_id
    ]
    changed = [change["phone"][0] for change in _get_identity_changes(person_id) if "phone" in change]
    return list(filter(None, merged + changed[:MAX_FORMER_VALUES]))


def _get_identity_changes(person_id: int | None) -> list[dict[str, list]]:
    """Return the logged {field: [old, new]} of a person and of the records merged into it, newest first."""
    keys = get_merged_person_ids(person_id) if person_id else ()
    entries = AuditEntry.objects.get_for_model(Person).filter(
        object_id__in=map(str, keys), values__has_any_keys=["first_name", "last_name", "emails", "phone"]
    )
    return list(entries.order_by("-pk").values_list("values", flat=True))


def _iter_former_names(name: tuple[str, str], changes: list[dict[str, list]]) -> Iterator[tuple[str, str]]:
    first, last = name
    for change in changes:
        former_first = change["first_name"][0] if "first_name" in change else first
        former_last = change["last_name"][0] if "last_name" in change else last
        before = (former_first or "", former_last or "")
        if before != (first, last):
            first, last = before
            yield before


def _get_former_emails(changes: list[dict[str, list]]) -> set[str]:
    """Return the latest former e-mail addresses, except those that any person has today."""
    before = [change["emails"][0] for change in changes if "emails" in change]
    logged_values = []
    for old in before:
        if isinstance(old, list):
            logged_values += old
        elif old:
            logged_values.append(old)
    # Forms log a whole row, such as « eva@chu.fr, à utiliser de préférence ».
    addresses = [value.partition(", ")[0] for value in logged_values if "@" in value]
    latest = list(dict.fromkeys(addresses))[:MAX_FORMER_VALUES]
    return set(latest) - set(PersonEmail.objects.filter(address__in=latest).values_list("address", flat=True))


def _get_unshared_emails(subject: Subject) -> Iterable[str]:
    """Return the person's e-mail addresses, verified or not, that no other person has."""
    other_emails = PersonEmail.objects.exclude(person=subject.person_id).values("address")
    own_emails = PersonEmail.objects.filter(person=subject.person_id).exclude(address__in=other_emails)
    return own_emails.values_list("address", flat=True)[:MAX_FORMER_VALUES]
