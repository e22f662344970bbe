"""The rows of a saved list outside its screen, as a newsletter needs them."""

from __future__ import annotations

from typing import TYPE_CHECKING
from urllib.parse import urlencode

from django.http import HttpRequest, QueryDict
from django.urls import NoReverseMatch, resolve, reverse

from cms.backoffice.models import SavedList
from cms.core.errors import BusinessRuleError
from cms.core.modules import is_url_available

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from cms.backoffice.views.listing import RecordIndexView


def build_list_view(saved_list: SavedList, user: User) -> RecordIndexView:
    """Return the view that shows a saved list to a user, even if it has no rows because it is broken.

    Raises:
        BusinessRuleError: The user may not open the screen of this list, or its module is off.
        NoReverseMatch: No such screen exists.
    """
    url_name = f"{saved_list.list_name}:index"
    if not is_url_available(url_name):
        raise BusinessRuleError(f"La liste « {saved_list} » appartient à un module désactivé.")
    request = HttpRequest()
    request.method = "GET"
    request.path = reverse(url_name)
    request.user = user
    request.GET = QueryDict(urlencode(saved_list.parameters, doseq=True))
    viewset = getattr(resolve(request.path).func, "view_initkwargs", {}).get("viewset")
    if viewset is None:
        raise NoReverseMatch(f"{url_name} is not the list of a RecordViewSet.")
    view = viewset.build_index_view(request)
    if not view.user_has_any_permission(view.any_permission_required):
        raise BusinessRuleError(f"Vos rôles ne permettent pas d’ouvrir la liste « {saved_list} ».")
    return view


def open_list(saved_list: SavedList, user: User) -> RecordIndexView:
    """Return the view that shows a saved list to a user. Its `get_queryset()` gives the rows of the screen.

    Raises:
        BusinessRuleError: The user may not open this list, or it would show nobody and say why.
    """
    view = build_list_view(saved_list, user)
    if view.filter_errors:
        reasons = " ".join(view.filter_errors)
        raise BusinessRuleError(f"La liste « {saved_list} » ne sélectionne personne. {reasons}")
    return view
