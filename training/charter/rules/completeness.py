"""The requirements that a charter must meet to be sent for signature, and then to be signed."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from decimal import Decimal
from enum import StrEnum

from training.charter.rules.independence import IndustryShare, ShareLevel


class CharterRequirement(StrEnum):
    """A requirement that a charter can fail to meet."""

    TEXT = "text"
    TEAM = "team"
    TITLE = "title"
    COMMITMENT = "commitment"
    BUDGET = "budget"
    OVER_BUDGET = "over_budget"
    FUNDING = "funding"
    UNSIGNED_FUNDER = "unsigned_funder"
    AGREEMENT = "agreement"
    DECLARATION = "declaration"
    EXAMINATION = "examination"
    MITIGATION = "mitigation"
    COURSE_SHARE = "course_share"
    YEAR_SHARE = "year_share"
    PAYER_SHARE = "payer_share"


SHARE_REQUIREMENTS = (
    CharterRequirement.COURSE_SHARE,
    CharterRequirement.YEAR_SHARE,
    CharterRequirement.PAYER_SHARE,
)


@dataclass(frozen=True)
class UnmetRequirement:
    """A requirement that a charter does not meet.

    Attributes:
        subject: What it concerns: a funder's or trainer's name, a commitment sentence or an IndustryShare.
    """

    requirement: CharterRequirement
    subject: str | IndustryShare = ""


@dataclass(frozen=True)
class FundingLineStatus:
    """What the completeness rules need to know about a funding line.

    Attributes:
        payer: The funder's name.
        signed: Whether the funder has signed the applicable charter text, or is exempt.
        agreement: Whether the reference of the agreement is filled in.
    """

    payer: str
    amount: Decimal
    signed: bool
    agreement: bool


@dataclass(frozen=True)
class TeamMemberStatus:
    """What the completeness rules need to know about a member of the course's team.

    Attributes:
        declared: Whether they have a valid declaration of interests.
        examined: Whether it is settled if their interests relate to the subject.
        mitigated: Whether a mitigation is recorded, or none is needed.
    """

    name: str
    declared: bool
    examined: bool
    mitigated: bool


@dataclass(frozen=True)
class IndustryShares:
    """The three shares on which the board sets a limit."""

    course: IndustryShare
    year: IndustryShare
    largest_payer: IndustryShare


@dataclass(frozen=True)
class CharterChecklist:
    """The input of the completeness rules.

    Attributes:
        commitments: The commitment sentences that are not ticked yet.
        nothing_received: Whether "no industry funding" is declared.
        industry: Whether a company funds the course, or did earlier in the year.
        lines: The FundingLineStatus of each funding line.
        companies: The names of all industry funders. None may appear in the title.
        team_members: The TeamMemberStatus of each team member.
    """

    text: bool = False
    title: str = ""
    team: bool = False
    commitments: tuple = ()
    budget: Decimal | None = None
    nothing_received: bool = False
    industry: bool = False
    lines: tuple = field(default=())
    companies: tuple = ()
    team_members: tuple = field(default=())
    shares: IndustryShares | None = None


def find_unmet_requirements(checklist: CharterChecklist) -> list[UnmetRequirement]:
    """Return the unmet requirements in the order they should be fixed. If none, the charter can be signed.

    The yearly thresholds never block a course without industry funding, because it lowers the yearly shares.
    """
    unmet = _check_programme(checklist) + _check_funding(checklist)
    for member in checklist.team_members:
        if not member.declared:
            unmet.append(UnmetRequirement(CharterRequirement.DECLARATION, member.name))
        elif not member.examined:
            unmet.append(UnmetRequirement(CharterRequirement.EXAMINATION, member.name))
        elif not member.mitigated:
            unmet.append(UnmetRequirement(CharterRequirement.MITIGATION, member.name))
    return unmet + _check_shares(checklist)


def _check_shares(checklist: CharterChecklist) -> list[UnmetRequirement]:
    if checklist.shares is None or not checklist.industry:
        return []
    shares = {
        CharterRequirement.COURSE_SHARE: checklist.shares.course,
        CharterRequirement.YEAR_SHARE: checklist.shares.year,
        CharterRequirement.PAYER_SHARE: checklist.shares.largest_payer,
    }
    return [
        UnmetRequirement(requirement, share)
        for requirement, share in shares.items()
        if share.level == ShareLevel.BLOCKED
    ]


def _check_programme(checklist: CharterChecklist) -> list[UnmetRequirement]:
    checks = (
        (CharterRequirement.TEXT, checklist.text),
        (CharterRequirement.TEAM, checklist.team),
    )
    unmet = [UnmetRequirement(requirement) for requirement, is_met in checks if not is_met]
    unmet += [
        UnmetRequirement(CharterRequirement.TITLE, name)
        for name in checklist.companies
        if _mentions_company(checklist.title, name)
    ]
    return unmet + [
        UnmetRequirement(CharterRequirement.COMMITMENT, sentence) for sentence in checklist.commitments
    ]


def _mentions_company(title: str, company: str) -> bool:
    """Return whether a title contains a company's name as whole words: "approche" does not match Roche."""
    return re.search(rf"(?<!\w){re.escape(company)}(?!\w)", title, re.IGNORECASE) is not None


def _check_funding(checklist: CharterChecklist) -> list[UnmetRequirement]:
    unmet = []
    if checklist.budget is None:
        unmet.append(UnmetRequirement(CharterRequirement.BUDGET))
    elif sum((line.amount for line in checklist.lines), Decimal(0)) > checklist.budget:
        unmet.append(UnmetRequirement(CharterRequirement.OVER_BUDGET))
    if checklist.industry == checklist.nothing_received:
        unmet.append(UnmetRequirement(CharterRequirement.FUNDING))
    for line in checklist.lines:
        if not line.signed:
            unmet.append(UnmetRequirement(CharterRequirement.UNSIGNED_FUNDER, line.payer))
        if not line.agreement:
            unmet.append(UnmetRequirement(CharterRequirement.AGREEMENT, line.payer))
    return unmet
