"""The rule that makes a course public: it has a published funding charter that is still valid.

No field of a course publishes it. The site shows its title, themes, professions, team and funding as signed
in the charter, and the current values of the rest (price, programme, dates).

A course that took place keeps its page afterwards, as last signed, but takes no registration.
"""

from dataclasses import dataclass
from datetime import date
from typing import Self

from django.db.models import F, Q
from django.db.models.functions import TruncDate
from django.utils import timezone

from cms.core.dated import today
from training.charter.rules.lifecycle import CharterState


def charter_in_force(on: date | None = None, prefix: str = "") -> Q:
    """Return the condition that a charter is published and valid on a date (by default today).

    Args:
        prefix: The lookup path from the filtered model to its charters, such as "charters__" for courses.
    """
    return Q(**{f"{prefix}state": CharterState.PUBLISHED, f"{prefix}valid_until__gte": on or today()})


def charter_of_held_session() -> Q:
    """Return the condition that a charter was not withdrawn or expired when a past session began."""
    starts_at = F("course__sessions__starts_at")
    is_still_published = Q(closed_at=None) | Q(closed_at__gte=starts_at)
    return is_still_published & Q(
        published_at__isnull=False,
        valid_until__gte=TruncDate(starts_at),
        course__keeps_page=True,
        course__sessions__ends_at__lte=timezone.now(),
        course__sessions__cancelled_on=None,
    )


@dataclass(frozen=True)
class SignedProgramme:
    """The public description of a course, as signed in its funding charter.

    Attributes:
        themes: {slug: name}.
        professions: {code: label}.
        content: The whole signed content (see docs/funding-charter.md).
    """

    title: str
    themes: dict[str, str]
    professions: dict[str, str]
    content: dict

    @classmethod
    def from_content(cls, content: dict) -> Self:
        return cls(content["title"], dict(content["themes"]), dict(content["professions"]), content)
