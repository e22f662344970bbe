"""Moving a page that inherits a restriction, or detaching such an alias, takes the right to lift one.

Wagtail asks only the right to edit, unless the page to move is online.
"""

from django.core.exceptions import PermissionDenied
from wagtail import hooks
from wagtail.models import Page


@hooks.register("before_convert_alias_page")
@hooks.register("before_move_page")
def keep_restriction(request, page, destination=None):
    inherits = page.get_view_restrictions().exclude(page=page).exists()
    if inherits and not page.permissions_for_user(request.user).can_set_view_restrictions():
        raise PermissionDenied


@hooks.register("before_bulk_action")
def keep_restrictions(request, action_type, objects, action):
    if action_type == "move" and issubclass(action.model, Page):
        for page in objects:
            keep_restriction(request, page)
