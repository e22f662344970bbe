"""Streaming JSON parsing shared by the two FINESS+ files.

The root object is {schemaVersion, generatedAt, pmej: […]}. The published files and the December 2025 schema
capitalise keys differently (informationsGeneralesPMEJ, informationsGeneralesPmej), and a code is either a
string or {code, system}. Both forms are accepted. Source: ANS, FINESS+, Licence Ouverte 2.0.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING

import ijson

from cms.backoffice.fields import parse_plausible_date
from cms.core.errors import BusinessRuleError
from cms.imports.streams import LimitedGzipReader

if TYPE_CHECKING:
    from django.core.files import File


ISO_DATE_PATTERN = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}")
HEADER_BYTES = 4096
BUFFER_BYTES = 16 * 1024
#: Genuine files are about ten levels deep. Parsing a level costs as much as all the levels above it.
MAX_JSON_DEPTH = 40
#: The size limit for one JSON string. The parser copies a key at each level nested below it.
MAX_STRING_BYTES = 256 * 1024
#: The limit on commas and brackets in one entry. Each value or pair of brackets becomes a Python object.
MAX_PUNCTUATION_PER_ENTRY = 2_000_000
BRACKET_PATTERN = re.compile(rb"[][{}]")
GENERATED_AT_PATTERN = re.compile(rb'"generatedAt"\s*:\s*"([0-9]{4}-[0-9]{2}-[0-9]{2})')


#: Longer strings are truncated, because no import column accepts more characters.
MAX_TEXT_LENGTH = 500


class JsonNode:
    """A JSON object with case-insensitive keys. A missing or wrongly typed value reads as empty."""

    def __init__(self, value: object) -> None:
        self._values = {key.lower(): item for key, item in value.items()} if isinstance(value, dict) else {}

    def __contains__(self, key: str) -> bool:
        return key.lower() in self._values

    def node(self, key: str) -> JsonNode:
        return JsonNode(self._values.get(key.lower()))

    def nodes(self, key: str) -> list[JsonNode]:
        items = self._values.get(key.lower())
        return [JsonNode(item) for item in items] if isinstance(items, list) else []

    def text(self, key: str) -> str:
        """Return a string, a number or the code of a {code, system} object as single-line text."""
        value = self._values.get(key.lower())
        if isinstance(value, dict):
            return JsonNode(value).text("code")
        return (
            ""
            if value is None or isinstance(value, list | bool)
            else " ".join(str(value)[:MAX_TEXT_LENGTH].split())
        )

    def day(self, key: str) -> str:
        """Return the ISO date part of a value, or "". The caller must check that the date exists."""
        match = ISO_DATE_PATTERN.match(self.text(key))
        return match[0] if match and match[0] > "1900-01-01" else ""


class LimitedJsonReader(LimitedGzipReader):
    """A byte stream that rejects JSON with deep nesting, too many values per entry, or a huge string."""

    def __init__(self, file, too_long):
        super().__init__(file, too_long)
        self._depth = 0
        self._in_text = 0
        self._text_length = 0
        self._held = b""
        self._punctuation = 0

    def entry_done(self):
        super().entry_done()
        self._punctuation = 0

    def read(self, size=-1):
        data = super().read(size)
        # Escape sequences are removed first, so that the remaining quotes all delimit strings.
        unescaped = (self._held + data).replace(rb"\\", b"")
        self._held = b"\\" if unescaped.endswith(b"\\") else b""
        pieces = unescaped.removesuffix(b"\\").replace(rb"\"", b"").split(b'"')
        outside_strings = b"".join(pieces[self._in_text :: 2])
        self._in_text = (self._in_text + len(pieces) - 1) % 2
        self._text_length = self._text_length + len(data) if self._in_text and len(pieces) == 1 else 0
        if self._text_length > MAX_STRING_BYTES:
            raise BusinessRuleError(self._too_long)
        self._punctuation += outside_strings.count(b",")  # Each value takes memory too.
        for bracket in BRACKET_PATTERN.findall(outside_strings):
            self._depth += 1 if bracket in b"[{" else -1
            self._punctuation += 1
            if self._depth > MAX_JSON_DEPTH:
                raise BusinessRuleError(self._too_long)
        if self._punctuation > MAX_PUNCTUATION_PER_ENTRY:
            raise BusinessRuleError(self._too_long)
        return data


def iter_legal_entities(file: File, error_message: str) -> Iterator[tuple[int, JsonNode]]:
    """Yield (1-based position, node) for each legal entity and its sites, holding one in memory at a time.

    Args:
        error_message: The French message to report if this is not the expected kind of file.

    Raises:
        BusinessRuleError: The file is malformed, exceeds a limit, or contains no legal entity.
    """
    source = LimitedJsonReader(file, error_message)
    position = 0
    try:
        for position, entry in enumerate(ijson.items(source, "pmej.item", buf_size=BUFFER_BYTES), start=1):
            source.entry_done()
            if not isinstance(entry, dict):
                raise BusinessRuleError(error_message)
            yield position, JsonNode(entry)
    except ijson.JSONError, ValueError, RecursionError, OverflowError:
        progress = f" après {position} entités juridiques" if position else ""
        raise BusinessRuleError(
            f"Ce fichier JSON est incomplet ou endommagé{progress} : téléchargez-le à nouveau."
        ) from None
    if not position:
        raise BusinessRuleError(error_message)


def read_generation_date(file: File, error_message: str) -> str:
    """Return the ISO date of generatedAt from the start of the file, or "" if it is missing or invalid."""
    match = GENERATED_AT_PATTERN.search(LimitedGzipReader(file, error_message).read(HEADER_BYTES))
    day = match[1].decode() if match else ""
    return day if parse_plausible_date(day) else ""
