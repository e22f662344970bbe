"""Access to the registration settings of a course."""

from __future__ import annotations

from typing import TYPE_CHECKING

from training.registration.models import Option, SignUpTerms

if TYPE_CHECKING:
    from training.catalogue.models import Course


def get_sign_up_terms(course: Course) -> SignUpTerms:
    """Return the registration settings of a course, or an unsaved instance with the defaults."""
    return getattr(course, "sign_up_terms", None) or SignUpTerms(course=course)


def get_offered_options(course: Course) -> list[Option]:
    """Return the options of a course that are not withdrawn, in the order of its form."""
    if get_sign_up_terms(course).pk is None:
        return []
    options = Option.objects.filter(question__terms__course=course, is_withdrawn=False)
    options = options.select_related("question")
    return list(options.order_by("question__sort_order", "sort_order"))


def get_workshops(course: Course) -> list[Option]:
    """Return the options of a course that have hours, a room or speakers, in the order of its form."""
    return [option for option in get_offered_options(course) if option.is_workshop]
