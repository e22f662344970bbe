"""The tables of TablePress, stored as the plugin exports them."""

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st

from cms.site.pages.tables import read_table, table_to_text
from cms.site.wordpress.plan import Location, Plan
from cms.site.wordpress.wxr import read_export
from tests.wordpress_export import UPLOADS, make_attachment, make_export, make_item, make_meta

ROWS = [["Centre", "Ville", "Code"], ["A", "Albi", "1"], ["B", "Rodez", "2"]]
SHORTCODE = "[table id=3 /]"


def convert(content=SHORTCODE, rows=ROWS, visibility=None, ids="3,centres", **options):
    """Return the plan of a post that shows table 3, which is post 40, and the values of its blocks."""
    meta = {
        "_tablepress_export_table_id": ids,
        "_tablepress_table_options": json.dumps({"table_head": True, "table_foot": False} | options),
        "_tablepress_table_visibility": json.dumps(visibility or {"rows": [1], "columns": [1]}),
    }
    extra = "".join(make_meta(key, value) for key, value in meta.items())
    items = [
        make_item(1, "Page", "/page/", content),
        make_item(40, "Les centres", "/?p=40", f"{json.dumps(rows)} ", kind="tablepress_table", extra=extra),
        make_attachment(2, "b.pdf"),
    ]
    plan = Plan(read_export(make_export(items).read()), ["b.pdf"], {})
    blocks = plan.convert(plan.posts[0], lambda source: Location(7, "/ici/"))
    return plan, [block["value"] for block in blocks]


def get_messages(plan):
    return " ".join(note[3] for note in plan.notes if note[1].startswith("post:"))


@pytest.mark.parametrize(
    "content",
    [
        SHORTCODE,
        "[table id=3/]",
        '<p>[table id="centres" responsive=scroll]</p>',
        '<!-- wp:tablepress/table {"id":"3"} -->\n[table id=3 /]\n<!-- /wp:tablepress/table -->',
        '<!-- wp:tablepress/table {"id":"3"} /-->',
    ],
)
def test_shortcode_or_block_becomes_a_table_on_a_live_page(content):
    plan, [table] = convert(content)
    assert table_to_text(table["cells"], "|") == "Centre|Ville|Code\nA|Albi|1\nB|Rodez|2"
    assert (plan.posts[0].goes_live, get_messages(plan), table["caption"]) == (True, "", "")


def test_table_keeps_its_name_merged_cells_lines_links_and_footer():
    rows = [
        ["Cure", "Dose", "#colspan#"],
        ["J1\nJ2 [1]", "#colspan#", "<i>PNN < 1"],
        ["#rowspan#", "#span#", f'<a href="{UPLOADS}/b.pdf">Fiche</a>'],
        ["Total", "#rowspan#", "'=5"],
    ]
    plan, [table] = convert("[table id=3 print_name=true /]", rows, table_foot=1)
    assert table["caption"] == "Les centres"
    assert table["cells"] == (
        '<table><thead><tr><th>Cure</th><th colspan="2">Dose</th></tr></thead><tbody>'
        '<tr><td colspan="2" rowspan="2">J1<br>J2 [1]</td><td><i>PNN &lt; 1</i></td></tr>'
        '<tr><td><a href="/ici/">Fiche</a></td></tr>'
        "<tr><td><b>Total</b></td><td></td><td><b>=5</b></td></tr></tbody></table>"
    )
    assert not plan.files["b.pdf"].is_private


@pytest.mark.parametrize(
    ("parameters", "text"),
    [
        ("", "Centre|Ville\nB|Rodez"),
        ('hide_columns="A" show_rows="all"', "Ville\nAlbi\nRodez"),
        ('hide_rows="1-2" show_columns=3', "B|Rodez|2"),
    ],
)
def test_hidden_rows_and_columns_are_left_out_and_reported(parameters, text):
    plan, [table] = convert(
        f"[table id=3 {parameters} /]", visibility={"rows": [1, 0, 1], "columns": [1, 1, 0]}
    )
    assert table_to_text(table["cells"], "|") == text
    assert "masquées" in get_messages(plan)


@pytest.mark.parametrize(
    ("content", "rows", "reason"),
    [
        ("[table id=40 /]", ROWS, "introuvable"),
        (SHORTCODE, {"a": 1}, "illisible"),
        (SHORTCODE, [["a"] * 31], "30 colonnes"),
        (SHORTCODE, [["Total", "=SUM(B1:B2)"]], "=SUM(B1:B2)"),
        (SHORTCODE, [["Fiche", "[wpdm_package id=5]"]], "wpdm_package"),
        (SHORTCODE, [["Lui-même", SHORTCODE]], "le module"),
        ('[table id=3 filter="Albi" /]', ROWS, "filtre"),
    ],
)
def test_table_that_is_not_whole_keeps_its_page_a_draft(content, rows, reason):
    plan, values = convert(content, rows)
    assert not plan.posts[0].goes_live
    assert reason in str(values)
    assert reason.lower() in get_messages(plan).lower()


def test_table_that_no_page_shows_is_reported():
    assert "dans aucune page" in get_messages(convert("Texte")[0])


def test_tables_without_their_id_are_gathered_in_a_draft_and_not_guessed():
    plan, [text] = convert(ids="")
    page, draft = plan.posts
    [table] = plan.convert(draft, lambda source: None)
    assert "introuvable" in text
    assert (page.goes_live, draft.goes_live, draft.title) == (False, False, "Tableaux à replacer")
    assert (table["value"]["caption"], "Rodez" in table["value"]["cells"]) == ("Les centres", True)


CELLS = st.sampled_from(["text", "#colspan#", "#rowspan#", "#span#"])


@given(st.lists(st.lists(CELLS, min_size=3, max_size=3), max_size=4))
def test_each_text_stays_in_its_row_and_column_whatever_is_merged(body):
    rows = [
        [f"{top}-{left}" if text == "text" else text for left, text in enumerate(row)]
        for top, row in enumerate([["text"] * 3, *body])
    ]
    _, [table] = convert(rows=rows)
    cells = [(top, cell) for top, row in enumerate(read_table(table["cells"]).rows) for cell in row]
    texts = [text for row in rows for text in row if "#" not in text]
    assert [f"{top}-{cell.column}" for top, cell in cells if cell.html] == texts
    assert sum(cell.colspan * cell.rowspan for _, cell in cells) == 3 * len(rows)
