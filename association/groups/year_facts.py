"""What the yearly statement of a member tells of the working groups. It tells no absence."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from datetime import timedelta
from typing import Any

from django.db.models import F, Q, QuerySet

from association.groups.models import GroupRole, Invitee, WorkingGroup
from association.involvements.year import ERASED_COVERAGE, Chapter, Year, YearFacts
from association.people.models import Affiliation
from cms.core.french import agree, format_count

ROW_HEADING = "Groupe"


def get_role_facts(year: Year) -> dict[int, YearFacts]:
    employees = Affiliation.objects.filter(organisation__in=year.owners).values("person")
    may_count = Q(organisation__in=year.owners) | Q(organisation=None, person__in=employees)
    roles = GroupRole.objects.excluding_guests().filter(year.overlap_filter, may_count)
    posts = Affiliation.objects.filter(
        year.overlap_filter, person__in=roles.filter(organisation=None).values("person")
    )
    posts_by_person = defaultdict(list)
    for post in posts.order_by("-main", "-start_on", "pk"):
        posts_by_person[post.person_id].append(post)
    by_member: dict[int, list[GroupRole]] = {member: [] for member in year.members}
    for role in roles.select_related("group", "person").order_by("person__search_text", "pk"):
        represented = _get_represented_ids(role, posts_by_person[role.person_id], year)
        for member in {member for key in represented for member in year.owners.get(key, ())}:
            by_member[member].append(role)
    has_groups = WorkingGroup.objects.running().exists()
    return {member: _tell_roles(rows, has_groups) for member, rows in by_member.items()}


def _get_represented_ids(role: GroupRole, posts: Collection[Affiliation], year: Year) -> set[int]:
    """Return the role's own organisation, or else each main employer that its holder had during the year.

    Args:
        posts: Those of the holder, in the order in which they count as the main one.
    """
    if role.organisation_id:
        return {role.organisation_id}
    first_day = max(role.start_on, year.first_day)
    end_on = min(filter(None, [role.end_on, year.last_day + timedelta(days=1)]))
    changes = {day for post in posts for day in (post.start_on, post.end_on) if day}
    days = {first_day, *(day for day in changes if first_day < day < end_on)}
    main_posts = (next((post for post in posts if post.is_active(day)), None) for day in days)
    return {post.organisation_id for post in main_posts if post}


def _tell_roles(roles: list[GroupRole], has_groups: bool) -> YearFacts:
    """Name the leads first. No other role is told: that of a patients' representative says too much."""
    names: dict[str, dict[int, str]] = defaultdict(dict)
    for role in sorted(roles, key=lambda role: role.role != GroupRole.Role.LEAD):
        remark = " (animation)" if role.role == GroupRole.Role.LEAD else ""
        name = "" if role.person.is_erased else role.person.formal_name + remark
        names[role.group.name].setdefault(role.person_id, name)
    person_count = len({role.person_id for role in roles})
    facts = YearFacts(Chapter.GROUPS, row_heading=ROW_HEADING, figures={"Membres de groupes": person_count})
    for group in sorted(names, key=lambda group: (-len(names[group]), group)):
        facts.rows[group] = {"Membres": list(filter(None, names[group].values()))}
    if any(role.person.is_erased for role in roles):
        facts.coverage.append(ERASED_COVERAGE)
    if roles:
        people = f"{format_count(person_count, 'personne')} {agree(person_count, 'a', 'ont')}"
        facts.sentences.append(f"{people} fait partie de {format_count(len(names), 'groupe')}.")
    elif has_groups:
        facts.next_steps.append("Proposer un professionnel pour l’un des groupes de travail.")
    return facts


def get_meeting_facts(year: Year, presences: QuerySet[Invitee]) -> dict[int, YearFacts]:
    presences = presences.filter(organisation__in=year.owners, meeting__starts_at__date__range=year.days)
    rows = presences.annotate(group=F("meeting__group__name")).order_by()
    attended: Any = rows.values_list("organisation", "meeting", "group", named=True)
    return {member: _tell_meetings(rows) for member, rows in year.group(attended, "organisation").items()}


def _tell_meetings(presences: list[Any]) -> YearFacts:
    meetings = defaultdict(set)
    for presence in presences:
        meetings[presence.group].add(presence.meeting)
    total = sum(map(len, meetings.values()))
    if total:
        sentence = f"L’organisation a été présente à {format_count(total, 'réunion')}."
    else:
        sentence = "Aucune présence à une réunion n’est enregistrée."
    return YearFacts(
        Chapter.GROUPS,
        sentences=[sentence],
        rows={group: {"Réunions suivies": str(len(meetings[group]))} for group in sorted(meetings)},
        row_heading=ROW_HEADING,
        coverage=["Chacun compte pour son organisation de l’époque. Seules comptent les présences relevées."],
        figures={"Réunions de groupes": total},
    )
