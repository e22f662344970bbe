"""The seats and the offices that a person holds, on behalf of an organisation or not."""

from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any

from django.db.models import Case, DateField, F, Q, QuerySet, Value, When
from django.db.models.functions import Cast, Greatest
from django.utils.html import format_html

from association.governance import year_facts
from association.governance.bodies.office_parts import split_office
from association.governance.bodies.outcomes import SEAT_OUTCOMES
from association.governance.models import Body, Mandate, Seat
from association.governance.qualifiers import TermEndRange, build_body_qualifier
from association.involvements.asking import SEND_NEWSLETTERS, Asking, Link, Period
from association.involvements.columns import Names
from association.involvements.events import ALL_EVENTS
from association.involvements.qualifiers import Choices
from association.involvements.registry import (
    Involvement,
    Line,
    Reading,
    Sentence,
    Topic,
    declare_no_involvement,
    register,
)
from association.involvements.sentences import (
    add_parties,
    describe_period,
    offer_transitions,
    tag_if_upcoming,
)
from association.involvements.year import Year, YearFacts
from cms.backoffice.display import link_to_record
from cms.core.dated import active_on_q, ends_after_q, today
from cms.core.french import format_count

VIEW_MANDATES = "governance.view_mandate"
OFFICE_RANKS = {office: rank for rank, office in enumerate(Seat.Office.values)}


@register
class Mandates(Involvement[Mandate]):
    code = "seat"
    carries_vote = True
    label = "Sièges dans les instances"
    noun = "un siège dans une instance"
    qualifiers = (
        build_body_qualifier("seat__body", offered=~Q(kind=Body.Kind.ASSEMBLY)),
        TermEndRange("ends", "Fin ou renouvellement du mandat", "day_after_last", permission=VIEW_MANDATES),
        Choices("kind", "Qualité", "kind", Mandate.Kind.choices, permission=VIEW_MANDATES),
        Choices("office", "Fonction", "seat__office", Seat.Office.choices, permission=VIEW_MANDATES),
    )
    is_link = True
    is_staff_controlled = True
    model = Mandate
    permissions = (VIEW_MANDATES,)
    topic = Topic.ROLES
    person = ("person",)
    organisation = ("represented_id",)
    start = "start_on"
    end = "day_after_last"
    line = Line.SEATS
    columns = (Names("Sièges", "seat__body__short_name"),)
    position = 30
    related = ("seat__body", "seat__college", "person")
    covers = ("governance.Mandate.organisation",)
    outcomes = SEAT_OUTCOMES
    unaffected_by = ALL_EVENTS - SEAT_OUTCOMES.keys()

    def get_rows(self, on: date | None = None) -> QuerySet[Mandate]:
        # A mandate that an election ends lasts until the proclamation: see `Mandate.last_day`.
        next_day = Cast(F("end_on") + timedelta(days=1), DateField())
        by_election = When(end_reason=Mandate.EndReason.ELECTION, then=next_day)
        rows = Mandate.objects.with_represented_id(on)
        return rows.annotate(day_after_last=Case(by_election, default="end_on"))

    def prepare(self, rows: Any, reading: Reading) -> QuerySet[Mandate]:
        return super().prepare(rows.with_represented(), reading)

    def get_parts(self, reading: Reading) -> list[Mandate]:
        """Return the record's parts of the offices whose holder has also sat for another organisation."""
        if reading.is_person:
            return []
        keys = reading.keys_with_sites
        officers = Mandate.objects.filter(
            seat__body__kind=Body.Kind.EXECUTIVE_BOARD, person__mandates__organisation__in=keys
        )
        rows = Mandate.objects.filter(person__in=officers.values("person")).with_represented(date.max)
        held = list(rows.select_related(*self.related).order_by("start_on", "pk"))
        splits = [list(split_office(row, held)) for row in held]
        return [part for parts in splits if len(parts) > 1 for part in parts if part.represented_id in keys]

    def get_current_filter(self) -> Q:
        return ends_after_q(today())

    def is_askable(self, asking: Asking) -> bool:
        return super().is_askable(asking) or (asking.is_person and asking.user.has_perm(SEND_NEWSLETTERS))

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        """Count an office for each organisation that its holder sat for during the period."""
        first_day, last_day = period.get_bounds(asking.day)
        rows = self.filter_by_period(self.get_rows(last_day), period, asking)
        ways = {"represented_id": rows}
        if first_day != last_day:
            ways["formerly_represented_id"] = _join_former_board_seats(rows, first_day, last_day)
        if asking.is_person:
            return [Link(held, "person", path) for path, held in ways.items()]
        return [Link(held, path, "person") for path, held in ways.items()]

    def filter_current(self, rows: QuerySet[Mandate], asking: Asking) -> QuerySet[Mandate]:
        return rows.filter(active_on_q(asking.day))

    def describe(self, row: Mandate, reading: Reading) -> Sentence:
        from association.governance.bodies.backoffice import mandate_actions

        period = describe_period(row.start_on, row.last_day)
        if row.renewal_year and not row.end_on:
            period = f"{period}, {row.end_display}"
        views = (mandate_actions.ReplaceMandateView, mandate_actions.EndMandateView)
        return Sentence(
            _describe_mandate(row, reading),
            details=[period],
            status=tag_if_upcoming(row.start_on),
            actions=offer_transitions("mandate", row, views, reading),
        )

    def describe_end(self, row: Mandate, reading: Reading) -> Sentence:
        if row.end_reason == Mandate.EndReason.MOVED:
            return Sentence(
                format_html("{} : {}", row.get_end_reason_display(), _describe_mandate(row, reading))
            )
        text = format_html("Fin du mandat : {}", _describe_mandate(row, reading))
        return Sentence(text, details=[row.get_end_reason_display()] if row.has_specific_end_reason else [])

    def summarise(self, rows: Sequence[Mandate], reading: Reading) -> list[str]:
        """Name each office, the presidency first, then sum up the seats of each body."""
        held = [row for row in rows if row.is_active()]
        offices = sorted(filter(_is_office, held), key=lambda row: OFFICE_RANKS[row.seat.office])
        items = [_summarise_office(row, reading) for row in offices]
        for body in dict.fromkeys(row.seat.body for row in held):
            in_body = [row for row in held if row.seat.body == body]
            if not all(map(_is_office, in_body)):
                items.append(format_html("{}{}", link_to_record(body), _count_seats(in_body, reading)))
        return items

    def get_year_facts(self, year: Year) -> dict[int, YearFacts]:
        return year_facts.get_seat_facts(year, Mandate.objects.all())


