"""The Qualiopi overview for auditors: the status, gaps and added evidence of each indicator."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from django.urls import reverse

from cms.core.french import format_count
from training.quality import evidence  # noqa: F401 (importing it registers the evidence functions)
from training.quality.evidence import EVIDENCE_FUNCTIONS, Evidence
from training.quality.models import AddedProof
from training.quality.national_reference import CRITERION_TITLES, QualiopiIndicator, get_indicators
from training.quality.rules import IndicatorStatus, ProofKind, get_indicator_status

if TYPE_CHECKING:
    from training.quality.session_proofs import SessionProofs


#: {indicator number: the evidence that every session must have}
SESSION_PROOFS_BY_INDICATOR = {
    8: [ProofKind.LEVELS],
    9: [ProofKind.CONVOCATIONS, ProofKind.AGREEMENT],
    11: [ProofKind.LEVELS],
    12: [ProofKind.ATTENDANCE],
    21: [ProofKind.TRAINERS],
    30: [ProofKind.OPINIONS],
}


@dataclass
class IndicatorRow:
    """An indicator with its computed evidence and the evidence added by hand.

    Attributes:
        added: Its AddedProof rows.
        sessions: The SessionProofs of the sessions of the past year.
    """

    indicator: QualiopiIndicator
    evidence: Evidence = field(default_factory=Evidence)
    added: list = field(default_factory=list)
    sessions: list = field(default_factory=list)

    @property
    def incomplete_session_count(self) -> int:
        """The number of sessions that lack evidence required by this indicator."""
        proofs = SESSION_PROOFS_BY_INDICATOR.get(self.indicator.number, ())
        return sum(not session_proofs.gaps.keys().isdisjoint(proofs) for session_proofs in self.sessions)

    @property
    def label(self) -> str:
        """The status label or, if some sessions lack evidence, how many have it: « 3 sessions sur 15 »."""
        if not self.incomplete_session_count:
            return self.status.label
        complete_count = len(self.sessions) - self.incomplete_session_count
        return f"{format_count(complete_count, 'session')} sur {len(self.sessions)}"

    @property
    def gaps(self) -> list[tuple[str, str]]:
        """The gaps as (message, URL) pairs, including incomplete sessions and outdated added evidence."""
        gaps = list(self.evidence.gaps)
        for proof in SESSION_PROOFS_BY_INDICATOR.get(self.indicator.number, ()):
            if number := sum(proof in item.gaps for item in self.sessions):
                message = f"{format_count(number, 'session')} sans {proof.label}"
                gaps.append((message, f"{reverse('training_quality')}#sessions"))
        outdated = [item for item in self.added if item.is_outdated]
        return gaps + [(f"« {item} » est à revoir", item.get_backoffice_url()) for item in outdated]

    @property
    def prompt(self) -> str:
        """The prompt to add evidence by hand, or an empty string once some has been added."""
        return "" if self.added else self.evidence.prompt

    @property
    def status(self) -> IndicatorStatus:
        return get_indicator_status(
            is_not_applicable=bool(self.indicator.not_applicable_reason),
            has_evidence=bool(self.evidence.links),
            has_gaps=bool(self.gaps),
            needs_manual_evidence=bool(self.evidence.prompt),
            added=bool(self.added),
        )

    @property
    def is_settled(self) -> bool:
        return self.status in (IndicatorStatus.PROVED, IndicatorStatus.ASIDE)


def get_indicator_rows(held: list[SessionProofs]) -> list[IndicatorRow]:
    """Return one row per indicator, in order, given the evidence of the past year's sessions."""
    added = defaultdict(list)
    for proof in AddedProof.objects.all():
        added[proof.indicator].append(proof)
    return [
        IndicatorRow(
            indicator,
            EVIDENCE_FUNCTIONS[number]() if number in EVIDENCE_FUNCTIONS else Evidence(),
            added[number],
            held,
        )
        for number, indicator in get_indicators().items()
    ]


def group_by_criterion(rows: Iterable[IndicatorRow]) -> list[tuple[str, list[IndicatorRow]]]:
    """Group the rows under the heading of their criterion, leaving out empty criteria."""
    grouped = defaultdict(list)
    for row in rows:
        grouped[row.indicator.criterion].append(row)
    return [
        (f"Critère {number} · {CRITERION_TITLES[number]}", grouped[number])
        for number in CRITERION_TITLES
        if grouped[number]
    ]
