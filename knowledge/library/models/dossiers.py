"""The dossier page, which gathers the network's pages and documents on one subject in order of use."""

from collections.abc import Iterable

from django.db import models
from wagtail.rich_text import RichText
from wagtail.search import index

from cms.site.pages.fields import BodyField
from cms.site.pages.models import ThemedPage
from cms.site.pages.restrictions.public_documents import get_unrestricted_documents
from knowledge import search_kinds
from knowledge.blocks import CONTACT_BLOCKS, DOSSIER_BLOCKS
from knowledge.guidelines.linked_pages import get_public_linked_pages


class DossierPage(ThemedPage):
    introduction = models.TextField("chapeau", blank=True, max_length=400)
    sections = BodyField(DOSSIER_BLOCKS, verbose_name="rubriques", blank=True)
    contacts = BodyField(CONTACT_BLOCKS, verbose_name="contacts", blank=True)
    contacts_title = models.CharField("titre des contacts", max_length=120, default="À qui s’adresser")

    search_kind = search_kinds.DOSSIER_SEARCH_KIND
    searched_fields = ("introduction", "sections", "contacts_title", "contacts")
    template = "knowledge/library/dossier_page.html"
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

    def get_context(self, request, *args, **kwargs):
        return super().get_context(request, *args, **kwargs) | {"parts": self.parts()}

    def parts(self) -> list[dict]:
        """Return the non-empty sections, with only their public pages and documents.

        The raw StreamField data is read so that pages and documents are each loaded once for all sections.
        """
        sections = [block["value"] for block in self.sections.raw_data]
        pages, documents = (_get_chosen_ids(sections, name) for name in ("pages", "documents"))
        visible_pages = get_public_linked_pages(pages)
        visible_documents = get_unrestricted_documents().in_bulk(documents) if documents else {}
        parts = [
            {
                "title": section["title"],
                "text": RichText(section["text"] or ""),
                "pages": [
                    visible_pages[pk] for pk in _get_chosen_ids([section], "pages") if pk in visible_pages
                ],
                "documents": [
                    visible_documents[pk]
                    for pk in _get_chosen_ids([section], "documents")
                    if pk in visible_documents
                ],
            }
            for section in sections
        ]
        return [part for part in parts if part["text"].source or part["pages"] or part["documents"]]


def _get_chosen_ids(sections: Iterable[dict], block_name: str) -> list[int]:
    """Return the IDs chosen in the named list block of each section, in order."""
    return [item["value"] for section in sections for item in section[block_name] if item["value"]]
