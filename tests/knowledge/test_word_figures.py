"""The captions, pictures and marks of an imported Word document, and what a new version keeps of them."""

import pytest
from docx.oxml.ns import nsdecls

from knowledge.guidelines.services.word_import import import_word_file
from knowledge.models import GuidelinePage
from tests import public_site
from tests.knowledge import factories as knowledge_factories
from tests.knowledge.test_word_import import (
    RAISED,
    cell_xml,
    get_block_values,
    make_picture,
    make_upload,
    paragraph_xml,
    run_xml,
    table_xml,
)

TABLE = table_xml(cell_xml("A") + cell_xml("1"))
CHART = paragraph_xml("<w:r><w:drawing><wp:inline><c:chart/></wp:inline></w:drawing></w:r>")


def get_captions(*parts):
    return [value["caption"] for value in get_block_values(*parts) if isinstance(value, dict)]


def test_series_of_captions_is_read_from_the_end_that_leaves_no_doubt():
    titles = ["Table 3a: Doses", "Tableau n° 3 bis. Suivi"]
    first, second = map(paragraph_xml, titles)
    assert get_captions(first, TABLE, second, TABLE) == titles
    assert get_captions(TABLE, first, TABLE, second) == titles
    assert get_captions(TABLE, first, TABLE) == ["", ""]


def test_caption_of_a_lost_chart_is_not_given_to_the_next_picture():
    parts = CHART, paragraph_xml("Figure 1. Survie"), make_picture(), paragraph_xml("Figures 2a: Coupes")
    assert get_captions(*parts) == ["Figures 2a: Coupes"]


def test_text_box_on_a_picture_does_not_part_it_from_its_caption():
    box = f"<w:r><w:pict><w:txbxContent>{paragraph_xml('Fictif')}</w:txbxContent></w:pict></w:r>"
    image = (
        f"<w:r><w:drawing {nsdecls('a', 'pic', 'r')}><wp:inline><a:graphic><a:graphicData><pic:pic>"
        '<pic:blipFill><a:blip r:embed="rId10"/></pic:blipFill></pic:pic></a:graphicData></a:graphic>'
        "</wp:inline></w:drawing></w:r>"
    )
    _, _, figure, text = get_block_values(
        make_picture(), paragraph_xml("Texte"), paragraph_xml(box + run_xml("Figure 1a: Âge") + image)
    )
    assert figure["caption"] == "Figure 1a: Âge"
    assert text.endswith("« Fictif »]</p>")


def text_box(*paragraphs):
    content = "".join(map(paragraph_xml, paragraphs))
    return f"<w:r><w:pict><v:rect><w:txbxContent>{content}</w:txbxContent></v:rect></w:pict></w:r>"


def test_each_flowchart_is_one_mark_that_holds_its_text():
    dose = (
        run_xml("6")
        + run_xml("0", "<w:vanish/>")
        + run_xml(" m", '<w:rFonts w:ascii="Symbol"/>')
        + run_xml("g")
    )
    assert get_block_values(
        paragraph_xml(text_box("Bras A [2]") + run_xml("Schéma"), "Heading1"),
        paragraph_xml("<w:r><w:pict><v:line/></w:pict></w:r>"),
        paragraph_xml(""),
        paragraph_xml(text_box("J1", dose) + text_box(run_xml("&lt;b 10") + run_xml("9", RAISED))),
        paragraph_xml("Ensuite"),
        paragraph_xml(text_box("Suivi")),
    ) == [
        "<h2>Schéma</h2><p>[à compléter : dessin non converti. Ses textes, dans le désordre : "
        "« Bras A (2) », « J1 ; 6 µg », « &lt;b 10⁹ »]</p>"
        "<p>Ensuite</p><p>[à compléter : dessin non converti. Son texte : « Suivi »]</p>"
    ]


def test_long_text_box_stays_in_the_text_only_if_it_is_alone():
    advice = "Peser le patient. " * 12 + "Fin."
    box = text_box(advice)
    [text] = get_block_values(paragraph_xml(box), paragraph_xml("Ensuite"), paragraph_xml(box * 2))
    assert f"vérifiez sa place]</p><p>{advice}</p><p>Ensuite</p>" in text
    assert text.endswith(f"« {advice} », « {advice} »]</p>")


def test_embedded_workbook_is_named():
    workbook = '<w:r><w:object><o:OLEObject xmlns:o="urn:o" ProgID="Excel.Sheet.12"/></w:object></w:r>'
    assert "classeur Excel incorporé" in get_block_values(paragraph_xml(workbook))[0]


def test_title_of_the_table_of_contents_goes_with_it_in_any_language():
    gallery = '<w:sdtPr><w:docPartObj><w:docPartGallery w:val="Table of Contents"/></w:docPartObj></w:sdtPr>'
    content = paragraph_xml("Contents", "TOCHeading") + paragraph_xml("Préambule")
    assert get_block_values(f"<w:sdt>{gallery}<w:sdtContent>{content}</w:sdtContent></w:sdt>") == [
        "<p>Préambule</p>"
    ]


@pytest.fixture
def user(site, create_staff_user):
    knowledge_factories.get_or_create_index(site)
    return create_staff_user("communication_officer")


def test_new_version_keeps_typed_descriptions_and_added_pictures(user):
    def get_draft():
        return GuidelinePage.objects.get().get_latest_revision_as_object()

    lifecycle = import_word_file(
        file=make_upload(make_picture(), CHART, make_picture("JPEG"), make_picture()), user=user
    ).lifecycle
    draft = get_draft()
    body = list(draft.body.raw_data)
    body[0]["value"]["image"]["alt_text"] = "Coupe"
    body[2]["value"]["image"]["alt_text"] = "Ancienne"
    body[3]["value"]["image"]["alt_text"] = "Rappel"
    chart = {"image": public_site.create_image().pk, "alt_text": "Survie", "decorative": False}
    draft.body = [*body[:2], {"type": "picture", "value": {"image": chart, "caption": ""}}, *body[2:]]
    draft.save_revision()
    import_word_file(
        file=make_upload(make_picture(), CHART, make_picture("GIF"), make_picture()),
        user=user,
        lifecycle=lifecycle,
    )
    pictures = [block.value["image"] for block in get_draft().body if block.block_type == "picture"]
    assert [image.contextual_alt_text[:12] for image in pictures] == [
        "Coupe",
        "Survie",
        "[à compléter",
        "Rappel",
    ]


def test_editor_counts_identical_marks(user):
    import_word_file(file=make_upload(make_picture(), make_picture("JPEG")), user=user)
    [blocker] = GuidelinePage.objects.get().get_latest_revision_as_object().get_publication_blockers()
    assert "(2 fois)" in blocker
