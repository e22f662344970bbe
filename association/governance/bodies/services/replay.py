"""The replay of a body's past meetings under other rules, from their recorded attendance and votes."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Hashable
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING

from django.db.models import Prefetch, QuerySet
from django.utils import timezone
from django.utils.text import Truncator

from association.governance.bodies.rules.replay import (
    AttendanceSnapshot,
    QuorumComparison,
    describe_replayed_quorum,
    recount_quorum,
    rescale_quorum,
)
from association.governance.bodies.services.statutes import load_statutes
from association.governance.meetings.rules.proxies import GivenProxy, ProxyRule, RollMember
from association.governance.meetings.rules.quorum import Quorum, QuorumCount, QuorumRule, compute_quorum
from association.governance.meetings.services.quorum import get_college_names
from association.governance.models import (
    EX_OFFICIO,
    Ballot,
    Body,
    DecisionRule,
    ItemKind,
    Meeting,
    Participant,
    QuorumRecord,
    Resolution,
    RuleSet,
)
from association.governance.votes.result_sheet import are_figures_withheld, get_weighted_totals
from association.governance.votes.rules.decisions import BallotOutcome, decide_outcome
from association.governance.votes.rules.majorities import MajorityBase, MajorityRule, count_base_votes
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.membership.models import College

if TYPE_CHECKING:
    from association.governance.bodies.rules.statutes import Statutes


#: Only the latest meetings are replayed: older ones say little about current attendance.
MAX_REPLAYED_MEETINGS = 12
NO_QUORUM_RECORD_MESSAGE = "Simulation impossible : aucun constat de quorum n’a été enregistré."
WIDER_PROXIES_MESSAGE = " La simulation ne tient pas compte des autres pouvoirs qui auraient pu être donnés."


@dataclass(frozen=True)
class ReplayResult:
    """The result of replaying the quorum of one regime, or one vote, of a past meeting.

    Attributes:
        regime_label: The label of the regime, or an empty string.
        tone: "lost", "gained", "same", or "unknown" if it cannot be replayed.
    """

    regime_label: str
    text: str
    tone: str


@dataclass(frozen=True)
class PastMeeting:
    meeting: Meeting
    verdicts: list[ReplayResult]
    #: A warning if the convocation would have been too late under the new rules, otherwise empty.
    notice: str

    @property
    def changed(self) -> bool:
        return bool(self.notice) or any(verdict.tone != "same" for verdict in self.verdicts)


def replay_meetings(body: Body, statutes: Statutes) -> list[PastMeeting]:
    """Replay the latest meetings of a body under these statutes, most recent first.

    It runs ten queries, whatever the number of meetings and members.
    """
    colleges = list(College.objects.all())
    names = get_college_names(colleges)
    meetings = body.meetings.filter(
        state__in=Meeting.State.held(), is_consultation=False, is_recorded_afterwards=False
    )
    held = _prefetch_records(meetings.order_by("-starts_at", "-pk"))[:MAX_REPLAYED_MEETINGS]
    votes = get_changed_decisions([meeting.pk for meeting in held], statutes)
    past_meetings = []
    for meeting in held:
        before = load_statutes(meeting.rule_set, colleges=colleges)
        verdicts = _replay_quorums(meeting, before, statutes, names)
        verdicts += [
            ReplayResult("", message, "gained" if passes else "lost") for message, passes in votes[meeting.pk]
        ]
        past_meetings.append(
            PastMeeting(meeting, verdicts, _get_late_notice_warning(meeting, statutes.rules))
        )
    return past_meetings


def _prefetch_records(meetings: QuerySet[Meeting]) -> QuerySet[Meeting]:
    """Prefetch what a replay reads."""
    participants = Participant.objects.select_related("seat", "organisation").order_by("pk")
    return meetings.select_related("rule_set__body").prefetch_related(
        "rule_set__decision_rules",
        "rule_set__college_weights",
        "rule_set__type_weights",
        Prefetch("participants", participants.prefetch_related("presences", "given_proxies")),
        Prefetch("quorum_records", QuorumRecord.objects.select_related("item").order_by("pk")),
    )


def _get_attendance_snapshot(meeting: Meeting, at: datetime) -> AttendanceSnapshot:
    """Return who was present, and which proxies were valid, at a given time."""
    roll = [participant for participant in meeting.participants.all() if not participant.is_guest]
    presences = [row for participant in roll for row in participant.presences.all()]
    present = [row for row in presences if row.arrived_at <= at and not _has_ended(row.left_at, at)]
    proxies = sorted(
        (row for participant in roll for row in participant.given_proxies.all()), key=lambda row: row.pk
    )
    proxies = [row for row in proxies if row.given_at <= at and not _has_ended(row.ended_at, at)]
    assigned_givers = {row.giver_id for row in proxies if row.assigned_at and row.assigned_at <= at}
    return AttendanceSnapshot(
        members=[RollMember(row.pk, row.college_id, row.vote_weight if row.has_vote else 0) for row in roll],
        present={row.participant_id: row.remote for row in present},
        given=[
            GivenProxy(
                row.giver_id,
                None if row.assigned_at and row.giver_id not in assigned_givers else row.holder_id,
            )
            for row in proxies
        ],
        auto_assigned=frozenset(assigned_givers),
        advisory_members=frozenset(row.pk for row in roll if row.no_vote_reason or _has_advisory_seat(row)),
        types={row.pk: row.organisation.type_id for row in roll if row.organisation and not row.seat},
    )


def _replay_quorums(
    meeting: Meeting, before: Statutes, after: Statutes, names: dict[Hashable, str]
) -> list[ReplayResult]:
    """Return one result for each regime that has a quorum record."""
    records_by_regime = defaultdict(list)
    for record in meeting.quorum_records.all():
        records_by_regime[record.regime].append(record)
    if not records_by_regime:
        return [ReplayResult("", NO_QUORUM_RECORD_MESSAGE, "unknown")]
    return [
        _replay_regime_quorum(_get_decisive_records(meeting, records), meeting, before, after, names)
        for records in records_by_regime.values()
    ]


def _replay_regime_quorum(
    records: list[QuorumRecord],
    meeting: Meeting,
    before: Statutes,
    after: Statutes,
    names: dict[Hashable, str],
) -> ReplayResult:
    regime_label = records[0].get_regime_display()
    meeting_rule, new_rule = (statutes.decision(records[0].regime) for statutes in (before, after))
    if new_rule is None or meeting_rule is None:
        message = (
            f"{'Ces règles' if new_rule is None else 'Les règles de l’époque'} ne prévoient pas ce type de "
            "décision."
        )
        return ReplayResult(regime_label, message, "unknown")
    second = meeting.is_second_call
    old, new = meeting_rule.quorum_rule(second_call=second), new_rule.quorum_rule(second_call=second)
    comparisons = []
    for record in records:
        snapshot = _get_attendance_snapshot(meeting, record.recorded_at)
        then = compute_quorum(
            snapshot.members, snapshot.present, snapshot.given, rule=old, proxies=before.rules.proxy_rule
        )
        if _matches_record(then, record):
            now = recount_quorum(snapshot, after, new)
        elif _has_same_counting_rules(before, after, old, new):
            then, now = (rescale_quorum(*_get_recorded_counts(record), rule) for rule in (old, new))
            names = names | {name: name for name, *_ in record.colleges}
        else:
            return ReplayResult(regime_label, _describe_missing_details(record), "unknown")
        comparisons.append(QuorumComparison(record.item.title if record.item else "", then, now))
    text = describe_replayed_quorum(comparisons, old, new, names)
    changed = next((comparison for comparison in comparisons if comparison.changed), None)
    missed = not all(comparison.now.reached for comparison in comparisons)
    if missed and _allows_more_proxies(before.rules.proxy_rule, after.rules.proxy_rule):
        text += WIDER_PROXIES_MESSAGE
    return ReplayResult(
        regime_label, text, "same" if changed is None else "gained" if changed.now.reached else "lost"
    )


def _get_decisive_records(meeting: Meeting, records: list[QuorumRecord]) -> list[QuorumRecord]:
    """Return the quorum records made before a vote, or the last one if there was no vote or no quorum."""
    # If an item was taken up twice, its last quorum record is used.
    deciding = ItemKind.deciding()
    before_votes = {
        record.item_id: record for record in records if record.item and record.item.kind in deciding
    }
    return records[-1:] if meeting.without_quorum or not before_votes else list(before_votes.values())


def _matches_record(result: Quorum, record: QuorumRecord) -> bool:
    """Return whether the quorum recalculated from the attendance has the same totals as the quorum record."""
    figures = ("present", "represented", "entitled")
    return all(getattr(result.whole, name) == getattr(record, name) for name in figures)


def _has_same_counting_rules(before: Statutes, after: Statutes, old: QuorumRule, new: QuorumRule) -> bool:
    """Return whether two versions count the same people, so that only the required share can differ."""
    return (
        (old.by_weight, old.in_person) == (new.by_weight, new.in_person)
        and (before.college_weights, before.type_weights) == (after.college_weights, after.type_weights)
        and all(
            getattr(before.rules, name) == getattr(after.rules, name)
            for name in ("proxy_cap", "proxies_same_college", "blank_proxies", "remote_attendance")
        )
    )


def _get_recorded_counts(record: QuorumRecord) -> tuple[QuorumCount, dict[Hashable, QuorumCount]]:
    """Return a quorum record's overall count, and its counts by college name (ex officio excluded)."""
    return QuorumCount(record.present, record.represented, record.required, record.entitled), {
        name: QuorumCount(*figures[:4]) for name, *figures in record.colleges if name != EX_OFFICIO
    }


