"""Blocks for downloadable documents and for videos."""

from wagtail import blocks

from cms.core.upload_limits import MAX_VIDEO_BYTES, format_limit
from cms.site.pages.blocks.documents import OpenDocumentChooserBlock
from cms.site.pages.blocks.groups import MEDIA_BLOCK_GROUP
from cms.site.pages.blocks.links import make_block_error
from cms.site.pages.blocks.pictures import SiteImageBlock
from cms.site.pages.restrictions.public_documents import get_document_if_unrestricted

VIDEO_MIME_TYPES = {"mp4": "video/mp4", "webm": "video/webm"}


class DocumentsBlock(blocks.StructBlock):
    """A list of documents to download."""

    title = blocks.CharBlock(label="titre", required=False, max_length=120)
    documents = blocks.ListBlock(OpenDocumentChooserBlock(), label="documents", min_num=1, max_num=20)

    class Meta:
        label = "Documents à télécharger"
        icon = "doc-full"
        group = MEDIA_BLOCK_GROUP
        template = "cms/site/pages/blocks/documents.html"
        description = "Un ou plusieurs documents, avec leur format et leur taille."
        preview_template = "cms/site/pages/blocks/previews/documents.html"


class VideoBlock(blocks.StructBlock):
    """A self-hosted video with its transcript, or a link to an external video. It never embeds an iframe."""

    title = blocks.CharBlock(label="titre", max_length=120)
    film = OpenDocumentChooserBlock(
        label="fichier",
        required=False,
        help_text=f"Un document du site, en MP4 ou en WebM, de {format_limit(MAX_VIDEO_BYTES)} au plus "
        "(une vingtaine de minutes à 2 Mbit/s) ; s’il est plus long, donnez son adresse sur un autre site.",
    )
    captions = OpenDocumentChooserBlock(
        label="sous-titres", required=False, help_text="Un document du site, en WebVTT (.vtt)."
    )
    url = blocks.URLBlock(label="ou adresse de la vidéo sur un autre site", required=False)
    poster = SiteImageBlock(label="image", required=False)
    transcript = blocks.RichTextBlock(
        label="transcription",
        required=False,
        features=["bold", "italic", "ul"],
        help_text="Le texte de tout ce qui est dit et montré, pour les personnes qui ne peuvent pas "
        "voir ou entendre la vidéo.",
    )

    class Meta:
        label = "Vidéo"
        icon = "media"
        group = MEDIA_BLOCK_GROUP
        template = "cms/site/pages/blocks/video.html"
        description = "Une vidéo hébergée sur ce site, avec sa transcription, ou un lien vers un autre site."
        preview_template = "cms/site/pages/blocks/previews/video.html"

    def clean(self, value):
        value = super().clean(value)
        if bool(value["film"]) == bool(value["url"]):
            raise make_block_error(film="Indiquez soit un fichier du site, soit une adresse.")
        if value["film"] and value["film"].file_extension not in VIDEO_MIME_TYPES:
            raise make_block_error(film="Ce document n’est pas une vidéo MP4 ou WebM.")
        if value["captions"] and value["captions"].file_extension != "vtt":
            raise make_block_error(captions="Les sous-titres doivent être un fichier WebVTT (.vtt).")
        if value["film"] and not value["transcript"].source.strip():
            raise make_block_error(
                transcript="Ajoutez la transcription pour rendre la vidéo accessible à tous."
            )
        return value

    def get_context(self, value, parent_context=None):
        film = get_document_if_unrestricted(value.get("film"))
        mime_type = VIDEO_MIME_TYPES.get(film.file_extension, "") if film else ""
        return super().get_context(value, parent_context) | {"film": film, "kind": mime_type}
