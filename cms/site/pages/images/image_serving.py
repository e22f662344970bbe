"""The view that serves image renditions. Original image files are not public."""

from __future__ import annotations

import re
from pathlib import PurePath
from typing import TYPE_CHECKING

from django.core.files.storage import default_storage
from django.db.models import Exists
from django.http import FileResponse, Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.utils.cache import get_conditional_response
from django.utils.http import http_date
from wagtail.images import get_image_model
from wagtail.models import CollectionViewRestriction
from wagtail.permissions import policy_registry

from cms.site.pages.files.access import can_read_file, has_public_use

if TYPE_CHECKING:
    from wagtail.images.models import AbstractImage


RENDITIONS_FOLDER = "images"
#: The only subfolder allowed is the one added by cms/storage/unique_file_names.py. With "./" or "../", a file
#: would be reachable under a second name.
RENDITION_PATH_PATTERN = re.compile(r"(?:[A-Za-z0-9]{8}/)?[^/\\]+")
CONTENT_TYPES = {
    ".avif": "image/avif",
    ".gif": "image/gif",
    ".jpeg": "image/jpeg",
    ".jpg": "image/jpeg",
    ".png": "image/png",
    ".webp": "image/webp",
}
PUBLIC_CACHE_CONTROL = "public, max-age=86400"
PRIVATE_CACHE_CONTROL = "private, no-store"


def serve_rendition(request: HttpRequest, path: str) -> HttpResponseBase:
    """Serve a rendition file to those who may read its image.

    Unauthorized visitors get a 404. A reverse proxy must never serve these files directly.
    """
    content_type = CONTENT_TYPES.get(PurePath(path).suffix.lower())
    if content_type is None or not RENDITION_PATH_PATTERN.fullmatch(path):
        raise Http404
    name = f"{RENDITIONS_FOLDER}/{path}"
    restrictions, image = _get_restrictions_and_image(name)
    is_public = not restrictions and has_public_use(image)
    if not is_public and not _can_view_image(request, image, restrictions):
        raise Http404
    # Existence is checked first, because each storage backend raises its own error for a missing file.
    if not default_storage.exists(name):
        raise Http404
    try:
        modified_at = int(default_storage.get_modified_time(name).timestamp())
        conditional_response = get_conditional_response(
            request, last_modified=modified_at, response=HttpResponse()
        )
        unchanged = conditional_response is not None and conditional_response.status_code in (304, 412)
        response = (
            conditional_response
            if unchanged
            else FileResponse(default_storage.open(name), content_type=content_type)
        )
    except OSError, ValueError:  # The file was just deleted, or its name is invalid.
        raise Http404 from None
    response["Last-Modified"] = http_date(modified_at)
    response["Cache-Control"] = PUBLIC_CACHE_CONTROL if is_public else PRIVATE_CACHE_CONTROL
    return response


def _get_restrictions_and_image(name: str) -> tuple[list[CollectionViewRestriction], AbstractImage]:
    """Return the view restrictions that apply to a rendition file, and its image.

    This takes a single query when no collection is restricted.

    Raises:
        Http404: No rendition has this file: its image was deleted, or is newer than the restored backup.
    """
    restrictions = CollectionViewRestriction.objects.select_related("collection")
    renditions = get_image_model().get_rendition_model().objects.select_related("image__collection")
    rendition = renditions.filter(file=name).annotate(any_restriction=Exists(restrictions)).first()
    if rendition is None:
        raise Http404
    candidates = restrictions if rendition.any_restriction else []
    collection_path = rendition.image.collection.path
    return [
        restriction for restriction in candidates if collection_path.startswith(restriction.collection.path)
    ], rendition.image


def is_unrestricted_image(image: AbstractImage) -> bool:
    """Return whether neither the image's collection nor any of its ancestors has a view restriction."""
    return not image.collection.get_view_restrictions().exists()


def _can_view_image(
    request: HttpRequest, image: AbstractImage, restrictions: list[CollectionViewRestriction]
) -> bool:
    """Return whether the request passes every restriction, or the user may change or choose the image.

    Without a restriction, the uses of the image decide.
    """
    if not restrictions:
        return can_read_file(request, image)
    if all(restriction.accept_request(request) for restriction in restrictions):
        return True
    policy = policy_registry.get_by_type(get_image_model())
    return policy.user_has_any_permission_for_instance(request.user, ["change", "choose"], image)
