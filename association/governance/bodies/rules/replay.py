"""Recalculation of the quorum of a past meeting under other rules.

It uses the recorded attendance and proxies, and does not guess how people would have acted under those rules.
"""

from __future__ import annotations

from collections.abc import Hashable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from association.governance.bodies.rules.statutes import Statutes, get_vote_weight
from association.governance.meetings.rules.proxies import GivenProxy, RollMember
from association.governance.meetings.rules.quorum import Quorum, QuorumCount, QuorumRule, compute_quorum
from cms.core.french import format_count


@dataclass(frozen=True)
class AttendanceSnapshot:
    """The members, attendance and valid proxies at one moment of a meeting.

    Attributes:
        present: For each member present, by key, whether they attend remotely.
        auto_assigned: The givers of the blank proxies that had been assigned to a holder under the original
            rules.
        advisory_members: The members who have no vote, whatever their college.
    """

    members: Sequence[RollMember]
    present: Mapping[int, bool]
    given: Sequence[GivenProxy]
    auto_assigned: frozenset[int] = frozenset()
    advisory_members: frozenset[int] = frozenset()
    #: The organisation type by member key, for the members whose votes can depend on their type.
    types: Mapping[int, int | None] = field(default_factory=dict)


def recount_quorum(snapshot: AttendanceSnapshot, statutes: Statutes, rule: QuorumRule) -> Quorum:
    """Return the quorum of a snapshot under the vote, proxy and attendance rules of other statutes."""
    rules, college_weights, weights_by_type = (
        statutes.rules,
        statutes.weights_by_college,
        statutes.weights_by_type,
    )
    members = [
        member
        if member.key in snapshot.advisory_members
        else replace(
            member,
            vote_weight=get_vote_weight(
                college_weights.get(member.college, member.vote_weight),
                weights_by_type.get(snapshot.types.get(member.key)),
            ),
        )
        for member in snapshot.members
    ]
    present = [key for key, remote in snapshot.present.items() if rules.remote_attendance or not remote]
    refused = () if rules.takes_blank_proxies else snapshot.auto_assigned
    given = [GivenProxy(proxy.giver, None) if proxy.giver in refused else proxy for proxy in snapshot.given]
    return compute_quorum(members, present, given, rule=rule, proxies=rules.proxy_rule)


def rescale_quorum(whole: QuorumCount, colleges: Mapping[Hashable, QuorumCount], rule: QuorumRule) -> Quorum:
    """Return the quorum under another rule, from recorded totals only: just the required share can differ."""
    return Quorum(
        replace(whole, required=max(rule.share.get_minimum(whole.entitled), 1)),
        {
            name: replace(count, required=rule.share.get_minimum(count.entitled) if rule.per_college else 0)
            for name, count in colleges.items()
        },
        rule.by_weight,
    )


@dataclass(frozen=True)
class QuorumComparison:
    """One quorum count, as it was (`then`) and as it would be under the other rules (`now`).

    Attributes:
        item: The title of the agenda item that was about to be decided, if any.
    """

    item: str
    then: Quorum
    now: Quorum

    @property
    def changed(self) -> bool:
        return self.then.reached != self.now.reached


def describe_replayed_quorum(
    comparisons: Sequence[QuorumComparison],
    before: QuorumRule,
    after: QuorumRule,
    names: Mapping[Hashable, str],
) -> str:
    """Describe in French how other rules change the quorum of a meeting.

    The figures are those of the lowest count, among the counts whose result changes if there are any: «
    Quorum atteint avec un quart, non atteint avec un tiers : 46 sur 180 voix, il en faut 60. »

    Args:
        comparisons: At least one.
        before: The rule that applied to the meeting.
        after: The rule being tried.
        names: The name of each college, by key.
    """
    changed = [comparison for comparison in comparisons if comparison.changed]
    lowest = min(changed or comparisons, key=lambda comparison: comparison.now.whole.counted)
    reached = lowest.now.reached
    if not changed:
        message = f"Quorum {'atteint' if reached else 'non atteint'}, sans changement"
    elif before.share != after.share:
        results = ("non atteint", "atteint") if reached else ("atteint", "non atteint")
        message = (
            f"Quorum {results[0]} {_describe_threshold(before)}, {results[1]} {_describe_threshold(after)}"
        )
    else:
        message = (
            "Quorum non atteint en séance, atteint avec ces règles"
            if reached
            else "Quorum atteint en séance, non atteint avec ces règles"
        )
    if 0 < len(changed) < len(comparisons):
        message += f", pour {format_count(len(changed), 'point')} sur {len(comparisons)}"
        if lowest.item:
            message += f" (« {lowest.item} »)"
    return f"{message} : {_format_counts(lowest.now, after, names)}."


def _describe_threshold(rule: QuorumRule) -> str:
    return f"avec {rule}" if rule.share else "sans minimum"


def _format_counts(result: Quorum, rule: QuorumRule, names: Mapping[Hashable, str]) -> str:
    count = result.whole
    unit = "voix" if result.by_weight else "membres ayant voix délibérative"
    text = f"{count.counted} sur {count.entitled} {unit}"
    if rule.share:
        text += f", il en faut {count.required}"
    for college in result.failing:
        tally = result.colleges[college]
        text += f" ; {names[college]}, {tally.counted} sur {tally.entitled}, il en faut {tally.required}"
    return text
