"""The replies and the quorum of a meeting, as one bar for each college."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Mapping
from dataclasses import dataclass, replace

from django.urls import reverse
from django.utils.text import capfirst

from association.governance.meetings.rules.quorum import ATTENDING_ANSWERS, QuorumCount
from association.governance.meetings.services.quorum import (
    AttendanceSnapshot,
    QuorumStatus,
    get_attendance_snapshot,
    get_expected_quorums,
    get_latest_answers,
)
from association.governance.models import Answer, Meeting, QuorumRecord
from cms.backoffice.bars import BarPart, SummaryBar
from cms.backoffice.display import Tone, status_tag
from cms.core.french import format_count

WHOLE = "Ensemble"
ON_SITE = "Sur place"
OTHERWISE = "À distance ou remplacés"
PRESENT = "Présents"
REPRESENTED = "Représentés"
UNCOUNTED = "Pouvoirs en attente"
EXCUSED = "Excusés"
ABSENT = "Absents"
SILENT = "Sans réponse"
#: The parts of a bar in their order: those that count towards the quorum come first.
TONES = {
    ON_SITE: Tone.SUCCESS,
    PRESENT: Tone.SUCCESS,
    OTHERWISE: "success-light",
    REPRESENTED: Tone.INFO,
    UNCOUNTED: Tone.WARNING,
    EXCUSED: Tone.DANGER,
    ABSENT: Tone.NEUTRAL,
    SILENT: Tone.NEUTRAL,
}


@dataclass(frozen=True)
class QuorumRow:
    """The bar of a college, or of the whole body.

    Attributes:
        entitled: What the whole bar stands for: « 12 membres » or « 57 voix ».
        missing: How many members or votes it lacks to reach its own quorum.
        reminder_url: The page that reminds its silent members, if it falls short.
    """

    bar: SummaryBar
    count: QuorumCount
    entitled: str
    missing: int
    reminder_url: str = ""


@dataclass(frozen=True)
class QuorumSection:
    """The section that shows the quorum of one part of a meeting. Its first row is the whole body."""

    heading: str
    verdict: str
    reached: bool
    rows: list[QuorumRow]
    explanation: str
    template_name = "association/governance/meetings/backoffice/quorum_bars.html"

    @property
    def tag(self) -> str:
        return status_tag(self.verdict, Tone.SUCCESS if self.reached else Tone.WARNING)


def build_expected_sections(meeting: Meeting, *, can_remind: bool) -> list[QuorumSection]:
    """Return, for each part of a convened meeting, the replies and the quorum that they would give."""
    attendance = get_attendance_snapshot(meeting)
    answers = get_latest_answers(meeting)
    statuses = get_expected_quorums(meeting, attendance)
    reminder_url = reverse("meeting:relancer", args=[meeting.pk]) if can_remind else ""
    sections = []
    for status in statuses:
        replies = _count_replies(attendance, answers, by_weight=status.quorum.by_weight)
        sections.append(
            QuorumSection(
                heading=f"Réponses : {status.label.lower()}" if len(statuses) > 1 else "Réponses",
                verdict="Quorum attendu" if status.reached else "Quorum pas encore assuré",
                reached=status.reached,
                rows=_build_expected_rows(status, replies, reminder_url),
                explanation=capfirst(status.explanation),
            )
        )
    return sections


def build_recorded_sections(meeting: Meeting) -> list[QuorumSection]:
    """Return, for each part of a meeting that was opened, the quorum as it was last checked."""
    records = {record.regime: record for record in meeting.quorum_records.all()}.values()
    weighted = {rule.regime for rule in meeting.rule_set.decision_rules.all() if rule.quorum_rule().by_weight}
    return [
        QuorumSection(
            heading=f"Présences : {record.get_regime_display().lower()}" if len(records) > 1 else "Présences",
            verdict=f"Quorum {'atteint' if record.reached else 'non atteint'} à la dernière vérification",
            reached=record.reached,
            rows=_build_recorded_rows(record, by_weight=record.regime in weighted),
            explanation=capfirst(record.explanation),
        )
        for record in records
    ]


def _count_replies(
    attendance: AttendanceSnapshot, answers: Mapping[int, str], *, by_weight: bool
) -> dict[Hashable, Counter[str]]:
    """Count, by college, the voters whom the quorum does not tell apart: remote, absent or silent."""
    accounted_for = attendance.present | attendance.written | {proxy.giver for proxy in attendance.given}
    replies: dict[Hashable, Counter[str]] = {}
    for member in attendance.members:
        answer = answers.get(member.key, "")
        counter = replies.setdefault(member.college, Counter())
        weight = member.vote_weight if by_weight else int(member.has_vote)
        if answer in ATTENDING_ANSWERS:
            counter[OTHERWISE] += 0 if answer == Answer.Kind.PRESENT else weight
        elif member.key not in accounted_for:
            counter[EXCUSED if answer else SILENT] += weight
    return replies


def _build_expected_rows(
    status: QuorumStatus, replies: Mapping[Hashable, Counter[str]], reminder_url: str
) -> list[QuorumRow]:
    whole = status.quorum.whole
    by_weight = status.quorum.by_weight
    all_replies = sum(replies.values(), Counter())
    first_row = _build_row(WHOLE, whole, _split_replies(whole, all_replies), by_weight=by_weight)
    if reminder_url and all_replies[SILENT] and not whole.reached:
        first_row = replace(first_row, reminder_url=reminder_url)
    rows = [first_row]
    if len(status.colleges) < 2:
        return rows
    for college_id, (name, count) in zip(status.college_ids, status.colleges, strict=True):
        row = _build_row(name, count, _split_replies(count, replies[college_id]), by_weight=by_weight)
        is_below_share = count.counted * whole.entitled < whole.required * count.entitled
        falls_short = row.missing > 0 or (is_below_share and not whole.reached)
        if reminder_url and college_id and falls_short and replies[college_id][SILENT]:
            row = replace(row, reminder_url=f"{reminder_url}?college={college_id}")
        rows.append(row)
    return rows


def _split_replies(count: QuorumCount, replies: Counter[str]) -> dict[str, int]:
    return {
        ON_SITE: count.present - replies[OTHERWISE],
        OTHERWISE: replies[OTHERWISE],
        REPRESENTED: count.represented,
        UNCOUNTED: count.entitled - count.counted - replies[EXCUSED] - replies[SILENT],
        EXCUSED: replies[EXCUSED],
        SILENT: replies[SILENT],
    }


def _build_recorded_rows(record: QuorumRecord, *, by_weight: bool) -> list[QuorumRow]:
    counts = [(WHOLE, QuorumCount(record.present, record.represented, record.required, record.entitled))]
    if len(record.colleges) > 1:
        counts += [(name, QuorumCount(*figures)) for name, *figures in record.colleges]
    rows = []
    for name, count in counts:
        absent = count.entitled - count.counted
        figures = {PRESENT: count.present, REPRESENTED: count.represented, ABSENT: absent}
        rows.append(_build_row(name, count, figures, by_weight=by_weight))
    return rows


def _build_row(name: str, count: QuorumCount, figures: Mapping[str, int], *, by_weight: bool) -> QuorumRow:
    parts = [
        BarPart(label, str(figure), figure, tone=TONES[label])
        for label, figure in figures.items()
        if figure > 0
    ]
    entitled = format_count(count.entitled, "voix" if by_weight else "membre")
    missing = max(count.required - count.counted, 0)
    return QuorumRow(SummaryBar(name, parts, threshold=count.required), count, entitled, missing)
