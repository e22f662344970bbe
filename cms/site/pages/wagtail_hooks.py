"""Registration of the site's back-office screens and Wagtail hooks."""

from functools import lru_cache

from django.http import Http404, HttpRequest
from django.urls import path
from wagtail import hooks
from wagtail.documents.models import Document
from wagtail.images.image_operations import FormatOperation, WidthHeightOperation

from cms.site.pages import backoffice as backoffice
from cms.site.pages.backoffice import news_categories, site_sections_viewset, themes
from cms.site.pages.editing import bulk_publishing as bulk_publishing
from cms.site.pages.editing import copying as copying  # Importing these registers their hooks.
from cms.site.pages.editing import page_editor as page_editor
from cms.site.pages.editing.draft_links import ShareDraftView
from cms.site.pages.editing.listings import PageTreeView, event_listing, news_listing
from cms.site.pages.email_settings import EmailOpeningsView
from cms.site.pages.files.access import is_hidden_from
from cms.site.pages.files.backoffice import public_links
from cms.site.pages.images.framing import FrameOperation
from cms.site.pages.public_forms.form_totals import download_attachment
from cms.site.pages.restrictions import inherited_restrictions as inherited_restrictions


@hooks.register("register_admin_urls")
def register_urls():
    return [
        path("pages-du-site/", PageTreeView.as_view(), name="site_pages"),
        path("textes-des-e-mails/", EmailOpeningsView.as_view(), name="email_openings"),
        path("pages/<int:page_id>/partager/", ShareDraftView.as_view(), name="share_draft"),
        path("forms/fichiers/<int:pk>/", download_attachment, name="form_attachment"),
    ]


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [news_listing, event_listing, site_sections_viewset, themes, news_categories, public_links]


@hooks.register("before_serve_document")
def hide_unpublished_document(document: Document, request: HttpRequest) -> None:
    """Answer as if a document did not exist, unless the request may read it."""
    if is_hidden_from(request, document):
        raise Http404


#: Wagtail parses a filter spec again for each picture shown, by introspection. An operation never changes.
IMAGE_OPERATIONS = {
    "format": lru_cache(FormatOperation),
    "frame": lru_cache(FrameOperation),
    "width": lru_cache(WidthHeightOperation),
}
hooks.register("register_image_operations", IMAGE_OPERATIONS.items, order=1)
