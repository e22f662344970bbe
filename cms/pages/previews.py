"""The preview of a new page is that of a page which may be made there.

Wagtail only asks whether one may add some page: the index of a closed section would show what it lists.
"""

from functools import wraps

from django.core.exceptions import PermissionDenied
from wagtail.models import Page


def refuse_impossible_pages(view):
    """view: Wagtail's class, for the preview of a page that is not saved yet."""
    get_object = view.get_object

    @wraps(get_object)
    def checked(self):
        page = get_object(self)
        parent = Page.objects.get(pk=self.parent_object_id).specific
        if type(page) not in parent.creatable_subpage_models() or not page.can_create_at(parent):
            raise PermissionDenied
        return page

    view.get_object = checked
