"""The « Textes fondateurs » back-office views: the versions of each text, and who has signed them."""

from django.db.models import Count
from django.urls import reverse
from wagtail.admin.panels import FieldPanel, FieldRowPanel
from wagtail.admin.ui.tables import Column, NumberColumn

from association.membership.models import FoundingText, MembershipRules
from cms.backoffice.display import AbsoluteDateColumn, link_to_record
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import french_date
from cms.site.pages.restrictions.public_documents import get_unrestricted_documents


class FoundingTextInspectView(RecordInspectView):
    def get_notices(self):
        notices = []
        if not get_unrestricted_documents().filter(pk=self.object.document_id).exists():
            text = (
                "Ce texte est cité sur le site, mais n’est pas consultable : associez-lui un document public."
            )
            notices.append(Notice(text))
        can_require = self.request.user.has_perm("membership.change_membershiprules")
        if can_require and self.object.kind not in MembershipRules.current().required_texts:
            url = reverse("wagtailsettings:edit", args=["membership", "membershiprules"])
            text = "La signature de ce texte n’est pas exigée pour devenir membre."
            notices.append(Notice(text, "info", button=("Règles d’adhésion", url)))
        return notices

    def get_sections(self):
        return [*super().get_sections(), self.signatures_section()]

    def signatures_section(self) -> TableSection:
        signatures = self.object.signatures.select_related("membership__organisation")
        rows = [
            [link_to_record(signature.membership), french_date(signature.signed_on), signature.signed_by]
            for signature in signatures.order_by("membership__organisation__display_name")
        ]
        return TableSection(
            "Signé par", ["Adhérent", "Date", "Signataire"], rows, "Aucune signature pour l’instant."
        )


class FoundingTextViewSet(RecordViewSet):
    model = FoundingText
    icon = "doc-full"
    add_label = "Ajouter une version d’un texte"
    inspect_view_class = FoundingTextInspectView
    list_filter = ["kind"]
    select_related = ("document",)
    ordering = ("kind", "-adopted_on")
    panels = [
        FieldPanel("kind"),
        FieldRowPanel([FieldPanel("version"), FieldPanel("adopted_on")]),
        FieldPanel("adopted_by"),
        FieldPanel("document"),
    ]
    list_display = [
        "__str__",
        AbsoluteDateColumn("adopted_on", label="Adopté le", sort_key="adopted_on"),
        Column("adopted_by", label="Adopté par"),
        NumberColumn("signature_count", label="Signatures"),
    ]
    export = [
        ("Texte", "get_kind_display"),
        ("Version", "version"),
        ("Adopté le", "adopted_on"),
        ("Adopté par", "adopted_by"),
        ("Signatures", "signature_count"),
    ]
    sections = [("Texte", ["kind", "version", "adopted_on", "adopted_by", "document"])]

    def get_queryset(self, request):
        return super().get_queryset(request).annotate(signature_count=Count("signatures"))


founding_text_viewset = FoundingTextViewSet()
