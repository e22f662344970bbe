"""The roles in working groups, the meetings attended, and the actions owed."""

from collections.abc import Sequence
from datetime import timedelta
from typing import Any

from django.db.models import (
    BigIntegerField,
    Case,
    F,
    Min,
    OuterRef,
    Prefetch,
    Q,
    QuerySet,
    Subquery,
    Value,
    When,
)
from django.db.models.functions import Coalesce, Least
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html
from django.utils.text import capfirst

from association.groups import year_facts
from association.groups.models import Action as ActionItem
from association.groups.models import GroupMeeting, GroupRole, Invitee, WorkingGroup
from association.groups.outcomes import (
    EndRole,
    KeepAction,
    KeepInvitation,
    KeepOwnRole,
    PassAction,
    PassRole,
    TransferRole,
    VacateAction,
    WithdrawInvitation,
)
from association.groups.permissions import MEETING_DETAILS_PERMISSIONS
from association.groups.qualifiers import ANSWER, build_group_qualifier, build_meeting_qualifier
from association.groups.represented import join_main_posts
from association.involvements.asking import Asking, Link, Period
from association.involvements.columns import LastDate, Names
from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, Change, EventKind
from association.involvements.qualifiers import Choices, DateRange
from association.involvements.registry import Action, Involvement, Line, Reading, Sentence, Topic, register
from association.involvements.sentences import (
    add_parties,
    describe_period,
    join_parts,
    offer_transitions,
    shorten,
    tag_if_upcoming,
)
from association.involvements.year import Year, YearFacts
from association.people.models import Affiliation
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.core.dated import active_on_q, ends_after_q, today
from cms.core.french import format_count, french_date

Role = GroupRole.Role
CHANGE_MEETING = "groups.change_groupmeeting"
END_ROLE = EndRole("groups.change_grouprole")
PASS_ROLE = PassRole("groups.add_grouprole")
COMING_STATES = (GroupMeeting.State.DRAFT, GroupMeeting.State.CONVENED)
PASS_ACTION = PassAction("owner", permission=CHANGE_MEETING)


def _get_represented_organisation(is_post_held: Q) -> Coalesce:
    """Return the expression of a role's own organisation, or else of the main post among those held."""
    posts = Affiliation.objects.filter(is_post_held, person=OuterRef("person"))
    main_post = posts.order_by("-main", "-start_on", "pk").values("organisation")[:1]
    return Coalesce("organisation", Subquery(main_post), output_field=BigIntegerField())


