"""Extraction of the links and images stored in a record's fields, blocks and child objects.

It reads the stored values rather than the rendered HTML, because a link to a deleted page renders nothing and
is exactly what the link checker looks for.
"""

from __future__ import annotations

from dataclasses import dataclass
from html.parser import HTMLParser

from django.db import models
from modelcluster.models import get_all_child_relations
from wagtail import blocks
from wagtail.documents.blocks import DocumentChooserBlock
from wagtail.documents.models import Document
from wagtail.fields import RichTextField, StreamField
from wagtail.images.blocks import ImageChooserBlock
from wagtail.images.models import Image
from wagtail.models import Comment

from cms.core.typed_links import link_addresses
from cms.site.pages.blocks.figures import GridBlock
from cms.site.pages.blocks.forms import FormChooserBlock

FILE_KINDS = {Document: "document", Image: "image"}


@dataclass(frozen=True)
class ExtractedLink:
    """A link. The target is a URL for kind "url", and an id for "page", "form", "document" and "image"."""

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
    html = link_addresses(html or "")
    if "<a" in html:  # Each save of a page comes here, and most texts have no link.
        parser.feed(html)
    return parser.links


def extract_links(record: models.Model) -> list[ExtractedLink]:
    """Return the links of a record, such as a page, and of its child objects, without duplicates."""
    links = _extract_from_fields(record)
    for relation in get_all_child_relations(type(record)):
        if relation.related_model is Comment:
            continue
        for child in getattr(record, relation.get_accessor_name()).all():
            links += _extract_from_fields(child)
    return list(dict.fromkeys(links))


def _extract_from_fields(record: models.Model) -> list[ExtractedLink]:
    links = []
    for field in record._meta.concrete_fields:
        value = getattr(record, field.attname)
        if isinstance(field, StreamField):
            links += _extract_from_block(field.stream_block, value.get_prep_value()) if value else []
        elif isinstance(field, RichTextField):
            links += extract_rich_text_links(value)
        elif isinstance(field, models.URLField) and value:
            links.append(ExtractedLink("url", value))
        elif field.related_model in FILE_KINDS and value:
            links.append(ExtractedLink(FILE_KINDS[field.related_model], value))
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
    (ImageChooserBlock, lambda block, raw: [ExtractedLink("image", raw)]),
    (GridBlock, lambda block, raw: extract_rich_text_links(raw)),
    (blocks.URLBlock, lambda block, raw: [ExtractedLink("url", raw)]),
)
