"""The suggestions of towns that the site's forms show while a visitor types."""

from django.http import HttpRequest, JsonResponse
from django.views.decorators.http import require_safe

from association.organisations.territory import department_codes
from association.organisations.towns import MAX_QUERY_LENGTH, suggest_towns


@require_safe
def town_suggestions(request: HttpRequest) -> JsonResponse:
    """Return the towns that match ?q=, in the format of static/cms/site/search/site-search.js."""
    towns = suggest_towns(request.GET.get("q", "").strip()[:MAX_QUERY_LENGTH], sorted(department_codes()))
    return JsonResponse({"suggestions": [{"title": town.name, "kind": town.postcode} for town in towns]})
