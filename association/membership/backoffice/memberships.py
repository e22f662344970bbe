"""Back-office views for memberships: their actions, the notices of a member's page, and downloads."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from django.db.models import Model
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.views.generic import View
from wagtail.admin.admin_url_finder import ModelAdminURLFinder, register_admin_url_finder
from wagtail.admin.widgets.button import Button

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
from cms.backoffice.action_viewsets import ActionViewSet
from cms.backoffice.display import detail_url_names
from cms.backoffice.link_permissions import READ_PERMISSIONS
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.transitions import TransitionView
from cms.backoffice.trash.services import TRASH_RETENTION
from cms.backoffice.uploaded_documents import document_response
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import Notice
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


class MembershipRedirectView(PermissionCheckedMixin, View):
    """The detail URL of a membership, which leads to the page of its organisation."""

    model = Membership
    any_permission_required = READ_PERMISSIONS

    def get(self, request, pk):
        return redirect(get_object_or_404(Membership, pk=pk).get_backoffice_url())


class MembershipURLFinder(ModelAdminURLFinder):
    edit_url_name = "membership:inspect"  # type: ignore[assignment]


def get_membership_notices(membership: Membership, user: User) -> list[Notice]:
    notices = []
    if user.has_perm("membership.view_due"):
        notices += get_arrears_notices(membership.organisation)
    notices += get_uncalled_notices(membership, user)
    if lacking := get_missing_requirements(membership):
        notices.append(Notice(f"Il manque : {format_list(lacking)}."))
    if membership.ended_on and membership.status in Status.open():
        notices.append(Notice(f"Cette adhésion se termine le {french_date(membership.last_day)}.", "info"))
    return notices


class MembershipViewSet(ActionViewSet):
    """The actions on memberships, which the list of organisations and their pages display."""

    name = "membership"
    model = Membership
    icon = "group"
    index_url_name = "organisation:index"
    index_label = "Organisations"
    transitions = MEMBERSHIP_ACTION_VIEWS
    extra_views: Sequence[tuple[str, Any, str]] = [
        ("new/", AddMemberView, "add"),
        ("inspect/<int:pk>/", MembershipRedirectView, "inspect"),
        ("supprimer/<int:pk>/", DeleteMistakeView, "supprimer"),
        ("accueillir/<int:pk>/", WelcomeView, "welcome"),
        ("annee/<int:pk>/", YearStatementView, "year"),
        ("lien/<int:pk>/", SendPageLinkView, "page_link"),
        ("scan/<int:pk>/", SignatureScanView, "scan"),
        ("lettre/<int:pk>/", ResignationLetterView, "resignation_letter"),
        ("preuve/<int:pk>/", SignatureProofView, "proof"),
    ]

    def get_queryset(self, request):
        rows = Membership.objects.select_related("organisation__type", "resignation")
        return annotate_missing_signatures(rows.with_college())

    def on_register(self):
        super().on_register()
        detail_url_names[Membership] = "membership:inspect"
        register_admin_url_finder(Membership, MembershipURLFinder)


memberships = MembershipViewSet()
