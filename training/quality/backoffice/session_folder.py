"""The evidence section of a session's detail page, and the download of its ZIP archive."""

from django.urls import path, reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.text import capfirst
from wagtail import hooks
from wagtail.permission_policies import ModelPermissionPolicy

from cms.backoffice.display import Tone, display_value, link, status_tag
from cms.backoffice.link_permissions import link_if_allowed
from cms.backoffice.views.inspection import TableSection
from cms.core.modules import is_available
from cms.requests.backoffice.section import RequestsSection
from cms.requests.kinds import get_kind
from training.billing.services.fees import get_session_invoices
from training.catalogue.backoffice.detail_parts import DetailPart
from training.catalogue.backoffice.sessions import SESSION_PARTS
from training.catalogue.models import CourseSession
from training.quality.models import PartnerOpinion
from training.quality.rules import ProofKind
from training.quality.session_folder import GENERATED_DOCUMENTS, build_session_zip, render_session_document
from training.quality.session_proofs import SessionProofs, get_session_proofs
from training.registration.backoffice.attendance_views import SessionDownloadView
from training.registration.models import Registration

#: The registration app already lists the tasks for this evidence on the same page.
LISTED_ALREADY = (ProofKind.NAMES, ProofKind.ATTENDANCE, ProofKind.INVOICES)
TAB = "Preuves"
COMPLETE = status_tag("Complet", Tone.SUCCESS)
LACKING = status_tag("À compléter", Tone.WARNING)


class ProofsPart(DetailPart):
    """The evidence section, shown for the network's past sessions to users who manage registrations."""

    record: CourseSession

    @cached_property
    def proofs(self) -> SessionProofs | None:
        if not is_available(self):
            return None
        session = self.record
        has_taken_place = session.course.is_training and session.has_ended() and not session.cancelled_on
        is_visible = session.course.provider.is_network and self.user.has_perm(
            "registration.change_registration"
        )
        return get_session_proofs([session])[0] if has_taken_place and is_visible else None

    def to_do(self):
        gaps = self.proofs.gaps if self.proofs else {}
        return [
            (message, self.proofs.get_fix_url(proof))
            for proof, message in gaps.items()
            if message and proof not in LISTED_ALREADY
        ]

    def sections(self):
        if self.proofs is None:
            return []
        course = self.record.course
        has_programme = course.programme or course.programme_items.exists()
        rows = [["Programme", COMPLETE if has_programme else LACKING, self.pdf("programme")]]
        attachments = list(self.record.signed_documents.all())
        for proof, links in self.get_proof_links().items():
            files = [
                link("Document joint", reverse("registration:document_file", args=[attachment.pk]))
                for attachment in attachments
                if attachment.kind == proof
            ]
            rows.append([capfirst(proof.label), self.state(proof), display_value([*files, links])])
        sections = [TableSection("Preuves pour l’audit", ["Pièce", "Statut", "Documents"], rows, tab=TAB)]
        kind = get_kind(PartnerOpinion)
        if self.user.has_perm(kind.view_permission) and self.record.partner_opinions.exists():
            heading = "Avis des intervenants et des employeurs"
            sections.append(RequestsSection(kind, self.record, self.user, heading, tab=TAB))
        return sections

    def state(self, proof: ProofKind) -> str:
        if proof not in self.proofs.gaps:
            return COMPLETE
        if self.proofs.gaps[proof]:
            return LACKING
        return status_tag("En attente des noms des participants", Tone.INFO)

    def get_proof_links(self) -> dict[ProofKind, str | list]:
        """Return the links to the pages and PDFs that show each kind of evidence."""
        url_args = [self.record.pk]
        has_sales = (
            self.record.billing_documents.exists()
            or get_session_invoices(self.record).exists()
            or self.record.registrations.filter(fee__price__gt=0).exists()
        )
        sales = link_if_allowed(reverse("billingdocument:session", args=url_args), "Conventions et factures")
        sales = sales if has_sales else "Aucune place payante."
        registrations_url = reverse("registration:index", query={"session": self.record.pk})
        upload_url = reverse(
            "registration:add_document", args=url_args, query={"nature": ProofKind.LEVELS.value}
        )
        return {
            ProofKind.NAMES: link("Inscrits", registrations_url),
            ProofKind.CONVOCATIONS: self.pdf("convocations"),
            ProofKind.AGREEMENT: sales,
            ProofKind.ATTENDANCE: [self.pdf("presences"), link("Certificats", registrations_url)],
            ProofKind.INVOICES: sales,
            ProofKind.LEVELS: [
                self.pdf("avis", "Auto-évaluations"),
                link("Joindre d’autres évaluations", upload_url),
            ],
            ProofKind.OPINIONS: self.pdf("avis"),
            ProofKind.TRAINERS: [*self.proofs.trainers, self.pdf("intervenants")],
            ProofKind.COMPLAINTS: self.pdf("reclamations"),
        }

    def pdf(self, name: str, label: str = "") -> str:
        """Return the link to one of the generated GENERATED_DOCUMENTS."""
        url = reverse("training_session_folder", args=[self.record.pk], query={"piece": name})
        return link(f"{label or GENERATED_DOCUMENTS[name][0]} (PDF)", url)


SESSION_PARTS.insert(0, ProofsPart)


class SessionFolderView(SessionDownloadView):
    """Download of a session's ZIP archive or, with `?piece=<name>`, of one generated PDF."""

    permission_policy = ModelPermissionPolicy(Registration)  # Managing events is not enough.

    def build_file(self):
        starts_at = self.session.starts_at
        day = f"{timezone.localdate(starts_at):%Y-%m-%d}" if starts_at else "sans-date"
        piece = self.request.GET.get("piece")
        if piece in GENERATED_DOCUMENTS:
            return (
                f"{piece}-{day}-{self.session.pk}.pdf",
                "application/pdf",
                render_session_document(self.session, piece),
            )
        return (
            f"dossier-session-{day}-{self.session.pk}.zip",
            "application/zip",
            build_session_zip(self.session),
        )


@hooks.register("register_admin_urls")
def register_session_folder_urls():
    return [path("dossier-session/<int:pk>/", SessionFolderView.as_view(), name="training_session_folder")]
