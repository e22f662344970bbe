"""Template tags and filters that link the directories to each other and to the members' pages."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from typing import Any
from urllib.parse import urlencode

from django import template
from django.db.models import Q, QuerySet

from association.organisations.models import Organisation, TumourSite
from association.organisations.towns import Town, find_town, format_with_town
from association.records.working_days import is_public_holiday
from care.boards.rules.schedule import get_clauses, get_scheduled_days
from care.boards.services.sessions import PLANNING_HORIZON
from care.care_services.needs import EVERYDAY_SITE_LABELS
from care.facilities.directory import get_organisations_with_page
from care.models import BoardsPage, CrisisDirectory, DirectorySettings, FacilitiesPage, HelpPage
from care.trials.finder import ADULT, CHILD, get_nearby_trials
from care.trials.rules import ANY_SOLID_TUMOUR
from cms.core import shared_cache
from cms.core.dated import today
from cms.site.pages.sections.site_sections import get_section_page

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


@register.filter
def everyday_label(site: TumourSite) -> str:
    """Return the name of a tumour site in the words of a patient."""
    if site.code == ANY_SOLID_TUMOUR:
        return "Toutes tumeurs solides"
    return EVERYDAY_SITE_LABELS.get(site.code, site.label)


@register.inclusion_tag("care/trials/includes/nearby.html", takes_context=True)
def nearby_trials(
    context: template.Context,
    tumour_sites: Iterable[TumourSite] | TumourSite | None,
    place: Organisation | Town | None = None,
    for_children: bool | None = None,
) -> dict[str, Any]:
    """Show the open trials for some organs, nearest to a place first. See `get_nearby_trials()`."""
    page_url = directory_url(context, "help")
    organs = [tumour_sites] if isinstance(tumour_sites, TumourSite) else list(tumour_sites or ())
    if not (page_url and (organs or for_children)):
        return {}
    # A general board discusses every organ.
    if any(organ.code == ANY_SOLID_TUMOUR for organ in organs):
        organs = []
    town = find_town(place.postcode, place.city) if isinstance(place, Organisation) else place
    query = {}
    if len(organs) == 1:
        query["localisation"] = organs[0].code
    if for_children is not None:
        query["public"] = CHILD.value if for_children else ADULT.value
    if town:
        query["commune"] = f"{town.name} {town.postcode}"
    origin = (town.latitude, town.longitude) if town else None
    return {
        "nearby": get_nearby_trials(organs, origin=origin, for_children=for_children),
        "page_url": page_url,
        "query": urlencode(query),
        "has_one_organ": len(organs) <= 1,
    }
