"""Back-office views that list segments and show their conditions."""

from django.urls import path

from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.errors import get_refusal
from cms.core.french import format_large_count
from newsletter.audiences.backoffice.segment_views import RecipientCountView, SegmentFormView, preview_segment
from newsletter.audiences.criteria import check_segments, get_criteria, get_criteria_labels
from newsletter.audiences.models import Contact, Segment
from newsletter.audiences.rules import EXCEPT, OR

JOIN_LABELS = {OR: "ou bien", EXCEPT: "sauf"}


def get_condition_rows(segment: Segment) -> list[list[str]]:
    """Return a row of labels for each condition of a segment: its join, its criterion and its values."""
    value_labels = get_criteria_labels(segment.lines)
    criteria = get_criteria(value_labels)
    return [
        [
            JOIN_LABELS.get(line["join"], "et") if rank or line["join"] == EXCEPT else "",
            criteria[line["is"]].label,
            ", ".join(value_labels[line["is"]].get(value, "(valeur supprimée)") for value in line["of"]),
        ]
        for rank, line in enumerate(segment.lines)
    ]


class SegmentInspectView(RecordInspectView):
    def get_notices(self):
        refusal = get_refusal(check_segments, [self.object])
        return [Notice(refusal)] if refusal else []

    def get_summary(self):
        preview = preview_segment(self.object.lines, self.object.contacts, None)
        count_label = format_large_count(preview["included_count"], "destinataire", "destinataires")
        return f"{count_label} aujourd’hui, avant déduction des désinscriptions."

    def get_sections(self):
        kinds = [Contact.Kind(kind).label for kind in self.object.contacts]
        sections = [
            TableSection(
                "Conditions", ["", "Critère", "Valeurs"], get_condition_rows(self.object), "Personne."
            )
        ]
        if kinds:
            sections.append(TableSection("Contacts inclus", ["Nature"], [[kind] for kind in kinds]))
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
        ("Conditions", lambda segment: [" ".join(line) for line in get_condition_rows(segment)]),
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
