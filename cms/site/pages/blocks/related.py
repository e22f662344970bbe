"""A block of links to related pages of the site."""

from wagtail import blocks

from cms.site.pages.blocks.groups import LINKS_BLOCK_GROUP
from cms.site.pages.navigation import get_public_page_ids


class OpenPageChooserBlock(blocks.PageChooserBlock):
    """A page chooser that sets `is_open` (live and unrestricted) on all chosen pages with one query."""

    def bulk_to_python(self, values):
        pages = super().bulk_to_python(values)
        public_ids = get_public_page_ids(page for page in pages if page)
        for page in pages:
            if page:
                page.is_open = page.pk in public_ids
        return pages


class RelatedPagesBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="titre", max_length=120, default="À lire aussi")
    pages = blocks.ListBlock(OpenPageChooserBlock(), label="pages", min_num=1, max_num=6)

    class Meta:
        label = "Pages liées"
        icon = "copy"
        group = LINKS_BLOCK_GROUP
        template = "blocks/related.html"
        description = "Des cartes vers d’autres pages du site, avec leur titre et leur description."
        preview_template = "blocks/previews/related.html"

    def get_context(self, value, parent_context=None):
        """Build the context, silently omitting pages that are unpublished or restricted."""
        pages = [page for page in value["pages"] if page]
        if not all(hasattr(page, "is_open") for page in pages):  # This is a preview of unsaved changes.
            public_ids = get_public_page_ids(pages)
            pages = [page for page in pages if page.pk in public_ids]
        else:
            pages = [page for page in pages if page.is_open]
        return super().get_context(value, parent_context) | {"pages": pages}
