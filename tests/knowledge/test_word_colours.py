"""The import of a Word document asks what each colour means, writes it at each passage, and remembers it."""

from io import BytesIO

import docx
import lxml.html
import pytest
from django.core.files.base import ContentFile
from django.urls import reverse
from docx.shared import RGBColor

from cms.site.pages.tables import table_to_text
from knowledge.guidelines.compared_text import compare_guidelines
from knowledge.guidelines.services.validation_checks import get_draft_marks
from knowledge.guidelines.services.word_import import UnexplainedColoursError, import_word_file
from knowledge.guidelines.word.conversion import convert
from knowledge.models import GuidelineLifecycle, GuidelinePage
from tests.knowledge import factories as knowledge_factories
from tests.knowledge.test_word_import import (
    RAISED,
    cell_xml,
    field_xml,
    get_block_values,
    paragraph_xml,
    run_xml,
    table_xml,
    word_file,
)

GREEN = '<w:color w:val="00B050"/>'
ORANGE = '<w:color w:val="ED7D31"/>'
GREEN_FILL = '<w:shd w:val="clear" w:fill="C6EFCE"/>'
GREEN_BORDER = '<w:left w:val="single" w:color="00B050"/>'
MEANINGS = {"text-body-00B050": "standard", "text-body-ED7D31": "option"}
STYLES = f"""
<w:style w:type="paragraph" w:styleId="Standard"><w:rPr><w:b/>{GREEN}</w:rPr></w:style>
<w:style w:type="paragraph" w:styleId="Cite"><w:name w:val="Citation"/><w:basedOn w:val="Standard"/></w:style>
<w:style w:type="paragraph" w:styleId="Fond"><w:pPr>{GREEN_FILL}</w:pPr></w:style>
<w:style w:type="paragraph" w:styleId="Cadre"><w:pPr><w:pBdr>{GREEN_BORDER}</w:pBdr></w:pPr></w:style>
<w:style w:type="character" w:styleId="Option"><w:rPr><w:b/>{ORANGE}</w:rPr></w:style>
<w:style w:type="character" w:styleId="Lien"><w:name w:val="Hyperlink"/>
<w:rPr><w:color w:val="0563C1"/></w:rPr></w:style>
<w:style w:type="table" w:styleId="Bandes">
<w:tblStylePr w:type="band1Horz"><w:tcPr>{GREEN_FILL}</w:tcPr></w:tblStylePr>
<w:tblStylePr w:type="lastCol"><w:rPr>{ORANGE}</w:rPr></w:tblStylePr></w:style>"""
STYLED_TEXT = paragraph_xml("FOLFOX pendant 6 mois.", "Standard") + paragraph_xml(
    run_xml("Capécitabine seule pendant 6 mois.", '<w:rStyle w:val="Option"/>')
)


def get_colours(*parts):
    return convert(word_file(*parts, styles=STYLES)).colours


def make_upload(*parts):
    return ContentFile(word_file(*parts, styles=STYLES), "Côlon.docx")


def get_draft():
    return GuidelinePage.objects.get().get_latest_revision_as_object()


@pytest.fixture
def user(site, create_staff_user):
    knowledge_factories.get_or_create_index(site)
    return create_staff_user("communication_officer")


