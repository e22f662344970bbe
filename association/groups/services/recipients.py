"""The people to invite to a group meeting, as Invitee rows. Some functions return unsaved rows."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import TYPE_CHECKING, TypedDict

from django.db.models import Prefetch, QuerySet

from association.groups.models import GroupMeeting, GroupRole, Invitee
from association.groups.rules.meetings import get_main_role
from association.people.models import Affiliation, Person
from cms.core.dated import active_on_q

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

    class Posts(TypedDict):
        posts_that_day: list[Affiliation]

    PersonWithPosts = WithAnnotations[Person, Posts]


def build_member_invitees(meeting: GroupMeeting) -> list[Invitee]:
    """Return one unsaved invitee per member of the group on the day of the meeting, in alphabetical order."""
    on = meeting.day
    roles = GroupRole.objects.active(on).excluding_guests().filter(group=meeting.group_id)
    roles_by_person: dict[int, dict[str, GroupRole]] = {}
    for role in roles.select_related("organisation"):
        roles_by_person.setdefault(role.person_id, {})[role.role] = role
    return [
        _build_invitee(meeting, person, roles_by_person[person.pk])
        for person in get_people_with_posts(on).filter(pk__in=roles_by_person)
    ]


def get_invitees_to_convene(meeting: GroupMeeting) -> list[Invitee]:
    """Return everybody who would get the invitation: the members, then the guests already listed."""
    members = build_member_invitees(meeting)
    member_ids = {invitee.person_id for invitee in members}
    guests = get_guests(meeting)
    return [
        *members,
        *(
            invitee
            for invitee in guests.prefetch_related("person__emails")
            if invitee.person_id not in member_ids
        ),
    ]


def get_unlisted_members(meeting: GroupMeeting) -> list[Invitee]:
    """Return unsaved invitees for the members on that day who are not on the meeting's list."""
    listed = set(meeting.invitees.values_list("person_id", flat=True))
    return [invitee for invitee in build_member_invitees(meeting) if invitee.person_id not in listed]


def get_invited(meeting: GroupMeeting) -> QuerySet[Invitee]:
    """Return the invitees whose invitation is still valid, with their e-mail addresses prefetched."""
    rows = meeting.invitees.still_valid().select_related("person", "organisation")
    return rows.prefetch_related("person__emails")


def get_guests(meeting: GroupMeeting) -> QuerySet[Invitee]:
    """Return the people on the list of a meeting who are not members of its group."""
    return meeting.invitees.filter(role=GroupRole.Role.GUEST).select_related("organisation", "person")


def get_unanswered(meeting: GroupMeeting) -> QuerySet[Invitee]:
    """Return the invitees who have not answered."""
    return get_invited(meeting).filter(answer="")


def build_invitee(meeting: GroupMeeting, person: Person) -> Invitee:
    """Return an unsaved invitee for a person, in their role on the day of the meeting, or as a guest."""
    on = meeting.day
    roles = GroupRole.objects.active(on).filter(group=meeting.group_id, person=person)
    held_roles = {role.role: role for role in roles.select_related("organisation")}
    return _build_invitee(meeting, get_people_with_posts(on).get(pk=person.pk), held_roles)


def _build_invitee(
    meeting: GroupMeeting, person: PersonWithPosts, held_roles: Mapping[str, GroupRole]
) -> Invitee:
    """Build an unsaved invitee for a person loaded with `get_people_with_posts()`."""
    role = get_main_role(held_roles) if held_roles else GroupRole.Role.GUEST
    organisation = held_roles[role].organisation if held_roles else None
    if organisation is None and person.posts_that_day:
        organisation = person.posts_that_day[0].organisation
    return Invitee(meeting=meeting, person=person, role=role, organisation=organisation)


def get_people_with_posts(on: date) -> QuerySet[PersonWithPosts]:
    """Return all people, prefetching their e-mail addresses and their posts on a day, main post first."""
    posts = Affiliation.objects.filter(active_on_q(on)).select_related("organisation")
    posts = posts.order_by("-main", "-start_on", "pk")
    prefetch = Prefetch("affiliations", queryset=posts, to_attr="posts_that_day")
    return Person.objects.prefetch_related("emails").prefetch_related(prefetch)
