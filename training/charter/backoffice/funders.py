"""The back-office views of funders and their signatures of the charter text (« Financeurs »)."""

import django_filters
from django import forms
from django.urls import reverse
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel, ObjectList
from wagtail.admin.ui.tables import BooleanColumn, Column

from cms.backoffice.display import link, link_to_record
from cms.backoffice.fields import DatePickerField
from cms.backoffice.filters import CHECKBOXES
from cms.backoffice.search import Number
from cms.backoffice.transitions import TransitionView
from cms.backoffice.uploaded_documents import DocumentField
from cms.backoffice.views.inspection import Notice, RecordInspectView, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import euros, french_date
from training.charter.backoffice import payments
from training.charter.backoffice.funder_kind import FunderForm, RequestKindChangeView, ReviewKindChangeView
from training.charter.backoffice.signed_documents import SignatureScanView, scan_link
from training.charter.ledger import SignedLine, get_signed_lines
from training.charter.models import CharterText, Funder, FundingLine
from training.charter.services import funders as services


class SignTextForm(forms.Form):
    signed_on = DatePickerField("Signée le", initial=today)
    signatory = forms.CharField(label="Signataire", max_length=150)
    capacity = forms.CharField(
        label="En qualité de", max_length=150, help_text="Exemple : « directrice générale »."
    )
    scan = DocumentField(label="Exemplaire signé", required=False, help_text="PDF ou image.")


class SignTextView(TransitionView):
    slug = "signature"
    label = "Enregistrer sa signature de la charte"
    icon = "check"
    form_class = SignTextForm
    success_message = "la signature est enregistrée."

    @classmethod
    def is_possible(cls, funder):
        return not getattr(funder, "signed", False)

    @classmethod
    def is_next_step(cls, funder: Funder) -> bool:
        return funder.must_sign

    def get_consequences(self):
        text = CharterText.objects.in_force()
        if text is None:
            return ["Aucun texte de la charte n’a encore été adopté."]
        return [
            f"Il s’agit de la version {text.version} de la charte, adoptée le "
            f"{french_date(text.adopted_on)}.",
        ]

    def perform(self, data):
        text = CharterText.objects.in_force()
        services.sign_text(funder=self.object, text=text, user=self.request.user, **data)
        return self.object


class FunderInspectView(RecordInspectView):
    def get_summary(self):
        return self.object.get_kind_display()

    def get_notices(self):
        notices = []
        if self.object.must_sign and not self.object.signed:
            message = (
                "Ce financeur n’a pas signé la charte en vigueur : un dossier qui le cite ne peut pas "
                "être envoyé à la signature."
            )
            notices.append(Notice(message))
        if self.object.requested_kind:
            requested_kind = self.object.get_requested_kind_display()
            notices.append(
                Notice(f"Nouvelle nature demandée : {requested_kind}. Un collègue doit la confirmer.")
            )
        return notices

    def get_sections(self):
        signed_lines = get_signed_lines(funder=self.object)
        return [
            *super().get_sections(),
            self.signatures(),
            self.get_funding_listing(signed_lines),
            *payments.build_invoices_sections(signed_lines.values(), self.request.user),
        ]

    def signatures(self) -> TableSection:
        rows = [
            [
                f"Version {signature.text.version}",
                french_date(signature.signed_on),
                f"{signature.signatory}, {signature.capacity}",
                scan_link(signature),
            ]
            for signature in self.object.signatures.select_related("text")
        ]
        headings = ["Charte", "Signée le", "Signataire", "Exemplaire"]
        return TableSection("Signatures de la charte", headings, rows, "Aucune.")

    def get_funding_listing(self, signed_lines: dict[str, SignedLine]) -> TableSection:
        """List the latest version of each of the funder's funding lines."""
        lines = FundingLine.objects.filter(funder=self.object).select_related("charter__course")
        latest = {}
        for line in lines.order_by("charter__version"):
            latest[line.origin_id or line.pk] = line
        rows = [
            [
                link_to_record(line.charter, line.charter.course.title),
                str(line.charter.year),
                line.purpose,
                euros(line.amount),
                payments.describe_payment(line, signed_lines.get(line.reference)),
                self.link_to_invoicing(line, signed_lines.get(line.reference)),
            ]
            for line in sorted(latest.values(), key=lambda line: (-line.charter.year, line.pk))
        ]
        return TableSection(
            "Financements",
            ["Formation", "Année", "Objet", "Montant", "Statut", "Actions"],
            rows,
            "Aucun financement.",
        )

    def link_to_invoicing(self, line: FundingLine, signed: SignedLine | None) -> str:
        if not payments.can_invoice(line, signed, self.request.user):
            return ""
        return link("Facturer", reverse("fundingcharter:invoice", args=[line.pk]))


class FunderFilterSet(WagtailFilterSet):
    kind = django_filters.MultipleChoiceFilter(label="Nature", choices=Funder.Kind, widget=CHECKBOXES)


class FunderViewSet(RecordViewSet):
    model = Funder
    icon = "group"
    add_label = "Ajouter un financeur"
    inspect_view_class = FunderInspectView
    filterset_class = FunderFilterSet
    search_fields = ("search_text",)
    search_numbers = (Number.stored_in("siren"),)
    ordering = ("search_text", "pk")
    transitions = (SignTextView, ReviewKindChangeView, RequestKindChangeView)
    extra_views = (("exemplaire/<int:pk>/", SignatureScanView, "scan"),)
    edit_handler = ObjectList(
        [
            FieldPanel("name"),
            FieldRowPanel([FieldPanel("kind"), FieldPanel("siren")]),
            FieldPanel("address"),
            MultiFieldPanel([FieldPanel("products"), FieldPanel("notes")], heading="Informations internes"),
        ],
        base_form_class=FunderForm,
    )
    list_display = [
        "name",
        Column("get_kind_display", label="Nature", sort_key="kind"),
        BooleanColumn("signed", label="A signé la charte"),
    ]
    export = [
        ("Raison sociale", "name"),
        ("Nature", "get_kind_display"),
        ("N° SIREN", "siren"),
        ("A signé la charte", "signed"),
    ]
    sections = [("Financeur", ["name", "kind", "siren", "address", "products", "notes"])]

    def get_queryset(self, request):
        return Funder.objects.with_signature(CharterText.objects.in_force())


funders = FunderViewSet()
