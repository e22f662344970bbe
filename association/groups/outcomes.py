"""What an event of life does to a role in a group, to an invitation and to an open action."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any

from django.db.models import QuerySet

from association.groups.models import Action, GroupRole, Invitee
from association.groups.services import invitations
from association.groups.services.actions import hand_over_action
from association.groups.services.roles import roles
from association.involvements.events import DEPARTURES, Change, EventKind, Outcome, Undoing
from association.involvements.outcomes import (
    EmptyField,
    EndTerm,
    FieldOutcome,
    Keep,
    PassField,
    PassTerm,
    TermOutcome,
    check_successor,
)
from cms.core.dated import ends_after_q, today
from cms.core.french import format_count
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import Person, User

#: An answer to an invitation does not prevent an undo.
ANSWER_FIELDS = ("answer", "answered_at")


def _get_left_ids(change: Change) -> frozenset[int]:
    return frozenset({change.record.pk}) if change.kind == EventKind.ABSORPTION else change.left_ids


def is_role_affected(role: GroupRole, change: Change) -> bool:
    """Return whether the person leaves, or the role counts for an organisation that they no longer serve."""
    if change.kind in DEPARTURES:
        return True
    if role.organisation_id:
        return role.organisation_id in _get_left_ids(change)
    eve = change.on - timedelta(days=1)
    held: Any = GroupRole.objects.active(eve).filter(pk=role.pk).with_represented_organisation(eve)
    return held.values_list("represented_organisation_id", flat=True).first() in _get_left_ids(change)


def _get_living(person: Person, change: Change) -> list[Person]:
    return [] if change.kind == EventKind.DEATH else [person]


class RoleOutcome(TermOutcome):
    """The base class of the outcomes of a role, which the invitations to the group's meetings follow."""

    terms = roles
    #: The posts are in place by then, and say for whom an invitee will attend.
    stage = 60
    unwatched = ANSWER_FIELDS

    def __init__(self, permission: str = "") -> None:
        self.permission = permission

    def is_possible(self, row: GroupRole, change: Change) -> bool:
        return is_role_affected(row, change)

    def get_watched_rows(self, row: GroupRole, change: Change) -> list[QuerySet]:
        people = [person for person in (row.person, change.successor) if person]
        invitees = Invitee.objects.filter(meeting__in=row.group.meetings.awaited(), person__in=people)
        return [row.group.roles.filter(person__in=people), invitees]

    def apply(self, row: GroupRole, change: Change, user: User | None) -> Any:
        group_id = row.group_id
        self.change_role(row, change, user)
        return {"group": group_id}

    def change_role(self, row: GroupRole, change: Change, user: User | None) -> None:
        raise NotImplementedError

    def undo(self, undoing: Undoing) -> None:
        # A departure converted from version 1.2 has no result, and its invitations come back with the role.
        group_id = (undoing.result or {}).get("group")
        with invitations.announce_restoration(Invitee.objects.filter(meeting__group=group_id)):
            restored = undoing.restore_rows()
        for row in restored:
            if isinstance(row, GroupRole):
                roles.confirm_restored(row=row, user=undoing.user)


class KeepOwnRole(RoleOutcome):
    """A role that names no organisation follows its holder, whose main post says for whom it counts."""

    code = "keep"
    label = "Continue, au titre de son poste principal"

    def is_possible(self, row: GroupRole, change: Change) -> bool:
        return row.organisation_id is None and super().is_possible(row, change)

    def change_role(self, row: GroupRole, change: Change, user: User | None) -> None:
        invitees = Invitee.objects.filter(meeting__group=row.group, person=row.person)
        invitations.update_organisations(invitees=invitees)


class TransferRole(RoleOutcome):
    """The role goes on for the new organisation or, without one, in the person's own name.

    It waits for the day: a second row written in advance would bring back somebody who leaves meanwhile.
    """

    code = "transfer"
    label = "Continue en son nom propre"
    is_dated = False

    def is_possible(self, row: GroupRole, change: Change) -> bool:
        return row.organisation_id is not None and super().is_possible(row, change)

    def get_label(self, row: GroupRole, change: Change) -> str:
        return f"Continue pour « {change.new_organisation} »" if change.new_organisation else self.label

    def get_details(self, row: GroupRole, change: Change) -> list[str]:
        return [f"Les réunions passées restent comptées pour « {row.organisation} »."]

    def change_role(self, row: GroupRole, change: Change, user: User | None) -> None:
        roles.change_organisation(row=row, organisation=change.new_organisation, on=change.on, user=user)


def _get_lost_invitations(role: GroupRole, change: Change) -> list[Invitee]:
    """Return the invitations that the end of a role withdraws. Another role in the group may keep them."""
    others = role.group.roles.excluding_guests().filter(person=role.person).exclude(pk=role.pk)
    kept_roles = [other for other in others if not is_role_affected(other, change)]
    invitees = Invitee.objects.filter(meeting__in=role.group.meetings.awaited(), person=role.person)
    return [
        invitee
        for invitee in invitees.exclude(role=GroupRole.Role.GUEST).select_related("meeting")
        if invitee.meeting.day >= change.on
        and role.is_active(invitee.meeting.day)
        and not any(other.is_active(invitee.meeting.day) for other in kept_roles)
    ]


