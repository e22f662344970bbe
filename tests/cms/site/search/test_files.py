"""Tests of the search in the text of documents and in the sections of guidelines."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from django.core.files.base import ContentFile
from django.urls import reverse
from wagtail.models import Collection, CollectionViewRestriction

from cms.backoffice.models import DeletedRecord
from cms.backoffice.trash.services import restore
from cms.imports.bounded_reading import ReaderBusyError
from cms.site.search import document_texts
from cms.site.search.file_reading import SCANNED_MESSAGE, join_hyphenated_words, read_file
from cms.site.search.models import DocumentText, SearchWord
from knowledge.library.services import replace_file
from tests import factories
from tests.cms.site.search.files import make_docx, make_pdf
from tests.cms.site.search.helpers import search_items, search_titles
from tests.knowledge.factories import create_published_guideline
from tests.public_site import create_document, create_public_document

PAGES = (
    "Sommaire du guide : la neutropénie, les nausées, puis le reste.",
    "Une neutropénie fébrile est une urgence, difficile pour l’œsophage.",
    "Un patient fébrile, et encore fébrile, toujours fébrile le lendemain.",
)


@pytest.fixture
def read(db, run_on_commit):
    def read_documents():
        with run_on_commit():
            document_texts.read_new_documents()

    return read_documents


@pytest.fixture
def guide(run_on_commit, read):
    with run_on_commit():
        guide = create_public_document("Guide des urgences", content=make_pdf(*PAGES))
    assert search_titles(q="neutropénie") == []  # No file is read in the request that uploads it.
    read()
    return guide


def test_result_gives_the_page_with_every_term(guide):
    for asked in ("neutropenie febrile", "oesophage", "DIFFICILES", "neutropénie fébrille"):
        [item] = search_items(q=asked)
        assert item["passage"][:2] == (f"{guide.url}#page=2", "Page 2 du PDF"), asked
        assert "<mark>" in item["excerpt"], asked
    assert SearchWord.objects.get(word="febrile").display == "fébrile"
    assert search_items(q="guide des urgences")[0]["passage"] is None


def test_document_about_a_term_outranks_one_that_mentions_it(guide, read):
    create_public_document(
        "Programme", content=make_pdf("Un patient fébrile, un autre non. " + "Une table ronde. " * 9)
    )
    read()
    assert search_titles(q="fébrile") == ["Guide des urgences", "Programme"]


def test_replaced_file_loses_its_text_at_once_and_is_read_again(guide, run_on_commit, read):
    with run_on_commit():
        content = ContentFile(make_pdf("Une extravasation se traite sans attendre le lendemain."))
        replace_file(document=guide, content=content, filename="fiche.pdf", user=None)
    assert search_titles(q="neutropénie") == search_titles(q="extravasation") == []
    read()
    assert search_titles(q="extravasation") == ["Guide des urgences"]


@pytest.mark.parametrize("change", ["delete", "restrict"])
def test_private_or_deleted_document_leaves_no_word(guide, run_on_commit, read, change):
    with run_on_commit():
        if change == "delete":
            guide.delete()
        else:
            CollectionViewRestriction.objects.create(
                collection=Collection.get_first_root_node(), restriction_type="login"
            )
    assert search_titles(q="neutropénie") == search_titles(q="neutropéni") == []
    assert not SearchWord.objects.filter(word="neutropenie").exists()
    read()
    assert not DocumentText.objects.exists()


def test_document_is_searched_again_when_it_leaves_the_trash(client, guide, run_on_commit, read):
    client.force_login(user := factories.UserFactory(is_superuser=True))
    with run_on_commit():
        client.post(reverse("wagtaildocs:delete", args=[guide.pk]))
    assert search_titles(q="neutropénie") == []
    with run_on_commit():
        restore(record=DeletedRecord.objects.get(), user=user)
    read()
    assert search_titles(q="neutropénie") == ["Guide des urgences"]


def test_scanned_and_damaged_files_are_reported_to_the_editor(client, read):
    scan = create_public_document("Courrier", content=make_pdf("#rect(width: 5cm)"))
    damaged = create_public_document("Abîmé")
    read()
    client.force_login(factories.UserFactory(is_superuser=True))
    assert SCANNED_MESSAGE in client.get(reverse("wagtaildocs:edit", args=[scan.pk])).text
    assert "endommagé" in client.get(reverse("wagtaildocs:edit", args=[damaged.pk])).text
    assert search_titles(q="abîmé") == ["Abîmé"]


def test_busy_reader_does_not_mark_a_file_as_damaged(read, monkeypatch):
    def refuse(*args):
        raise ReaderBusyError("Occupé")

    create_document()
    monkeypatch.setattr(document_texts, "read_with_limits", refuse)
    read()
    assert not DocumentText.objects.exists()


def test_hyphen_at_a_line_end_stays_only_in_a_compound_word():
    pages = [
        "com\x02mande, contre\x02indication, folfi\x02rinox, 10\x0220 mg",
        "Le FOLFIRINOX en 1020",
    ]
    assert join_hyphenated_words(pages)[0] == "commande, contre-indication, folfirinox, 10-20 mg"


def test_word_text_keeps_doses_and_leaves_out_hidden_and_deleted_text():
    content = make_docx(
        '<w:r><w:t>10</w:t></w:r><w:r><w:rPr><w:vertAlign w:val="superscript"/></w:rPr><w:t>9</w:t></w:r>'
        '<w:r><w:br/><w:t>5</w:t><w:tab/><w:sym w:font="Symbol" w:char="F06D"/></w:r>'
        "<w:ins><w:r><w:t>g</w:t></w:r></w:ins><w:del><w:r><w:delText>ancien</w:delText></w:r></w:del>"
        "<w:r><w:rPr><w:vanish/></w:rPr><w:t>secret</w:t></w:r>"
    )
    assert read_file(content, is_pdf=False)["text"] in {"10^9 5 \u00b5g", "10^9 5 \u03bcg"}


@pytest.mark.parametrize(
    ("properties", "typed", "text"),
    [
        ("<w:strike/>", "0", "5"),
        ('<w:strike w:val="0"/>', "0", "50"),
        ('<w:position w:val="6"/>', "2", "5^2"),
        ('<w:rFonts w:ascii="Symbol"/>', "m", "5\u00b5"),
        ('<w:u w:val="single"/>', "&gt;", "5≥"),
    ],
)
def test_word_text_is_what_its_format_shows(properties, typed, text):
    content = make_docx(f"<w:r><w:t>5</w:t></w:r><w:r><w:rPr>{properties}</w:rPr><w:t>{typed}</w:t></w:r>")
    assert read_file(content, is_pdf=False)["text"] == text


def test_word_file_in_the_strict_format_is_not_called_damaged():
    file = BytesIO()
    with ZipFile(file, "w") as package:
        main_part = "http://purl.oclc.org/ooxml/officeDocument/relationships/officeDocument"
        package.writestr("_rels/.rels", f'<Relationships><Relationship Type="{main_part}"/></Relationships>')
    assert "Open XML Strict" in read_file(file.getvalue(), is_pdf=False)["problem"]


def test_pdf_text_keeps_exponents_and_joins_cut_words():
    content = make_pdf(
        "#set super(typographic: false)\n$x$ 10#super[9] et 10#super[−12] mais 109, 10-20 \\ 35 "
        "com- \\ mande sous- \\ groupe",
        '#rotate(-90deg, reflow: true)[1910] #text(number-type: "old-style")[9061]',
    )
    assert read_file(content, is_pdf=True)["text"].split() == (
        "𝑥 10^9 et 10^−12 mais 109, 10-20 35 commande sous-groupe 1910 9061".split()  # noqa: SIM905
    )


def test_excerpt_of_a_tree_has_no_outline_syntax(site, run_on_commit):
    tree = (
        "tree",
        {
            "title": "Fièvre",
            "outline": "Choc ?\n- Oui -> Marbrures ?\n-- Oui -> Le 15.\n-- Non -> Avis.\n- Non -> Repos.",
        },
    )
    with run_on_commit():
        create_published_guideline(site, body=[("paragraph", "<h2>Urgences</h2>"), tree])
    [item] = search_items(q="marbrures")
    assert "• Oui → Le 15. • Non → Avis." in item["excerpt"]
    assert "->" not in item["entry"].text


def test_match_far_in_a_long_guideline_leads_to_its_section(client, site, run_on_commit):
    filler = "<p>Une phrase parmi beaucoup d’autres.</p>" * 2000
    text = f"<h2>1 Bilan</h2><p>Curiethérapie, curiethérapie.</p>{filler}"
    text += "<h2>2 Curiethérapie</h2><p>Iridium.</p>"
    with run_on_commit():
        page = create_published_guideline(site, body=[("paragraph", text)]).page
    for asked in ("iridium", "curiethérapie"):
        assert search_items(q=asked)[0]["passage"].url == f"{page.url}#s-curietherapie", asked
    assert f'<a href="{page.url}#s-curietherapie">Cancer du côlon' in client.get("/recherche/?q=iridium").text
