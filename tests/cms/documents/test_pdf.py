"""Generated PDFs are valid, accessible and safe from markup injection."""

import re
from datetime import date
from decimal import Decimal

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from cms.documents import pdf
from cms.site.pages.models import NetworkSettings
from tests.cms.documents.pdf_parser import parse_pdf
from tests.examples import few_examples

pytestmark = pytest.mark.django_db

HOSTILE = {
    "typst code": '#panic("exécuté") #read("letterhead.typ") #{ 1/0 }',
    "markup": "= Titre *gras* _italique_ $ x^2 $ @label <label> // note /* note */ \\ `code`",
    "quotes": 'd\'un "guillemet" à l’autre « ici » \\" \\u{41}',
    "html": "<script>alert(1)</script><b>gras</b>",
    "json": '"}, "demo": false, "title": {"',
    "emoji": "Merci 👩‍⚕️ 😀",
    "right to left": "\u202eecnanruter \u05d0\u05d1\u05d2",
    "other alphabets": "α ≥ β, Жуков, 中文",
    "invisible": "a\x00b\x07c\ud800d\uffffe\ue000",
    "long": "mot " * 2500,
    "one long word": "x" * 10_000,
}


def minutes(**data):
    defaults = {
        "title": "Réunion de printemps",
        "reference": "Compte rendu",
        "group": "Sein",
        "when": "jeudi 12 mars 2026",
        "place": "Toulouse",
        "version": "",
        "attendance": "1 présent",
        "presences": [],
        "agenda": [],
        "summary": "",
        "decisions": [],
        "actions": [],
    }
    return defaults | data


def test_pdf_has_title_language_and_accessibility_tags():
    NetworkSettings(
        name="Réseau d’Occitanie", address="1 rue des Fleurs\n31000 Toulouse", rna="W313000000"
    ).save()
    parsed_pdf = parse_pdf(
        pdf.compile(
            "association/groups/documents/minutes.typ", minutes(summary="Un point sur la télé-expertise.")
        )
    )
    assert parsed_pdf.title == "Réunion de printemps"
    assert parsed_pdf.language.startswith("fr")
    assert parsed_pdf.tagged
    assert "Un point sur la télé-expertise." in parsed_pdf.words
    assert "Réseau d’Occitanie · 1 rue des Fleurs, 31000 Toulouse" in parsed_pdf.words
    assert "RNA W313000000" in parsed_pdf.words
    assert "Page 1 sur 1" in parsed_pdf.words


def test_pages_are_numbered():
    parsed_pdf = parse_pdf(
        pdf.compile(
            "association/groups/documents/minutes.typ",
            minutes(summary="\n".join(["Une phrase de plus."] * 200)),
        )
    )
    assert parsed_pdf.pages > 2
    assert f"Page 2 sur {parsed_pdf.pages}" in parsed_pdf.words


@pytest.mark.parametrize("demo", [True, False])
def test_pdf_is_marked_as_demo_only_in_demo_mode(settings, demo):
    settings.DEMO = demo
    assert (
        "Démonstration" in parse_pdf(pdf.compile("association/groups/documents/minutes.typ", minutes())).words
    ) is demo


@pytest.mark.parametrize("text", HOSTILE.values(), ids=HOSTILE)
def test_user_text_is_not_evaluated_as_markup(text):
    parsed_pdf = parse_pdf(
        pdf.compile(
            "association/groups/documents/minutes.typ",
            minutes(
                title=text[:200],
                summary=text,
                agenda=[text],
                presences=[[text[:200], [{"name": text[:200], "role": text[:200], "organisation": ""}]]],
                decisions=[{"text": text, "method": text[:200]}],
            ),
        )
    )
    assert parsed_pdf.tagged
    if text.isascii() and text.isprintable():
        # The text is printed literally, apart from whitespace.
        assert re.sub(r"\s", "", text)[:150] in re.sub(r"\s", "", parsed_pdf.text)


def test_missing_glyph_becomes_box_and_other_text_is_kept():
    parsed_pdf = parse_pdf(
        pdf.compile("association/groups/documents/minutes.typ", minutes(summary="Merci 😀 à 中 tous, α ≥ 2"))
    )
    assert "Merci □ à □ tous, α ≥ 2" in parsed_pdf.words


def test_combining_mark_on_euro_sign_keeps_other_euro_signs():
    parsed_pdf = parse_pdf(
        pdf.compile(
            "association/groups/documents/minutes.typ",
            minutes(summary="€\u20dd é\u20dd ɏ 中 puis 90 € réglés"),
        )
    )
    assert "90 € réglés" in parsed_pdf.words


@few_examples
@example(text="0\u0e33")
@given(text=st.text(max_size=200))
def test_any_input_text_produces_pdf(text):
    assert parse_pdf(
        pdf.compile("association/groups/documents/minutes.typ", minutes(title=text or "Titre", summary=text))
    ).tagged


def test_dates_and_decimals_are_passed_to_template_as_strings():
    assert pdf.to_template_value({"on": date(2026, 3, 1), "sum": Decimal("12.50")}) == {
        "on": "2026-03-01",
        "sum": "12.50",
    }


@pytest.mark.parametrize(
    "name", ["../templates/cms/documents/tables.typ", "cms/nothing.typ", "base.html", ""]
)
def test_unknown_template_name_is_rejected(name):
    with pytest.raises(ValueError, match="not the name of a document"):
        pdf.compile(name, {})


def test_templates_fetch_no_package():
    for template in pdf.TEMPLATE_FOLDER.rglob("*.typ"):
        assert "@preview" not in template.read_text()


def test_templates_use_non_breaking_spaces_with_french_punctuation():
    """French needs a non-breaking space (~ in Typst) before : ; ? ! and inside « »."""
    for template in pdf.TEMPLATE_FOLDER.rglob("*.typ"):
        text = re.sub(r"(?m)^//.*", "", template.read_text())
        assert not re.findall(r'.* [:;?!](?=[\s\]"]).*|.*« .*|.* ».*', text), template.name
