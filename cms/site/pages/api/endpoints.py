"""The viewsets of Wagtail's API, open to anonymous clients, with rate and size limits."""

from __future__ import annotations

import re
from collections import defaultdict

from django.core.exceptions import ValidationError
from django.db import DataError
from django.db.models import QuerySet, prefetch_related_objects
from django.utils.functional import cached_property
from rest_framework.renderers import JSONRenderer
from rest_framework.throttling import BaseThrottle
from wagtail.api import APIField
from wagtail.api.v2.utils import BadRequestError
from wagtail.api.v2.views import BaseAPIViewSet, PagesAPIViewSet
from wagtail.documents.api.v2.views import DocumentsAPIViewSet
from wagtail.images.api.v2.views import ImagesAPIViewSet
from wagtail.models import Page

from cms.patches.wagtail_internals import replace_query
from cms.security.rate_limits import get_ip_key, is_rate_limited
from cms.site.pages.api.fields import (
    CreditField,
    LicenceField,
    OptionalAttributeField,
    PageURLField,
    RenditionField,
    TagNamesField,
    ThemesField,
    prefetch_api_relations,
    prefetch_theme_names,
)
from cms.site.pages.api.rights import prefetch_rights
from cms.site.pages.files.access import get_listed_files
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.models import BasePage
from cms.site.pages.serving.cacheable import mark_cacheable

#: Nobody needs a higher offset, and the database has to scan every row that it skips.
MAX_OFFSET = 10_000
MAX_QUERY_STRING_LENGTH = 1_000
#: Each word of a search nests the query one level deeper.
MAX_SEARCH_WORDS = 20
#: Each tag of a filter joins two more tables.
MAX_FILTER_TAGS = 5
#: The query parameters that a URL may have and still be stored in the page cache.
CACHEABLE_PARAMETERS = ("limit", "offset", "type", "order", "child_of", "descendant_of", "fields")
WORD_PATTERN = re.compile(r"\w+")
#: These are listed after Wagtail's fields: when two fields have the same name, the last serializer wins.
RIGHTS_FIELDS = [APIField("credit", CreditField()), APIField("licence", LicenceField())]
FILE_FIELDS = [*RIGHTS_FIELDS, APIField("tags", TagNamesField())]


class IPThrottle(BaseThrottle):
    def allow_request(self, request, view):
        return not is_rate_limited(request, "api", key=get_ip_key(request))


class FixedIndentJSONRenderer(JSONRenderer):
    """A JSON renderer that ignores the client's `indent`, because the response is cached for everybody."""

    def get_indent(self, accepted_media_type, renderer_context):
        return renderer_context.get("indent")


class PublicAPIViewSet(BaseAPIViewSet):
    """The base of the three endpoints: no authentication, and a 400 response for any invalid query."""

    authentication_classes = []
    permission_classes = []
    renderer_classes = [FixedIndentJSONRenderer]
    throttle_classes = [IPThrottle]

    def initial(self, request, *args, **kwargs):
        super().initial(request, *args, **kwargs)
        text = "".join(
            [*request.GET.keys(), *(value for values in request.GET.lists() for value in values[1])]
        )
        if len(text) > MAX_QUERY_STRING_LENGTH or "\x00" in text:
            raise BadRequestError("the question is too long, or not text")
        offset = request.GET.get("offset", "0")
        if offset.isdecimal() and (len(offset) > 9 or int(offset) > MAX_OFFSET):
            raise BadRequestError(f"offset cannot be higher than {MAX_OFFSET}")
        if request.GET.get("tags", "").count(",") >= MAX_FILTER_TAGS:
            raise BadRequestError(f"no more than {MAX_FILTER_TAGS} tags")
        if "search" in request.GET:
            # SQLite treats punctuation as full-text query syntax and fails if it is invalid, so keep only
            # words.
            query = request.GET.copy()
            query["search"] = " ".join(WORD_PATTERN.findall(query["search"])[:MAX_SEARCH_WORDS])
            replace_query(request, query)

    def handle_exception(self, exc):
        # Wagtail passes some invalid values on to the database, such as a huge number or a word for a date.
        if isinstance(exc, ValueError | OverflowError | DataError | ValidationError):
            exc = BadRequestError("a value in the question is not of its kind")
        return super().handle_exception(exc)

    def finalize_response(self, request, response, *args, **kwargs):
        return mark_cacheable(
            super().finalize_response(request, response, *args, **kwargs), CACHEABLE_PARAMETERS
        )

    def paginate_queryset(self, queryset):
        objects = list(super().paginate_queryset(queryset))
        prefetch_rights(objects)
        return objects