@register
class GroupRoles(Involvement[GroupRole]):
    """The roles in groups. One that names no organisation counts for the person's main post of the time.

    If the person changed employer meanwhile, the first one tells the start of the role, and the last one
    holds it and tells its end.
    """

    code = "group"
    label = "Groupes de travail"
    noun = "un rôle dans un groupe"
    qualifiers = (
        build_group_qualifier("group"),
        Choices(
            "role",
            "Rôle",
            "role",
            Role.choices,
            default=sorted(Role.member_roles()),
            default_words="hors invités",
        ),
    )
    is_staff_controlled = True
    model = GroupRole
    permissions = ("groups.view_grouprole",)
    topic = Topic.ROLES
    person = ("person",)
    organisation = ("first_organisation_id", "last_organisation_id")
    start = "told_start_on"
    end = "told_end_on"
    line = Line.GROUPS
    columns = (Names("Groupes", "group__name"),)
    position = 40
    covers = ("groups.GroupRole.organisation",)
    outcomes = {
        EventKind.EMPLOYER: [KeepOwnRole(), TransferRole(), END_ROLE, PASS_ROLE],
        EventKind.POST_END: [KeepOwnRole(), PASS_ROLE, END_ROLE, TransferRole("groups.change_grouprole")],
        **dict.fromkeys(DEPARTURES, [EndRole(), PASS_ROLE]),
        EventKind.ABSORPTION: [KeepOwnRole(), TransferRole(), END_ROLE],
    }
    unaffected_by = ALL_EVENTS.difference(outcomes)

    def get_rows(self) -> QuerySet[GroupRole]:
        start_on = OuterRef("start_on")
        until = OuterRef("until")
        on_first_day = Q(start_on__lte=start_on) & (Q(end_on=None) | Q(end_on__gt=start_on))
        on_last_day = Q(start_on__lt=until) & (Q(end_on=None) | Q(end_on__gte=until))
        tomorrow = Value(today() + timedelta(days=1))
        return GroupRole.objects.alias(until=Least(Coalesce("end_on", tomorrow), tomorrow)).annotate(
            first_organisation_id=_get_represented_organisation(on_first_day),
            last_organisation_id=_get_represented_organisation(on_last_day),
            told_start_on=F("start_on"),
            told_end_on=F("end_on"),
        )

    def filter_by_record(self, rows: QuerySet[GroupRole], reading: Reading) -> QuerySet[GroupRole]:
        if reading.is_person:
            return rows.filter(person=reading.record).alias(is_held_here=Value(True))
        keys = reading.keys_with_sites
        employees = Affiliation.objects.filter(organisation__in=keys).values("person")
        # This indexed filter spares the search for the posts of everybody else.
        rows = rows.filter(Q(organisation__in=keys) | Q(person__in=employees))
        is_first = Q(first_organisation_id__in=keys)
        is_last = Q(last_organisation_id__in=keys)
        return (
            rows.filter(is_first | is_last)
            .alias(is_held_here=is_last)
            .annotate(
                told_start_on=Case(When(is_first, then="start_on")),
                told_end_on=Case(When(is_last, then="end_on")),
            )
        )

    def get_current_filter(self) -> Q:
        return ends_after_q(today()) & Q(is_held_here=True)

    def get_held_filter(self, change: Change) -> Q:
        return ends_after_q(max(change.on, today()))

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        """Count a role for each organisation that it represented during the period."""
        roles = GroupRole.objects.annotate(told_start_on=F("start_on"), told_end_on=F("end_on"))
        rows = self.filter_by_period(roles, period, asking)
        if asking.is_person:
            return [Link(rows, "person")]
        through_posts = join_main_posts(rows.filter(organisation=None), *period.get_bounds(asking.day))
        return [Link(rows, "organisation"), Link(through_posts, "employer_id")]

    def filter_current(self, rows: QuerySet[GroupRole], asking: Asking) -> QuerySet[GroupRole]:
        return rows.filter(active_on_q(asking.day))

    def prepare(self, rows: QuerySet[GroupRole], reading: Reading) -> QuerySet[GroupRole]:
        rows = rows.select_related("group", "person", "organisation")
        if not reading.is_person:
            keys = reading.keys_with_sites
            here = Case(
                When(last_organisation_id__in=keys, then="last_organisation_id"),
                default="first_organisation_id",
            )
            sites = type(reading.record).objects.filter(parent=reading.record, pk=OuterRef("here"))
            rows = rows.alias(here=here).annotate(site_name=Subquery(sites.values("display_name")[:1]))
        return rows.order_by("group__name", "person__search_text", "start_on")

    def describe(self, row: GroupRole, reading: Reading) -> Sentence:
        from association.groups.backoffice.role_actions import EndRoleView

        return Sentence(
            _describe_role(row, reading),
            details=[describe_period(row.start_on, row.last_day)],
            status=tag_if_upcoming(row.start_on),
            actions=offer_transitions("grouprole", row, [EndRoleView], reading),
        )

    def summarise(self, rows: Sequence[GroupRole], reading: Reading) -> list[str]:
        """Name each group once: first those that are led, then those where most people sit."""
        by_group: dict[WorkingGroup, list[GroupRole]] = {}
        for row in rows:
            if row.is_active():
                by_group.setdefault(row.group, []).append(row)
        ordered = sorted(by_group.values(), key=lambda roles: (not _has_lead(roles), -_count_people(roles)))
        return [_summarise_group(roles, reading) for roles in ordered]

    def get_actions(self, reading: Reading) -> list[Action]:
        if not reading.is_person or reading.record.departed_on:
            return []
        if not reading.user.has_perm("groups.add_grouprole"):
            return []
        return [Action("Ajouter à un groupe", reverse("grouprole:add", query={"person": reading.record.pk}))]

    def get_year_facts(self, year: Year) -> dict[int, YearFacts]:
        return year_facts.get_role_facts(year)


