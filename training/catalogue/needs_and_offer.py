"""Comparison of training needs with the courses offered, theme by theme."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime

from django.db.models import Count, Q, QuerySet, Sum

from association.organisations.models import Department
from cms.site.pages.models import Theme
from training.catalogue import offer
from training.catalogue.models import Course, CourseSession, SessionSlot, TrainingNeed


@dataclass
class ThemeBalance:
    """The needs and the offer for one theme.

    Attributes:
        key: The theme's id, or None for needs without a theme.
        people: The number of people concerned by the open needs.
        courses: The number of courses online.
        sessions: The number of their upcoming sessions.
    """

    theme: str
    key: int | None
    needs: int = 0
    people: int = 0
    courses: int = 0
    sessions: int = 0

    @property
    def is_unmet(self) -> bool:
        """Whether the theme has open needs but no upcoming session."""
        return self.needs > 0 and self.sessions == 0


def get_session_departments() -> QuerySet[Department]:
    """Return the departments where any session or half-day takes place."""
    return Department.objects.filter(
        Q(pk__in=CourseSession.objects.exclude(department=None).values("department"))
        | Q(pk__in=SessionSlot.objects.exclude(department=None).values("department"))
    )


def get_theme_balances(
    now: datetime, *, department: str | None = None, profession: str | None = None
) -> list[ThemeBalance]:
    """Return the balance of each theme that has open needs or courses, unmet themes first, in six queries.

    Args:
        department: A department code that filters the needs and the sessions.
        profession: A profession code that filters the needs and the courses.
    """
    needs = TrainingNeed.objects.filter(state__in=[TrainingNeed.State.NEW, TrainingNeed.State.PLANNED])
    if department:
        needs = needs.filter(department=department)
    if profession:
        needs = needs.filter(profession__code=profession)
    themes = {theme.slug: theme for theme in Theme.objects.all()}
    by_slug: dict[str | None, ThemeBalance] = {
        slug: ThemeBalance(theme.name, theme.pk) for slug, theme in themes.items()
    }
    by_slug[None] = ThemeBalance("Sans thème", None)
    need_totals = needs.order_by().values_list("theme__slug").annotate(Count("pk"), Sum("people"))
    for slug, number, people in need_totals:
        by_slug[slug].needs = number
        by_slug[slug].people = people
    courses = offer.get_offered_courses(Course.objects.training(), now).values()
    offer.add_departments(courses)
    taught = defaultdict(list)
    for item in courses:
        dates = [date for date in item.scheduled_sessions if not department or department in date.departments]
        if profession and profession not in item.signed.professions:
            continue
        for slug in item.signed.themes:
            taught[slug].append(dates)
    for slug, sessions_per_course in taught.items():
        if slug in by_slug:
            by_slug[slug].courses = len(sessions_per_course)
            by_slug[slug].sessions = sum(map(len, sessions_per_course))
    relevant = [balance for balance in by_slug.values() if balance.needs or balance.courses]
    return sorted(relevant, key=lambda item: (not item.is_unmet, -item.people, item.theme))
