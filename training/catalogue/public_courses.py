"""The rule that makes a course public: it has a published funding charter that is still valid.

No field of a course publishes it. The site shows its title, themes, professions, interests and funding as
signed in the charter, and the current values of the rest (price, programme, dates, who speaks).

A course that took place keeps its page afterwards, as last signed, but takes no registration.
"""

from dataclasses import dataclass
from datetime import date, datetime, time
from typing import Self

from django.apps import apps
from django.db.models import F, Q
from django.utils import timezone

from cms.core.dated import today
from training.charter.rules.lifecycle import CharterState


def charter_in_force(on: date | None = None, prefix: str = "") -> Q:
    """Return the condition that a charter is published and valid on a date (by default today).

    A charter that has expired holds until the course's last session, so that expiry never closes sign-up.

    Args:
        prefix: The lookup path from the filtered model to its charters, such as "charters__" for courses.
    """
    day = on or today()
    midnight = timezone.make_aware(datetime.combine(day, time.min))
    sessions = apps.get_model("catalogue", "CourseSession").objects.not_cancelled()
    is_valid = Q(**{f"{prefix}valid_until__gte": day})
    has_session_left = Q(**{f"{prefix}course__in": sessions.filter(ends_at__gte=midnight).values("course")})
    return Q(**{f"{prefix}state": CharterState.PUBLISHED}) & (is_valid | has_session_left)


def charter_of_held_session() -> Q:
    """Return the condition that a charter was not withdrawn when a past session began."""
    starts_at = F("course__sessions__starts_at")
    is_still_published = Q(closed_at=None) | Q(closed_at__gte=starts_at)
    return is_still_published & Q(
        published_at__isnull=False,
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
