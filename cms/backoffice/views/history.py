"""The history of a record, from the audit log."""

from __future__ import annotations

from typing import Any

from django.contrib.admin.utils import quote
from django.db.models import QuerySet, Value
from django.urls import reverse
from django.utils.text import capfirst
from wagtail.admin.views.generic.history import HistoryView
from wagtail.admin.widgets.button import Button, HeaderButton

from cms.backoffice.views.base import ViewSetMixin
from cms.core import audit, merged_records
from cms.core.models import AuditEntry
from cms.patches.wagtail_internals import annotate_history


class RecordHistoryView(ViewSetMixin, HistoryView):  # type: ignore[misc]
    page_title = "Historique"  # type: ignore[assignment]
    inspect_url_name: str | None = None

    def get_base_object_queryset(self) -> QuerySet:
        """Return the records whose detail page the user can open."""
        return self.viewset.get_queryset(self.request)

    def get_base_queryset(self) -> QuerySet:
        """Return the log entries of this record and of the records that were merged into it."""
        if not audit.is_audited(self.model):
            return super().get_base_queryset()
        keys = [str(key) for key in (self.object.pk, *merged_records.get_merged_pks(self.object))]
        entries = (
            AuditEntry.objects.get_for_model(self.model)
            .filter(object_id__in=keys)
            .exclude_restricted(self.request.user)
        )
        return annotate_history(self, entries.annotate(shows_values=Value(True)))

    def get_detail_url(self) -> str:
        return reverse(self.inspect_url_name, args=[quote(self.object.pk)])

    @property
    def header_buttons(self) -> list[Button]:  # type: ignore[override]
        return [HeaderButton("Voir la fiche", url=self.get_detail_url(), icon_name="view")]

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        return [
            *self.breadcrumbs_items,
            {"url": reverse(self.index_url_name), "label": capfirst(self.model._meta.verbose_name_plural)},
            {"url": self.get_detail_url(), "label": "Fiche"},
            {"url": "", "label": "Historique", "sublabel": str(self.object)},
        ]
