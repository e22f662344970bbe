"""Cached pages as files, which nginx serves without calling Django.

    PAGES_DIR/<version>/<hash of the headers>/<host>/<path>/index.html

nginx reads them through PAGES_DIR/current, under the hash of the headers it was configured with. It does not
find a page that has other headers or that a write has deleted, and passes that request to Django.
"""

from __future__ import annotations

import hashlib
import logging
import os
import re
import tempfile
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, cast

from django.conf import settings
from django.http import HttpRequest
from django.http.request import split_domain_port

from cms.site.page_cache import versions
from cms.site.page_cache.sql_statements import EVERYTHING

if TYPE_CHECKING:
    from cms.site.page_cache.cached_page import CachedPage
    from cms.site.page_cache.stores import FolderStore


logger = logging.getLogger(__name__)

#: Numbers with leading zeros are excluded, because /03/, /003/ and so on all show the same page as /3/.
PATH_PATTERN = re.compile(r"/(?:(?!0\d+/)[A-Za-z0-9_-]{1,100}/){0,12}")
HOST_PATTERN = re.compile(r"[a-z0-9][a-z0-9.-]{0,200}")
HTML_CONTENT_TYPE = "text/html; charset=utf-8"
#: The headers that nginx generates itself, from the file and the request.
NGINX_GENERATED_HEADERS = frozenset(
    {"content-type", "content-length", "etag", "last-modified", "date", "server"}
)


def get_nginx_headers(headers: Mapping[str, str]) -> list[tuple[str, str]]:
    """Return the sorted (name, value) pairs of the headers that nginx must add."""
    return sorted(
        (name, _sort_directives(value) if name == "Content-Security-Policy" else value)
        for name, value in headers.items()
        if name.lower() not in NGINX_GENERATED_HEADERS
    )


def _sort_directives(policy: str) -> str:
    """Sort the directives of a Content-Security-Policy, because their order differs between processes."""
    return "; ".join(sorted(policy.split("; ")))


def hash_headers(headers: Mapping[str, str]) -> str:
    """Return a short hash of the headers, which is used as a folder name."""
    text = "\n".join(f"{name.lower()}: {value}" for name, value in get_nginx_headers(headers))
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def write_page(request: HttpRequest, page: CachedPage) -> None:
    """Write an HTML page to the folder of its version, unless its URL is not one that nginx can serve."""
    host = split_domain_port(request.get_host())[0]
    if (
        request.META.get("QUERY_STRING")
        or not PATH_PATTERN.fullmatch(request.path)
        or not HOST_PATTERN.fullmatch(host)
        or page.own_headers.get("Content-Type") != HTML_CONTENT_TYPE
        # A process from before the last restart may still be finishing requests with the old code.
        or versions.get_store().last_start() != settings.PAGE_CACHE_START
    ):
        return
    parts = [
        page.dependencies.snapshot[EVERYTHING],
        hash_headers(page.own_headers),
        host,
        *request.path.strip("/").split("/"),
    ]
    try:
        folder = make_public_folders(Path(settings.PAGES_DIR), [part for part in parts if part])
        _write_atomically(folder, page)
    except OSError as error:
        # If the disk is full, for example, Django goes on serving the page itself.
        logger.warning("A page could not be written for nginx: %s", type(error).__name__)


def make_public_folders(folder: Path, parts: Iterable[str]) -> Path:
    """Create nested folders that nginx can traverse, whatever the umask, and return the innermost one."""
    for part in parts:
        folder = folder / part
        try:
            folder.mkdir()
        except FileExistsError:
            continue
        folder.chmod(0o755)
    return folder


def _write_atomically(folder: Path, page: CachedPage) -> None:
    descriptor, temporary_path = tempfile.mkstemp(dir=folder, prefix=".")
    try:
        with os.fdopen(descriptor, "wb") as file:
            file.write(page.body)
            os.fchmod(file.fileno(), 0o644)
        os.utime(temporary_path, (page.written_at, page.written_at))
        store = cast("FolderStore", versions.get_store())
        store.publish(Path(temporary_path), folder / "index.html", page.dependencies)
    finally:
        Path(temporary_path).unlink(missing_ok=True)
