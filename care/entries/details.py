"""The labelled lines that describe a directory entry on its page."""

from dataclasses import dataclass
from typing import Literal


@dataclass(frozen=True)
class Detail:
    """One line of an entry's page.

    Attributes:
        kind: The kind of link that the text is shown as, or "" for plain text. A "dcc" text is followed by
            a link to the shared cancer record.
        is_reserved: Whether only professionals may see it.
    """

    label: str
    text: str
    kind: Literal["", "phone", "email", "video", "dcc"] = ""
    is_reserved: bool = False

    def is_shown(self, *, professional: bool) -> bool:
        if self.is_reserved and not professional:
            return False
        return bool(self.text)
