"""Back-office views that list segments and explain who they include."""

from django import forms
from django.urls import path, reverse
from django.views.generic import TemplateView
from wagtail.admin.views.generic import PermissionCheckedMixin, WagtailAdminTemplateMixin

from association.people.models import Person
from association.records.names import normalize_for_search
from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.search import EMAIL_SEARCH_FIELD, search_words
from cms.backoffice.views.inspection import RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import format_large_count
from newsletter.audiences.backoffice.index_button import IndexViewWithButton
from newsletter.audiences.backoffice.segment_views import RecipientCountView, SegmentFormView, preview_segment
from newsletter.audiences.criteria import get_criteria, get_criteria_labels, get_criteria_values
from newsletter.audiences.models import Contact, Segment
from newsletter.audiences.rules import EXCEPT, OR, get_excluding_conditions
from newsletter.audiences.services.recipients import Recipient, format_conditions, get_recipients
from newsletter.issues.models import Newsletter

# « Vérifier un destinataire » searches by name, and explains why each result receives a newsletter or not.

MAX_RESULTS = 50
PERSON_NOT_SELECTED = "hors segment et sans abonnement"
CONTACT_NOT_SELECTED = "contact hors segment et sans abonnement"


class RecipientSearchForm(forms.Form):
    lettre = forms.ModelChoiceField(label="Newsletter", queryset=Newsletter.objects.filter(in_use=True))
    segment = forms.ModelChoiceField(
        label="Segment",
        queryset=Segment.objects.all(),
        required=False,
        empty_label="Aucun (abonnés uniquement)",
    )
    qui = forms.CharField(label="Nom ou adresse", max_length=120, min_length=2)


class RecipientSearchView(PermissionCheckedMixin, WagtailAdminTemplateMixin, TemplateView):
    """Search page that explains why a person receives a newsletter or not.

    The form uses GET: the searched names appear only in back-office URLs.
    """

    model = Segment
    permission_required = "view"
    page_title = "Vérifier un destinataire"
    header_icon = "help"
    index_url_name = None
    template_name = "backoffice/audiences/recipient_search.html"

    def get_breadcrumbs_items(self):
        index = {"url": reverse(self.index_url_name), "label": "Segments"}
        return [*self.breadcrumbs_items, index, {"url": "", "label": self.page_title}]

    def get_context_data(self, **kwargs):
        form = RecipientSearchForm(self.request.GET if "qui" in self.request.GET else None)
        results = search_recipients(**form.cleaned_data) if form.is_bound and form.is_valid() else None
        return super().get_context_data(**kwargs) | {
            "form": form,
            "results": results,
            "max_results": MAX_RESULTS,
        }


def search_recipients(*, lettre: Newsletter, segment: Segment | None, qui: str) -> list[Recipient]:
    """Return the people and contacts whose name or e-mail address contains every word of `qui`.

    The candidates for the newsletter come first, included or not. Then come the people and the contacts that
    neither the segment nor a subscription selects.
    """
    words = normalize_for_search(qui).split()
    candidates = get_recipients(lettre, *([segment] if segment else []))
    matching = [
        recipient
        for recipient in candidates
        if all(word in normalize_for_search(f"{recipient.name} {recipient.address}") for word in words)
    ]
    matching_person_ids = {recipient.person for recipient in matching}
    people = search_words(Person.objects.all(), (EMAIL_SEARCH_FIELD,), qui).exclude(
        pk__in=matching_person_ids - {None}
    )[:MAX_RESULTS]
    exclusion_reasons = _get_exclusion_reasons(segment, [person.pk for person in people])
    others = [
        Recipient(
            person.formal_name,
            "",
            person=person.pk,
            exclusion_reason=exclusion_reasons.get(person.pk, PERSON_NOT_SELECTED),
        )
        for person in people
    ]
    contacts = Contact.objects.exclude(pk__in={recipient.contact for recipient in matching} - {None})
    contacts = contacts.with_owner().filter(owner_id=None)
    for word in words:
        contacts = contacts.filter(search_text__contains=word)
    others += [
        Recipient(
            recipient.name, recipient.address, contact=recipient.pk, exclusion_reason=CONTACT_NOT_SELECTED
        )
        for recipient in contacts[:MAX_RESULTS]
    ]
    return [*matching, *others][:MAX_RESULTS]


def _get_exclusion_reasons(segment: Segment | None, person_ids: list[int]) -> dict[int, str]:
    """Return, by person ID, a sentence that names the EXCEPT conditions which exclude that person."""
    lines = segment.lines if segment else []
    value_labels, facts = (
        get_criteria_labels(lines),
        get_criteria_values(person_ids, {line["is"] for line in lines}),
    )
    exclusions = {
        person: get_excluding_conditions(lines, person_facts) for person, person_facts in facts.items()
    }
    return {
        person: f"exclusion par le segment ({format_conditions(conditions, value_labels)})"
        for person, conditions in exclusions.items()
        if conditions
    }


JOIN_LABELS = {OR: "ou bien", EXCEPT: "sauf"}


def get_condition_rows(segment: Segment) -> list[list[str]]:
    """Return a row of labels for each condition of a segment: its join, its criterion and its values."""
    value_labels = get_criteria_labels(segment.lines)
    criteria = get_criteria(value_labels)
    return [
        [
            JOIN_LABELS.get(line["join"], "et") if rank or line["join"] == EXCEPT else "",
            criteria[line["is"]].label,
            ", ".join(value_labels[line["is"]].get(value, value) for value in line["of"]),
        ]
        for rank, line in enumerate(segment.lines)
    ]


class SegmentIndexView(IndexViewWithButton):
    button_url_name, label, icon, button_permission = "reasons", "Vérifier un destinataire", "help", "view"


class SegmentInspectView(RecordInspectView):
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
    index_view_class = SegmentIndexView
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
            path("pourquoi/", self.construct_view(RecipientSearchView), name="reasons"),
            path("compte/", RecipientCountView.as_view(), name="count"),
        ]


segments = SegmentViewSet()
