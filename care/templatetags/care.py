"""Template tags and filters that link the directories to each other and to the members' pages."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django import template
from django.db.models import Q, QuerySet

from association.organisations.towns import format_with_town
from association.records.working_days import is_public_holiday
from care.boards.rules.schedule import get_clauses, get_scheduled_days
from care.boards.services.sessions import PLANNING_HORIZON
from care.facilities.directory import get_organisations_with_page
from care.models import BoardsPage, CrisisDirectory, DirectorySettings, FacilitiesPage, HelpPage
from cms.core import shared_cache
from cms.core.dated import today
from cms.site.pages.sections.site_sections import get_section_page

if TYPE_CHECKING:
    from association.organisations.models import Organisation


register = template.Library()
DIRECTORY_PAGE_MODELS = {"boards": BoardsPage, "facilities": FacilitiesPage, "help": HelpPage}


@register.simple_tag(takes_context=True)
def directory_url(context: template.Context, name: str) -> str:
    """Return the URL of the directory with this name in DIRECTORY_PAGE_MODELS, or "" if it is not public."""
    page = get_section_page(context["request"], DIRECTORY_PAGE_MODELS[name])
    return page.get_url(context["request"]) if page else ""


register.filter("with_town", format_with_town)


@register.filter
def first_days(schedule: str) -> list[date]:
    """Return the next six dates of a recurrence rule, skipping public holidays.

    If the rule changes on a future date, the list starts from that date.
    """
    clauses = get_clauses(schedule)
    start = max([today(), *(clause.first for clause in clauses if clause.first)])
    scheduled_days = get_scheduled_days(clauses, start, start + PLANNING_HORIZON)
    held_days = [day for day in scheduled_days if not is_public_holiday(day)]
    return held_days[:6]


@register.simple_tag
def places_of_care(organisation: Organisation) -> QuerySet[Organisation]:
    """Return those of an organisation and its sites that are open and have a facility page."""
    return get_organisations_with_page().open().filter(Q(pk=organisation.pk) | Q(parent=organisation))


@register.simple_tag
def crisis_directories(page):
    """Return the directories that a crisis page links to while the crisis is in progress."""
    return CrisisDirectory.open_now().filter(crisis__page=page.pk) if page.pk else ()


@register.simple_tag
def dcc_url():
    return shared_cache.cached(
        "care.dcc", lambda: DirectorySettings.objects.values_list("dcc_url", flat=True).first()
    )