class PublicPagesViewSet(PublicAPIViewSet, PagesAPIViewSet):
    """The endpoint for the live, unrestricted pages of this site."""

    body_fields = [
        *PagesAPIViewSet.body_fields,
        APIField("audience", OptionalAttributeField()),
        APIField("review_due", OptionalAttributeField()),
        APIField("themes", ThemesField()),
    ]
    meta_fields = [*PagesAPIViewSet.meta_fields, *RIGHTS_FIELDS, APIField("html_url", PageURLField())]
    listing_default_fields = [
        *PagesAPIViewSet.listing_default_fields, "credit", "licence", "audience", "review_due", "themes"
    ]  # fmt: skip

    def get_base_queryset(self):
        return self._public_pages

    @cached_property
    def _public_pages(self) -> QuerySet[Page]:
        """The public pages, cached because each step of a response needs them.

        They are filtered by primary key, because the search backend accepts that filter but not the
        restriction expression.
        """
        return Page.objects.filter(pk__in=filter_public_pages(super().get_base_queryset()).values("pk"))

    def paginate_queryset(self, queryset):
        """Return the requested slice as specific pages, with a fixed number of queries per page type."""
        page_ids = [page.pk for page in PagesAPIViewSet.paginate_queryset(self, queryset)]
        pages = Page.objects.filter(pk__in=page_ids).specific().in_bulk()
        pages_by_type = defaultdict(list)
        for page in pages.values():
            pages_by_type[type(page)].append(page)
        for model, typed_pages in pages_by_type.items():
            if issubclass(model, BasePage):
                model.prefetch_for_api(typed_pages)
        prefetch_theme_names(pages.values())
        related = prefetch_api_relations(list(pages.values())) if "fields" in self.request.GET else []
        prefetch_rights([*pages.values(), *related])
        return [pages[pk] for pk in page_ids if pk in pages]


class PublicFilesViewSet(PublicAPIViewSet):
    """The base of the document and image endpoints, which prefetches tags in one query."""

    def get_queryset(self):
        # The search backend accepts a filter by primary key, but not the conditions behind it.
        return self.model.objects.filter(pk__in=get_listed_files(self.model).values("pk")).order_by("id")

    def paginate_queryset(self, queryset):
        files = list(super().paginate_queryset(queryset))
        prefetch_related_objects(files, "tags")
        return files


class PublicDocumentsViewSet(PublicFilesViewSet, DocumentsAPIViewSet):
    """The endpoint for the documents that the public site shows."""

    meta_fields = [*DocumentsAPIViewSet.meta_fields, *FILE_FIELDS]
    listing_default_fields = [*DocumentsAPIViewSet.listing_default_fields, "credit", "licence"]


class PublicImagesViewSet(PublicFilesViewSet, ImagesAPIViewSet):
    """The endpoint for the images that the site shows. Only the detail view has the download URL."""

    meta_fields = [*ImagesAPIViewSet.meta_fields, *FILE_FIELDS, APIField("download_url", RenditionField())]
    listing_default_fields = [*ImagesAPIViewSet.listing_default_fields, "credit", "licence"]
    # Generating a rendition for each image of a listing would take seconds.
    detail_only_fields = [*ImagesAPIViewSet.detail_only_fields, "download_url"]