def _join_former_board_seats(rows: QuerySet[Any], first_day: date | None, last_day: date) -> QuerySet[Any]:
    """Return each office once for each other organisation that its holder sat for earlier in the period."""
    offices = rows.filter(seat__body__kind=Body.Kind.EXECUTIVE_BOARD)
    offices = offices.annotate(formerly_represented_id=F("person__mandates__organisation")).alias(
        former_kind=F("person__mandates__seat__body__kind"),
        former_start_on=F("person__mandates__start_on"),
        former_end_on=F("person__mandates__end_on"),
    )
    return offices.filter(
        Q(end_on=None) | Q(end_on__gt=F("former_start_on")),
        Q(represented_id=None) | ~Q(represented_id=F("formerly_represented_id")),
        former_kind=Body.Kind.BOARD,
        former_start_on__lte=last_day,
        former_end_on__gt=Greatest("start_on", Value(first_day or date.min)),
    )


def _describe_mandate(row: Mandate, reading: Reading) -> str:
    seat = link_to_record(row, row.seat.full_name)
    kind = row.get_kind_display().lower()
    if reading.is_person:
        text = format_html("{}, {}", seat, kind)
    else:
        text = format_html("{} : {}, {}", seat, link_to_record(row.person), kind)
    return add_parties(text, reading, row.represented)


def _is_office(row: Mandate) -> bool:
    """Return whether a mandate gives an office. The deputy of an officer's seat does not hold it."""
    return bool(row.seat.office) and row.kind == Mandate.Kind.HOLDER


def _summarise_office(row: Mandate, reading: Reading) -> str:
    office = link_to_record(row, f"{row.seat.get_office_display()} ({row.seat.body.short_name})")
    return office if reading.is_person else format_html("{} : {}", office, link_to_record(row.person))


def _count_seats(rows: Sequence[Mandate], reading: Reading) -> str:
    """Return what follows the name of a body: « (3 sièges, 1 suppléance) »."""
    holder_count = len([row for row in rows if row.kind == Mandate.Kind.HOLDER])
    if reading.is_person:
        return "" if holder_count else " (suppléance)"
    counts = {"siège": holder_count, "suppléance": len(rows) - holder_count}
    return f" ({', '.join(format_count(count, noun) for noun, count in counts.items() if count)})"


declare_no_involvement(
    "governance.OfficerDetails.person",
    reason="The private details that the préfecture asks of an officer. The mandate tells the office.",
)
