"""The PDF files of letters and of address labels."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from html import escape

from association.correspondence.rules import starts_with_greeting
from association.membership.postal.recipients import PostalRecipient
from association.membership.postal.rules import LabelSheet
from association.organisations.towns import format_place_and_date
from cms.core.dated import today
from cms.documents import pdf
from cms.mail.identity import get_current_identity

LETTERS_TEMPLATE = "association/membership/postal/letters.typ"
PREVIEW_PPI = 110
CLOSING = "Je vous prie d’agréer, {greeting}, l’expression de ma considération distinguée."


@dataclass(frozen=True)
class Letter:
    """What the writer typed, as plain text.

    Attributes:
        body: An empty line parts its paragraphs.
        has_closing: Whether it ends with the usual formula, which repeats the greeting.
        is_two_sided: Whether each letter must start on a sheet of its own when both sides are printed.
    """

    subject: str
    body: str
    signer_name: str
    signer_office: str = ""
    has_closing: bool = True
    is_two_sided: bool = False

    @property
    def paragraphs(self) -> list[list[str]]:
        """The lines of each paragraph."""
        text = "\n".join(line.strip() for line in self.body.strip().splitlines())
        return [paragraph.split("\n") for paragraph in re.split(r"\n{2,}", text)]

    @property
    def signed_text(self) -> str:
        """The paragraphs, then the signature."""
        signature = [line for line in (self.signer_name, self.signer_office) if line]
        return "\n\n".join("\n".join(lines) for lines in [*self.paragraphs, signature])


def render_letters(letter: Letter, recipients: Sequence[PostalRecipient]) -> bytes:
    """Render one letter for each recipient, dated today, in one PDF."""
    return pdf.compile(LETTERS_TEMPLATE, _get_letters_data(letter, recipients))


def render_letter_preview(letter: Letter, recipient: PostalRecipient) -> list[bytes]:
    """Render each page of one letter as a PNG image."""
    return pdf.compile_page_images(LETTERS_TEMPLATE, _get_letters_data(letter, [recipient]), ppi=PREVIEW_PPI)


def _get_letters_data(letter: Letter, recipients: Sequence[PostalRecipient]) -> dict:
    adds_greeting = not starts_with_greeting(escape(letter.body))
    return {
        "subject": letter.subject,
        "paragraphs": letter.paragraphs,
        "signer_name": letter.signer_name,
        "signer_office": letter.signer_office,
        "is_two_sided": letter.is_two_sided,
        "place_and_date": format_place_and_date(get_current_identity().postal_address, today()),
        "recipients": [
            {
                "lines": list(recipient.lines),
                "greeting": f"{recipient.greeting}," if adds_greeting else "",
                "closing": CLOSING.format(greeting=recipient.greeting) if letter.has_closing else "",
            }
            for recipient in recipients
        ],
    }


def render_labels(recipients: Sequence[PostalRecipient], sheet: LabelSheet, first_position: int = 1) -> bytes:
    """Render one label for each recipient, row by row.

    Args:
        first_position: The first free label of the first sheet, from 1.
    """
    data = {
        "sheet": asdict(sheet),
        "skipped": first_position - 1,
        "addresses": [list(recipient.lines) for recipient in recipients],
    }
    return pdf.compile("association/membership/postal/labels.typ", data)
