"""Figures of the association: members, governing bodies, partners and working groups."""

from __future__ import annotations

from collections import Counter
from datetime import date

from django.db.models import Count, Exists, OuterRef, Q, QuerySet

from association.governance.bodies.signatories import get_offices
from association.governance.models import Body, Mandate, Meeting, Participant, Presence, Resolution
from association.groups.figures import composition, participation
from association.groups.models import GroupMeeting, Invitee, WorkingGroup
from association.membership.backoffice.reports import get_member_snapshots
from association.membership.dues.rules import DueState
from association.membership.models import Due, Membership, Signature
from association.organisations.models import Department, Partnership
from cms.core.french import format_count, french_date
from observatory.indicators.sources.results import Ratio, ReportTable
from observatory.indicators.sources.year import ReportingYear


def _get_members(year):
    return get_member_snapshots(year.day)


def _get_member_ids(year: ReportingYear) -> tuple[set[int], set[int]]:
    """Return the organisations that are members on the last day counted, and those on the eve of the year."""
    earlier = Membership.objects.active(date(year.number - 1, 12, 31)).values_list("organisation", flat=True)
    return {member.organisation for member in year.cached(_get_members)}, set(earlier)


def count_members(year: ReportingYear) -> int:
    return len(year.cached(_get_members))


def count_new_members(year: ReportingYear) -> int:
    now, before = year.cached(_get_member_ids)
    return len(now - before)


def count_departed_members(year: ReportingYear) -> int:
    now, before = year.cached(_get_member_ids)
    return len(before - now)


def count_signatures(year: ReportingYear) -> int:
    return Signature.objects.filter(signed_on__range=year.period).count()


def get_dues_paid_ratio(year: ReportingYear) -> Ratio:
    states = list(Due.objects.filter(year=year.number).with_balance().values_list("state", flat=True))
    payable = [state for state in states if state not in (DueState.EXEMPT, DueState.NOTHING)]
    return Ratio(states.count(DueState.PAID), len(payable))


def get_member_tables(year: ReportingYear) -> list[ReportTable]:
    now = year.cached(_get_members)
    names = dict(
        Department.objects.filter(pk__in={member.department for member in now}).values_list("pk", "name")
    )
    by_college = Counter(member.college or "Sans collège" for member in now)
    by_department = Counter(names.get(member.department, "Non précisé") for member in now)
    return [
        ReportTable(
            "Membres par département", ["Département", "Membres"], by_department.most_common(), display="map"
        ),
        ReportTable("Membres par collège", ["Collège", "Membres"], by_college.most_common(), display="bars"),
    ]


def get_held_meetings(year: ReportingYear) -> QuerySet[Meeting]:
    return Meeting.objects.filter(
        starts_at__date__range=year.period, closed_at__isnull=False, is_consultation=False
    )


def count_held_meetings(year: ReportingYear) -> int:
    recorded = Meeting.objects.filter(starts_at__date__range=year.period, is_recorded_afterwards=True)
    return (get_held_meetings(year) | recorded).count()


def get_quorum_ratio(year: ReportingYear) -> Ratio:
    totals = get_held_meetings(year).aggregate(
        all=Count("pk"), met=Count("pk", filter=Q(without_quorum=False))
    )
    return Ratio(totals["met"], totals["all"])


def get_voting_participants(year: ReportingYear) -> QuerySet[Participant]:
    """Return the voting participants of the year's meetings, annotated with the boolean `came`."""
    came = Exists(Presence.objects.filter(participant=OuterRef("pk")))
    return Participant.objects.voting().filter(meeting__in=get_held_meetings(year)).annotate(came=came)


def get_attendance_ratio(year: ReportingYear) -> Ratio:
    totals = get_voting_participants(year).aggregate(
        all=Count("pk"), present=Count("pk", filter=Q(came=True))
    )
    return Ratio(totals["present"], totals["all"])


