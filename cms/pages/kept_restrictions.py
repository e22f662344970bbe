"""A page inherits its restriction: moving it, or detaching an alias, takes the right to lift one.

Wagtail asks it only to move a page that is online already.
"""

from django.core.exceptions import PermissionDenied
from wagtail import hooks
from wagtail.models import Page, Revision


@hooks.register("before_convert_alias_page")
def refuse_converting(request, page):
    if page.live:
        _need_the_right(request, page)


@hooks.register("before_move_page")
def refuse_moving(request, page, destination):
    """What is approved for a later day would appear there without anybody's say."""
    scheduled = Revision.page_revisions.exclude(approved_go_live_at=None).values_list("object_id", flat=True)
    if page.get_descendants(inclusive=True).filter(pk__in=list(scheduled)).exists():
        _need_the_right(request, page)


@hooks.register("before_bulk_action")
def refuse_moving_several(request, action_type, objects, action):
    if action_type == "move" and issubclass(action.model, Page):
        for page in objects:
            refuse_moving(request, page, None)


def _need_the_right(request, page):
    if not page.permissions_for_user(request.user).can_set_view_restrictions():
        raise PermissionDenied
