"""Back-office views for memberships: the list, the notices of the member's page, downloads and deletion."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Model
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect
from django.urls import path, reverse
from django.views.generic import View
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import Button

from association.custom_fields.lists import CustomColumnsMixin
from association.membership.backoffice.filters import MembershipFilterSet
from association.membership.backoffice.member_list import (
    REPRESENTATIVE_COLUMNS,
    VIEW_DUES_PERMISSION,
    MemberListView,
    WriteToMembersView,
    get_computed_columns,
    get_unpaid_amount,
)
from association.membership.backoffice.membership_actions import (
    MEMBERSHIP_ACTION_VIEWS,
    REPRESENTATION_ENDS_NOTICE,
    AddMemberView,
)
from association.membership.backoffice.requirements import (
    annotate_missing_signatures,
    get_missing_requirements,
)
from association.membership.backoffice.welcome import WelcomeView, get_uncalled_notices
from association.membership.document_kinds import SIGNATURE_PROOF
from association.membership.dues.backoffice.dues import get_arrears_notices
from association.membership.leaving.models import Resignation
from association.membership.models import (
    Membership,
    OnlineSignature,
    Signature,
)
from association.membership.organisation_page.backoffice import SendPageLinkView
from association.membership.rules.lifecycle import Status
from association.membership.services import deletion
from association.membership.year_statement.backoffice import YearStatementView
from cms.backoffice import detail_buttons
from cms.backoffice.display import StatusColumn, tone_by
from cms.backoffice.filters import get_as_of_date
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.search import Number
from cms.backoffice.transitions import TransitionView
from cms.backoffice.trash.services import TRASH_RETENTION
from cms.backoffice.uploaded_documents import document_response
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import Notice, RecordInspectView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import format_count, format_list, french_date
from cms.documents.services import read_document

if TYPE_CHECKING:
    from association.people.models import User


class SignedFileDownloadView(PermissionCheckedMixin, View):
    """The download of a scanned file. It bears a signature, so only those who manage memberships get it."""

    model = Membership
    any_permission_required = ["change", "sign"]
    manager = None
    column = ""

    def get(self, request, pk):
        record = self.manager.filter(pk=pk).exclude(**{self.column: ""}).first()
        if record is None:
            raise Http404
        return document_response(getattr(record, self.column), f"{record._meta.model_name}-{record.pk}")


class SignatureScanView(SignedFileDownloadView):
    manager = Signature.objects
    column = "scan"


class ResignationLetterView(SignedFileDownloadView):
    any_permission_required = ["change"]
    manager = Resignation.objects
    column = "letter"


class SignatureProofView(PermissionCheckedMixin, View):
    """The PDF proof of an online signature. It is restricted because it names the signatory and address."""

    model = Membership
    any_permission_required = ["change", "sign"]

    def get(self, request, pk):
        related = ("signature__membership__organisation", "signature__text", "user")
        online = get_object_or_404(OnlineSignature.objects.select_related(*related), pk=pk)
        return generated_file_response(
            read_document(SIGNATURE_PROOF, online), f"preuve-{online.reference}.pdf"
        )


class DeleteMistakeView(TransitionView):
    """The deletion of a membership entered by mistake, under which nobody has signed, paid or voted."""

    slug = "supprimer"
    label = "Supprimer l’adhésion"
    icon = "bin"
    permission_required = "decide"
    is_destructive = True
    success_message = "l’adhésion saisie par erreur est supprimée."
    service = staticmethod(deletion.delete_unused_membership)
    service_argument = "membership"
    guard = staticmethod(deletion.check_unused)

    def get_consequences(self):
        events = ", ".join(str(event) for event in self.object.events.all())
        sentences = [
            (
                "L’adhésion, saisie par erreur, "
                f"reste {TRASH_RETENTION.days} jours dans la corbeille, puis est "
                f"effacée, avec son historique : {events}."
            ),
            f"La fiche de l’organisation est conservée. {REPRESENTATION_ENDS_NOTICE}",
        ]
        if links := self.object.signing_links.count():
            sentences.append(f"Liens de signature désactivés : {format_count(links, 'lien')}.")
        return sentences

    def get_detail_url(self, record):
        return record.get_backoffice_url()


@detail_buttons.register
def get_delete_mistake_buttons(record: Model, user: User) -> list[Button]:
    if not (isinstance(record, Membership) and DeleteMistakeView.is_available(user, record)):
        return []
    url = reverse("membership:supprimer", args=[record.pk])
    return [Button(DeleteMistakeView.label, url=url, icon_name="bin", priority=90)]


STATUS_TONES = {
    "success": [Status.ACTIVE],
    "warning": [Status.CANDIDATE, Status.ADMITTED],
    "danger": [Status.SUSPENDED],
}


class MembershipRedirectView(RecordInspectView):
    """The detail URL of a membership, which leads to the page of its organisation."""

    def get(self, request, *args, **kwargs):
        return redirect(self.object.get_backoffice_url())


def get_membership_notices(membership: Membership, user: User) -> list[Notice]:
    notices = []
    if user.has_perm(VIEW_DUES_PERMISSION):
        notices += get_arrears_notices(membership.organisation)
    notices += get_uncalled_notices(membership, user)
    if lacking := get_missing_requirements(membership):
        notices.append(Notice(f"Il manque : {format_list(lacking)}."))
    if membership.ended_on and membership.status in Status.open():
        notices.append(Notice(f"Cette adhésion se termine le {french_date(membership.last_day)}.", "info"))
    return notices


def get_college_name(membership: Membership) -> str:
    return membership.college_name or ""


def get_status_label(membership: Membership) -> str:
    """Return the label of the status on the date that the list is filtered on."""
    return Status(membership.status_on).label


def get_short_status_label(membership: Membership) -> str:
    """Return a label of the status that leaves room for the other columns of the list."""
    labels = {Status.ADMITTED: "À signer", Status.REFUSED: "Refus", Status.RESIGNED: "Démission"}
    return labels.get(membership.status_on) or get_status_label(membership)


def format_missing_requirements(membership: Membership) -> str:
    requirements = get_missing_requirements(membership)
    return format_list(requirements) if requirements else ""


class MembershipViewSet(CustomColumnsMixin, RecordViewSet):
    """The membership views. There is no edit form, because every change is an action with its own rules."""

    model = Membership
    icon = "group"
    edit_enabled = False
    add_label = "Ajouter un adhérent"
    add_view_class = AddMemberView
    index_view_class = MemberListView
    inspect_view_class = MembershipRedirectView
    write_view_class = WriteToMembersView
    filterset_class = MembershipFilterSet
    custom_fields_relation = "organisation"
    search_fields = ("organisation__search_text",)
    search_numbers = (Number.reference("S", "signatures"),)
    search_order = None  # The global search finds a member as an organisation.
    ordering = ("organisation__display_name", "pk")
    transitions = MEMBERSHIP_ACTION_VIEWS
    history_enabled = False  # The thread of the organisation has the changes of its memberships.
    extra_views = [
        ("supprimer/<int:pk>/", DeleteMistakeView, "supprimer"),
        ("accueillir/<int:pk>/", WelcomeView, "welcome"),
        ("annee/<int:pk>/", YearStatementView, "year"),
        ("lien/<int:pk>/", SendPageLinkView, "page_link"),
    ]
    form_fields = []
    list_display = [
        "organisation",
        Column("college_short_name", label="Collège", sort_key="college_order", classname="bo-wide"),
        StatusColumn(
            "status_on",
            label="Statut",
            accessor=get_short_status_label,
            sort_key="status_on",
            tone=tone_by("status_on", **STATUS_TONES),
        ),
        Column(
            "lacking", label="Éléments manquants", accessor=format_missing_requirements, classname="bo-wide"
        ),
    ]
    export = [
        ("Référence", "organisation.reference"),
        ("Organisation", "organisation.display_name"),
        ("N° FINESS", "organisation.finess"),
        ("Adresse", "organisation.street"),
        ("Complément", "organisation.address_extra"),
        ("Code postal", "organisation.postcode"),
        ("Commune", "organisation.city"),
        ("Département", "organisation.department_id"),
        ("Collège", get_college_name),
        ("Statut", get_status_label),
        ("Membre depuis le", "active_from"),
        ("Jusqu’au", "last_day"),
        ("Éléments manquants", format_missing_requirements),
        ("Entrée par le réseau", "territorial_network"),
        ("Type", "organisation.type"),
        ("Adresse e-mail de l’organisation", "organisation.email"),
        ("Téléphone de l’organisation", "organisation.phone"),
        *REPRESENTATIVE_COLUMNS,
        ("Reste dû", get_unpaid_amount, VIEW_DUES_PERMISSION),
    ]

    def get_export_columns(self, user):
        return [*super().get_export_columns(user), *get_computed_columns(user)]

    def get_queryset(self, request):
        day = get_as_of_date(request)
        rows = Membership.objects.select_related("organisation__type", "resignation")
        rows = rows.with_college(day).with_status(day)
        return annotate_missing_signatures(rows.exclude(status_on=None), day)

    def get_urlpatterns(self):
        scan = path("scan/<int:pk>/", self.construct_view(SignatureScanView), name="scan")
        letter = path(
            "lettre/<int:pk>/", self.construct_view(ResignationLetterView), name="resignation_letter"
        )
        proof = path("preuve/<int:pk>/", self.construct_view(SignatureProofView), name="proof")
        return [*super().get_urlpatterns(), scan, letter, proof]


memberships = MembershipViewSet()
