"""The group members that an organisation confirms once a year, and the meetings that they attended."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db.models import Count, Q

from association.groups.models import GroupMeeting, GroupRole, Invitee
from association.membership.confirmations.confirmed_parts import (
    ParticipationPart,
    register_confirmed_part,
    register_participation,
)
from cms.core.french import format_count

if TYPE_CHECKING:
    from association.organisations.models import Organisation


def describe_group_members(organisation: Organisation) -> list[str]:
    """Describe in French each current group role held on behalf of an organisation or one of its sites."""
    organisation_ids = [organisation.pk, *organisation.sites.values_list("pk", flat=True)]
    roles = (
        GroupRole.objects.active()
        .with_represented_organisation()
        .filter(represented_organisation_id__in=organisation_ids)
    )
    rows = roles.select_related("person", "group").order_by("person__search_text", "pk")
    return [
        f"{row.person.formal_name}, {row.get_role_display().lower()} du groupe « {row.group} »"
        for row in rows
    ]


def describe_attendance(organisation: Organisation, since: date) -> list[str]:
    """Describe in French, by group, the meetings that people of an organisation or its sites attended."""
    present = Invitee.objects.filter(
        Q(organisation=organisation) | Q(organisation__parent=organisation),
        presence__in=Invitee.Presence.present(),
        meeting__state=GroupMeeting.State.HELD,
        meeting__starts_at__date__gte=since,
    )
    totals = present.values_list("meeting__group__name").annotate(
        meeting_count=Count("meeting", distinct=True), person_count=Count("person", distinct=True)
    )
    return [
        f"{name} : {format_count(meeting_count, 'réunion')}, {format_count(person_count, 'participant')}"
        for name, meeting_count, person_count in totals.order_by("meeting__group__name")
    ]


register_participation(ParticipationPart("Groupes de travail", describe_attendance))
register_confirmed_part("Experts représentant l’organisation dans les groupes")(describe_group_members)
