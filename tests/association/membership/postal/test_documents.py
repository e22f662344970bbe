"""Addresses fall in the window of the envelope and on their labels, and typed text stays text."""

from io import BytesIO

import pypdfium2
import pytest
from pypdf import PdfReader

from association.membership.postal.documents import Letter, render_labels, render_letters
from association.membership.postal.recipients import PostalRecipient
from association.membership.postal.rules import LABEL_SHEETS
from association.people.models import Person

pytestmark = pytest.mark.django_db

POINTS_PER_MM = 72 / 25.4
WIDEST = ["W" * 38, *["Ligne"] * 4, "81000 ALBI"]


def build_recipient(title="", lines=WIDEST):
    person = Person(title=title)
    return PostalRecipient(person, person, lines)


def read_frame(content, page, left, top, width, height):
    """Return the words within a frame, given in millimetres from the top left corner."""
    edges = (left, 297 - top - height, left + width, 297 - top)
    text_page = pypdfium2.PdfDocument(content)[page].get_textpage()
    return text_page.get_text_bounded(*(edge * POINTS_PER_MM for edge in edges)).split()


def read_pages(content):
    return [" ".join(page.extract_text().split()) for page in PdfReader(BytesIO(content)).pages]


def test_each_letter_has_its_address_in_the_window_and_its_greeting():
    typed = '#panic("x") *gras* $1 <a> @b // fin'
    letter = Letter("Objet #1", f"{typed}\r\n\r\nSuite.", "Paul Roy")
    content = render_letters(letter, [build_recipient("mme"), build_recipient()])
    first, second = read_pages(content)
    assert f"Madame, {typed} Suite. Je vous prie d’agréer, Madame, l’expression" in first
    assert "d’agréer, Madame, Monsieur, l’expression" in second
    assert read_frame(content, 1, 110, 55, 85, 33) == " ".join(WIDEST).split()


def test_two_sided_letter_never_starts_on_the_back_of_another():
    body = "Chers collègues,\n\n" + "Un paragraphe.\n\n" * 65
    letter = Letter("Objet", body, "Paul Roy", has_closing=False, is_two_sided=True)
    pages = read_pages(render_letters(letter, [build_recipient("m"), build_recipient("m")]))
    assert ["ALBI" in page for page in pages] == [True, False, False, False, True, False, False]
    assert "Page 2" in pages[5]
    assert "Monsieur" not in " ".join(pages)


def test_labels_start_at_the_first_free_one_and_stay_within_it():
    recipients = [build_recipient(), build_recipient(lines=["Suivante"])]
    content = render_labels(recipients, LABEL_SHEETS["L7160"], first_position=21)
    assert read_frame(content, 0, 139.3, 243.8, 63.5, 38.1) == " ".join(WIDEST).split()
    assert read_frame(content, 1, 7.2, 15.1, 63.5, 38.1) == ["Suivante"]
