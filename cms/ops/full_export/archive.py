"""The content of the export archive: tables, files, pages, a table of contents and a manifest.

Each table is recorded in the security log, as it is when it is exported from its listing.
"""

from __future__ import annotations

import json
import re
import shutil
from collections.abc import Callable
from typing import TYPE_CHECKING
from urllib.parse import quote, unquote
from zipfile import ZipFile

from django.core.files.base import File
from django.db.models import QuerySet
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone
from django.utils.safestring import mark_safe
from wagtail.documents import get_document_model
from wagtail.images import get_image_model
from wagtail.models import Page

from cms.core.distribution import get_product_version
from cms.documents.exports import write_xlsx
from cms.ops.full_export import removed_data
from cms.ops.full_export.tables import (
    ExportedTable,
    RecordNameCache,
    get_archive_path,
    get_exported_models,
    get_table_name,
)
from cms.security import export_counts, security_log
from cms.security.models import SecurityEvent

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User
    from django.db.models.fields.files import FieldFile

#: Raise it when a program that reads the present layout would misread the new one.
FORMAT_VERSION = 1


def write_export_archive(archive: ZipFile, *, user: User, progress: Callable[[int, int], None]) -> None:
    """Write every table, file and page to the archive, then its table of contents and its manifest.

    Args:
        user: The user under whose name the security log records the export.
        progress: Called as `progress(done, total)` after each table and each page.
    """
    tables = get_exported_models()
    pages = list(get_exported_pages())
    total = len(tables) + len(pages)
    names = RecordNameCache()
    contents = []
    tally = export_counts.ExportCounter()
    token = export_counts.export_counter.set(tally)
    try:
        for done, model in enumerate(tables, 1):
            if model._base_manager.exists():
                contents.append(_write_table(archive, ExportedTable(model, names), user, tally))
            progress(done, total)
    finally:
        export_counts.export_counter.reset(token)
    renderer = StandalonePageRenderer()
    written_pages = []
    for done, page in enumerate(pages, len(tables) + 1):
        written_pages += _write_page(archive, renderer, page)
        progress(done, total)
    _log_export(user, "Pages", rows=len(written_pages))
    context = {
        "tables": sorted(contents),
        "pages": written_pages,
        "removed_files": _write_removed_data(archive, user),
        "day": timezone.localdate(),
    }
    archive.writestr(
        "Sommaire.html", render_to_string("cms/ops/full_export/backoffice/contents.html", context)
    )
    manifest = {
        "format_version": FORMAT_VERSION,
        "version": get_product_version(),
        "made_at": timezone.localtime().isoformat(timespec="seconds"),
    }
    archive.writestr("manifest.json", json.dumps(manifest, indent=1))


def _write_table(
    archive: ZipFile, table: ExportedTable, user: User, tally: export_counts.ExportCounter
) -> tuple[str, str, int, int]:
    """Write a table and its files, and return (path in the archive, name, row count, file count)."""
    name = get_table_name(table.model)
    options = table.model._meta
    folder = f"Tables/{options.app_config.verbose_name.removesuffix(' Wagtail')}"
    path = f"{folder}/{name}.xlsx"
    if path in archive.namelist():  # Two models may share a name, such as dues and their settings.
        path = f"{folder}/{name} ({options.model_name}).xlsx"
    rows = tally.rows
    people_before = tally.people
    archive.writestr(path, write_xlsx(list(table.headings()), table.rows()))
    rows = tally.rows - rows
    for file_path, content in table.files.items():
        _write_file(archive, file_path, content)
    _log_export(user, name, rows=rows, people=tally.people - people_before)
    return path, name, rows, len(table.files)


def _write_removed_data(archive: ZipFile, user: User) -> list[tuple[str, str]]:
    """Write the files of the dropped tables, and return [(path in the archive, name)]."""
    written = []
    for name in removed_data.list_files():
        path = f"Données retirées/{name}"
        archive.writestr(path, removed_data.read_file(name))
        _log_export(user, name)
        written.append((path, name))
    return written


def _write_file(archive: ZipFile, path: str, content: str | FieldFile) -> None:
    if isinstance(content, str):
        archive.writestr(path, content)
        return
    try:
        source = content.open("rb")
    except FileNotFoundError:  # The row refers to a file that no longer exists.
        return
    with source, archive.open(path, "w", force_zip64=True) as target:
        shutil.copyfileobj(source, target, File.DEFAULT_CHUNK_SIZE)


def _write_page(archive: ZipFile, renderer: StandalonePageRenderer, page: Page) -> list[tuple[str, str]]:
    """Write a page at its URL path, and return [(path in the archive, title)], or [] if it redirects."""
    folders = page.url_path.strip("/").split("/")
    path = "/".join(["Pages", *folders]) + ".html"
    html = renderer.render(page, depth=len(folders))
    if html is None:
        return []
    archive.writestr(path, html)
    return [(path, page.draft_title)]


def _log_export(user: User, name: str, **counts: int) -> None:
    """Record an exported file in the security log, as if it had been exported from its listing."""
    counts = {key: number or None for key, number in counts.items()}
    url = reverse("full_export")
    security_log.record(SecurityEvent.Kind.EXPORTED, user=user, path=url, filters={}, file=name, **counts)


# The rest of this module renders pages as standalone HTML files, which work without the site.

DOCUMENT_URL_PATTERN = re.compile(r"/documents/(\d+)/")
#: The HTML elements that are removed from an exported page, such as forms, scripts and other image sizes.
REMOVED_TAGS = ("script", "form", "source", "svg", "template", "iframe")


def get_exported_pages() -> QuerySet[Page]:
    """Return every page of the site, drafts included, in tree order."""
    return Page.objects.filter(depth__gt=1).order_by("path")


class StandalonePageRenderer:
    """A renderer of pages whose images and document links point to the files of the archive."""

    def __init__(self) -> None:
        self.renditions = get_image_model().get_rendition_model().objects.select_related("image")
        self.document_paths = {
            str(document.pk): get_archive_path(document, document.file)
            for document in get_document_model().objects.all()
        }

    def render(self, page: Page, depth: int) -> str | None:
        """Return the HTML of a page, or None if its preview does not respond with 200, as with a redirect.

        Args:
            depth: The number of folders between the root of the archive and the page's file.
        """
        from bs4 import BeautifulSoup

        draft = not page.live
        page = page.get_latest_revision_as_object() if draft else page.specific
        response = page.make_preview_request()
        if response.status_code != 200:
            return None
        root_prefix = "../" * depth
        soup = BeautifulSoup(response.content, "html.parser")
        main = soup.main or soup
        for element in main.find_all(REMOVED_TAGS):
            element.decompose()
        for image in main.find_all("img"):
            file_name = unquote(image.get("src", "")).partition("/media/")[2]
            rendition = self.renditions.filter(file=file_name).first()
            if rendition:
                source = root_prefix + quote(get_archive_path(rendition.image, rendition.image.file))
                image.attrs = {"src": source, "alt": image.get("alt", "")}
            else:
                image.attrs = {}
        for link in main.find_all("a", href=DOCUMENT_URL_PATTERN):
            if path := self.document_paths.get(DOCUMENT_URL_PATTERN.search(link["href"])[1]):
                link["href"] = root_prefix + quote(path)
        context = {"page": page, "draft": draft, "main": mark_safe(main.decode_contents())}  # noqa: S308 our own page
        return render_to_string("cms/ops/full_export/backoffice/page.html", context)