class EndRole(RoleOutcome):
    code = EndTerm.code
    label = EndTerm.label

    def get_details(self, row: GroupRole, change: Change) -> list[str]:
        details = []
        if count := len(_get_lost_invitations(row, change)):
            details.append(f"{format_count(count, 'convocation retirée')}.")
        if self.leaves_no_lead(row, change):
            details.append("Le groupe n’aura plus d’animateur.")
        return details

    def leaves_no_lead(self, row: GroupRole, change: Change) -> bool:
        leads = row.group.roles.active(max(change.on, today())).filter(role=GroupRole.Role.LEAD)
        return list(leads) == [row]

    def get_told(self, row: GroupRole, change: Change) -> list[Person]:
        return _get_living(row.person, change) if _get_lost_invitations(row, change) else []

    def change_role(self, row: GroupRole, change: Change, user: User | None) -> None:
        roles.end_all(pk=row.pk, on=change.on, user=user)


class PassRole(EndRole):
    """The role ends, and the successor gets it, unless they have it already."""

    code = PassTerm.code
    label = PassTerm.label
    needs_successor = True

    def leaves_no_lead(self, row: GroupRole, change: Change) -> bool:
        return False

    def get_told(self, row: GroupRole, change: Change) -> list[Person]:
        told = super().get_told(row, change)
        if change.successor is None or self.is_held_by_successor(row, change):
            return told
        term = GroupRole(**self.get_new_values(row, change))
        days = [meeting.day for meeting in row.group.meetings.awaited().exclude(invitees__person=term.person)]
        is_convened = row.role != GroupRole.Role.GUEST and any(map(term.is_active, days))
        return [*told, term.person] if is_convened or roles.is_announced(term) else told

    def is_held_by_successor(self, row: GroupRole, change: Change) -> bool:
        same = row.group.roles.filter(ends_after_q(change.on), person=change.successor, role=row.role)
        return same.exists()

    def get_new_values(self, row: GroupRole, change: Change) -> dict[str, Any]:
        """Return the fields of the successor's role, which names the organisation only if they work there."""
        posts = change.successor.affiliations.filter(ends_after_q(change.on))
        employer_ids = {
            key for pair in posts.values_list("organisation", "organisation__parent") for key in pair
        }
        return {
            "group": row.group,
            "role": row.role,
            "person": change.successor,
            "organisation": row.organisation if row.organisation_id in employer_ids else None,
            "start_on": max(row.start_on, change.on),
            "end_on": row.end_on,
        }

    def change_role(self, row: GroupRole, change: Change, user: User | None) -> None:
        check_successor(change)
        super().change_role(row, change, user)
        if not self.is_held_by_successor(row, change):
            roles.designate(user=user, **self.get_new_values(row, change))


class InvitationOutcome(Outcome[Invitee]):
    stage = 65
    unwatched = ANSWER_FIELDS

    def is_possible(self, row: Invitee, change: Change) -> bool:
        if change.kind in DEPARTURES:
            return True
        return row.role == GroupRole.Role.GUEST and row.organisation_id in _get_left_ids(change)


class KeepInvitation(InvitationOutcome):
    code = "keep"
    label = "Reste valable, au titre de son poste principal"

    def apply(self, row: Invitee, change: Change, user: User | None) -> None:
        invitations.update_organisations(invitees=Invitee.objects.filter(pk=row.pk))


class WithdrawInvitation(InvitationOutcome):
    code = "end"
    label = "Est retirée"

    def __init__(self, permission: str = "") -> None:
        self.permission = permission

    def get_told(self, row: Invitee, change: Change) -> list[Person]:
        return _get_living(row.person, change) if row.meeting.is_awaited else []

    def apply(self, row: Invitee, change: Change, user: User | None) -> dict[str, int]:
        invitee_id = row.pk
        invitations.withdraw_invitations(meeting=lock_record(row.meeting), invitees=[row], user=user)
        return {"invitee": invitee_id}

    def undo(self, undoing: Undoing) -> None:
        with invitations.announce_restoration(Invitee.objects.filter(pk=undoing.result["invitee"])):
            undoing.restore_rows()


def _is_action_affected(action: Action, change: Change) -> bool:
    held = action.group.roles.filter(ends_after_q(change.on - timedelta(days=1)), person=change.record)
    return change.kind in DEPARTURES or any(is_role_affected(role, change) for role in held)


class KeepAction(Keep):
    label = "Lui reste confiée"

    def is_possible(self, row: Action, change: Change) -> bool:
        return _is_action_affected(row, change)


class ActionOutcome(FieldOutcome):
    #: The successor may have just been given a role in the group.
    stage = 70

    def is_possible(self, row: Action, change: Change) -> bool:
        return _is_action_affected(row, change)

    def write(self, row: Action, value: Any, user: User | None) -> None:
        hand_over_action(action=row, owner=value, user=user)


class PassAction(ActionOutcome, PassField):
    label = "Passe à un autre membre du groupe"


class VacateAction(ActionOutcome, EmptyField):
    def get_details(self, row: Action, change: Change) -> list[str]:
        return ["L’action reste dans la liste du groupe, sans responsable."]
