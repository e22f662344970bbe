"""Tables keep their merged cells and their doses, and nothing that a browser could run."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from cms.site.pages.blocks.figures import GridComparison, TableBlock
from cms.site.pages.tables import clean_table, read_table
from tests.whitespace import collapse_whitespace

DOSES = (
    '<table><thead><tr><th rowspan="2">Protocole</th><th colspan="2">Dose</th></tr>'
    "<tr><th>J1</th><th>J2</th></tr></thead><tbody>"
    '<tr><td rowspan="2">FOLFOX <a href="#ref-4">[4]</a></td>'
    "<td>85 mg/m<sup>2</sup><br>2 h</td><td>400</td></tr>"
    "<tr><td>PNN &lt; 10<sup>9</sup></td><td>1 200</td></tr></tbody></table>"
)


def test_stored_table_is_unchanged_by_another_save():
    assert clean_table(DOSES) == DOSES


@pytest.mark.parametrize(
    ("cell", "kept"),
    [
        ("<p>J1</p>\n<p>5\nmg</p>", "J1<br>5 mg"),
        ("<ol><li><p>a</p></li><li>b</li></ol><ul><li>c</li></ul>", "1. a<br>2. b<br>• c"),
        ("<ul><li>a<ul><li>b</li></ul></li><li>c</li></ul>", "• a<br>◦ b<br>• c"),
        ("<table><tr><td>1</td><td>5</td></tr></table>", "1<br>5"),
        ("<strong onclick='x()'>a</strong><script>x()</script><!-- b --><img src=x>", "<b>a</b>"),
        ("<a href='java\tscript:x()'>a</a><a href='/b\"c'>d</a>", 'a<a href="/b&quot;c">d</a>'),
    ],
)
def test_cell_is_reduced_to_lines_of_safe_text(cell, kept):
    assert clean_table(f"<table><tr><td>{cell}") == f"<table><tbody><tr><td>{kept}</td></tr></tbody></table>"


def test_header_takes_the_rows_merged_with_it_and_short_rows_are_padded():
    table = read_table("<table><tr><th rowspan=2>a<th>b<tr><td>c<tr><td>d")
    assert table.header_row_count == 2
    assert [[(cell.html, cell.column) for cell in row] for row in table.rows[1:]] == [
        [("c", 1)],
        [("d", 0), ("", 1)],
    ]


def test_merged_cells_never_overlap():
    rows = read_table("<table><tr><td>a<td rowspan=2>b<tr><td colspan=3>c").rows
    assert [cell.colspan for cell in rows[1]] == [1]


@given(
    st.lists(st.lists(st.tuples(st.integers(0, 3), st.integers(0, 9)), min_size=1, max_size=3), max_size=4)
)
def test_no_cell_is_lost_whatever_is_merged(spans):
    rows = ("".join(f"<td colspan={wide} rowspan={high}>x" for wide, high in row) for row in spans)
    cleaned = clean_table("<table><tr>" + "<tr>".join(rows))
    assert cleaned.count("x") == sum(map(len, spans))
    assert clean_table(cleaned) == cleaned


def test_tab_separated_table_reads_the_same_once_edited():
    block = TableBlock()
    former = "Seuil\tDose\nPNN <b 1\t1 200"
    edited = block.child_blocks["cells"].value_for_form(former)
    assert edited.startswith("<table><thead><tr><th>Seuil")
    before, after = (block.render(block.to_python({"cells": cells})) for cells in (former, edited))
    assert before == after
    assert '<th scope="row">PNN &lt;b 1</th><td class="number">1\u202f200</td>' in collapse_whitespace(before)


def test_page_shows_merged_cells_and_citations():
    block = TableBlock()
    page = collapse_whitespace(block.render(block.to_python({"cells": DOSES})))
    assert '<th scope="col" colspan="2">Dose</th>' in page
    assert '<th scope="row" rowspan="2">FOLFOX <a href="#ref-4">[4]</a></th>' in page
    assert "<tr><td>PNN &lt; 10<sup>9</sup></td>" in page
    assert "table__pinned" in page
    assert "table__pinned" not in block.render(block.to_python({"cells": DOSES.replace("J1", "Long " * 40)}))


def test_api_gives_text_and_html():
    block = TableBlock()
    data = block.get_api_representation(block.to_python({"cells": DOSES}))
    assert data["cells"].splitlines()[-1] == "(cellule fusionnée)\tPNN < 10⁹\t1 200"
    assert data["html"] == DOSES


def test_comparison_shows_the_changed_dose_in_its_row():
    lines = GridComparison(None, True, True, DOSES, DOSES.replace("85", "65")).htmldiff().split("<br>")
    assert lines[2].startswith(
        'FOLFOX [4] | <span class="deletion">85</span><span class="addition">65</span> mg/m²'
    )
    assert "PNN &lt; 10⁹" in lines[3]


def test_each_field_of_a_table_changes_what_is_shown():
    block = TableBlock()
    table = {"caption": "Doses", "cells": DOSES, "row_titles": True, "source": "INCa"}
    assert table.keys() == block.child_blocks.keys()
    changes = [{}, {"caption": "Paliers"}, {"cells": "A\tB"}, {"row_titles": False}, {"source": "HAS"}]
    pages = {block.render(block.to_python(table | change)) for change in changes}
    assert len(pages) == len(changes)
