"""Extraction of the links stored in a page's fields, blocks and child objects.

It reads the stored values rather than the rendered HTML, because a link to a deleted page renders nothing and
is exactly what the checker looks for.
"""

from __future__ import annotations

from dataclasses import dataclass
from html.parser import HTMLParser
from typing import TYPE_CHECKING

from django.db import models
from modelcluster.models import get_all_child_relations
from wagtail import blocks
from wagtail.documents.blocks import DocumentChooserBlock
from wagtail.fields import RichTextField, StreamField

from cms.site.pages.blocks.forms import FormChooserBlock

if TYPE_CHECKING:
    from wagtail.models import Page


@dataclass(frozen=True)
class ExtractedLink:
    """A link in a page. The target is a URL for kind "url", and an id for "page", "form" and "document"."""

    kind: str
    target: str | int


class _RichTextLinkParser(HTMLParser):
    """A parser that collects the links of rich text in Wagtail's database format."""

    def __init__(self):
        super().__init__()
        self.links = []

    def handle_starttag(self, tag, attrs):
        attrs = dict(attrs)
        if tag != "a":
            return
        if attrs.get("linktype") in ("page", "document") and (attrs.get("id") or "").isdecimal():
            self.links.append(ExtractedLink(attrs["linktype"], int(attrs["id"])))
        elif attrs.get("href"):
            self.links.append(ExtractedLink("url", attrs["href"].strip()))


def extract_rich_text_links(html: str | None) -> list[ExtractedLink]:
    parser = _RichTextLinkParser()
    parser.feed(html or "")
    return parser.links


def extract_page_links(page: Page) -> list[ExtractedLink]:
    """Return the links of a page and its child objects, without duplicates."""
    links = _extract_from_fields(page)
    for relation in get_all_child_relations(type(page)):
        for child in getattr(page, relation.get_accessor_name()).all():
            links += _extract_from_fields(child)
    return list(dict.fromkeys(links))


def _extract_from_fields(record: models.Model) -> list[ExtractedLink]:
    links = []
    for field in record._meta.concrete_fields:
        value = getattr(record, field.attname)
        if isinstance(field, StreamField):
            links += _extract_from_block(field.stream_block, list(value.raw_data)) if value else []
        elif isinstance(field, RichTextField):
            links += extract_rich_text_links(value)
        elif isinstance(field, models.URLField) and value:
            links.append(ExtractedLink("url", value))
    return links


def _extract_from_block(block: blocks.Block, raw: object) -> list[ExtractedLink]:
    """Return the links in the raw stored value of a block."""
    if raw in (None, "", []):
        return []
    for block_class, extract in BLOCK_EXTRACTORS:
        if isinstance(block, block_class):
            return extract(block, raw)
    return []


def _extract_from_stream(block: blocks.BaseStreamBlock, raw: list[dict]) -> list[ExtractedLink]:
    pairs = [(block.child_blocks.get(item["type"]), item["value"]) for item in raw]
    return [link for child, value in pairs if child for link in _extract_from_block(child, value)]


def _extract_from_list(block: blocks.ListBlock, raw: list) -> list[ExtractedLink]:
    values = [item["value"] if isinstance(item, dict) and "id" in item else item for item in raw]
    return [link for value in values for link in _extract_from_block(block.child_block, value)]


def _extract_from_struct(block: blocks.BaseStructBlock, raw: dict) -> list[ExtractedLink]:
    return [
        link
        for name, child in block.child_blocks.items()
        for link in _extract_from_block(child, raw.get(name))
    ]


BLOCK_EXTRACTORS = (
    (blocks.BaseStreamBlock, _extract_from_stream),
    (blocks.ListBlock, _extract_from_list),
    (blocks.BaseStructBlock, _extract_from_struct),
    (blocks.RichTextBlock, lambda block, raw: extract_rich_text_links(raw)),
    (FormChooserBlock, lambda block, raw: [ExtractedLink("form", raw)]),
    (blocks.PageChooserBlock, lambda block, raw: [ExtractedLink("page", raw)]),
    (DocumentChooserBlock, lambda block, raw: [ExtractedLink("document", raw)]),
    (blocks.URLBlock, lambda block, raw: [ExtractedLink("url", raw)]),
)
