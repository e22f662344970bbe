"""The dossier page, which gathers the network's pages and documents on one subject in order of use."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django.db import models
from django.http import HttpRequest
from wagtail.documents.models import AbstractDocument
from wagtail.models import Page
from wagtail.rich_text import RichText
from wagtail.search import index

from cms.site.pages.fields import BodyField
from cms.site.pages.models import ThemedPage
from cms.site.pages.restrictions.public_documents import get_unrestricted_documents
from knowledge import search_kinds
from knowledge.blocks import CONTACT_BLOCKS, DOSSIER_BLOCKS
from knowledge.guidelines.linked_pages import get_public_linked_pages


@dataclass(frozen=True)
class DossierPart:
    title: str
    text: RichText
    pages: list[Page]
    documents: list[AbstractDocument]


class DossierPage(ThemedPage):
    introduction = models.TextField("chapeau", blank=True, max_length=400)
    sections = BodyField(DOSSIER_BLOCKS, verbose_name="rubriques", blank=True)
    contacts = BodyField(CONTACT_BLOCKS, verbose_name="contacts", blank=True)
    contacts_title = models.CharField("titre des contacts", max_length=120, default="À qui s’adresser")

    search_kind = search_kinds.DOSSIER_SEARCH_KIND
    searched_fields = ("introduction", "sections", "contacts_title", "contacts")
    template = "knowledge/library/dossier_page.html"
    page_description = "Des pages et des documents déjà publiés, réunis autour d’un sujet."
    api_fields = ["introduction", "sections", "contacts_title", "contacts"]
    parent_page_types = ["pages.HomePage", "pages.StandardPage"]
    subpage_types = []
    content_panels = [*ThemedPage.content_panels, "introduction", "sections", "contacts_title", "contacts"]
    search_fields = [
        *ThemedPage.search_fields,
        index.SearchField("introduction"),
        index.SearchField("sections"),
    ]

    class Meta:
        verbose_name = "dossier thématique"
        verbose_name_plural = "dossiers thématiques"

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        return super().get_context(request, *args, **kwargs) | {"parts": self.parts()}

    def parts(self) -> list[DossierPart]:
        """Return the non-empty sections, with only their public pages and documents.

        The raw StreamField data is read so that pages and documents are each loaded once for all sections.
        """
        sections = [block["value"] for block in self.sections.raw_data]
        visible_pages = get_public_linked_pages(_get_chosen_ids(sections, "pages"))
        all_document_ids = _get_chosen_ids(sections, "documents")
        visible_documents = get_unrestricted_documents().in_bulk(all_document_ids) if all_document_ids else {}
        parts = []
        for section in sections:
            text = section["text"] or ""
            page_ids = _get_chosen_ids([section], "pages")
            pages = [visible_pages[pk] for pk in page_ids if pk in visible_pages]
            document_ids = _get_chosen_ids([section], "documents")
            documents = [visible_documents[pk] for pk in document_ids if pk in visible_documents]
            if text or pages or documents:
                parts.append(DossierPart(section["title"], RichText(text), pages, documents))
        return parts


def _get_chosen_ids(sections: Iterable[dict], block_name: str) -> list[int]:
    """Return the IDs chosen in the named list block of each section, in order."""
    return [item["value"] for section in sections for item in section[block_name] if item["value"]]
