"""The blocks that an editor added and left empty. A draft may have some, and readers never see them."""

import re
from html import unescape

from wagtail.blocks import StreamValue

from knowledge.guidelines.sections import TECHNICAL_KEYS

TAG_PATTERN = re.compile(r"</?\w[^<>]*>")
#: The keys of a raw block that only qualify its content.
QUALIFYING_KEYS = {*TECHNICAL_KEYS, "level", "case_class"}


def get_filled_blocks(stream: StreamValue) -> list[dict]:
    """Return the raw blocks that have something to show."""
    return [block for block in stream.get_prep_value() if _is_filled(block)]


def drop_empty_blocks(stream: StreamValue) -> StreamValue:
    """Return a copy of a stream without its empty blocks."""
    return stream.stream_block.to_python(get_filled_blocks(stream))


def _is_filled(block: dict) -> bool:
    # « À lire aussi » comes with its title.
    return _has_content(block["value"].get("pages") if block["type"] == "related" else block["value"])


def _has_content(value: object) -> bool:
    """Return whether a raw value holds a word, a number, a picture or a chosen object."""
    if isinstance(value, dict):
        return any(_has_content(child) for key, child in value.items() if key not in QUALIFYING_KEYS)
    if isinstance(value, list):
        return any(map(_has_content, value))
    if isinstance(value, str):
        return "<embed" in value or bool(unescape(TAG_PATTERN.sub("", value)).strip())
    return value is not None and not isinstance(value, bool)
