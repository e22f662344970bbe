"""Back-office views that list segments and show their conditions."""

from django.urls import path

from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.errors import get_refusal
from cms.core.french import format_large_count
from newsletter.audiences.backoffice.segment_forms import (
    describe_conditions,
    describe_contacts,
    get_condition_rows,
)
from newsletter.audiences.backoffice.segment_views import RecipientCountView, SegmentFormView, preview_segment
from newsletter.audiences.criteria import check_segments
from newsletter.audiences.models import Segment


class SegmentInspectView(RecordInspectView):
    def get_notices(self):
        refusal = get_refusal(check_segments, [self.object])
        return [Notice(refusal)] if refusal else []

    def get_summary(self):
        preview = preview_segment(self.object.lines, self.object.contacts, None)
        count_label = format_large_count(preview["included_count"], "destinataire", "destinataires")
        return f"{count_label} aujourd’hui, avant déduction des désinscriptions."

    def get_sections(self):
        sections = []
        if rows := get_condition_rows(self.object.lines):
            sections.append(TableSection("Conditions", ["", "Critère", "Valeurs"], rows))
        if rows := [[label] for label in describe_contacts(self.object)]:
            sections.append(TableSection("Contacts inclus", ["Nature ou étiquette"], rows))
        return sections


class SegmentViewSet(RecordViewSet):
    """Viewset for segments, with a custom form view because the conditions need a formset."""

    model = Segment
    icon = "group"
    add_label = "Créer un segment"
    inspect_view_class = SegmentInspectView
    form_fields = ["name"]
    search_fields = ("name",)
    ordering = ("name",)
    list_display = ["name", AbsoluteDateColumn("updated_at", label="Modifié le", sort_key="updated_at")]
    export = [
        ("Segment", "name"),
        ("Conditions", lambda segment: describe_conditions(segment.lines)),
    ]

    def get_urlpatterns(self):
        overridden = {"add", "edit"}
        inherited = [pattern for pattern in super().get_urlpatterns() if pattern.name not in overridden]
        form = self.construct_view(SegmentFormView)
        return [
            *inherited,
            path("nouveau/", self.construct_view(SegmentFormView, permission_required="add"), name="add"),
            path("modifier/<int:pk>/", form, name="edit"),
            path("compte/", RecipientCountView.as_view(), name="count"),
        ]


segments = SegmentViewSet()