def _describe_role(row: Any, reading: Reading) -> str:
    role = row.get_role_display()
    group = link_to_record(row.group)
    if reading.is_person:
        text = format_html("{} du groupe « {} »", link_to_record(row, role), group)
        return add_parties(text, reading, row.organisation)
    person = link_to_record(row.person)
    text = format_html("{}, {} du groupe « {} »", person, link_to_record(row, role.lower()), group)
    return join_parts(text, row.site_name, separator=" – ")


def _has_lead(roles: Sequence[GroupRole]) -> bool:
    return any(row.role == Role.LEAD for row in roles)


def _count_people(roles: Sequence[GroupRole]) -> int:
    return len({row.person_id for row in roles})


def _summarise_group(roles: Sequence[GroupRole], reading: Reading) -> str:
    remarks = []
    if not reading.is_person and _count_people(roles) > 1:
        remarks.append(f"{_count_people(roles)} personnes")
    if _has_lead(roles):
        remarks.append("animation")
    elif all(row.role == Role.GUEST for row in roles):
        remarks.append("sur invitation")
    group = link_to_record(roles[0].group)
    return format_html("{} ({})", group, ", ".join(remarks)) if remarks else group


@register
class GroupMeetingsAttended(Involvement[Invitee]):
    """The presences at the meetings of groups. Each row keeps the organisation of that day.

    On an organisation's record, one row stands for all its people at a meeting.
    """

    code = "group_meeting"
    label = "Réunions de groupes"
    noun = "une présence à une réunion de groupe"
    qualifiers = (build_group_qualifier("meeting__group"), build_meeting_qualifier(GroupMeeting.State.HELD))
    model = Invitee
    permissions = MEETING_DETAILS_PERMISSIONS
    topic = Topic.MEETINGS
    person = ("person",)
    organisation = ("organisation",)
    only_narrows = True
    start = "meeting__starts_at"
    columns = (LastDate("Dernière réunion de groupe"),)
    position = 40
    related = ("meeting__group", "organisation")
    unaffected_by = ALL_EVENTS

    def get_rows(self) -> QuerySet[Invitee]:
        return Invitee.objects.filter(
            presence__in=Invitee.Presence.present(), meeting__state=GroupMeeting.State.HELD
        )

    def filter_by_record(self, rows: QuerySet[Invitee], reading: Reading) -> QuerySet[Invitee]:
        own_rows = super().filter_by_record(rows, reading)
        if reading.is_person:
            return own_rows
        return rows.filter(pk__in=own_rows.values("meeting").annotate(first=Min("pk")).values("first"))

    def prepare(self, rows: QuerySet[Invitee], reading: Reading) -> QuerySet[Invitee]:
        rows = super().prepare(rows, reading)
        if reading.is_person:
            return rows
        attendees = super().filter_by_record(self.get_rows(), reading)
        attendees = attendees.select_related("person", "organisation").order_by("person__search_text")
        return rows.prefetch_related(Prefetch("meeting__invitees", attendees, to_attr="attendees"))

    def describe(self, row: Any, reading: Reading) -> Sentence:
        text = link_to_record(row.meeting, f"Réunion du groupe « {row.meeting.group} »")
        if reading.is_person:
            status = status_tag(row.get_presence_display(), Tone.SUCCESS)
            return Sentence(add_parties(text, reading, row.organisation), [row.meeting.title], status)
        names = [_name_attendee(attendee, reading) for attendee in row.meeting.attendees]
        text = format_html("{} : {}", text, format_count(len(names), "participant"))
        return Sentence(text, [join_parts(row.meeting.title, join_parts(*names, separator=", "))])

    def get_year_facts(self, year: Year) -> dict[int, YearFacts]:
        return year_facts.get_meeting_facts(year, self.get_rows())