@pytest.mark.parametrize(
    ("part", "label"),
    [
        (paragraph_xml("FOLFOX", "Standard"), "Texte en vert"),
        (paragraph_xml("FOLFOX", "Cite"), "Texte en vert"),
        (paragraph_xml(run_xml("FOLFOX", '<w:rStyle w:val="Option"/>')), "Texte en orange"),
        (
            paragraph_xml(run_xml("FOLFOX", '<w:color w:val="000000" w:themeColor="accent2"/>')),
            "Texte en rouge",
        ),
        (paragraph_xml(run_xml("FOLFOX", '<w:color w:val="808080"/>')), "Texte en gris"),
        (paragraph_xml(run_xml("FOLFOX", '<w:color w:val="003300"/>')), "Texte en vert"),
        (paragraph_xml(run_xml("FOLFOX", GREEN), "Heading2"), "Texte en vert, dans les titres"),
        (paragraph_xml(run_xml("FOLFOX", GREEN), item=(91, 1)), "Texte en vert"),
        (
            paragraph_xml("FOLFOX", item=(91, 1)).replace("</w:pPr>", f"<w:rPr>{GREEN}</w:rPr></w:pPr>"),
            "Puces ou numéros en vert",
        ),
        (paragraph_xml(run_xml("FOLFOX", '<w:highlight w:val="yellow"/>')), "Surlignage jaune"),
        (paragraph_xml(run_xml("FOLFOX", GREEN_FILL)), "Fond vert"),
        (paragraph_xml("FOLFOX", "Fond"), "Fond vert"),
        (paragraph_xml("FOLFOX", "Cadre"), "Bordure en vert"),
        (table_xml(cell_xml("FOLFOX", GREEN_FILL)), "Fond vert"),
    ],
)
def test_any_colour_is_asked_about_and_its_meaning_is_written(part, label):
    [use] = get_colours(part)
    assert (use.colour.label, use.count, use.samples) == (label, 1, ["« FOLFOX »"])
    for meaning, text in (("standard", "FOLFOX (standard)"), ("", "FOLFOX")):
        [html] = get_block_values(part, styles=STYLES, meanings={use.key: meaning})
        assert lxml.html.fromstring(html).text_content() == text


def test_black_text_links_and_blanks_are_no_colour():
    link = run_xml("Ici", '<w:rStyle w:val="Lien"/>')
    assert not get_colours(
        paragraph_xml(field_xml('HYPERLINK "https://exemple.invalid/"', link)),
        paragraph_xml(run_xml("Copié du web", '<w:color w:val="212529"/>') + run_xml(". ", GREEN)),
        paragraph_xml(run_xml("Remis en noir", '<w:color w:val="auto"/>'), "Standard"),
        paragraph_xml("", "Fond"),
        table_xml(cell_xml("85", '<w:shd w:val="clear" w:fill="FFFFFF"/>') * 2),
    )


def test_colours_of_words_own_headings_are_asked_about_only_if_the_author_changed_them():
    def get_labels():
        document.save(file := BytesIO())
        return [use.colour.label for use in convert(file.getvalue()).colours]

    document = docx.Document()
    for style in ("Title", "Subtitle", "Caption", *(f"Heading {level}" for level in range(1, 10))):
        document.add_paragraph("Traitement", style)
    assert get_labels() == []
    document.styles["Heading 2"].font.color.rgb = RGBColor.from_string("00B050")
    document.add_heading().add_run("Option").font.color.rgb = RGBColor.from_string("4F81BD")
    assert get_labels() == ["Texte en vert, dans les titres", "Texte en bleu, dans les titres"]


def test_shades_are_one_question_only_if_the_eye_confuses_them():
    runs = [run_xml("A", f'<w:color w:val="{code}"/>') for code in ("00B050", "01B14F", "006100")]
    assert [use.count for use in get_colours(*map(paragraph_xml, runs))] == [2, 1]


@pytest.mark.parametrize(
    ("runs", "html"),
    [
        (
            run_xml("FOL", GREEN) + run_xml("FOX", GREEN) + run_xml(" ") + run_xml("4. ", GREEN),
            "FOLFOX 4 (standard).",
        ),
        (run_xml("A", GREEN) + run_xml(" ou ") + run_xml("B", ORANGE), "A (standard) ou B (option)"),
        (run_xml("A", GREEN) + run_xml("/") + run_xml("B", GREEN), "A (standard)/B (standard)"),
        (run_xml("A", GREEN) + "<w:r><w:br/></w:r>" + run_xml("B", GREEN), "A (standard)<br/>B (standard)"),
        (run_xml("1", GREEN) + run_xml(" 250,5 mg"), "1 250,5 (standard) mg"),
        (run_xml("10", GREEN) + run_xml("9", RAISED), "10<sup>9</sup> (standard)"),
        (run_xml("A (Standard).", GREEN), "A (Standard)."),
        (run_xml("Option", ORANGE), "Option"),
        (run_xml("En vert : standard", GREEN), "En vert : standard"),
    ],
)
def test_meaning_follows_each_passage_once_and_never_cuts_a_word(runs, html):
    assert get_block_values(paragraph_xml(runs), meanings=MEANINGS) == [f"<p>{html}</p>"]


