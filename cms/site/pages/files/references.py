"""The documents and images that a record or a text refers to."""

import re
from typing import NamedTuple
from urllib.parse import unquote, urlsplit

from django.conf import settings
from django.db.models import Model
from wagtail.documents.models import Document
from wagtail.images.models import Image, Rendition

from cms.core.absolute_urls import get_original_host
from cms.site.pages.link_extraction import FILE_KINDS, extract_links

File = Document | Image

#: This matches the absolute or root-relative URL of a document or a rendition, up to its query string.
FILE_URL_PATTERN = re.compile(
    r"(?<![\w/.-])(?:https?://(?P<host>[\w.-]+)(?::\d+)?)?"
    r"/(?:documents/(?P<document>\d{1,9})/|media/(?=images/))(?P<name>[\w%/.~-]*\w)"
)


class FileKey(NamedTuple):
    """The identity of a file. `kind` is "document" or "image", as in the fields of FileUse."""

    kind: str
    pk: int


def get_file_key(file: File) -> FileKey:
    return FileKey(FILE_KINDS[type(file)], file.pk)


def find_file_urls(text: str) -> dict[str, FileKey]:
    """Return the file of each URL of this site that appears in HTML or plain text, by URL."""
    hosts = {None, urlsplit(settings.SITE_URL).hostname, get_original_host(), *settings.ALLOWED_HOSTS}
    matches = [match for match in FILE_URL_PATTERN.finditer(text) if match["host"] in hosts]
    names = {unquote(match["name"]) for match in matches if not match["document"]}
    image_ids = dict(Rendition.objects.filter(file__in=names).values_list("file", "image")) if names else {}
    files = {}
    for match in matches:
        if match["document"]:
            files[match[0]] = FileKey("document", int(match["document"]))
        elif image_id := image_ids.get(unquote(match["name"])):
            files[match[0]] = FileKey("image", image_id)
    return files


def find_files(record: Model) -> set[FileKey]:
    """Return the files that were chosen in a record, and those whose URL was pasted in one of its links."""
    links = extract_links(record)
    chosen = {FileKey(link.kind, int(link.target)) for link in links if link.kind in FILE_KINDS.values()}
    urls = " ".join(str(link.target) for link in links if link.kind == "url")
    return chosen.union(find_file_urls(urls).values())
