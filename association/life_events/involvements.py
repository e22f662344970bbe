"""The events of a record, in its thread and, until nothing waits any more, in « À suivre »."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.html import format_html

from association.involvements.asking import Asking, Link, Period
from association.involvements.events import ALL_EVENTS, ORGANISATION_EVENTS, EventKind
from association.involvements.qualifiers import Choices, DateRange
from association.involvements.registry import (
    Involvement,
    Line,
    Reading,
    Sentence,
    Topic,
    declare_no_involvement,
    register,
)
from association.involvements.sentences import add_parties
from association.life_events.access import filter_readable_events
from association.life_events.labels import describe_event, tag_event
from association.life_events.models import LifeEvent, Step
from cms.backoffice.display import Tone, link, status_tag
from cms.core.french import french_date

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

declare_no_involvement("life_events.Step.successor", reason="The row that passed to them tells it.")


def _has_tasks() -> Exists:
    return Exists(Step.objects.filter(event=OuterRef("pk"), state=Step.State.TO_DECIDE))


@register
class LifeEvents(Involvement[LifeEvent]):
    """An event is read by those who may open its page. The rows that it changed tell the others."""

    code = "life_event"
    label = "Changements de situation"
    noun = "un changement de situation"
    current_words = "prévu ou à terminer"
    past_values = {"state": [LifeEvent.State.DONE, LifeEvent.State.CANCELLED]}
    model = LifeEvent
    permissions = ("people.view_person", "organisations.view_organisation")
    topic = Topic.CHANGES
    person = ("person", "successor")
    organisation = ("organisation", "new_organisation")
    only_narrows = True
    start = "created_at"
    line = Line.OPEN
    position = 5
    related = ("person", "successor", "organisation", "new_organisation")
    logged_as = ("people.gone",)
    unaffected_by = ALL_EVENTS
    qualifiers = (
        Choices("kind", "Changement", "kind", EventKind.choices),
        Choices("state", "État", "state", LifeEvent.State.choices),
        DateRange("on", "Date d’effet", "on"),
    )
    includes_sites = False

    def filter_by_record(self, rows: QuerySet[LifeEvent], reading: Reading) -> QuerySet[LifeEvent]:
        """Leave out the moves of an organisation's staff, and those that merely name a successor."""
        record = reading.record
        if reading.is_person:
            return rows.filter(Q(person=record) | Q(successor=record, kind=EventKind.DIRECTOR))
        is_own = Q(organisation=record, kind__in=sorted(ORGANISATION_EVENTS))
        return rows.filter(is_own | Q(new_organisation=record, kind=EventKind.ABSORPTION))

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        own, other = super().get_links(asking, period)
        if asking.is_person:
            return [own, replace(other, rows=other.rows.filter(kind=EventKind.DIRECTOR))]
        return [
            replace(own, rows=own.rows.filter(kind__in=sorted(ORGANISATION_EVENTS))),
            replace(other, rows=other.rows.filter(kind=EventKind.ABSORPTION)),
        ]

    def filter_readable(self, rows: QuerySet[LifeEvent], user: User) -> QuerySet[LifeEvent]:
        return filter_readable_events(rows, user)

    def get_current_filter(self) -> Q:
        return Q(state=LifeEvent.State.PLANNED) | Q(_has_tasks())

    def prepare(self, rows: QuerySet[LifeEvent], reading: Reading) -> QuerySet[LifeEvent]:
        return super().prepare(rows, reading).annotate(has_tasks=_has_tasks())

    def describe(self, row: LifeEvent, reading: Reading) -> Sentence:
        text = link(describe_event(row, reading.user), row.get_backoffice_url())
        details = [f"Date d’effet : {french_date(row.on)}"]
        return Sentence(add_parties(text, reading, row.record), details, self.tag(row))

    def summarise(self, rows: Sequence[LifeEvent], reading: Reading) -> list[str]:
        return [
            format_html(
                "{} {}", link(f"{row}, {french_date(row.on)}", row.get_backoffice_url()), self.tag(row)
            )
            for row in rows
        ]

    def tag(self, row: LifeEvent) -> str:
        if getattr(row, "has_tasks", False) and not row.refusal:
            return status_tag(Step.State.TO_DECIDE.label, Tone.WARNING)
        return "" if row.state == LifeEvent.State.DONE else tag_event(row)
