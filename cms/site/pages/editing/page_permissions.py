"""The base permission tester for pages."""

from wagtail.models import PagePermissionTester


class BasePagePermissionTester(PagePermissionTester):
    def can_view_revisions(self):
        """Show the history link only to users who may open it, whereas Wagtail shows it to everyone."""
        return super().can_view_revisions() and (self.can_publish() or self.can_edit())