def test_filled_cells_get_their_meaning_even_when_empty():
    table = table_xml(
        cell_xml("Examen") + cell_xml("M3") + cell_xml("M6"),
        cell_xml("Scanner") + cell_xml("", GREEN_FILL) + cell_xml("TAP", GREEN_FILL),
    )
    [value] = get_block_values(table, meanings={"fill-body-C6EFCE": "à faire"})
    assert table_to_text(value["cells"], "|") == "Examen|M3|M6\nScanner|(à faire)|TAP (à faire)"


def test_drawing_in_a_filled_cell_keeps_its_mark():
    box = f"<w:r><w:pict><v:oval><w:txbxContent>{paragraph_xml('II')}</w:txbxContent></v:oval></w:pict></w:r>"
    table = table_xml(cell_xml("Stade") + cell_xml(box, GREEN_FILL))
    [value] = get_block_values(table, meanings={"fill-body-C6EFCE": "standard"})
    assert "dessin non converti" in value["cells"]


def test_colours_of_a_table_style_go_to_the_cells_that_show_them():
    style = '<w:tblPr><w:tblStyle w:val="Bandes"/><w:tblLook w:val="0120"/></w:tblPr>'
    table = table_xml(*[cell_xml("A") + cell_xml("B")] * 3).replace("<w:tblPr/>", style)
    meanings = {"fill-table_style-C6EFCE": "pair", "text-table_style-ED7D31": "fin"}
    [value] = get_block_values(table, styles=STYLES, meanings=meanings)
    assert table_to_text(value["cells"], "|") == "A|B (fin)\nA (pair)|B (fin, pair)\nA|B (fin)"


def test_next_version_keeps_the_meanings_and_asks_only_if_it_has_a_new_colour(user):
    passages = [paragraph_xml(run_xml(f"Protocole {number}", GREEN)) for number in range(8)]
    with pytest.raises(UnexplainedColoursError):
        import_word_file(file=make_upload(*passages), user=user)
    assert not GuidelinePage.objects.exists()
    lifecycle = import_word_file(file=make_upload(*passages), user=user, colour_meanings=MEANINGS).lifecycle
    first = get_draft()
    assert str(first.body).count("(standard)") == 8

    [remark] = import_word_file(file=make_upload(*passages), user=user, lifecycle=lifecycle).remarks
    assert remark.endswith("Texte en vert\u00a0: « standard ».")
    assert not compare_guidelines(first, get_draft()).passages
    with pytest.raises(UnexplainedColoursError):
        import_word_file(file=make_upload(STYLED_TEXT), user=user, lifecycle=lifecycle)


def test_draft_that_holds_the_mark_of_a_colour_stays_blocked(site):
    mark = "[à compléter : le document Word a 1 passage en vert (« A »). Si la couleur a un sens, écrivez-le]"
    page = GuidelinePage(title="Côlon", body=[{"type": "paragraph", "value": f"<p>A {mark}</p>"}])
    assert get_draft_marks({"body": page.serializable_data()["body"]})


def test_questions_are_answered_on_the_screen_and_can_be_corrected(client, user):
    def answer(response, answers):
        form = lxml.html.fromstring(response.text).xpath("//form[.//*[@name = 'colours']]")[0]
        return client.post(response.request["PATH_INFO"], dict(form.form_values()) | answers)

    client.force_login(user)
    asked = client.post(reverse("guideline:importer"), {"file": make_upload(STYLED_TEXT)})
    assert "Capécitabine seule" in asked.text
    refused = answer(asked, {"text-body-00B050-meaning": "standard"})
    assert "Écrivez son sens" in refused.text
    assert not GuidelinePage.objects.exists()
    answer(refused, {"text-body-ED7D31-is_decoration": "on"})
    assert "mois (standard).</p><p>Capécitabine seule pendant 6 mois.</p>" in str(get_draft().body)

    url = reverse("guideline:importer-version", args=[GuidelineLifecycle.objects.get().pk])
    asked = client.post(url, {"file": make_upload(STYLED_TEXT), "reviews_colours": "on"})
    answer(asked, {"text-body-ED7D31-meaning": "(option)", "text-body-ED7D31-is_decoration": ""})
    assert GuidelineLifecycle.objects.get().colour_meanings == MEANINGS
    assert "seule pendant 6 mois (option)." in str(get_draft().body)
