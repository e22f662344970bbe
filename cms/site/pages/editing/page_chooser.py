"""Wagtail's page chooser, opened on the pages of the site."""

from django.http import HttpRequest, HttpResponse
from wagtail.admin.views.chooser import BrowseView

from cms.site.pages.sections.site_sections import get_home_page


class PageChooserView(BrowseView):
    """A chooser that starts at the home page. Wagtail starts at its root, which lists nothing else."""

    def get(self, request: HttpRequest, parent_page_id: int | None = None) -> HttpResponse:
        is_for_any_page = request.GET.get("page_type", "") in ("", "wagtailcore.page")
        if is_for_any_page and (home := get_home_page()):
            parent_page_id = home.pk
        return super().get(request, parent_page_id)
