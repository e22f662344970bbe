"""The rows of a saved list outside its screen, as a newsletter needs them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.http import HttpRequest
from django.urls import resolve, reverse

from cms.backoffice.models import SavedList
from cms.core.errors import BusinessRuleError
from cms.core.modules import is_url_available

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from cms.backoffice.views.listing import RecordIndexView


def open_list(saved_list: SavedList, user: User) -> RecordIndexView:
    """Return the view that shows a saved list to a user. Its `get_queryset()` gives the rows of the screen.

    Raises:
        BusinessRuleError: The user may not open this list, or it would show nobody and say why.
    """
    url_name = f"{saved_list.list_name}:index"
    if not is_url_available(url_name):
        raise BusinessRuleError(f"La liste « {saved_list} » appartient à un module désactivé.")
    request = HttpRequest()
    request.method = "GET"
    request.path = reverse(url_name)
    request.user = user
    for name, values in saved_list.parameters.items():
        request.GET.setlist(name, values)
    viewset = resolve(request.path).func.view_initkwargs["viewset"]  # type: ignore[attr-defined]
    view = viewset.build_index_view(request)
    if not view.user_has_any_permission(view.any_permission_required):
        raise BusinessRuleError(f"Vos rôles ne permettent pas d’ouvrir la liste « {saved_list} ».")
    if view.filter_errors:
        reasons = " ".join(view.filter_errors)
        raise BusinessRuleError(f"La liste « {saved_list} » ne sélectionne personne. {reasons}")
    return view
