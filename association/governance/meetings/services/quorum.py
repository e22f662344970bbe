"""Services that compute the quorum of a meeting, and record it before each vote."""

from __future__ import annotations

from collections.abc import Hashable, Iterable
from dataclasses import dataclass, field, replace
from datetime import timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import F
from django.utils import timezone

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.rules.proxies import GivenProxy, RollMember, choose_blank_proxy_holders
from association.governance.meetings.rules.quorum import (
    ATTENDING_ANSWERS,
    Quorum,
    QuorumCount,
    QuorumRule,
    compute_quorum,
    explain_quorum,
)
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.models import (
    EX_OFFICIO,
    AgendaItem,
    Answer,
    DecisionRule,
    Interest,
    ItemKind,
    Meeting,
    Participant,
    Presence,
    Proxy,
    QuorumRecord,
    Resolution,
    WrittenVote,
)
from association.governance.votes.rules.electorate import remove_voting_rights
from association.membership.models import College

if TYPE_CHECKING:
    from association.people.models import User


#: An identical quorum record requested within this time is treated as a double click.
DOUBLE_CLICK_WINDOW = timedelta(seconds=2)
#: The key of the ex officio seats in counts by college.
NO_COLLEGE = None


@dataclass(frozen=True)
class AttendanceSnapshot:
    """The members, attendees and active proxies of a meeting at one instant, as input for the rules."""

    members: list[RollMember]
    present: set[int]
    given: list[GivenProxy]
    #: The members who voted ahead of the meeting.
    written: set[int] = field(default_factory=set)

    @property
    def roll(self) -> dict[int, RollMember]:
        """Return the members by participant ID."""
        return {member.key: member for member in self.members}


@dataclass(frozen=True)
class QuorumStatus:
    """The quorum for one part of a meeting, such as its ordinary decisions, with its explanation."""

    regime: str
    label: str
    quorum: Quorum
    explanation: str
    #: The name and the count of each college, in college order.
    colleges: list[tuple[str, QuorumCount]]
    #: The key of each of `colleges`.
    college_ids: list[Hashable]

    @property
    def reached(self) -> bool:
        return self.quorum.reached


def get_attendance_snapshot(meeting: Meeting, text: Resolution | None = None) -> AttendanceSnapshot:
    """Load the members, attendees and active proxies in three queries, or four during an agenda item.

    Members who withdrew from the current item are excluded from its quorum if the statutes say so.

    Args:
        text: The text of the current item whose votes by correspondence count. By default it is the next one
            to be voted on, or else the last one that was.
    """
    rows = Participant.objects.filter(meeting=meeting, is_guest=False).order_by("pk")
    members = [
        RollMember(pk, college, 0 if no_vote_reason else weight)
        for pk, college, weight, no_vote_reason in rows.values_list(
            "pk", "college", "vote_weight", "no_vote_reason"
        )
    ]
    if meeting.current_item_id and not meeting.rule_set.withdrawn_count_in_quorum:
        members = remove_voting_rights(members, get_withdrawn_participant_ids(meeting.current_item_id))
    presences = Presence.objects.filter(participant__meeting=meeting, left_at=None)
    return AttendanceSnapshot(
        members,
        set(presences.values_list("participant", flat=True)),
        get_active_proxies(meeting),
        _get_written_voter_ids(meeting, text),
    )


def _get_written_voter_ids(meeting: Meeting, text: Resolution | None) -> set[int]:
    """Return the IDs of the participants who voted in writing, on one text if the current item has a vote."""
    if not meeting.takes_written_votes:
        return set()
    votes = WrittenVote.objects.counted_in(meeting)
    if meeting.current_item and meeting.current_item.kind in ItemKind.deciding():
        texts = meeting.current_item.resolutions.exclude(state=Resolution.State.WITHDRAWN)
        texts = texts.order_by(F("decided_at").desc(nulls_first=True), "order", "pk")
        # The stubs accept a subquery, but not in a union.
        votes = votes.filter(resolution=text or texts.values("pk")[:1])  # type: ignore[misc]
    return set(votes.values_list("participant", flat=True))


def get_withdrawn_participant_ids(item: AgendaItem | int) -> set[int]:
    """Return the IDs of the participants who withdraw from an item because of a conflict of interest."""
    return set(Interest.objects.filter(item=item, withdraws=True).values_list("participant", flat=True))


def get_active_proxies(meeting: Meeting) -> list[GivenProxy]:
    """Return the proxies that have not ended, in the order they were given."""
    rows = Proxy.objects.filter(giver__meeting=meeting, ended_at=None).order_by("pk")
    return [
        GivenProxy(giver, holder, auto_assigned=assigned_at is not None)
        for giver, holder, assigned_at in rows.values_list("giver", "holder", "assigned_at")
    ]


def get_applicable_decision_rules(meeting: Meeting) -> list[DecisionRule]:
    """Return the rules for the agenda's decisions and elections, or else the ordinary rule.

    Other items are ignored, so that a patients' slot adds no ordinary part to an extraordinary assembly.
    """
    items = meeting.items.values_list("regime", "kind")
    regimes = {regime for regime, kind in items if kind in ItemKind.deciding()} or {"ordinary"}
    return [rule for rule in meeting.rule_set.decision_rules.all() if rule.regime in regimes]


