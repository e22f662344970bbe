"""The « Préfecture » screens: the declaration to make, the officers' details, and past declarations."""

from django import forms
from django.urls import reverse
from django.views.generic import View
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.views.generic import PermissionCheckedMixin

from association.governance.models import OfficerDetails, PrefectureDeclaration
from association.governance.prefecture.changes import (
    describe_subject,
    get_pending_changes,
    get_supporting_decisions,
)
from association.governance.prefecture.officer_list import (
    DETAIL_FIELDS,
    get_officers,
    render_officer_list_pdf,
)
from association.governance.prefecture.services import record_declaration, save_officer_details
from association.people.models import User
from cms.backoffice import dashboard
from cms.backoffice.fields import DatePickerField
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.transitions import ActionView
from cms.backoffice.uploaded_documents import DocumentField, FileForm, FileView, file_link
from cms.backoffice.views.inspection import Notice, RecordInspectView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import french_date

#: The task turns red this many days before its deadline.
URGENT_WITHIN_DAYS = 30


@dashboard.register(permission="governance.add_prefecturedeclaration", priority=dashboard.Priority.HIGH)
def get_declaration_panel(user: User) -> dashboard.DashboardPanel | None:
    if not (changes := get_pending_changes()):
        return None
    url, due_on = reverse("prefecturedeclaration:add"), changes[0].due_on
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
    label, button_label = "Déclarer un changement", "Enregistrer la déclaration"
    permission_required = "add"
    form_class = DeclarationForm
    template_name = "association/governance/prefecture/backoffice/prefecture_declaration.html"
    success_message = "la déclaration est enregistrée."

    def get_context_data(self, **kwargs):
        changes = get_pending_changes()
        return super().get_context_data(**kwargs) | {
            "changes": changes,
            "declaration_subject": describe_subject(changes),
            "due_on": french_date(changes[0].due_on) if changes else "",
            "is_late": changes and changes[0].due_on < today(),
            "has_statutes": any(change.is_statutes for change in changes),
            "decisions": get_supporting_decisions(changes),
            "incomplete_count": sum(not officer.is_complete for officer in get_officers()),
        }

    def perform(self, data):
        return record_declaration(**data, user=self.request.user)


class OfficerDetailsForm(forms.Form):
    """The details of all the officers. Each field posts back its displayed value, so only edits are saved."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.rows = []
        for officer in get_officers():
            keys = {name: f"{name}_{officer.person.pk}" for name in DETAIL_FIELDS}
            for name, key in keys.items():
                self.fields[key] = OfficerDetails._meta.get_field(name).formfield(
                    initial=getattr(officer.details, name), show_hidden_initial=True
                )
                self.fields[key].widget.attrs["autocomplete"] = "off"
            self.rows.append((officer, {name: self[key] for name, key in keys.items()}))


class OfficerDetailsView(ActionView):
    model = PrefectureDeclaration
    label, button_label = "Coordonnées des dirigeants", "Enregistrer"
    permission_required = "add"
    form_class = OfficerDetailsForm
    template_name = "association/governance/prefecture/backoffice/officer_details.html"
    success_message = "les coordonnées sont enregistrées."

    def perform(self, data):
        changed = set(self.form.changed_data)
        details = {
            officer.person: {name: data[field.name] for name, field in fields.items()}
            for officer, fields in self.form.rows
            if any(field.name in changed for field in fields.values())
        }
        save_officer_details(details=details, user=self.request.user)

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
