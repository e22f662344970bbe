"""The page of a cancer site, and the section that lists these pages."""

from functools import partial
from typing import Any

from django.db import models
from django.db.models import Q
from django.http import HttpRequest
from django.utils import timezone
from wagtail.admin.panels import MultiFieldPanel
from wagtail.models import Page
from wagtail.url_routing import RouteResult

from association.organisations.models import TumourSite
from care.cancer_sites import get_care_offer
from care.facilities.rules import Organ
from cms.site.pages.fields import BodyField, optional_foreign_key
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.models import IntroducedPage, Theme
from cms.site.pages.sections.site_sections import get_section_page
from cms.site.pages.serving.page_lookup import record_walked_page
from knowledge import search_kinds
from knowledge.cancers.tumour_names import get_tumour_names
from knowledge.drugs.models.drug_index import DrugIndexPage
from knowledge.drugs.models.drugs import Drug
from knowledge.guidelines.guideline_search import is_withdrawn

#: The pages of the national cancer institute (INCa) for patients, as {label: end of URL} by slug of theme.
#: They are those of an organ, whose URL changes less often than that of a chapter or a booklet.
PATIENT_GUIDES = {
    "senologie": {"Sein": "sein"},
    "urologie": {"Prostate": "prostate", "Rein": "rein", "Vessie": "vessie", "Testicule": "testicule"},
    "thorax": {"Poumon": "poumon"},
    "digestif": {
        "Côlon": "colon", "Rectum": "rectum", "Estomac": "estomac", "Foie": "foie", "Pancréas": "pancreas",
    },
    "gynecologie": {"Col de l’utérus": "col-de-l-uterus", "Endomètre": "endometre", "Ovaire": "ovaire"},
    "hematologie": {
        "Leucémie lymphoïde chronique": "leucemie-lymphoide-chronique",
        "Lymphome hodgkinien": "lymphome-hodgkinien",
        "Lymphome non hodgkinien": "lymphome-non-hodgkinien",
        "Myélome multiple": "myelome-multiple",
    },
    "dermatologie": {"Mélanome": "melanome-de-la-peau"},
    "orl-cmf": {"Cancers ORL": "oto-rhino-laryngee-orl"},
    "thyroide": {"Thyroïde": "thyroide"},
    "neurologie": {"Tumeurs du cerveau": "tumeurs-du-cerveau"},
}  # fmt: skip


class CancerIndexPage(IntroducedPage):
    template = "knowledge/cancers/cancer_index_page.html"
    search_keywords = "types de cancer, localisations, organes, liste"
    max_count = 1
    subpage_types = ["knowledge.CancerPage"]
    add_label = "Ajouter un cancer"

    class Meta:
        verbose_name = "rubrique des cancers"

    def route(self, request: HttpRequest, path_components: list[str]) -> RouteResult:
        """Route to a cancer's page, loading it with its theme and its tumour site in one query."""
        if len(path_components) == 1:
            pages = CancerPage.objects.child_of(self).select_related("localisation", "tumour_site")
            if page := pages.filter(slug=path_components[0]).first():
                record_walked_page(request, self)
                return page.route(request, [])
        return super().route(request, path_components)

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        cancers = filter_public_pages(CancerPage.objects.child_of(self)).defer_streamfields().order_by("path")
        return super().get_context(request, *args, **kwargs) | {"cancers": cancers}


class CancerPage(IntroducedPage):
    localisation = optional_foreign_key(
        Theme,
        "localisation",
        limit_choices_to={"kind": Theme.Kind.LOCALISATION},
        help_text="Pour les référentiels, les fiches médicament et les formations.",
    )
    tumour_site = optional_foreign_key(
        TumourSite,
        "localisation dans les annuaires",
        help_text="Pour les RCP, les essais et les associations.",
    )
    organ = models.CharField(
        "organe opéré",
        max_length=20,
        choices=Organ,
        blank=True,
        help_text="Pour les établissements. Laissez vide si cette chirurgie n’a pas d’autorisation propre.",
    )
    body = BodyField(verbose_name="texte", blank=True)

    template = "knowledge/cancers/cancer_page.html"
    api_fields = ["introduction", "body"]
    parent_page_types = ["knowledge.CancerIndexPage"]
    subpage_types = []
    search_kind = search_kinds.CANCER_SEARCH_KIND
    content_panels = [
        *IntroducedPage.content_panels,
        MultiFieldPanel(
            ["localisation", "tumour_site", "organ"], heading="Contenus affichés automatiquement"
        ),
        "body",
    ]

    class Meta:
        verbose_name = "page d’un cancer"
        verbose_name_plural = "pages des cancers"

    def get_search_keywords(self) -> list[str]:
        """Add the official names of the tumours and organs of the page's cancer site."""
        names = get_tumour_names()
        by_site = names.get(self.tumour_site.code) if self.tumour_site else None
        by_theme = names.get(self.localisation.slug) if self.localisation else None
        return [*super().get_search_keywords(), "cancer, tumeur", *(by_site or by_theme or ())]

    def search_themes(self) -> tuple[int, ...]:
        return (self.localisation_id,) if self.localisation_id else ()

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        pages = self.get_related_pages()
        sheets = [page.drugsheetpage for page in pages if hasattr(page, "drugsheetpage")]
        guidelines = [page.guidelinepage for page in pages if hasattr(page, "guidelinepage")]
        for guideline in guidelines:
            guideline.public_status = guideline.lifecycle.public_status_on(timezone.localdate())
        in_force = [page for page in guidelines if page.public_status and not is_withdrawn(page)]
        sheets.sort(key=lambda sheet: (sheet.drug.search_text, sheet.variant))
        has_own_guides = "cancer.fr/" in str(list(self.body.raw_data))
        return super().get_context(request, *args, **kwargs) | {
            "guidelines": in_force,
            "sheets": sheets,
            # The template calls it after the menu, which has then loaded the sections.
            "drug_index": partial(get_section_page, request, DrugIndexPage),
            "guides": PATIENT_GUIDES.get(self.localisation.slug, {}) if self.localisation else {},
            "has_own_guides": has_own_guides,
            "has_patient_reading": bool(sheets) or not has_own_guides,
            "offer": get_care_offer(self.tumour_site, self.organ),
        }

    def get_related_pages(self) -> list[Page]:
        """Return the public guidelines and drug sheets about this cancer, in one query."""
        if not self.localisation_id:
            return []
        drugs = Drug.objects.filter(localisations=self.localisation_id)
        pages = Page.objects.filter(
            Q(guidelinepage__localisation=self.localisation_id) | Q(drugsheetpage__drug__in=drugs)
        ).select_related(
            "guidelinepage__lifecycle__current_version", "guidelinepage__localisation", "drugsheetpage__drug"
        )
        return list(filter_public_pages(pages).order_by("title"))
