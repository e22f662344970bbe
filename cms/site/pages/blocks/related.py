"""A block of links to related pages of the site."""

from django.db.models import Q
from wagtail import blocks
from wagtail.models import Page

from cms.site.pages.blocks.chosen_objects import load_chosen
from cms.site.pages.blocks.groups import LINKS_BLOCK_GROUP
from cms.site.pages.layout.navigation import filter_public_pages, get_public_page_ids


class OpenPageChooserBlock(blocks.PageChooserBlock):
    """A page chooser that loads all chosen pages and their `is_open` (live and unrestricted) in one query."""

    def bulk_to_python(self, values):
        return load_chosen("page", values, _load_pages)


def _load_pages(ids: set[int]) -> dict[int, Page]:
    chosen = Page.objects.filter(pk__in=ids).order_by()
    return chosen.annotate(is_open=Q(pk__in=filter_public_pages(chosen).values("pk"))).in_bulk()


def is_page_public(page: Page) -> bool:
    """Return whether a chosen page is public. Only a preview of unsaved changes needs a query."""
    return page.is_open if hasattr(page, "is_open") else bool(get_public_page_ids([page]))


class RelatedPagesBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="titre", max_length=120, default="À lire aussi")
    pages = blocks.ListBlock(OpenPageChooserBlock(), label="pages", min_num=1, max_num=6)

    class Meta:
        label = "Pages liées"
        icon = "copy"
        group = LINKS_BLOCK_GROUP
        template = "cms/site/pages/blocks/related.html"
        description = "Des cartes vers d’autres pages du site, avec leur titre et leur description."
        preview_template = "cms/site/pages/blocks/previews/related.html"

    def get_context(self, value, parent_context=None):
        """Build the context, silently omitting pages that are unpublished or restricted."""
        pages = [page for page in value["pages"] if page and is_page_public(page)]
        return super().get_context(value, parent_context) | {"pages": pages}
