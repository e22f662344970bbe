"""The services that put a person in a group, take them out of it, or move them, whatever their roles there.

Each guard is given the person's roles, so that a preview can call it for a whole list without a query.
"""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.groups.models import GroupRole, WorkingGroup
from association.groups.services.roles import roles
from cms.core.dated import ends_after_q
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record, lock_records

if TYPE_CHECKING:
    from django.db.models import QuerySet

    from association.people.models import Person, User

Role = GroupRole.Role


def get_remaining_roles(group: WorkingGroup, on: date) -> QuerySet[GroupRole]:
    """Return the roles in a group that are held on a day, or later."""
    return group.roles.filter(ends_after_q(on)).select_related("person").order_by("start_on", "pk")


def check_can_join(row: GroupRole, held: Collection[GroupRole]) -> None:
    """Raise BusinessRuleError unless a new role can start, given those that its holder has in that group."""
    person = row.person
    if person.is_erased:
        raise BusinessRuleError("Cette fiche a été effacée.")
    if held:
        labels = ", ".join(dict.fromkeys(other.get_role_display().lower() for other in held))
        raise BusinessRuleError(f"Fait déjà partie du groupe « {row.group} » ({labels}).")
    if error := roles.get_error(row, ()):
        raise BusinessRuleError(error)
    # Adding one person asks to confirm this warning, because a group's documents are not public.
    if person.may_be_impostor:
        raise BusinessRuleError(person.unverified_identity_message)


def check_can_leave(group: WorkingGroup, held: Collection[GroupRole], on: date) -> None:
    """Raise BusinessRuleError unless somebody has roles in a group, and all can end on the eve of a day."""
    if not held:
        raise BusinessRuleError(f"Ne fait pas partie du groupe « {group} » à cette date.")
    for row in held:
        roles.check_can_end(row, on)


def build_moved_roles(held: Collection[GroupRole], destination: WorkingGroup, on: date) -> list[GroupRole]:
    """Return the unsaved roles that continue some others in another group.

    Each keeps its organisation and its end. Leading one group is no title to lead another, so a lead becomes
    a member, unless they already have another role that makes them one.
    """
    has_member_role = any(row.role not in (Role.LEAD, Role.GUEST) for row in held)
    return [
        GroupRole(
            group=destination,
            person=row.person,
            role=Role.MEMBER if row.role == Role.LEAD else row.role,
            organisation_id=row.organisation_id,
            start_on=max(on, row.start_on),
            end_on=row.end_on,
        )
        for row in held
        if not (row.role == Role.LEAD and has_member_role)
    ]


def check_can_move(
    source: WorkingGroup,
    held: Collection[GroupRole],
    destination: WorkingGroup,
    held_there: Collection[GroupRole],
    on: date,
) -> None:
    """Raise BusinessRuleError unless somebody can both leave a group and join another."""
    check_can_leave(source, held, on)
    for row in build_moved_roles(held, destination, on):
        check_can_join(row, held_there)


@transaction.atomic
def add_to_group(*, person: Person, group: WorkingGroup, role: str, on: date, user: User) -> None:
    """Give a role in a group, from a day, to somebody who has none there."""
    lock_record(group)
    row = GroupRole(group=group, person=person, role=role, start_on=on)
    check_can_join(row, get_remaining_roles(group, on).filter(person=person))
    _designate(row, user)


@transaction.atomic
def remove_from_group(*, person: Person, group: WorkingGroup, on: date, user: User) -> None:
    """End all the roles of a person in a group. `on` is their first day out of it."""
    lock_record(group)
    held = list(get_remaining_roles(group, on).filter(person=person))
    check_can_leave(group, held, on)
    for row in held:
        roles.end(row=row, on=on, user=user)


@transaction.atomic
def move_to_group(
    *, person: Person, source: WorkingGroup, destination: WorkingGroup, on: date, user: User
) -> None:
    """Take a person out of a group and into another from a day, or else change nothing."""
    lock_records(WorkingGroup, [source.pk, destination.pk])
    held = list(get_remaining_roles(source, on).filter(person=person))
    check_can_move(source, held, destination, get_remaining_roles(destination, on).filter(person=person), on)
    remove_from_group(person=person, group=source, on=on, user=user)
    for row in build_moved_roles(held, destination, on):
        _designate(row, user)


def _designate(row: GroupRole, user: User) -> None:
    names = ("group", "person", "role", "organisation", "start_on", "end_on")
    roles.designate(user=user, **{name: getattr(row, name) for name in names})
