"""Drug sheets: for each drug, one page for patients and one for professionals."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING, Any, ClassVar, Self

from bs4 import BeautifulSoup
from django.core.exceptions import ValidationError
from django.db import models
from django.http import Http404, HttpRequest, HttpResponse
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.functional import cached_property
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel
from wagtail.blocks import StreamValue
from wagtail.contrib.routable_page.models import path
from wagtail.models import Page, PageManager
from wagtail.query import PageQuerySet
from wagtail.search import index

from cms.backoffice.private_files import generated_file_response
from cms.documents import pdf as pdf_files
from cms.documents.html_parts import html_to_parts
from cms.security.rate_limits import get_ip_key, is_rate_limited, too_many_requests
from cms.site.pages.fields import BodyField, optional_foreign_key
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.models import ThemedPage
from cms.site.pages.restrictions.public_documents import get_unrestricted_documents, in_restricted_collection
from knowledge import api_fields, search_kinds
from knowledge.blocks import CONTACT_BLOCKS, DRUG_SHEET_BLOCK_COUNTS, DRUG_SHEET_BLOCKS, GUIDELINE_BLOCKS
from knowledge.changes.models import MAX_SUMMARY_LENGTH, ChangeNote
from knowledge.changes.pages import ChangesPageMixin
from knowledge.changes.texts import TextSection
from knowledge.drugs.forms import (
    PUBLICATION_CHECK_FIELDS,
    DrugSheetForm,
    RequiredToPublishPanel,
    get_publication_errors,
)
from knowledge.drugs.models.drugs import Drug
from knowledge.drugs.publication import (
    build_sheet_note,
    get_change_errors,
    get_published_sheet,
    get_text_sections,
)
from knowledge.empty_blocks import drop_empty_blocks, get_filled_blocks
from knowledge.following.recipients import FollowersPanel, describe_mailing
from knowledge.guidelines.linked_pages import get_public_linked_pages
from knowledge.guidelines.rules import is_overdue

if TYPE_CHECKING:
    from wagtail.documents.models import AbstractDocument


class DrugSheetQuerySet(PageQuerySet):
    def live_or_scheduled(self, drug: Drug, variant: str) -> Self:
        """Select the live or scheduled sheets of a drug for an audience."""
        return self.filter(drug=drug, variant=variant).filter(
            models.Q(live=True) | models.Q(_revisions__approved_go_live_at__isnull=False)
        )

    def with_file(self) -> Self:
        """Load the drug and the PDF in the same query, and annotate `pdf_reserved` (restricted access)."""
        return self.select_related("drug", "pdf").annotate(
            pdf_reserved=in_restricted_collection("pdf__collection__path")
        )

    def for_listing(self) -> Self:
        """Select the sheets that anyone may read, with their drug and their PDF."""
        return filter_public_pages(self).filter(drug__isnull=False).with_file()

    def get_by_slug_with_counterpart(
        self: DrugSheetQuerySet[DrugSheetPage], slug: str
    ) -> DrugSheetPage | None:
        """Return the sheet with this slug, and load its `other` sheet in the same query."""
        same_slug = self.filter(slug=slug)
        public_sheet = filter_public_pages(DrugSheetPage.objects.filter(pk=models.OuterRef("pk")))
        same_drug = self.filter(models.Q(slug=slug) | models.Q(drug__in=same_slug.order_by().values("drug")))
        rows = list(same_drug.with_file().annotate(is_open=models.Exists(public_sheet)))
        sheet = next((row for row in rows if row.slug == slug), None)
        if sheet:
            others = (row for row in rows if row.variant != sheet.variant and row.is_open)
            sheet.other_variant = next(others, None)
        return sheet


class DrugSheetPage(ChangesPageMixin, ThemedPage):
    class Variant(models.TextChoices):
        PATIENTS = "patients", "Fiche patients"
        PROFESSIONALS = "professionals", "Fiche professionnels"

    # The drug is only empty in a copied sheet, because two sheets for the same drug and audience cannot both
    # be published.
    drug = models.ForeignKey(
        Drug, models.PROTECT, null=True, blank=True, related_name="sheets", verbose_name="médicament"
    )
    variant = models.CharField("public de la fiche", max_length=20, choices=Variant.choices)
    version = models.CharField("version", max_length=20, blank=True)
    validated_on = models.DateField("validée le", null=True, blank=True)
    validator = models.CharField(
        "validée par", max_length=160, blank=True, help_text="Un groupe ou une instance."
    )
    issued_on = models.DateField(
        "première publication",
        null=True,
        blank=True,
        help_text="À remplir si la fiche a d’abord été publiée ailleurs. Par défaut, sa date de "
        "publication sur ce site.",
    )
    summary = models.TextField("résumé", max_length=300, blank=True)
    sections = BodyField(
        DRUG_SHEET_BLOCKS, block_counts=DRUG_SHEET_BLOCK_COUNTS, verbose_name="rubriques", blank=True
    )
    contacts = BodyField(CONTACT_BLOCKS, verbose_name="contacts en cas de toxicité", blank=True)
    guidelines = BodyField(GUIDELINE_BLOCKS, verbose_name="référentiels liés", blank=True)
    pdf = optional_foreign_key("wagtaildocs.Document", "fiche à télécharger", help_text="Le fichier PDF.")
    # These three fields describe a draft. They are emptied once it is published (drugs/publication.py).
    change_sentence = models.CharField(
        "ce qui change",
        max_length=MAX_SUMMARY_LENGTH,
        blank=True,
        help_text="Une phrase pour les lecteurs, affichée sur le site avec les passages modifiés.",
    )
    is_minor_correction = models.BooleanField(
        "simple correction d’une coquille",
        default=False,
        help_text="Elle est signalée sur le site avec sa date, sans nouvelle version et sans e-mail.",
    )
    keeps_former_values = models.BooleanField(
        "les valeurs qui n’ont changé que dans un passage sont voulues", default=False
    )

    objects: ClassVar = PageManager.from_queryset(DrugSheetQuerySet)()

    #: Whether access to the PDF is restricted. `with_file` and `prefetch_for_api` set it.
    pdf_reserved: bool
    #: During a publication, the sheet as readers saw it until then.
    replaced_sheet: DrugSheetPage | None = None

    search_kind = search_kinds.DRUG_SHEETS
    searched_fields = ("summary", "sections", "contacts", "validator")
    base_form_class = DrugSheetForm
    exclude_fields_in_copy = ["drug", "change_sentence", "is_minor_correction", "keeps_former_values"]
    may_have_alias = False  # An alias would be a second sheet of the drug for the same audience.
    template = "knowledge/drugs/drug_sheet_page.html"
    api_fields = [
        *api_fields.DRUG_SHEET_API_FIELDS,
        "variant",
        "version",
        "validated_on",
        "validator",
        "issued_on",
        "summary",
        "sections",
        "contacts",
        "guidelines",
    ]
    api_related = ("drug",)
    parent_page_types = ["knowledge.DrugIndexPage"]
    subpage_types = []
    content_panels = [
        *ThemedPage.content_panels,
        FieldRowPanel(
            [
                RequiredToPublishPanel("drug", required_on_save=True),
                FieldPanel("variant", required_on_save=True),
            ]
        ),
        "summary",
        MultiFieldPanel(
            ["change_sentence", "is_minor_correction", "keeps_former_values"],
            heading="Modification de la fiche publiée",
            help_text="Avant de publier, choisissez « Ce qui a changé » dans l’aperçu : il montre ce que "
            "verront les lecteurs.",
        ),
        MultiFieldPanel(
            [
                FieldRowPanel(["version", RequiredToPublishPanel("validated_on")]),
                FieldRowPanel([RequiredToPublishPanel("validator"), "issued_on"]),
                RequiredToPublishPanel("review_due", heading="À réviser avant le"),
            ],
            heading="Validation",
        ),
        FieldPanel("sections", help_text="Pour publier, écrivez au moins une rubrique, ou joignez un PDF."),
        RequiredToPublishPanel(
            "contacts", help_text="Pour publier, indiquez au moins un service, avec son numéro de téléphone."
        ),
        "guidelines",
        FieldPanel(
            "pdf",
            heading="Fichier PDF",
            help_text="Seulement pour une fiche sans rubriques. Sinon, le PDF est fabriqué à partir de la "
            "page, et ce fichier est signalé comme une copie qui peut être plus ancienne.",
        ),
        FollowersPanel(heading="Suivi par e-mail"),
    ]
    promote_panels = [
        MultiFieldPanel(["audience", "owner"], heading="Public et suivi"),
        *ThemedPage.promote_panels[1:],
    ]
    search_fields = [
        *ThemedPage.search_fields,
        index.SearchField("drug_names", boost=4),
        index.AutocompleteField("drug_names"),
        index.SearchField("summary"),
        index.SearchField("sections"),
    ]

    class Meta:
        verbose_name = "fiche médicament"
        verbose_name_plural = "fiches médicament"

    @classmethod
    def prefetch_for_api(cls, pages: Sequence[Self]) -> None:
        """Load the public PDFs of all the pages in one query."""
        super().prefetch_for_api(pages)
        files = get_unrestricted_documents().in_bulk({page.pdf_id for page in pages if page.pdf_id})
        for page in pages:
            page.pdf_reserved = page.pdf_id not in files
            if not page.pdf_reserved:
                page.pdf = files[page.pdf_id]

    def search_text(self) -> str:
        """Return the text to index: the names and the route of the drug, then the text of the sheet."""
        drug = self.drug
        about = f"{drug.name}, {drug.brand_names}\n{drug.get_route_display()}\n" if drug else ""
        return about + super().search_text()

    def get_search_keywords(self) -> list[str]:
        """Add the brands and the class of the drug, and the subheadings that name its side effects."""
        keywords = [*super().get_search_keywords(), "médicament"]
        if self.drug:
            keywords += [self.drug.brand_names, self.drug.drug_class]
        if section := self.sections.first_block_by_name("side_effects"):
            headings = BeautifulSoup(section.value.source, "html.parser").find_all(["h3", "h4"])
            keywords += ["effets indésirables", *(heading.get_text() for heading in headings)]
        return keywords

    @property
    def search_date(self) -> date | None:
        return self.validated_on

    @property
    def search_audience(self) -> str:
        return self.variant

    @property
    def search_notice(self) -> str:
        return "À réviser" if self.is_overdue else ""

    def search_themes(self) -> tuple[int, ...]:
        """Return the ids of the sheet's themes and of the cancer sites that its drug treats."""
        treated = self.drug.localisations.values_list("pk", flat=True) if self.drug else ()
        return (*super().search_themes(), *treated)

    def clean(self) -> None:
        """Refuse a second published sheet of a drug for the same audience."""
        super().clean()
        if self.live and self.has_published_duplicate():
            raise ValidationError({"variant": "Une fiche de ce médicament est déjà publiée pour ce public."})

    def get_publication_blockers(self) -> list[str]:
        """Return what prevents publishing the sheet, such as a missing phone number or validation."""
        errors = get_publication_errors({name: getattr(self, name) for name in PUBLICATION_CHECK_FIELDS})
        return [*super().get_publication_blockers(), *errors.values(), *get_change_errors(self).values()]

    def get_text_sections(self) -> list[TextSection]:
        return get_text_sections(self)

    def build_draft_note(self) -> ChangeNote | None:
        return build_sheet_note(get_published_sheet(self), self)

    @property
    def removal_warnings(self) -> list[str]:
        """What the editor reads before unpublishing or deleting the sheet."""
        mailing = describe_mailing(self, "l’annonce de son retrait") if self.live else []
        return [*mailing, *super().removal_warnings]

    def has_published_duplicate(self) -> bool:
        """Return whether another sheet is live for the same drug and audience."""
        same = DrugSheetPage.objects.filter(drug=self.drug_id, variant=self.variant, live=True)
        return bool(self.drug_id) and same.exclude(pk=self.pk).exists()

    def drug_names(self) -> str:
        return f"{self.drug.name} {self.drug.brand_names} {self.drug.drug_class}" if self.drug else ""

    @property
    def filled_sections(self) -> StreamValue:
        return drop_empty_blocks(self.sections)

    @property
    def filled_contacts(self) -> StreamValue:
        return drop_empty_blocks(self.contacts)

    @property
    def is_for_patients(self) -> bool:
        return self.variant == self.Variant.PATIENTS

    @property
    def contacts_heading(self) -> str:
        return "En cas d’effet gênant" if self.is_for_patients else "En cas de toxicité"

    @property
    def is_overdue(self) -> bool:
        """Whether the review date has passed, in which case readers see a warning."""
        return self.review_due is not None and is_overdue(self.review_due, timezone.localdate())

    @property
    def metadata_description(self) -> str:
        return self.search_description or self.summary

    @cached_property
    def other_variant(self) -> DrugSheetPage | None:
        """The public sheet of the same drug for the other audience, if there is one."""
        if not self.drug_id:
            return None
        others = DrugSheetPage.objects.filter(drug=self.drug_id).exclude(variant=self.variant)
        return others.for_listing().first()

    @property
    def public_pdf(self) -> AbstractDocument | None:
        """The PDF, or None if there is none or its access is restricted."""
        if not hasattr(self, "pdf_reserved"):  # A preview has no such annotation.
            return get_unrestricted_documents().filter(pk=self.pdf_id).first() if self.pdf_id else None
        return None if self.pdf_reserved else self.pdf

    @property
    def has_generated_pdf(self) -> bool:
        """Whether readers download a PDF made from the page. If not, the uploaded file is the whole sheet."""
        return not self.pdf_id or any(
            block["type"] != "callout" for block in get_filled_blocks(self.sections)
        )

    @path("a-imprimer/", name="pdf")
    def serve_pdf(self, request: HttpRequest) -> HttpResponse:
        """Serve the published text as a PDF."""
        if not self.has_generated_pdf:
            raise Http404
        if is_rate_limited(request, "guideline_pdf", key=get_ip_key(request)):
            return too_many_requests(request)
        context = {"page": self, "linked": self.linked_guidelines()}
        html = render_to_string("knowledge/drugs/documents/drug_sheet.html", context, request)
        data = {
            "title": self.title,
            "reference": self.get_variant_display(),
            "parts": html_to_parts(html),
            "address": self.full_url,
        }
        content = pdf_files.compile("knowledge/drugs/documents/drug_sheet.typ", data)
        return generated_file_response(content, f"{self.slug}.pdf")

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        pdf = self.public_pdf
        return super().get_context(request, *args, **kwargs) | {
            "pdf": pdf,
            "has_download": self.has_generated_pdf or pdf is not None,
            "other": self.other_variant,
            "localisations": list(self.drug.localisations.all()) if self.drug else [],
            "linked": self.linked_guidelines(),
        }

    def linked_guidelines(self) -> list[Page]:
        """Return the linked pages that are public, in the editor's order."""
        page_ids = [block["value"] for block in self.guidelines.raw_data]
        pages = get_public_linked_pages(page_ids)
        return [pages[page_id] for page_id in page_ids if page_id in pages]
