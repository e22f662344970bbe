"""The public data of working groups: their work, their size, and the members who agreed to be named.

Only the groups that are published and not closed today are listed. The reason for a suspension, attendance,
and the identity of those who refused to be named are never exposed.
"""

from __future__ import annotations

from dataclasses import dataclass

from django.db.models import F, QuerySet

from association.groups.figures.composition import get_member_roles
from association.groups.models.decisions_and_actions import Action
from association.groups.models.groups import WorkingGroup
from association.groups.models.roles import GroupRole
from association.people.models import Person, PublicProfile
from association.people.services.public_profiles import get_published_profiles


@dataclass(frozen=True)
class PublicMember:
    """A group member who agreed to be named publicly. `role` is the French label of their role."""

    profile: PublicProfile
    role: str

    @property
    def name(self) -> str:
        person = self.profile.person
        return person.formal_name if self.profile.show_title else str(person)


@dataclass(frozen=True)
class PublicGroupMembers:
    """The leads and other members of a group who agreed to be named, and the total number of members."""

    leads: list[PublicMember]
    members: list[PublicMember]
    total: int

    @property
    def unlisted_count(self) -> int:
        """The number of members who are not named."""
        return self.total - len(self.leads) - len(self.members)


def get_public_groups() -> QuerySet[WorkingGroup]:
    """Return today's published groups, annotated with their status and member count."""
    return WorkingGroup.objects.filter(is_published=True).running().with_status().with_member_count()


def get_public_groups_for_person(person: Person) -> QuerySet[WorkingGroup]:
    """Return the published groups to which a person belongs today."""
    group_ids = get_member_roles().filter(person=person).values("group")
    return WorkingGroup.objects.filter(is_published=True, pk__in=group_ids)


def get_public_groups_by_kind() -> list[tuple[str, list[WorkingGroup]]]:
    """Return a (French heading, groups) pair for each kind that has at least one public group."""
    names = {
        WorkingGroup.Kind.SPECIALTY: "Groupes de spécialité",
        WorkingGroup.Kind.TRANSVERSAL: "Groupes transversaux",
        WorkingGroup.Kind.PROJECT: "Groupes projets",
        WorkingGroup.Kind.UNIT: "Unités hébergées et sous-réseaux",
    }
    public_groups = list(get_public_groups())
    sections = [
        (name, [group for group in public_groups if group.kind == kind]) for kind, name in names.items()
    ]
    return [(name, section_groups) for name, section_groups in sections if section_groups]


def get_public_members(group: WorkingGroup) -> PublicGroupMembers:
    """Return today's members of a group, each listed once under their highest-ranking role."""
    order = GroupRole.Role.values
    roles: dict[int, str] = {}
    member_roles = get_member_roles(WorkingGroup.objects.filter(pk=group.pk))
    for person, role in member_roles.values_list("person", "role"):
        roles[person] = min(roles.get(person, role), role, key=order.index)
    profiles = (
        get_published_profiles()
        .filter(show_groups=True, person__in=roles)
        .select_related("person")
        .order_by("person__search_text", "pk")
    )
    named = [
        (roles[profile.person_id], PublicMember(profile, GroupRole.Role(roles[profile.person_id]).label))
        for profile in profiles
    ]
    return PublicGroupMembers(
        leads=[participant for role, participant in named if role == GroupRole.Role.LEAD],
        members=[participant for role, participant in named if role != GroupRole.Role.LEAD],
        total=len(roles),
    )


@dataclass(frozen=True)
class PublicActions:
    pending: list[Action]
    done: list[Action]


def get_public_actions(group: WorkingGroup) -> PublicActions:
    """Return a group's public actions: those pending (soonest first) and done (latest first)."""
    rows = list(
        Action.objects.filter(group=group, is_public=True, dropped_on=None).order_by(
            F("done_on").desc(nulls_first=True), F("due_on").asc(nulls_last=True), "pk"
        )
    )
    pending = [row for row in rows if row.done_on is None]
    done = [row for row in rows if row.done_on is not None]
    return PublicActions(pending, done)
