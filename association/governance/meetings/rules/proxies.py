"""The rules on who may give a proxy to whom, and on which proxies count at a given moment.

A proxy that does not count stays valid: it counts again as soon as nothing prevents it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Hashable, Iterable, Mapping
from dataclasses import dataclass

from django.db.models import TextChoices


@dataclass(frozen=True)
class ProxyRule:
    """The limits that the statutes put on proxies.

    Attributes:
        cap: The maximum number of proxies that one member may hold, besides its own vote.
        same_college: The giver and the holder must belong to the same college.
    """

    cap: int
    same_college: bool


@dataclass(frozen=True)
class RollMember:
    """A member on the roll: an organisation at a general assembly, a seat in other bodies.

    Attributes:
        key: The ID of the participant.
        college: None for a seat outside any college. For `same_college`, such seats form one group.
        vote_weight: The number of votes. 0 for an advisory member, or one that may not vote at this meeting.
    """

    key: int
    college: Hashable
    vote_weight: int = 1

    @property
    def has_vote(self) -> bool:
        return self.vote_weight > 0


@dataclass(frozen=True)
class GivenProxy:
    """A proxy from one member to another, identified by their keys.

    Lists of proxies are in the order given: the earliest count first when a holder has too many.

    Attributes:
        holder: None while the proxy is blank.
        auto_assigned: The proxy was blank and was assigned automatically. It is assigned again if its holder
            leaves.
    """

    giver: int
    holder: int | None
    auto_assigned: bool = False

    def needs_assignment(self, present: Collection[int]) -> bool:
        """Return whether the proxy is blank, or was assigned automatically to a holder who is now absent."""
        return self.holder is None or (self.auto_assigned and self.holder not in present)


class UncountedReason(TextChoices):
    """The reason why a proxy does not count now, with labels that suit one proxy or several."""

    BLANK = "blank", "en blanc, sans mandataire"
    SELF = "self", "le membre se l’est donné à lui-même"
    GIVER_PRESENT = "giver_present", "le membre est présent"
    GIVER_WITHOUT_VOTE = "giver_without_vote", "le membre n’a pas le droit de vote"
    HOLDER_ABSENT = "holder_absent", "le mandataire est absent"
    HOLDER_WITHOUT_VOTE = "holder_without_vote", "le mandataire n’a pas le droit de vote"
    COLLEGE = "college", "le mandataire est d’un autre collège"
    CAP = "cap", "le mandataire a déjà le maximum de pouvoirs"


@dataclass(frozen=True)
class ProxyPartition:
    """The proxies that count now, and the others with their reason. Both are in the order given."""

    counted: list[GivenProxy]
    uncounted: dict[GivenProxy, UncountedReason]


def partition_proxies(
    roll: Mapping[int, RollMember], present: Iterable[int], given: Iterable[GivenProxy], rule: ProxyRule
) -> ProxyPartition:
    """Split proxies into those that count now and those that do not.

    Only the latest proxy of each giver is considered (Code civil, art. 2006). The holder must be present, so
    a chain of proxies never counts. No holder exceeds the cap, whatever was given and even after two members
    were merged.

    Args:
        roll: The members by key.
        present: The keys of the members in the meeting, with or without a vote.
    """
    present = set(present)
    latest_by_giver: dict[int, GivenProxy] = {}
    for proxy in given:
        latest_by_giver.pop(proxy.giver, None)  # The new proxy goes to the end of the order.
        latest_by_giver[proxy.giver] = proxy
    counted = []
    uncounted = {}
    held: Counter[int | None] = Counter()
    for proxy in latest_by_giver.values():
        reason = _get_uncounted_reason(roll, present, proxy, rule)
        if reason is None and held[proxy.holder] >= rule.cap:
            reason = UncountedReason.CAP
        if reason:
            uncounted[proxy] = reason
            continue
        held[proxy.holder] += 1
        counted.append(proxy)
    return ProxyPartition(counted, uncounted)


def _get_uncounted_reason(
    roll: Mapping[int, RollMember], present: set[int], proxy: GivenProxy, rule: ProxyRule
) -> UncountedReason | None:
    if proxy.holder is None:
        return UncountedReason.BLANK
    giver = roll.get(proxy.giver)
    holder = roll.get(proxy.holder)
    if proxy.giver == proxy.holder:
        return UncountedReason.SELF
    if proxy.giver in present:
        return UncountedReason.GIVER_PRESENT
    if giver is None or not giver.has_vote:
        return UncountedReason.GIVER_WITHOUT_VOTE
    if proxy.holder not in present:
        return UncountedReason.HOLDER_ABSENT
    if holder is None or not holder.has_vote:
        return UncountedReason.HOLDER_WITHOUT_VOTE
    if rule.same_college and giver.college != holder.college:
        return UncountedReason.COLLEGE
    return None


class ProxyDenialReason(TextChoices):
    """The reason why a proxy cannot be given."""

    NONE_ALLOWED = "none_allowed", "Les statuts n’autorisent pas les pouvoirs."
    SELF = "self", "Un membre ne peut pas se donner pouvoir à lui-même."
    GIVER = "giver", "Ce membre n’a pas le droit de vote à cette séance."
    HOLDER = "holder", "Le membre choisi n’a pas le droit de vote à cette séance."
    COLLEGE = "college", "Le pouvoir doit être donné à un membre du même collège."
    CAP = "cap", "Le membre choisi a déjà reçu le nombre maximal de pouvoirs."
    HOLDER_GAVE = (
        "holder_gave",
        "Le membre choisi a lui-même donné pouvoir : il ne peut pas voter pour un autre.",
    )
    GIVER_HOLDS = "giver_holds", "Ce membre détient des pouvoirs : il ne peut pas donner le sien."


def get_proxy_denial_reason(
    roll: Mapping[int, RollMember], active: Iterable[GivenProxy], wanted: GivenProxy, rule: ProxyRule
) -> ProxyDenialReason | None:
    """Return the reason why the `wanted` proxy cannot be given now, or None.

    A blank proxy is only checked against the conditions on its giver.

    Args:
        active: The proxies already given. The giver's own is ignored, since it would be replaced.
    """
    held, gave = _count_proxies(active, but=wanted.giver)
    return _get_denial_reason(roll, held, gave, wanted, rule)


def choose_blank_proxy_holders(
    roll: Mapping[int, RollMember], present: Iterable[int], given: Iterable[GivenProxy], rule: ProxyRule
) -> dict[int, int]:
    """Choose a holder for each blank proxy under the published rule, and return {giver: holder}.

    In the order they were given, each proxy goes to the eligible attendee who holds the fewest; ties go to
    the first on the roll. A proxy assigned earlier is assigned again if its holder has left. Proxies that
    nobody may take are left out.
    """
    present = set(present)
    given = list(given)
    attendees = [key for key in roll if key in present]
    held, gave = _count_proxies(given)
    holders = {}
    for proxy in given:
        if not proxy.needs_assignment(present) or proxy.giver in present:
            continue
        allowed = [
            key
            for key in attendees
            if _get_denial_reason(roll, held, gave, GivenProxy(proxy.giver, key), rule) is None
        ]
        if allowed:
            holder = min(allowed, key=lambda key: held[key])
            holders[proxy.giver] = holder
            held[holder] += 1
    return holders


def _count_proxies(active: Iterable[GivenProxy], but: int | None = None) -> tuple[Counter[int], set[int]]:
    """Return the number of proxies per holder and the set of givers, ignoring the proxy given by `but`."""
    others = [proxy for proxy in active if proxy.giver != but]
    held = Counter(proxy.holder for proxy in others if proxy.holder is not None)
    return held, {proxy.giver for proxy in others}


def _get_denial_reason(
    roll: Mapping[int, RollMember], held: Counter[int], gave: set[int], wanted: GivenProxy, rule: ProxyRule
) -> ProxyDenialReason | None:
    giver = roll.get(wanted.giver)
    if rule.cap == 0:
        return ProxyDenialReason.NONE_ALLOWED
    if giver is None or not giver.has_vote:
        return ProxyDenialReason.GIVER
    if wanted.giver in held:
        return ProxyDenialReason.GIVER_HOLDS
    if wanted.holder is None:
        return None
    return _get_holder_denial_reason(held, gave, giver, roll.get(wanted.holder), rule)


def _get_holder_denial_reason(
    held: Counter[int], gave: set[int], giver: RollMember, holder: RollMember | None, rule: ProxyRule
) -> ProxyDenialReason | None:
    if holder is giver:
        return ProxyDenialReason.SELF
    if holder is None or not holder.has_vote:
        return ProxyDenialReason.HOLDER
    if rule.same_college and giver.college != holder.college:
        return ProxyDenialReason.COLLEGE
    if holder.key in gave:
        return ProxyDenialReason.HOLDER_GAVE
    return ProxyDenialReason.CAP if held[holder.key] >= rule.cap else None
