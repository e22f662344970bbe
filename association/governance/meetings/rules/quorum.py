"""The computation of the quorum, overall and by college, with an explanation that a lay reader can check.

A rule counts either members or votes, never both. Shares are exact fractions (see `bodies.rules.shares`).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping
from dataclasses import dataclass, field

from association.governance.bodies.rules.articles import format_article
from association.governance.bodies.rules.shares import RequiredFraction
from association.governance.meetings.rules.proxies import (
    GivenProxy,
    ProxyRule,
    RollMember,
    UncountedReason,
    partition_proxies,
)
from cms.core.french import format_count, format_list

#: The kinds of answer which mean that somebody will attend.
ATTENDING_ANSWERS = frozenset({"present", "remote", "deputy", "delegate"})


@dataclass(frozen=True)
class QuorumRule:
    """The quorum that the statutes require for one kind of decision.

    Attributes:
        share: The required share of the voting members, or of their votes if `by_weight`.
        per_college: The share is also required in each college.
        second_call: Only changes the wording of the explanation.
        in_person: Proxies and votes cast ahead of the meeting do not count.
        is_consultation: Those counted as present voted in writing. Only changes the explanation.
    """

    share: RequiredFraction
    by_weight: bool = False
    per_college: bool = False
    article: str = ""
    second_call: bool = False
    in_person: bool = False
    is_consultation: bool = False

    def __str__(self) -> str:
        """Return the share in French: « la moitié plus un » for members, « la moitié plus une » for votes."""
        return f"{self.share}e" if self.by_weight and self.share.strict else str(self.share)


@dataclass(frozen=True)
class QuorumCount:
    """The figures of a quorum, either all in members or all in votes.

    `reached` and `missing` are meant for the overall count, which needs at least one voter even if the rule
    sets no minimum. For colleges use `Quorum.failing`: a college may meet its requirement with nobody
    present.
    """

    present: int
    represented: int
    required: int
    entitled: int

    @property
    def counted(self) -> int:
        return self.present + self.represented

    @property
    def reached(self) -> bool:
        return self.missing == 0

    @property
    def missing(self) -> int:
        """Return how many more members or votes are needed, or 0 if the quorum is reached."""
        required = max(self.required, 1)
        return max(required - self.counted, 0)


@dataclass(frozen=True)
class Quorum:
    whole: QuorumCount
    #: The count of each college. Its `required` is 0 if the rule has no quorum per college.
    colleges: Mapping[Hashable, QuorumCount]
    by_weight: bool
    #: The number of proxies that do not count, by reason.
    uncounted_proxies: Mapping[UncountedReason, int] = field(default_factory=dict)
    #: How many of those counted as represented voted ahead of the meeting, in members or in votes.
    written: int = 0

    @property
    def failing(self) -> list[Hashable]:
        """Return the colleges that are below their own quorum."""
        return [college for college, count in self.colleges.items() if count.counted < count.required]

    @property
    def reached(self) -> bool:
        return self.whole.reached and not self.failing


def compute_quorum(
    members: Iterable[RollMember],
    present: Iterable[int],
    given: Iterable[GivenProxy],
    *,
    rule: QuorumRule,
    proxies: ProxyRule,
    written: Iterable[int] = (),
) -> Quorum:
    """Compute the quorum from the members present and the proxies, in linear time.

    With the same proxies, an arrival never lowers a count and a departure never raises one. A member who
    arrives counts, and so do the proxies it holds. If it was represented, it now counts as present, and its
    holder has room for the next proxy. However, a proxy ended by its giver's arrival stays ended: a member
    who came and left no longer counts.

    Args:
        present: The keys of the members present. Those without a vote are ignored.
        given: The proxies, in the order they were given.
        written: The keys of the members who voted ahead. Unless present, they count as represented.
    """
    roll = {member.key: member for member in members}
    present = set(present)
    voters_present = [member for member in roll.values() if member.has_vote and member.key in present]
    if rule.in_person:
        given = ()
        written = ()
    partition = partition_proxies(roll, present, given, proxies)
    voted_ahead = {key for key in written if roll[key].has_vote} - present
    represented = voted_ahead | {proxy.giver for proxy in partition.counted}

    def count_by_college(group: Iterable[RollMember]) -> Counter[Hashable]:
        total: Counter[Hashable] = Counter()
        for member in group:
            total[member.college] += member.vote_weight if rule.by_weight else 1
        return total

    entitled_by_college = count_by_college(member for member in roll.values() if member.has_vote)
    present_by_college = count_by_college(voters_present)
    represented_by_college = count_by_college(roll[key] for key in represented)
    colleges = {
        college: QuorumCount(
            present=present_by_college[college],
            represented=represented_by_college[college],
            required=_get_required_in_college(college, entitled, rule),
            entitled=entitled,
        )
        for college, entitled in entitled_by_college.items()
    }
    whole = QuorumCount(
        present=present_by_college.total(),
        represented=represented_by_college.total(),
        required=rule.share.get_minimum(entitled_by_college.total()),
        entitled=entitled_by_college.total(),
    )
    return Quorum(
        whole=whole,
        colleges=colleges,
        by_weight=rule.by_weight,
        uncounted_proxies=Counter(partition.uncounted.values()),
        written=count_by_college(roll[key] for key in voted_ahead).total(),
    )


def _get_required_in_college(college: Hashable, entitled: int, rule: QuorumRule) -> int:
    """Return the quorum of one college. Ex officio seats (college None) have none of their own."""
    return rule.share.get_minimum(entitled) if rule.per_college and college is not None else 0


def explain_quorum(result: Quorum, *, rule: QuorumRule, names: Mapping[Hashable, str]) -> str:
    """Explain a quorum in French, as clauses that follow « Le quorum est atteint : ».

    Example: « sur 57 voix, 27 sont présentes et 2 sont représentées, soit 29 ; il en faut 15 (au moins un
    quart de 57, art. 12) ; 3 pouvoirs non comptés : le mandataire est absent ».

    Args:
        names: The name of each college.
    """
    clauses = ["personne n’a le droit de vote"]
    if result.whole.entitled:
        clauses = [_describe_attendance(result, rule), _describe_requirement(result, rule)]
    for college in result.failing:
        part = result.colleges[college]
        clauses.append(f"{names[college]} : {part.counted} sur {part.entitled}, il en faut {part.required}")
    for reason in UncountedReason:
        if number := result.uncounted_proxies.get(reason):
            label = "pouvoir non compté" if number == 1 else "pouvoirs non comptés"
            clauses.append(f"{number} {label} : {reason.label}")
    return " ; ".join(clauses)


def _describe_share(number: int, participle: str, ending: str) -> str:
    """Return « 2 sont présents » or « aucune n’est présente ». `ending` is "e" in the feminine."""
    if number > 1:
        return f"{number} sont {participle}{ending}s"
    if number == 1:
        return f"1 est {participle}{ending}"
    return f"aucun{ending} n’est {participle}{ending}"


def _describe_attendance(result: Quorum, rule: QuorumRule) -> str:
    count = result.whole
    if result.by_weight:
        ending = "e"
        base = f"sur {count.entitled} voix"
    else:
        ending = ""
        base = f"sur {format_count(count.entitled, 'membre')} ayant voix délibérative"
    if rule.is_consultation:
        verb = "ont" if count.present > 1 else "a"
        subject = f"{count.present} {verb}" if count.present else f"aucun{ending} n’a"
        return f"{base}, {subject} pris part au vote"
    parts = [_describe_share(count.present, "présent", ending)]
    if by_proxy := count.represented - result.written:
        parts.append(_describe_share(by_proxy, "représenté", ending))
    if result.written and result.by_weight:
        parts.append(f"{_describe_share(result.written, 'exprimé', ending)} par correspondance")
    elif result.written:
        verb = "ont" if result.written > 1 else "a"
        parts.append(f"{result.written} {verb} voté par correspondance")
    text = f"{base}, {format_list(parts)}"
    if count.represented:
        text += f", soit {count.counted}"
    return f"{text} (les pouvoirs ne comptent pas)" if rule.in_person else text


def _describe_requirement(result: Quorum, rule: QuorumRule) -> str:
    call = "sur seconde convocation, " if rule.second_call else ""
    count = result.whole
    if not rule.share:
        nobody = "" if count.reached else ", mais il faut au moins un votant"
        return f"{call}aucun minimum n’est exigé{nobody}"
    per_college = f", et {rule} de chaque collège" if rule.per_college else ""
    missing = "" if count.reached else f", il en manque {count.missing}"
    share = f"au moins {rule} de {count.entitled}{per_college}"
    article = f", {format_article(rule.article)}" if rule.article else ""
    return f"{call}il en faut {count.required} ({share}{article}){missing}"
