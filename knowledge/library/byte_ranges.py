"""Parsing of the HTTP Range and If-Range request headers (RFC 9110 §14)."""

import re

#: Matches a single byte range: "first-last", "first-" or "-suffix length". Eighteen digits exceed any file
#: size.
BYTE_RANGE_PATTERN = re.compile(r"bytes=(?P<first>[0-9]{0,18})-(?P<last>[0-9]{0,18})", re.IGNORECASE)


class RangeNotSatisfiableError(ValueError):
    """The error raised when none of the requested bytes is within the file (HTTP 416)."""


def parse_range_header(header: str, size: int) -> range | None:
    """Return the byte offsets requested from a file of `size` bytes, or None for the whole file.

    A malformed header or one with several ranges is ignored, as the standard allows.

    Raises:
        RangeNotSatisfiableError: The range starts beyond the end of the file.
    """
    match = BYTE_RANGE_PATTERN.fullmatch(header.strip())
    if match is None or not (match["first"] or match["last"]):
        return None
    if not match["first"]:
        first = max(size - int(match["last"]), 0)
        last = size - 1
    else:
        first = int(match["first"])
        last = int(match["last"] or size - 1)
        if match["last"] and last < first:
            return None
    if first >= size:
        raise RangeNotSatisfiableError
    return range(first, min(last + 1, size))


def matches_if_range(if_range: str, etag: str, last_modified: str) -> bool:
    """Return whether the If-Range header is empty or matches the response's ETag or Last-Modified.

    A weak ETag never matches, and a date must be identical to the second (RFC 9110 §13.1.5).
    """
    if_range = if_range.strip()
    if not if_range:
        return True
    if if_range.startswith('"'):
        return if_range == etag
    return if_range == last_modified