def _name_attendee(row: Invitee, reading: Reading) -> str:
    name = link_to_record(row.person)
    if row.organisation and row.organisation != reading.record:
        return format_html("{} ({})", name, link_to_record(row.organisation))
    return name


@register
class GroupInvitations(Involvement[Invitee]):
    """The invitations that no role takes care of: those of guests, and those whose meeting has begun.

    Only an event of life lists them. As a condition, they are all the invitations.
    """

    code = "group_invitation"
    label = "Invitations aux réunions de groupes"
    noun = "une invitation à une prochaine réunion de groupe"
    qualifiers = (
        build_meeting_qualifier(*COMING_STATES),
        ANSWER,
        build_group_qualifier("meeting__group"),
    )
    model = Invitee
    permissions = MEETING_DETAILS_PERMISSIONS
    topic = Topic.MEETINGS
    person = ("person",)
    organisation = ("organisation",)
    position = 41
    related = ("meeting__group", "person")
    outcomes = {
        **dict.fromkeys(MOVES, [KeepInvitation(), WithdrawInvitation(CHANGE_MEETING)]),
        **dict.fromkeys(DEPARTURES, [WithdrawInvitation()]),
        EventKind.ABSORPTION: [KeepInvitation()],
    }
    unaffected_by = ALL_EVENTS.difference(outcomes)

    def get_rows(self) -> QuerySet[Invitee]:
        return Invitee.objects.filter(meeting__state__in=COMING_STATES)

    def get_held_filter(self, change: Change) -> Q:
        follows_no_role = Q(role=Role.GUEST) | Q(meeting__starts_at__lte=timezone.now())
        return follows_no_role & Q(meeting__starts_at__date__gte=change.on)

    def describe(self, row: Invitee, reading: Reading) -> Sentence:
        meeting = link_to_record(row.meeting, f"réunion du {french_date(row.meeting.day)}")
        text = format_html("Invitation à la {} du groupe « {} »", meeting, row.meeting.group)
        return Sentence(add_parties(text, reading, row.person))


@register
class ActionsOwed(Involvement[ActionItem]):
    code = "group_action"
    label = "Actions dans les groupes"
    noun = "une action de groupe"
    current_words = "encore à faire"
    qualifiers = (build_group_qualifier("group"), DateRange("due", "Échéance", "due_on"))
    model = ActionItem
    permissions = MEETING_DETAILS_PERMISSIONS
    person = ("owner",)
    start = "created_at"
    line = Line.OPEN
    position = 56
    related = ("group",)
    outcomes = {
        **dict.fromkeys(MOVES, [KeepAction(), PASS_ACTION, VacateAction("owner", permission=CHANGE_MEETING)]),
        **dict.fromkeys(DEPARTURES, [VacateAction("owner"), PASS_ACTION]),
    }
    unaffected_by = ALL_EVENTS.difference(outcomes)

    def get_current_filter(self) -> Q:
        return Q(done_on=None, dropped_on=None)

    def describe(self, row: ActionItem, reading: Reading) -> Sentence:
        text = format_html("Action pour le groupe « {} » : {}", link_to_record(row.group), row.text)
        when = capfirst(row.status_display)
        if not row.is_open:
            return Sentence(text, status=status_tag(when, Tone.SUCCESS if row.done_on else Tone.NEUTRAL))
        status = status_tag("En retard", Tone.DANGER) if row.is_overdue else status_tag("À faire", Tone.INFO)
        return Sentence(text, details=[when], status=status)

    def summarise(self, rows: Sequence[ActionItem], reading: Reading) -> list[str]:
        items = []
        for row in rows:
            prefix = "En retard" if row.is_overdue else "À faire"
            items.append(link_to_record(row.group, f"{prefix} : {shorten(row.text)}"))
        return items
