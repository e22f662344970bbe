"""The « Préfecture » screens: the declaration to make, the officers' details, and past declarations."""

from django import forms
from django.db.models import Model
from django.forms import BaseForm
from django.http import Http404
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import View
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail.admin.ui.tables import Column

from association.governance.models import OfficerDetails, PrefectureDeclaration
from association.governance.prefecture.changes import (
    describe_subject,
    get_pending_changes,
    get_supporting_decisions,
)
from association.governance.prefecture.officer_list import (
    DETAIL_FIELDS,
    ListedOfficer,
    get_officers,
    render_officer_list_pdf,
)
from association.governance.prefecture.services import record_declaration, save_officer_details
from cms.backoffice import dashboard
from cms.backoffice.fields import DatePickerField
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.transitions import ActionView
from cms.backoffice.uploaded_documents import DocumentField, FileForm, FileView, file_link
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import Notice, RecordInspectView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import french_date
from cms.site.pages.models import NetworkSettings

#: The task turns red this many days before its deadline.
URGENT_WITHIN_DAYS = 30


@dashboard.register(permission="governance.add_prefecturedeclaration", priority=dashboard.Priority.HIGH)
@dashboard.until_changed
def get_declaration_panel() -> dashboard.DashboardPanel | None:
    if not (changes := get_pending_changes()):
        return None
    url = reverse("prefecturedeclaration:add")
    due_on = changes[0].due_on
    line = f"{describe_subject(changes)} : échéance le {french_date(due_on)}"
    is_urgent = (due_on - today()).days <= URGENT_WITHIN_DAYS
    return dashboard.DashboardPanel("Déclaration en préfecture", 1, url, [(line, url)], is_urgent)


class DeclarationForm(forms.Form):
    declared_on = DatePickerField(
        "Date de la déclaration",
        initial=today,
        help_text="Elle couvre les changements survenus jusqu’à ce jour.",
    )
    file = DocumentField(label="Récépissé", required=False, help_text="Vous pourrez le joindre plus tard.")


class DeclareView(ActionView):
    """The page that lists what to declare, provides the documents, and records the declaration."""

    model = PrefectureDeclaration
    label = "Déclarer un changement"
    button_label = "Enregistrer la déclaration"
    permission_required = "add"
    form_class = DeclarationForm
    template_name = "association/governance/prefecture/backoffice/prefecture_declaration.html"
    success_message = "la déclaration est enregistrée."

    def get_context_data(self, **kwargs):
        changes = get_pending_changes()
        officers = get_officers()
        due_on = changes[0].due_on if changes else None
        has_statutes = any(change.is_statutes for change in changes)
        return super().get_context_data(**kwargs) | {
            "changes": changes,
            "declaration_subject": describe_subject(changes),
            "due_on": french_date(due_on) if due_on else "",
            "is_late": due_on is not None and due_on < today(),
            "has_statutes": has_statutes,
            "decisions": get_supporting_decisions(changes),
            "has_rna": NetworkSettings.objects.exclude(rna="").exists(),
            "officers": officers,
            "incomplete_count": sum(not officer.is_complete for officer in officers),
        }

    def perform(self, data):
        return record_declaration(**data, user=self.request.user)


class OfficerDetailsView(ActionView):
    """The details of the officer in `?personne=`, or else of the first whose details are incomplete."""

    model = PrefectureDeclaration
    label = "Coordonnées des dirigeants"
    button_label = "Enregistrer et continuer"
    permission_required = "add"
    form_class = forms.modelform_factory(
        OfficerDetails,
        fields=DETAIL_FIELDS,
        widgets=dict.fromkeys(DETAIL_FIELDS, forms.TextInput({"autocomplete": "off"})),
    )
    template_name = "association/governance/prefecture/backoffice/officer_details.html"
    success_message = "les coordonnées sont enregistrées."
    edits_record = True

    def get_edited_record(self, form: BaseForm) -> Model | None:
        return self.officer.person

    @cached_property
    def officers(self) -> list[ListedOfficer]:
        return get_officers()

    @cached_property
    def officer(self) -> ListedOfficer:
        requested = self.request.POST.get("personne") or self.request.GET.get("personne")
        officers = [officer for officer in self.officers if requested in (None, str(officer.person.pk))]
        if not officers:
            raise Http404
        return min(officers, key=lambda officer: officer.is_complete)

    def get_initial(self):
        return forms.model_to_dict(self.officer.details, DETAIL_FIELDS)

    def perform(self, data):
        save_officer_details(person=self.officer.person, user=self.request.user, **data)
        return self.officer.person

    def get_detail_url(self, record):
        """Go on to the next officer whose details are incomplete, or else back to the declaration."""
        later = self.officers[self.officers.index(self.officer) + 1 :]
        query = next(({"personne": officer.person.pk} for officer in later if not officer.is_complete), None)
        return reverse("prefecturedeclaration:officers", query=query) if query else self.get_back_url()

    def get_back_url(self):
        return reverse("prefecturedeclaration:add")


class OfficerListView(PermissionCheckedMixin, View):
    model = PrefectureDeclaration
    permission_required = "add"

    def get(self, request):
        return generated_file_response(render_officer_list_pdf(), f"liste-des-dirigeants-{today()}.pdf")


class ReceiptView(FileView):
    model = PrefectureDeclaration


class DeclarationInspectView(RecordInspectView):
    def get_notices(self):
        text = "Dès réception du récépissé, cliquez sur « Modifier » pour le joindre."
        return [] if self.object.file else [Notice(text, tone="info")]


class DeclarationViewSet(RecordViewSet):
    model = PrefectureDeclaration
    icon = "doc-full"
    add_label = DeclareView.label
    add_view_class = DeclareView
    inspect_view_class = DeclarationInspectView
    delete_enabled = True
    ordering = ("-declared_on",)
    edit_handler = ObjectList([FieldPanel("subject"), FieldPanel("file")], base_form_class=FileForm)
    list_display = [
        "__str__",
        Column("subject", label="Objet"),
        Column("receipt", label="Récépissé", accessor=lambda row: file_link(row) or "À joindre"),
    ]
    export = [("Date", "declared_on"), ("Objet", "subject"), ("Récépissé joint", lambda row: bool(row.file))]
    sections = [("Déclaration", ["declared_on", "subject", ("Récépissé", file_link)])]
    extra_views = [
        ("dirigeants/", OfficerDetailsView, "officers"),
        ("dirigeants/pdf/", OfficerListView, "officer_list"),
        ("recepisse/<int:pk>/", ReceiptView, "file"),
    ]


declarations = DeclarationViewSet()
