"""A colour that may carry a meaning leaves a mark in an imported Word document, and a decoration does not."""

import pytest

from cms.site.pages.editing.placeholders import UNFILLED_PLACEHOLDER_PATTERN
from cms.site.pages.tables import table_to_text
from tests.knowledge.test_word_import import (
    RAISED,
    cell_xml,
    field_xml,
    get_block_values,
    paragraph_xml,
    run_xml,
    table_xml,
)

FILLS = {"w": "auto", "g": "C6EFCE", "r": "FF0000", "b": "4472C4", "p": "DEEAF6", "s": "D9D9D9"}
RED = '<w:color w:val="FF0000"/>'
BLUE = '<w:color w:val="2F5496"/>'
PLAIN_TEXT = paragraph_xml("Le traitement est discuté en réunion de concertation pluridisciplinaire.")


def shading(letter):
    return f'<w:shd w:val="clear" w:fill="{FILLS[letter.lower()]}"/>'


def grid(layout):
    """Return a table with a row for each word, and a cell for each letter of FILLS. A capital has a text."""
    rows = [
        [cell_xml(letter if letter.isupper() else "", shading(letter)) for letter in row]
        for row in layout.split()
    ]
    return table_xml(*map("".join, rows))


def get_marks(*parts):
    text = "".join(value if isinstance(value, str) else value["cells"] for value in get_block_values(*parts))
    return UNFILLED_PLACEHOLDER_PATTERN.findall(text.replace("\u00a0", " "))


def test_calendar_still_shows_its_due_cells_once_its_mark_is_erased():
    [value] = get_block_values(grid("bBB Wgg Wwg"))
    cells, count = UNFILLED_PLACEHOLDER_PATTERN.subn("", value["cells"])
    assert count == 1
    assert table_to_text(cells, "|") == "|B|B\nW|(vert)|(vert)\nW||(vert)"


@pytest.mark.parametrize(
    ("layout", "colours"),
    [
        pytest.param("BBB SGR SWG", "en vert (« G »), en rouge (« R »)", id="cells"),
        pytest.param("BB WW GG WW WW", "en vert (« G »)", id="one row"),
        pytest.param("BB WW RR", "en rouge (« R »)", id="too bright for a stripe"),
        pytest.param("BB GW RW", "en vert (« G »), en rouge (« R »)", id="labels"),
        pytest.param("SSS Wss Www", "en gris", id="grey bar"),
        pytest.param("SSS Sgg Sgg", "en vert", id="all due"),
        pytest.param("gW rW", "en vert, en rouge", id="key"),
    ],
)
def test_table_with_meaningful_fills_gets_one_mark(layout, colours):
    [mark] = get_marks(grid(layout))
    assert f"ce tableau avait des cellules {colours}." in mark


def test_headers_stripes_and_section_rows_get_no_mark():
    layouts = "bBB bBB WWw WWW", "BBB BPP BWW BPp", "BB SS WW SS P SS WW", "BBB WPW WPW", "SS Ss SS"
    assert get_marks(*map(grid, layouts)) == []


def test_each_colour_of_the_text_gets_one_mark_that_quotes_it():
    red, yellow, green = get_marks(
        PLAIN_TEXT,
        paragraph_xml(run_xml("Seuil ") + run_xml("1", RED) + run_xml("0", RED) + run_xml("9", RED + RAISED)),
        paragraph_xml(run_xml("Option [B]", f"<w:b/>{RED}")),
        paragraph_xml(run_xml("Nouveau", '<w:highlight w:val="yellow"/>')),
        table_xml(cell_xml("Standard", shading("g"))),
    )
    assert "2 passages en rouge (« 10⁹ », « Option (B) »)" in red
    assert "1 passage au surligneur jaune (« Nouveau »)" in yellow
    assert "1 passage sur fond vert (« Standard »)" in green


def test_titles_links_and_greys_get_no_mark():
    assert not get_marks(
        PLAIN_TEXT,
        paragraph_xml(run_xml("Bilan", RED), "Heading1"),
        paragraph_xml(run_xml("Imagerie", f"<w:b/>{BLUE}")),
        paragraph_xml(run_xml("Survie", BLUE), "Caption"),
        paragraph_xml(field_xml('HYPERLINK "https://exemple.invalid/"', run_xml("Ici", BLUE))),
        paragraph_xml(run_xml("rcp@exemple.invalid", BLUE)),
        paragraph_xml(run_xml("Copié du web", '<w:color w:val="212529"/>') + run_xml(".", RED)),
        table_xml(cell_xml(run_xml("Dose", BLUE), shading("p")) * 2, cell_xml("85") * 2),
    )


def test_colour_of_the_whole_document_gets_no_mark():
    [mark] = get_marks(
        paragraph_xml(run_xml("Le traitement est discuté en réunion. ", BLUE) + run_xml("Non", RED))
    )
    assert "en rouge" in mark
