"""Tests that small editor input cannot exhaust the server's memory."""

import json

import pytest
from django.core.exceptions import BadRequest
from wagtail.blocks import RichTextBlock, StructBlockValidationError

from cms.site.pages import rules
from cms.site.pages.blocks.figures import TableBlock
from cms.site.pages.editing.rich_text_editor import MAX_LIST_DEPTH

ITEM = {"type": "unordered-list-item", "text": "Un point", "key": "a"}


def convert_to_html(content):
    return RichTextBlock().value_from_datadict({"text": json.dumps(content)}, {}, "text").source


def test_deeply_nested_list_is_flattened():
    assert convert_to_html({"blocks": [ITEM | {"depth": 2_500_000}]}).count("<ul>") == MAX_LIST_DEPTH + 1


def test_an_empty_editor_gives_an_empty_text():
    assert convert_to_html(None) == ""


@pytest.mark.parametrize(
    "content",
    [
        {"blocks": [ITEM] * 5_001},
        {"blocks": [ITEM | {"inlineStyleRanges": [{"offset": 0, "length": 1, "style": "BOLD"}] * 501}]},
        {"blocks": [ITEM], "entityMap": {"0": {"type": "LINK", "data": {"url": "a" * 5_000}}}},
        {"blocks": [ITEM], "entityMap": {"0": {"type": "LINK", "data": {"id": "x"}}}},
        {"blocks": [ITEM | {"depth": "beaucoup"}]},
        ["autre chose"],
    ],
    ids=["paragraphs", "passages", "link", "page", "depth", "shape"],
)
def test_malformed_editor_content_is_rejected(content):
    with pytest.raises(BadRequest):
        convert_to_html(content)


def test_huge_table_is_rejected_without_rendering():
    pasted = ";" * 12_000 + "x" + "\na" * 12_000
    assert sum(map(len, rules.parse_table(pasted))) < 1_000
    merged = "<table><tr>" + "<td colspan=999 rowspan=999>x" * 1_000 + "<tr><td>a" * 1_000
    block = TableBlock()
    with pytest.raises(StructBlockValidationError):
        block.clean(block.to_python({"caption": "Grand", "cells": merged}))
