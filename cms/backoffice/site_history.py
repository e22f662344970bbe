"""Wagtail's site history report, adapted to include the project's audit log."""

from wagtail.admin.views.reports.audit_logging import LogEntriesView


class SiteHistoryView(LogEntriesView):
    def get_filtered_queryset(self):
        """Clear the ordering of the inner union, which exists because our audit log is a third log model.

        That union takes the default ordering of its model, which SQLite refuses.
        """
        entries = super().get_filtered_queryset()
        entries.query.clear_ordering(force=True)
        return entries.order_by("-timestamp")
