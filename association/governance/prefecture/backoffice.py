"""The « Préfecture » screens: the declaration to make, the officers' details, and past declarations."""

from datetime import datetime
from typing import Any

from django import forms
from django.db.models import Max, Model
from django.forms import BaseForm
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.views.generic import View
from wagtail.admin import messages
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail.admin.ui.tables import Column

from association.governance.models import OfficerDetails, PrefectureDeclaration
from association.governance.prefecture.changes import (
    describe_subject,
    get_pending_changes,
    get_supporting_decisions,
    summarise_changes,
)
from association.governance.prefecture.document_kinds import PREFECTURE_FILE
from association.governance.prefecture.officer_list import (
    DETAIL_FIELDS,
    ListedOfficer,
    get_officers,
)
from association.governance.prefecture.services import (
    DETAILS_REQUEST_KIND,
    can_request_details,
    issue_declaration_file,
    record_declaration,
    request_officer_details,
    save_officer_details,
)
from cms.backoffice import dashboard
from cms.backoffice.fields import DatePickerField
from cms.backoffice.issued_documents import build_issued_section
from cms.backoffice.transitions import ActionView
from cms.backoffice.uploaded_documents import DocumentField, FileForm, FileView, document_response, file_link
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import Notice, RecordInspectView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count, french_date
from cms.mail.models import Message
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
        meetings = dict.fromkeys(decision.item.meeting for decision in get_supporting_decisions(changes))
        request_times = _get_request_times()
        has_statutes = any(change.is_statutes for change in changes)
        return super().get_context_data(**kwargs) | {
            "changes": changes,
            "summary": summarise_changes(changes),
            "declaration_subject": describe_subject(changes),
            "due_on": french_date(due_on) if due_on else "",
            "is_late": due_on is not None and due_on < today(),
            "has_statutes": has_statutes,
            "meetings": meetings,
            "has_rna": NetworkSettings.objects.exclude(rna="").exists(),
            "officers": [(officer, request_times.get(officer.person.pk)) for officer in officers],
            "incomplete_count": sum(not officer.is_complete for officer in officers),
            "reachable_count": sum(map(can_request_details, officers)),
        }

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "request_details" not in request.POST:
            return super().post(request, *args, **kwargs)
        started_at = timezone.now()
        try:
            people = request_officer_details(user=self.request.user)
        except BusinessRuleError as error:
            messages.warning(request, str(error))
        else:
            self.report_success(
                f"Informations demandées à {format_count(len(people), 'personne')}.", started_at
            )
        return redirect(request.path)

    def perform(self, data):
        return record_declaration(**data, user=self.request.user)


def _get_request_times() -> dict[int | None, datetime]:
    """Return when each person was last asked for their details, by ID."""
    requests = Message.objects.filter(kind=DETAILS_REQUEST_KIND).order_by()
    return dict(requests.values_list("recipient_id").annotate(Max("created_at")))


class OfficerDetailsView(ActionView):
    """The form in which staff enter the details of an officer who does not use their own link."""

    model = PrefectureDeclaration
    label = "Informations pour la préfecture"
    button_label = "Enregistrer"
    permission_required = "add"
    form_class = forms.modelform_factory(
        OfficerDetails,
        fields=DETAIL_FIELDS,
        widgets=dict.fromkeys(DETAIL_FIELDS, forms.TextInput({"autocomplete": "off"})),
    )
    success_message = "les informations sont enregistrées."
    edits_record = True

    def get_edited_record(self, form: BaseForm) -> Model | None:
        return self.officer.person

    @cached_property
    def officer(self) -> ListedOfficer:
        for officer in get_officers():
            if officer.person.pk == self.kwargs["pk"]:
                return officer
        raise Http404

    def get_page_subtitle(self) -> str:
        return f"{self.officer.person} – {self.officer.function}"

    def get_initial(self):
        return forms.model_to_dict(self.officer.details, DETAIL_FIELDS)

    def perform(self, data):
        save_officer_details(person=self.officer.person, user=self.request.user, **data)

    def get_back_url(self):
        return reverse("prefecturedeclaration:add")


class DeclarationFileView(PermissionCheckedMixin, View):
    model = PrefectureDeclaration
    permission_required = "add"

    def post(self, request: HttpRequest) -> FileResponse:
        document = issue_declaration_file()
        return document_response(document.file, f"declaration-en-prefecture-{document.issued_on}")


class ReceiptView(FileView):
    model = PrefectureDeclaration


class DeclarationInspectView(RecordInspectView):
    def get_notices(self):
        text = "Dès réception du récépissé, cliquez sur « Modifier » pour le joindre."
        return [] if self.object.file else [Notice(text, tone="info")]

    def get_sections(self) -> list:
        files = self.object.declared_files.prefetch_related("issued_documents")
        user = self.request.user
        tables = [
            build_issued_section(row, user, PREFECTURE_FILE, heading="Dossier déclaré") for row in files
        ]
        return [*super().get_sections(), *tables]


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
        ("dirigeants/<int:pk>/", OfficerDetailsView, "officer"),
        ("dossier/", DeclarationFileView, "pdf"),
        ("recepisse/<int:pk>/", ReceiptView, "file"),
    ]


declarations = DeclarationViewSet()
