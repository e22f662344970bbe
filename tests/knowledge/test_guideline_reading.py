"""A long guideline: its contents, its references, its draft marks and its PDF."""

import json
import re

import pytest

from cms.core.errors import BusinessRuleError
from cms.documents.html_parts import html_to_parts
from cms.site.pages.blocks import BODY_BLOCKS
from cms.site.pages.editing.rich_text_editor import RichTextEditor
from knowledge.guidelines import public_page
from knowledge.guidelines.blocks import GUIDELINE_BLOCKS
from knowledge.guidelines.compared_text import compare_guidelines
from knowledge.guidelines.services.validation_checks import get_draft_marks
from knowledge.models import GuidelinePage
from tests.cms.documents.pdf_parser import parse_pdf
from tests.knowledge import factories as knowledge_factories

ESSENTIAL = ("callout", {"tone": "info", "title": "L'essentiel", "text": "<p>Opérer tôt.</p>"})
CITATION = '<a href="#ref-7">[7]</a>'
ROWS = f'<tr><td rowspan="2">FOLFOX {CITATION}</td><td>85</td></tr><tr><td>400</td></tr>' * 40
BODY = [
    ("paragraph", "".join(f"<h2>{n} Stade {n}</h2><h3>{n}.1 Suivi</h3><p>Voir.</p>" for n in range(1, 7))),
    ESSENTIAL,
    ("table", {"cells": f'<table><tr><th colspan="2">Posologie {CITATION}</th></tr>{ROWS}</table>'}),
    ("references", '<p>7. Essai MOSAIC. <a href="#ref-99">[99]</a></p><p>7. Doublon.</p>'),
]


def test_page_opens_on_the_essential_and_the_contents_and_every_link_has_its_target(site, client):
    html = client.get(knowledge_factories.create_published_guideline(site, body=BODY).page.url).text
    assert html.count("Opérer tôt.") == 1
    assert html.index("Opérer tôt.") < html.index('id="sommaire"') < html.index('id="patients"')
    links = set(re.findall('href="#([^"]+)"', html))
    assert links > {"s-stade-2-suivi", "ref-7", "sommaire", "sources"}
    assert links - set(re.findall('id="([^"]+)"', html)) == {"ref-99"}


def test_essentials_of_several_chapters_stay_in_their_place(db):
    displayed = public_page.load_stream_fields(GuidelinePage(body=[ESSENTIAL, ESSENTIAL]))
    assert (displayed["essential"], len(displayed["blocks"])) == (None, 2)


def test_pdf_has_contents_and_repeats_the_header_of_a_table(site, client):
    pdf = parse_pdf(
        client.get(
            f"{knowledge_factories.create_published_guideline(site, body=BODY).page.url}a-imprimer/"
        ).content
    )
    assert pdf.words.count("6.1 Suivi") == 2
    assert pdf.words.count("Posologie") > 1
    assert (pdf.tagged, pdf.words.count("FOLFOX")) == (True, 40)


def test_pdf_does_not_repeat_a_header_that_could_run_off_the_page():
    tables = (f"<table><thead><tr><th>{'a<br>' * lines}</th></tr></thead></table>" for lines in (2, 80))
    assert [html_to_parts(table)[0]["header_rows"] for table in tables] == [1, 0]


def test_pdf_links_a_citation_only_if_it_has_a_reference():
    text, entry = html_to_parts(f'<p>{CITATION}<a href="#ref-8">[8]</a></p><p id="ref-7">7. Essai</p>')
    assert text["children"] == [{"tag": "link", "children": ["[7]"], "to": "ref-7"}, "[8]"]
    assert entry["label"] == "ref-7"


def test_editor_keeps_heading_levels_and_citations():
    editor = RichTextEditor(features=dict(GUIDELINE_BLOCKS)["paragraph"].features)
    html = f'<h5>1.1.1.1 Dose</h5><p>Oui {CITATION}<a href="#note-1"><sup>(1)</sup></a></p>'
    saved = editor.value_from_datadict({"text": editor.format_value(html)}, {}, "text")
    assert re.sub(r' data-block-key="\w+"', "", saved) == html


def test_draft_marks_are_listed_with_their_place():
    body = [
        {"type": "paragraph", "value": "<p>[à vérifier]</p><h2>2 Doses</h2><p>[à <b>compléter</b>]</p>"},
        {"type": "table", "value": {"cells": "A\tB\nFOLFOX\t(cellule fusionnée)"}},
    ]
    situations = [{"type": "situation", "value": {"situation": "[À vérifier]"}}]
    content = {
        "body": json.dumps(body),
        "situations": json.dumps(situations),
        "introduction": "[à compléter]",
    }
    assert [message.replace("\u00a0", " ") for message in get_draft_marks(content)] == [
        "« Début du texte » – Avant de publier, complétez : [à vérifier].",
        "« 2 Doses » – Avant de publier, complétez : [à compléter], (cellule fusionnée).",
        "« Chapeau » – Avant de publier, complétez : [à compléter].",
        "« Situations cliniques » – Avant de publier, complétez : [À vérifier].",
    ]


def test_draft_mark_outside_the_recommendations_prevents_validation(site):
    with pytest.raises(BusinessRuleError, match=r"Résumé pour les patients.*cellule fusionnée"):
        knowledge_factories.validate_draft(
            knowledge_factories.create_draft(site, patient_summary="<p>(cellule fusionnée)</p>")
        )


def test_no_input_of_the_editor_hides_what_autosave_reads_of_its_form(site):
    page = knowledge_factories.create_draft(site).page
    form = page.get_edit_handler().get_form_class()(instance=page)
    assert "method" in form.fields
    assert {field.html_name for field in form}.isdisjoint({"method", "action", "elements"})


def test_editor_accepts_the_fields_of_several_hundred_blocks(rf):
    assert len(rf.post("/", {f"body-{n}": "" for n in range(500 * 9)}).POST) == 4500


def test_pdf_does_not_print_the_indentation_of_a_template():
    wrapped = "<ul>\n <li>\n Dose\n <b>\n 2 mg</b>\n <span>\n le soir<br>\n à jeun\n </span>\n </li>\n</ul>"
    [bullets] = html_to_parts(wrapped)
    dose = {"tag": "strong", "children": ["2 mg"]}
    line_break = {"tag": "break", "children": []}
    assert bullets["children"] == [["Dose ", dose, " ", "le soir", line_break, "à jeun"]]


def test_empty_blocks_are_neither_shown_nor_announced(db):
    page = GuidelinePage()
    for name in ("body", "situations", "criteria", "sources", "attachments"):
        stream_block = getattr(page, name).stream_block
        blocks = stream_block.child_blocks.items()
        setattr(
            page,
            name,
            [(kind, block.get_default()) for kind, block in blocks],
        )
    assert {name: value for name, value in public_page.load_stream_fields(page).items() if value} == {}
    assert (page.has_brief, compare_guidelines(GuidelinePage(), page).passages) == (False, [])


def test_dose_in_a_table_stays_on_one_line():
    block = dict(BODY_BLOCKS)["table"]
    assert "2\u202f400\u00a0mg/m² en 2 gélules" in block.render(
        block.to_python({"cells": "Dose\n2 400 mg/m² en 2 gélules"})
    )
