"""Pure rules for signature campaigns: their states, the reminder interval, and progress by college."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from fractions import Fraction

from django.db.models import TextChoices

#: The minimum number of days between two e-mails about the same signature, whoever sends them.
MIN_DAYS_BETWEEN_SIGNING_EMAILS = 3


class CampaignState(TextChoices):
    DRAFT = "draft", "En préparation"
    OPEN = "open", "Ouverte"
    CLOSED = "closed", "Close"


@dataclass(frozen=True)
class CollegeSignatureCount:
    """The number of current members of a college, and how many of them have signed the version."""

    college: str
    total: int
    signed: int

    @property
    def missing(self) -> int:
        return self.total - self.signed

    @property
    def share(self) -> Fraction:
        """The exact fraction of members that have signed. It is 1 for a college without members."""
        return Fraction(self.signed, self.total) if self.total else Fraction(1)

    @property
    def percent(self) -> int:
        """The percentage that have signed, rounded down so that 100 means everyone."""
        return int(self.share * 100)


@dataclass(frozen=True)
class SignatureProgress:
    """The signature counts of each college, and of all the members together."""

    colleges: list[CollegeSignatureCount]
    overall: CollegeSignatureCount


def count_signatures_by_college(members: Iterable[tuple[str, bool]]) -> SignatureProgress:
    """Return the signature counts of each college, in order of first appearance, and the total.

    Args:
        members: One (college name, has signed) pair per member.
    """
    totals: Counter[str] = Counter()
    signed: Counter[str] = Counter()
    for college, has_signed in members:
        totals[college] += 1
        if has_signed:
            signed[college] += 1
    colleges = [CollegeSignatureCount(college, totals[college], signed[college]) for college in totals]
    overall = CollegeSignatureCount("Ensemble", totals.total(), signed.total())
    return SignatureProgress(colleges, overall)
