"""The electorate of an agenda item: members who are present or represented and have not withdrawn."""

from collections.abc import Collection, Hashable, Iterable
from dataclasses import dataclass, replace
from typing import cast

from association.governance.meetings.rules.proxies import GivenProxy, ProxyRule, RollMember, partition_proxies


@dataclass(frozen=True)
class VotingRight:
    """A member's right to vote, and who casts the vote: the member or their proxy holder."""

    member: RollMember
    caster: int


def remove_voting_rights(members: Iterable[RollMember], withdrawn: Collection[int]) -> list[RollMember]:
    """Return the members with the withdrawn ones' votes set to zero.

    As a result, the proxies that a withdrawn member gave or holds do not count either.
    """
    return [replace(member, vote_weight=0) if member.key in withdrawn else member for member in members]


def get_electorate(
    members: Iterable[RollMember],
    present: Iterable[int],
    given: Iterable[GivenProxy],
    *,
    proxies: ProxyRule,
    withdrawn: Collection[int] = (),
    colleges: Collection[Hashable] | None = None,
    written: Collection[int] = (),
) -> list[VotingRight]:
    """Return the votes that can be cast in a ballot opened now, in the order of `members`.

    Args:
        present: The keys of the members who are present.
        given: The proxies that were given.
        withdrawn: The keys of the members who withdrew from the item because of a conflict of interest.
        colleges: The colleges that vote, when a college elects its own representatives. None means all.
        written: The keys of the members who voted in writing. Their vote prevails over their proxy.
    """
    members_by_key = {member.key: member for member in remove_voting_rights(members, withdrawn)}
    present = set(present)
    valid_proxies = partition_proxies(members_by_key, present, given, proxies).counted
    casters = {proxy.giver: cast(int, proxy.holder) for proxy in valid_proxies}
    for key in (*present, *written):
        casters[key] = key
    return [
        VotingRight(member, casters[member.key])
        for member in members_by_key.values()
        if member.has_vote and member.key in casters and (colleges is None or member.college in colleges)
    ]
