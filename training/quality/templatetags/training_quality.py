"""Template tags that add quality content to e-mails, the registration page and the course page."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django import template
from django.conf import settings

from cms.core.modules import is_available
from training.quality.models import WelcomeDocument
from training.quality.results import get_course_results
from training.registration.rules.feedback import STATEMENT_BY_FIELD

if TYPE_CHECKING:
    from training.catalogue.models import Course


register = template.Library()


@register.inclusion_tag("training/quality/welcome_documents.html")
def welcome_documents() -> dict:
    """Render the links to the documents to read before a session."""
    documents = WelcomeDocument.objects.filter(in_use=True) if is_available(WelcomeDocument) else ()
    return {"documents": documents, "site_url": settings.SITE_URL}


@register.inclusion_tag("training/quality/course_results.html")
def course_results(course: Course) -> dict:
    """Render a course's ratings and participants' progress, if enough of them have answered."""
    results = get_course_results(course)
    if not results.is_published:
        return {"number": 0}
    marks = [(STATEMENT_BY_FIELD[name], mark) for name, mark in results.averages.items()]
    return {"number": results.number, "marks": marks, "progress": results.progress}