def _describe_missing_details(record: QuorumRecord) -> str:
    return (
        "Simulation impossible : seuls les totaux du constat sont conservés "
        f"({record.present + record.represented} sur {record.entitled}), et ces règles comptent "
        "autrement les "
        "pouvoirs ou les voix."
    )


def _allows_more_proxies(old: ProxyRule, new: ProxyRule) -> bool:
    return new.cap > old.cap or (old.same_college and not new.same_college and new.cap > 0)


def _get_late_notice_warning(meeting: Meeting, rules: RuleSet) -> str:
    """Return a warning if a meeting convened in time would be late under these rules, or an empty string."""
    if meeting.convened_at is None:
        return ""
    days = (meeting.day - timezone.localdate(meeting.convened_at)).days
    if not meeting.rule_set.notice_days <= days < rules.notice_days:
        return ""
    return f"Convoquée trop tard : {days} jours avant, au lieu de {rules.notice_days}."


def _has_advisory_seat(participant: Participant) -> bool:
    return participant.vote_weight == 0 and participant.seat is not None and not participant.seat.has_vote


def _has_ended(end: datetime | None, at: datetime) -> bool:
    return end is not None and end <= at


# The rest of this module replays past votes under other majorities, from their recorded totals.

#: The number of characters of a resolution that are quoted, enough to recognise it.
MAX_EXCERPT_LENGTH = 80
OUTCOME_LABELS: dict[str, str] = {
    BallotOutcome.ADOPTED: "adoptée",
    BallotOutcome.REJECTED: "rejetée",
    BallotOutcome.TIED: "à égalité des voix",
}


