"""Escaping of iCalendar text values (RFC 5545 §3.3.11)."""

import re

from icalendar import vText


class ICalText(vText):
    """A text value that preserves a typed \\N (in a path or a formula), which vText makes a line break."""

    def to_ical(self) -> bytes:
        text = str(self).replace("\\", "\\\\").replace(";", "\\;").replace(",", "\\,")
        return re.sub(r"\r\n?|\n", r"\\n", text).encode()