def count_resolutions(year: ReportingYear) -> int:
    return Resolution.objects.decided().filter(item__meeting__starts_at__date__range=year.period).count()


def _get_executive_board_rows(year: ReportingYear) -> list[tuple[str, str]]:
    """Name the officers on the last day counted, then the other members of a published executive board."""
    roles = {person: office.label.lower() for person, office in get_offices(on=year.day).items()}
    mandates = Mandate.objects.active(year.day).filter(
        kind=Mandate.Kind.HOLDER,
        seat__body__kind=Body.Kind.EXECUTIVE_BOARD,
        seat__body__in_use=True,
        seat__body__published=True,
    )
    mandates = mandates.exclude(person__departed_on__lte=year.day)
    for mandate in mandates.select_related("person").order_by("seat__order", "pk"):
        roles.setdefault(mandate.person, "membre")
    return [(person.formal_name, role) for person, role in roles.items()]


def get_governing_body_tables(year: ReportingYear) -> list[ReportTable]:
    rows = get_held_meetings(year).values_list("body__name").annotate(Count("pk")).order_by("body__order")
    return [
        ReportTable(
            f"Le bureau au {french_date(year.day)}",
            ["Nom", "Fonction"],
            _get_executive_board_rows(year),
            display="named_items",
        ),
        ReportTable("Séances par instance", ["Instance", "Séances"], list(rows), display="bars"),
    ]


def _get_partner_names(year: ReportingYear) -> list[str]:
    return sorted(
        {
            str(partnership.organisation)
            for partnership in Partnership.objects.active(year.day).select_related("organisation")
        }
    )


def count_partners(year: ReportingYear) -> int:
    return len(year.cached(_get_partner_names))


def get_partner_tables(year: ReportingYear) -> list[ReportTable]:
    return [
        ReportTable(
            "Partenaires",
            ["Organisation", ""],
            [[name, ""] for name in year.cached(_get_partner_names)],
            display="named_items",
        )
    ]


def count_groups(year: ReportingYear) -> int:
    return WorkingGroup.objects.running(year.day).count()


def count_group_participants(year: ReportingYear) -> int:
    return composition.get_member_roles(on=year.day).values("person").distinct().count()


def count_group_leads(year: ReportingYear) -> int:
    return composition.get_member_roles(on=year.day).filter(role="lead").values("person").distinct().count()


def count_group_meetings(year: ReportingYear) -> int:
    return GroupMeeting.objects.filter(
        state=GroupMeeting.State.HELD, starts_at__date__range=year.period
    ).count()


def get_group_attendance_ratio(year: ReportingYear) -> Ratio:
    invitations = participation.get_past_invitees(on=year.day, year=year.number).exclude(presence="")
    totals = invitations.aggregate(
        all=Count("pk"), present=Count("pk", filter=Q(presence__in=Invitee.Presence.present()))
    )
    return Ratio(totals["present"], totals["all"])


def get_group_tables(year: ReportingYear) -> list[ReportTable]:
    breakdowns = composition.get_composition(on=year.day)
    held = Q(meetings__state=GroupMeeting.State.HELD, meetings__starts_at__date__range=year.period)
    groups = WorkingGroup.objects.annotate(held=Count("meetings", filter=held)).filter(
        Q(held__gt=0) | Q(pk__in=WorkingGroup.objects.running(year.day))
    )
    rows = [
        (group.name, format_count(group.held, "réunion") if group.held else "")
        for group in groups.order_by("name")
    ]
    tables = [ReportTable("Les groupes de l’année", ["Groupe", "Réunions"], rows, display="named_items")]
    for key in ("family", "facility"):
        breakdown = breakdowns.get_breakdown(key)
        title = f"Participants : {breakdown.title.lower()}"
        counts = [(part.label, part.count) for part in breakdown.parts if part.count]
        tables.append(ReportTable(title, [breakdown.title, "Personnes"], counts, display="bars"))
    return tables
