"""A document chooser block for pages that show only public documents."""

from copy import copy

from wagtail.documents.blocks import DocumentChooserBlock

from cms.site.pages.restrictions.public_documents import in_restricted_collection


class OpenDocumentChooserBlock(DocumentChooserBlock):
    """A document chooser that annotates documents with `is_restricted` (see public_documents.py).

    A restricted document stays in the block's value, so it is shown again if its collection becomes public.
    """

    def bulk_to_python(self, values):
        """Return a separate instance per value, in order, with None if it was deleted, as Wagtail does."""
        documents = self.model_class.objects.annotate(is_restricted=in_restricted_collection()).in_bulk(
            values
        )
        return [copy(documents[pk]) if pk in documents else None for pk in values]