def get_current_quorums(meeting: Meeting, now: AttendanceSnapshot | None = None) -> list[QuorumStatus]:
    """Return the current quorum of each part of the meeting, in a constant number of queries.

    Args:
        now: The attendance snapshot, if the caller already has it.
    """
    now = now or get_attendance_snapshot(meeting)
    proxies = meeting.rule_set.proxy_rule
    statuses = []
    for rule in get_applicable_decision_rules(meeting):
        quorum_rule = rule.quorum_rule(second_call=meeting.is_second_call)
        quorum_rule = replace(quorum_rule, is_consultation=meeting.is_consultation)
        result = compute_quorum(
            now.members,
            now.written if meeting.is_consultation else now.present,
            now.given,
            rule=quorum_rule,
            proxies=proxies,
            written=now.written,
        )
        statuses.append(_build_quorum_status(meeting, rule, quorum_rule, result))
    return statuses


def is_quorum_expected(meeting: Meeting) -> bool:
    """Return whether every part of a meeting would have its quorum if everybody did as they answered."""
    return all(part.reached for part in get_expected_quorums(meeting))


def get_expected_quorums(meeting: Meeting, now: AttendanceSnapshot | None = None) -> list[QuorumStatus]:
    """Return the quorum that each part of a meeting would have if everybody did as they answered.

    Args:
        now: The attendance snapshot, if the caller already has it.
    """
    now = now or get_attendance_snapshot(meeting)
    coming = {key for key, kind in get_latest_answers(meeting).items() if kind in ATTENDING_ANSWERS}
    present = now.present | (coming & now.roll.keys())
    holders = choose_blank_proxy_holders(now.roll, present, now.given, meeting.rule_set.proxy_rule)
    given = [GivenProxy(proxy.giver, holders.get(proxy.giver, proxy.holder)) for proxy in now.given]
    return get_current_quorums(meeting, replace(now, present=present, given=given))


def get_latest_answers(meeting: Meeting) -> dict[int, str]:
    """Map each participant ID to the kind of its latest answer."""
    rows = Answer.objects.valid().filter(participant__meeting=meeting).order_by("pk")
    return dict(rows.values_list("participant", "kind"))


@transaction.atomic
def record_quorum(
    *, meeting: Meeting, item: AgendaItem | None = None, user: User | None = None
) -> list[QuorumRecord]:
    """Record the current quorum of each part of the meeting, before a vote. A double click records it once.

    Args:
        item: Record only this item's part, or every part if nothing is decided in that one.

    Raises:
        BusinessRuleError: The meeting is not open.
    """
    meeting = lock_meeting(meeting, MeetingAction.RUN)
    if item and item.regime not in {rule.regime for rule in get_applicable_decision_rules(meeting)}:
        item = None
    recent = list(
        meeting.quorum_records.filter(item=item, recorded_at__gte=timezone.now() - DOUBLE_CLICK_WINDOW)
    )
    explanations = {entry.explanation for entry in get_current_quorums(meeting)}
    if recent and all(entry.explanation in explanations for entry in recent):
        return recent
    return record_quorum_locked(meeting, item=item, user=user)


def record_quorum_locked(
    meeting: Meeting,
    *,
    item: AgendaItem | None = None,
    attendance: AttendanceSnapshot | None = None,
    user: User | None = None,
) -> list[QuorumRecord]:
    """Save and log the current quorum. The caller must have locked the meeting."""
    records = QuorumRecord.objects.bulk_create(
        build_quorum_records(meeting, get_current_quorums(meeting, attendance), item=item, user=user)
    )
    log_meeting_action(
        meeting, "governance.stamp_quorum", user, data={"stamps": [record.pk for record in records]}
    )
    return records


def describe_quorum(records: Iterable[QuorumRecord]) -> str:
    """Say whether the quorum is reached, for each kind of decision, as a clause that starts in lower case."""
    clauses = []
    for record in records:
        verb = "est" if record.reached else "n’est pas"
        article = "la" if record.regime == DecisionRule.Regime.DISSOLUTION else "les"
        clauses.append(f"le quorum {verb} atteint pour {article} {record.get_regime_display().lower()}")
    return " ; ".join(clauses)


def build_quorum_records(
    meeting: Meeting,
    statuses: Iterable[QuorumStatus],
    *,
    item: AgendaItem | None = None,
    user: User | None = None,
) -> list[QuorumRecord]:
    """Build an unsaved QuorumRecord for each status, or only for the part that `item` belongs to."""
    return [
        QuorumRecord(
            meeting=meeting,
            regime=status.regime,
            item=item,
            reached=status.reached,
            present=status.quorum.whole.present,
            represented=status.quorum.whole.represented,
            required=status.quorum.whole.required,
            entitled=status.quorum.whole.entitled,
            colleges=[
                [name, count.present, count.represented, count.required, count.entitled]
                for name, count in status.colleges
            ],
            explanation=status.explanation,
            recorded_by=user,
        )
        for status in statuses
        if item is None or item.regime == status.regime
    ]


def _build_quorum_status(
    meeting: Meeting, rule: DecisionRule, quorum_rule: QuorumRule, result: Quorum
) -> QuorumStatus:
    names = get_college_names(_get_colleges(meeting))
    college_ids = sorted(result.colleges, key=list(names).index)
    return QuorumStatus(
        regime=rule.regime,
        label=rule.get_regime_display(),
        quorum=result,
        explanation=explain_quorum(result, rule=quorum_rule, names=names),
        colleges=[(names[pk], result.colleges[pk]) for pk in college_ids],
        college_ids=college_ids,
    )


def get_college_names(colleges: Iterable[College]) -> dict[Hashable, str]:
    """Map each college ID to its short name, and NO_COLLEGE to the heading of the ex officio seats."""
    return {college.pk: college.short_name for college in colleges} | {NO_COLLEGE: EX_OFFICIO}


def _get_colleges(meeting: Meeting) -> list[College]:
    """Return all the colleges, cached on the meeting instance."""
    if not hasattr(meeting, "_colleges"):
        meeting._colleges = list(College.objects.all())
    return meeting._colleges