def get_changed_decisions(
    meeting_ids: Collection[int], statutes: Statutes
) -> dict[int, list[tuple[str, bool]]]:
    """Find, in one query, the past votes whose outcome would differ under these statutes.

    The recorded totals are used. Elections are left out: other rules could have required another round, whose
    result is unknown.

    Returns:
        By meeting id, a list of (French description, whether the resolution would have been adopted).
    """
    ballots = Ballot.objects.filter(
        resolution__item__meeting__in=meeting_ids,
        resolution__kind=Resolution.Kind.TEXT,
        state=Ballot.State.CLOSED,
    )
    changed = defaultdict(list)
    for ballot in ballots.select_related("resolution__item").order_by("closed_at", "pk"):
        item = ballot.resolution.item
        rule = statutes.decision(item.regime)
        if (
            rule is None
            or are_figures_withheld(ballot.result_sheet)
            or _has_incompatible_base(ballot.result_sheet["rule"], rule)
        ):
            continue
        new_outcome = _replay_ballot(ballot, rule.majority_rule, statutes.rules.casting_vote)
        if new_outcome != ballot.outcome:
            message = _describe_changed_outcome(ballot, rule.majority_rule, new_outcome)
            changed[item.meeting_id].append((message, new_outcome == BallotOutcome.ADOPTED))
    return changed


def _has_incompatible_base(recorded_rule: dict, rule: DecisionRule) -> bool:
    """Return whether only one of the two majorities is based on all members.

    Such a vote cannot be replayed, because the ballot's result stores the total for its own base only.
    """
    return (recorded_rule["base"] == MajorityBase.MEMBERS) != (rule.majority_base == MajorityBase.MEMBERS)


def _replay_ballot(ballot: Ballot, rule: MajorityRule, casting: bool) -> BallotOutcome:
    result = ballot.result_sheet
    new_outcome = decide_outcome(
        rule, get_weighted_totals(result), present=result["present"], casting=casting and not ballot.secret
    )
    if new_outcome == BallotOutcome.TIED and "casting_vote" in result:
        return BallotOutcome.ADOPTED if result["casting_vote"] == "for" else BallotOutcome.REJECTED
    return new_outcome


def _describe_changed_outcome(ballot: Ballot, rule: MajorityRule, new_outcome: BallotOutcome) -> str:
    votes = get_weighted_totals(ballot.result_sheet)
    for_, against, blank = votes.get_votes(FOR), votes.get_votes(AGAINST), votes.blank + votes.void
    whole = count_base_votes(
        rule, for_=for_, against=against, blank=blank, present=ballot.result_sheet["present"]
    )
    text = Truncator(ballot.resolution.text.rstrip(".")).chars(MAX_EXCERPT_LENGTH)
    change = f"{OUTCOME_LABELS[ballot.outcome]} en séance, {OUTCOME_LABELS[new_outcome]} avec ces règles"
    needed = f"avec {for_} voix pour sur {whole} (il en faut {rule.needed(whole)})"
    return f"« {text} » : {change}, {needed}."
