"""The panel shown above the page edit form in the back office."""

from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.panels import Panel

from cms.site.pages.editing.placeholders import find_identity_placeholders
from cms.site.pages.indexing.search_text import get_searchable_text


class PageHeadPanel(Panel):
    """A panel with the link to add a child page, the identity placeholders used, and what a draft lacks."""

    class BoundPanel(Panel.BoundPanel):
        template_name = "cms/site/pages/backoffice/page_head.html"

        @cached_property
        def add_url(self) -> str:
            page = self.instance
            if page.pk and page.add_label and page.permissions_for_user(self.request.user).can_add_subpage():
                return reverse("wagtailadmin_pages:add_subpage", args=[page.pk])
            return ""

        @cached_property
        def placeholders(self) -> list[str]:
            """The identity placeholders in the page's text, which are filled in automatically."""
            return find_identity_placeholders(
                get_searchable_text(self.instance, self.instance.searched_fields)
            )

        @cached_property
        def publication_blockers(self) -> list[str]:
            """The French messages that explain why the draft cannot be published yet."""
            if not self.instance.pk or self.instance.live:
                return []
            return self.instance.get_publication_blockers()

        def is_shown(self):
            return bool(self.add_url or self.placeholders or self.publication_blockers)
