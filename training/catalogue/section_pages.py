"""The sections of the site that show a course: drafted with the first one, and published with it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from wagtail.models import Page

from cms.site.pages.models import EventIndexPage
from cms.site.pages.sections import site_section_creation
from cms.site.pages.sections.site_sections import get_home_page
from training.catalogue.models import CataloguePage, Course
from training.charter.models import FundingRegisterPage

if TYPE_CHECKING:
    from association.people.models import User


def _get_section_models(course: Course) -> list[type[Page]]:
    models: list[type[Page]] = [CataloguePage, FundingRegisterPage]
    return models if course.is_training else [*models, EventIndexPage]


def create_sections(course: Course, user: User) -> None:
    """Create as drafts those that the site lacks: catalogue, funding register and, for an event, agenda."""
    if get_home_page():
        names = [model._meta.label_lower for model in _get_section_models(course)]
        site_section_creation.create_missing_sections(names=names, user=user)


def publish_sections(course: Course) -> None:
    """Publish the sections that show a course, with their menu entries. A withdrawn one stays so."""
    for page in Page.objects.type(*_get_section_models(course)).filter(live=False, first_published_at=None):
        site_section_creation.publish_new_section(page)
