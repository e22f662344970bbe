"""Sentinels, their answers to the surveys, and the difficulties that they report."""

from collections.abc import Sequence
from typing import Any

from django.db.models import Count, F, Q, QuerySet
from django.utils.html import format_html

from association.correspondence.requests.involvement import RequestInvolvement
from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, EventKind
from association.involvements.qualifiers import Choices, Records
from association.involvements.registry import Involvement, Line, Reading, Sentence, Topic, register
from association.involvements.resending import on_new_address
from association.involvements.sentences import add_parties, describe_period
from cms.backoffice.display import link_to_record, status_tag
from cms.core.french import format_count
from observatory.models import Answer, Cycle, Difficulty, Sentinel
from observatory.sentinels.models import build_is_urgent
from observatory.sentinels.outcomes import EndSentinel, KeepSentinel, PassSentinel, TransferSentinel
from observatory.sentinels.request_kinds import SurveyRequest
from observatory.sentinels.resending import ResendSurvey
from observatory.tones import get_severity_tone

CYCLE = Records("cycle", "Enquête", "cycle", lambda _: Cycle.objects.all())


@register
class Sentinels(Involvement[Sentinel]):
    code = "sentinel"
    label = "Sentinelles"
    noun = "un rôle de sentinelle"
    model = Sentinel
    permissions = ("observatory.view_sentinel",)
    topic = Topic.ROLES
    person = ("person",)
    organisation = ("organisation",)
    start = "start_on"
    end = "end_on"
    position = 75
    related = ("person", "organisation")
    outcomes = {
        **dict.fromkeys(MOVES, [EndSentinel(), PassSentinel(), KeepSentinel()]),
        **dict.fromkeys(DEPARTURES, [EndSentinel(), PassSentinel()]),
        EventKind.ABSORPTION: [TransferSentinel(), EndSentinel(), KeepSentinel()],
        **on_new_address(ResendSurvey()),
    }
    unaffected_by = ALL_EVENTS.difference(outcomes)
    qualifiers = (Choices("role", "Rôle", "role", Sentinel.Role.choices),)
    is_link = True

    def get_rows(self) -> QuerySet[Sentinel]:
        """Leave out the appointments that ended on the day they began, which were mistakes."""
        return Sentinel.objects.filter(Q(end_on=None) | Q(end_on__gt=F("start_on")))

    def describe(self, row: Sentinel, reading: Reading) -> Sentence:
        role = link_to_record(row, f"Sentinelle ({row.get_role_display().lower()})")
        details = [describe_period(row.start_on, row.last_day)]
        if row.successor_name:
            details.append(f"Remplaçant proposé : {row.successor_name}")
        return Sentence(add_parties(role, reading, row.person, row.organisation), details)


@register
class UnansweredSurveys(RequestInvolvement[Answer]):
    """Once answered, a survey is told by `Answers`, which names its author."""

    kind_class = SurveyRequest
    code = "sentinel_request"
    label = "Enquêtes sentinelles sans réponse"
    noun = "une enquête sentinelles sans réponse"
    topic = Topic.CARE
    past_values = {}
    qualifiers = (CYCLE,)

    def get_rows(self) -> QuerySet[Answer]:
        return super().get_rows().filter(answered_at=None, withdrawn_on=None)


@register
class Answers(Involvement[Answer]):
    code = "sentinel_answer"
    label = "Réponses aux enquêtes sentinelles"
    noun = "une réponse à une enquête sentinelles"
    model = Answer
    permissions = ("observatory.view_cycle",)
    topic = Topic.CARE
    person = ("sentinel__person",)
    organisation = ("organisation",)
    start = "answered_at"
    related = ("cycle", "organisation", "sentinel__person")
    unaffected_by = ALL_EVENTS
    qualifiers = (CYCLE,)

    def get_rows(self) -> QuerySet[Answer]:
        return Answer.objects.filter(answered_at__isnull=False)

    def prepare(self, rows: QuerySet[Answer], reading: Reading) -> QuerySet[Answer]:
        is_unsolved = Q(difficulties__severity__gt=Difficulty.Severity.SOLVED)
        return (
            super()
            .prepare(rows, reading)
            .annotate(difficulty_count=Count("difficulties", filter=is_unsolved))
        )

    def describe(self, row: Any, reading: Reading) -> Sentence:
        outcome = (
            format_count(row.difficulty_count, "difficulté") if row.difficulty_count else "rien à signaler"
        )
        text = format_html("Réponse à l’{} : {}", link_to_record(row.cycle, "enquête sentinelles"), outcome)
        author = row.sentinel.person if row.sentinel else None
        return Sentence(add_parties(text, reading, author, row.organisation))


@register
class Difficulties(Involvement[Difficulty]):
    code = "difficulty"
    label = "Difficultés graves"
    noun = "une difficulté signalée"
    current_words = "grave et à transmettre"
    past_values = {
        "severity": [str(level) for level in Difficulty.Severity if level != Difficulty.Severity.SEVERE]
    }
    model = Difficulty
    permissions = ("observatory.view_difficulty", "observatory.change_difficulty")
    topic = Topic.ALERTS
    organisation = ("answer__organisation",)
    start = "answer__answered_at"
    line = Line.OPEN
    position = 0
    related = ("answer__organisation",)
    prefetched = ("forwardings",)
    unaffected_by = ALL_EVENTS
    qualifiers = (
        Choices("theme", "Thème", "theme", Difficulty.Theme.choices),
        Choices("severity", "Gravité", "severity", Difficulty.Severity.choices),
    )

    def get_current_filter(self) -> Q:
        return build_is_urgent()

    def describe(self, row: Difficulty, reading: Reading) -> Sentence:
        text = format_html("Difficulté signalée : {}", link_to_record(row, row.get_theme_display()))
        details = [row.text] if row.text else []
        details += [f"Transmise à l’{forwarding}" for forwarding in row.forwardings.all()]
        status = status_tag(row.severity_display, get_severity_tone(row))
        return Sentence(add_parties(text, reading, row.answer.organisation), details, status)

    def summarise(self, rows: Sequence[Difficulty], reading: Reading) -> list[str]:
        items = []
        for row in rows:
            tag = status_tag("Difficulté grave", get_severity_tone(row))
            text = format_html("{} {}", tag, link_to_record(row, row.get_theme_display()))
            items.append(add_parties(text, reading, row.answer.organisation))
        return items
