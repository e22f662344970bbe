"""Sections that show the rules of a body as text, and what a new version changes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from association.governance.bodies.services.replay import PastMeeting, replay_meetings
from cms.core.french import format_count

if TYPE_CHECKING:
    from association.governance.bodies.rules.statutes import Statutes
    from association.governance.models import Body


@dataclass
class ArticlesSection:
    """The section that shows every rule with its article, by chapter."""

    heading: str
    chapters: list
    template_name = "backoffice/governance/articles.html"


@dataclass
class RuleChangesSection:
    """The section that shows the old and new value of each changed rule."""

    heading: str
    changes: list
    empty: str = "Les règles sont identiques."
    template_name = "backoffice/governance/changes.html"


@dataclass
class PastMeetingsSection:
    """The section that replays past meetings under new rules. Those with the same outcome are collapsed."""

    heading: str
    summary: str
    changed: list
    same: list
    template_name = "backoffice/governance/past_meetings.html"


def build_past_meetings_section(body: Body, statutes: Statutes) -> PastMeetingsSection:
    """Build the section that replays the latest meetings of a body under these statutes."""
    replays = replay_meetings(body, statutes)
    return PastMeetingsSection(
        "Simulation sur les séances passées",
        summarise_replays(replays),
        [meeting for meeting in replays if meeting.changed],
        [meeting for meeting in replays if not meeting.changed],
    )


def summarise_replays(replays: Sequence[PastMeeting]) -> str:
    """Summarise the replayed meetings: « Sur 3 séances passées, 1 n’aurait pas eu le quorum. »"""
    if not replays:
        return "Aucune séance passée n’est enregistrée pour cette instance : la simulation est impossible."
    phrases = [_format_outcome(number, *words) for number, *words in _count_outcomes(replays) if number]
    if not phrases:
        return f"{format_count(len(replays), 'séance passée')} : le quorum aurait été le même."
    if len(replays) == 1:
        return f"La seule séance passée {' et '.join(phrase.removeprefix('1 ') for phrase in phrases)}."
    return f"Sur {len(replays)} séances passées, {', '.join(phrases)}."


def _count_outcomes(replays: Sequence[PastMeeting]) -> list[tuple[int, str, str]]:
    """Return (number of meetings, singular phrase, plural phrase) for each kind of changed outcome."""

    def number(tone):
        return sum(any(verdict.tone == tone for verdict in meeting.verdicts) for meeting in replays)

    return [
        (number("lost"), "n’aurait pas eu le quorum", "n’auraient pas eu le quorum"),
        (number("gained"), "aurait eu le quorum qui avait manqué", "auraient eu le quorum qui avait manqué"),
        (
            sum(bool(meeting.notice) for meeting in replays),
            "aurait été convoquée trop tard",
            "auraient été convoquées trop tard",
        ),
        (number("unknown"), "ne peut pas être simulée", "ne peuvent pas être simulées"),
    ]


def _format_outcome(number: int, singular: str, plural: str) -> str:
    return f"{number} {plural if number > 1 else singular}"
